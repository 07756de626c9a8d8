"""molecule/claims.yml: complete, within the time of CI, and what a run chooses from it."""

from __future__ import annotations

import re
import shlex
import subprocess
import sys
from dataclasses import replace
from pathlib import Path

import pytest
import yaml
from molecule.util import merge_dicts

from tools.runner.__main__ import find_long_parts
from tools.runner.claims import (
    KINDS,
    LONG,
    MAIN,
    README,
    REST,
    ROOT,
    Claim,
    Cluster,
    Part,
    choose_parts,
    find_forgotten,
    rank_parts,
    read_plan,
    render_list,
    replace_list,
)

PLAN = read_plan()
CLUSTER = Cluster("K9", "one host")
SHARED = Cluster("K1", "seven hosts", shared=True, minutes=4)
SHORT = Claim("short", CLUSTER, "a", 3, ["roles/short/*"])
MIXED = Claim("mixed", SHARED, "b", 3, ["roles/mixed/*"], main=["one", "two"], main_minutes=1, long_minutes=5)
HUGE = Claim("huge", CLUSTER, "c", 30, [])
SMALL = replace(PLAN, clusters=(SHARED, CLUSTER), claims=(MIXED, HUGE, SHORT))


def names(parts):
    return [part.name for part in parts]


def test_every_scenario_is_a_claim_and_every_claim_a_scenario() -> None:
    assert find_forgotten(PLAN) == []
    assert [claim.name for claim in PLAN.claims if not (ROOT / "molecule" / claim.name / "molecule.yml").exists()] == []


def test_a_forgotten_scenario_is_named(tmp_path: Path) -> None:
    for name in ("default", "cluster", "new"):
        (tmp_path / name).mkdir()
        (tmp_path / name / "molecule.yml").touch()
    assert find_forgotten(PLAN, tmp_path) == ["new"]


def test_the_page_has_the_list_of_the_file() -> None:
    """`tools/test table` writes it."""
    assert render_list(PLAN) in README.read_text(encoding="utf-8")


def test_only_the_list_of_a_page_is_replaced() -> None:
    table = render_list(replace(PLAN, claims=(SHORT, MIXED)))
    assert (
        "- a\n\n### `mixed`\n\nHosts (shared): seven hosts. Minutes: *main:* 1, *others:* 3, *long:* 5.\n\n- b\n"
        in table
    )
    page = f"before\n\n{render_list(PLAN)}\nafter\n"
    assert replace_list(page, table) == f"before\n\n{table}\nafter\n"


def test_every_item_of_the_long_part_is_labelled():
    claim = replace(MIXED, shows="a; *long:* b; c")
    assert render_list(replace(PLAN, claims=(claim,))).endswith("- a\n- *long:* b\n- *long:* c\n")


def test_a_run_fits_its_time():
    """CI kills a run at 90 minutes, and any part must fit after the tests that always run."""
    assert PLAN.shared.minutes + sum(part.minutes for part in PLAN.find_parts(MAIN) if part.claim.cluster.shared) <= 15
    parts = [*PLAN.find_parts(MAIN), *rank_parts(PLAN, (), 0)]
    assert max(part.minutes for part in parts) + PLAN.shared.minutes < PLAN.budget - 40
    assert PLAN.budget + PLAN.grace < 90


def test_scenarios_with_marked_tests_have_minutes_for_them():
    """Without, the tests would count for the other part; minutes without such tests would run nothing."""
    mark = re.compile(r"pytest\.mark\.long")
    marked = {path.parents[1].name for path in ROOT.glob("molecule/*/tests/*.py") if mark.search(path.read_text())}
    assert marked == {claim.name for claim in PLAN.claims if claim.long_minutes}


@pytest.mark.parametrize("claim", PLAN.claims, ids=lambda claim: claim.name)
def test_the_tests_and_files_that_a_scenario_names_exist(claim):
    tests = "".join(path.name + path.read_text() for path in ROOT.glob(f"molecule/{claim.name}/tests/test_*.py"))
    assert [name for name in claim.main if name not in tests] == []
    assert bool(claim.main) == bool(claim.main_minutes)
    assert [pattern for pattern in claim.affected_by if not any(ROOT.glob(pattern))] == []


