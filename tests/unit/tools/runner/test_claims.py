"""molecule/claims.yml: complete, within the time of CI, and what a run chooses from it."""

from __future__ import annotations

import re
from dataclasses import replace
from pathlib import Path

import pytest

from tools.runner.claims import (
    README,
    ROOT,
    TURNS,
    Claim,
    Cluster,
    choose_parts,
    find_forgotten,
    read_plan,
    render_table,
    replace_table,
)

PLAN = read_plan()
CLUSTER = Cluster("K9", "one host")
SHORT = Claim("short", CLUSTER, "a", 10, minutes=3)
MIXED = Claim("mixed", CLUSTER, "b", 10, minutes=3, long_minutes=5, turn=1)
LONG = Claim("long", CLUSTER, "c", 10, long_minutes=8, turn=2)


def count_minutes(turn: int) -> float:
    """Return the minutes of the claims in one run, set-up included."""
    return PLAN.shared.minutes + sum(
        part.minutes for part in choose_parts(PLAN.claims, always=True, long=False, turn=turn)
    )


def test_every_scenario_is_a_claim_and_every_claim_a_scenario() -> None:
    assert find_forgotten(PLAN) == []
    assert [claim.name for claim in PLAN.claims if not (ROOT / "molecule" / claim.name / "molecule.yml").exists()] == []


def test_a_forgotten_scenario_is_named(tmp_path: Path) -> None:
    for name in ("default", "cluster", "new"):
        (tmp_path / name).mkdir()
        (tmp_path / name / "molecule.yml").touch()
    assert find_forgotten(PLAN, tmp_path) == ["new"]


def test_the_page_has_the_table_of_the_file() -> None:
    """`tools/test table` writes it."""
    assert render_table(PLAN) in README.read_text(encoding="utf-8")


def test_only_the_table_of_a_page_is_replaced() -> None:
    table = render_table(replace(PLAN, claims=(SHORT, MIXED)))
    assert "| K9: one host | `short` | a | 3 |\n| K9 | `mixed` | b | 3, *long:* 5 |\n" in table
    page = f"before\n\n{render_table(PLAN)}\nafter\n"
    assert replace_table(page, table) == f"before\n\n{table}\nafter\n"


def test_a_run_fits_its_time() -> None:
    """What every run shows takes at most 40 minutes, a run with its turn of the long tests 55; lint and unit tests come on top.

    CI kills a run at 90 minutes, on a machine that may be half as fast.
    """
    assert count_minutes(turn=0) <= 40
    assert max(count_minutes(turn) for turn in range(1, TURNS + 1)) <= 55
    assert PLAN.budget < 90


def test_as_many_runs_in_a_row_as_turns_have_every_long_test() -> None:
    long = {claim.name for claim in PLAN.claims if claim.long_minutes}
    turns = [choose_parts(PLAN.claims, always=True, long=False, turn=turn) for turn in range(1, TURNS + 1)]
    assert {part.claim.name for parts in turns for part in parts if part.long} == long


def test_claims_with_marked_tests_have_a_turn() -> None:
    """Tests marked `long` of a claim without a turn would never run; a turn without such tests repeats the run before."""
    mark = re.compile(r"pytest\.mark\.long")
    marked = {path.parents[1].name for path in ROOT.glob("molecule/*/tests/*.py") if mark.search(path.read_text())}
    assert marked == {claim.name for claim in PLAN.claims if claim.minutes and claim.turn}


@pytest.mark.parametrize(
    ("always", "long", "turn", "expected"),
    [
        (True, False, 1, {"short": 3, "mixed": 3, "mixed long": 5}),
        (True, False, 2, {"short": 3, "mixed": 3, "long": 8}),
        (True, False, 3, {"short": 3, "mixed": 3}),
        (False, True, 3, {"mixed long": 5, "long": 8}),
        (True, True, 3, {"short": 3, "mixed": 3, "mixed long": 5, "long": 8}),
        (False, False, 1, {}),
    ],
)
def test_what_a_run_chooses(always: bool, long: bool, turn: int, expected: dict[str, float]) -> None:
    """Long tests come last."""
    parts = choose_parts([LONG, MIXED, SHORT], always=always, long=long, turn=turn)
    assert {part.name: part.minutes for part in parts} == expected
    assert [part.long for part in parts] == sorted(part.long for part in parts)