def test_scenarios_need_no_variable_that_plain_molecule_lacks():
    files = [*ROOT.glob("molecule/*/molecule.yml"), ROOT / ".config/molecule/config.yml"]
    assert [path.parent.name for path in files if re.search(r"\$\{KRAFTOPS_\w+}", path.read_text())] == []


@pytest.mark.parametrize("claim", PLAN.claims, ids=lambda claim: claim.name)
def test_playbooks_tests_and_runner_use_the_same_containers(claim):
    """Molecule needs the inventories twice: as arguments for the playbooks, and in the environment for `create` and the tests."""
    folder = ROOT / "molecule" / claim.name
    settings = {}
    for path in (ROOT / ".config/molecule/config.yml", folder / "molecule.yml"):
        text = path.read_text().replace("${MOLECULE_PROJECT_DIRECTORY}", str(ROOT))
        text = text.replace("${MOLECULE_SCENARIO_DIRECTORY}", str(folder))
        text = re.sub(r"\$\{\w+:-(.*?)}", r"\1", text.replace("${MOLECULE_SCENARIO_NAME}", claim.name))
        settings = merge_dicts(settings, yaml.safe_load(text) or {})
    *own, connection = settings["ansible"]["env"]["ANSIBLE_INVENTORY"].split(",")
    arguments = settings["ansible"]["executor"]["args"]["ansible_playbook"]
    assert arguments[: len(own) + 1] == [f"--inventory={source}" for source in (*own, connection)]
    assert [source for source in own if not Path(source).exists()] == []
    is_shared = claim.cluster.shared or claim.name == "default"
    assert settings.get("shared_state", False) == is_shared
    assert Path(connection).parent.name == ("molecule" if is_shared else claim.name)


def test_each_test_is_in_exactly_one_part(tmp_path):
    tests = {"one": "", "two": "@pytest.mark.long\n", "three": "", "four": "@pytest.mark.long\n"}
    text = "".join(f"{mark}def test_{name}(): pass\n" for name, mark in tests.items())
    (tmp_path / "test_it.py").write_text(f"import pytest\n{text}")
    found = {}
    for kind in KINDS:
        command = [sys.executable, "-m", "pytest", "--collect-only", "-q", *shlex.split(Part(MIXED, kind).selection)]
        listed = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True, check=True).stdout
        found[kind] = re.findall(r"^test_it.py::test_(\w+)$", listed, re.MULTILINE)
    assert found == {MAIN: ["one"], REST: ["three"], LONG: ["two", "four"]}


def test_the_long_run_sets_each_cluster_up_once():
    own = replace(MIXED, name="own", cluster=replace(CLUSTER, minutes=2), main=[], main_minutes=0)
    parts = find_long_parts(replace(SMALL, claims=(own, MIXED, SHORT)), [])
    assert names(parts) == ["own whole", "mixed", "mixed long", "short"]
    assert (parts[0].selection, parts[0].minutes) == ("", 3 + 5 - 2)


def test_only_the_long_run_has_the_virtual_machine():
    others = [*PLAN.find_parts(MAIN), *rank_parts(PLAN, {"molecule/machine/converge.yml"}, 0)]
    assert [part.name for part in others if part.claim.name == "machine"] == []
    assert "machine" in names(find_long_parts(PLAN, []))


def test_each_turn_begins_with_another_part():
    parts = names(part for part in PLAN.find_parts(REST, LONG) if not part.claim.only_long)
    assert [rank_parts(PLAN, (), turn)[0].name for turn in range(len(parts) + 1)] == [*parts, parts[0]]


@pytest.mark.parametrize("file", ["roles/short/tasks/main.yml", "molecule/short/tests/test_it.py"])
def test_what_the_changed_files_affect_comes_first(file):
    assert names(rank_parts(SMALL, {file, "docs/other.md"}, 1)) == ["short", "mixed long", "huge", "mixed"]


@pytest.mark.parametrize(
    ("minutes", "expected"),
    [(2, []), (6, ["short"]), (16, ["mixed", "mixed long", "short"]), (43, ["mixed", "mixed long", "huge"])],
)
def test_what_fits_is_chosen_with_the_set_up_of_its_cluster(minutes, expected):
    assert names(choose_parts(SMALL, rank_parts(SMALL, (), 0), minutes)) == expected
