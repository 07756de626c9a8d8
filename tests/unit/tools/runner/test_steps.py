"""The steps of a run, as molecule/claims.yml and the wanted groups make them."""

from __future__ import annotations

import re

import pytest

from tools.runner import claims
from tools.runner.__main__ import ALL_GROUPS
from tools.runner.claims import KINDS, MAIN, REST, ROOT, read_plan
from tools.runner.schedule import is_held
from tools.runner.steps import (
    CHECKS,
    CLAIMS,
    CORE_TURNS,
    CORES,
    DELAYS,
    GROUPS,
    LONG,
    MORE,
    PACKAGE,
    PLAYBOOKS,
    SANITY,
    SHARED,
    find_main_parts,
    plan_steps,
)

PLAN = read_plan()
SET_UP = "set up K1"
PARTS = {part.name: part for part in PLAN.find_parts(*KINDS)}
MAIN_JOB, OTHERS = find_main_parts(PLAN, [MAIN]), PLAN.find_parts(REST, claims.LONG)


def steps_of(*groups, parts=(), turn=1):
    """Return the steps of a run by name."""
    steps = plan_steps(PLAN, groups, parts, turn)
    named = {step.name: step for step in steps}
    assert len(named) == len(steps)
    return named


@pytest.mark.parametrize(
    ("group", "first"), [("lint", "ruff"), ("unit", "artifacts"), ("playbooks", "artifacts"), ("package", "artifacts")]
)
def test_a_group_alone_has_its_own_steps_and_what_they_need(group, first):
    steps = steps_of(group)
    assert next(iter(steps)) == first
    assert {step.group for step in steps.values()} <= {"set-up", group}


def test_the_main_job_has_one_cluster_which_is_set_up_once_all_cheap_steps_have_passed():
    steps = steps_of(*GROUPS, PACKAGE, parts=MAIN_JOB)
    assert {"ruff", "mypy", "unit tests", "tarball", "containers", "artifacts"} <= set(steps[SET_UP].needs)
    timed = {name: step.needs for name, step in steps.items() if step.expected and name != SET_UP}
    assert timed == dict.fromkeys(["cluster main", "log_levels main", "change main"], (SET_UP,))
    assert all(name in steps for step in steps.values() for name in step.needs)
    assert not any(step.can_wait for step in steps.values())


def test_the_slow_checks_do_not_compete_with_a_cluster():
    assert {"ansible-lint", "promtool"} <= set(steps_of(CHECKS, parts=MAIN_JOB)[SET_UP].needs)


def test_the_playbook_tests_run_once_and_not_beside_the_unit_tests():
    """Each of the two steps uses both cores."""
    steps = steps_of(*GROUPS, PLAYBOOKS)
    unit, playbooks = steps["unit tests"], steps["playbook tests"]
    assert f"--ignore={playbooks.command[-1]}" in unit.command
    assert is_held(playbooks, [playbooks], [unit])


def test_scenarios_run_one_at_a_time():
    """Two at once take nearly three times as long, and alerts come late."""
    steps = steps_of(*GROUPS, LONG, parts=list(PARTS.values()))
    assert {step.lane for step in steps.values() if step.expected} == {CLAIMS}
    assert {name for name, step in steps.items() if step.expected} == {*PARTS, SET_UP}


def test_the_older_versions_of_ansible_core_have_their_turn():
    turns = [steps_of(SANITY, turn=turn) for turn in range(CORE_TURNS, 2 * CORE_TURNS)]
    assert all("ansible-test sanity" in steps for steps in turns)
    for runs in (turns, [steps_of(SANITY, LONG)]):
        assert [step.command[-1] for steps in runs for name, step in steps.items() if name.endswith(" core")] == [
            *CORES.values()
        ]


def test_make_test_has_one_small_cluster_and_no_slow_check():
    steps = steps_of(*GROUPS, parts=find_main_parts(PLAN, GROUPS))
    assert [name for name, step in steps.items() if step.expected] == ["smoke main"]
    assert not {"ansible-lint", "promtool", "dashboards in Grafana", "Debian 12"} & set(steps)


def test_ci_always_runs_the_checks_that_make_test_leaves_out():
    calls = re.findall(r"tools/test ([a-z ]+) --", (ROOT / ".ci/run").read_text())
    always = set()
    for groups in (GROUPS, *map(str.split, calls)):
        steps = steps_of(*groups, parts=find_main_parts(PLAN, groups))
        always |= {name for name, step in steps.items() if not step.can_wait}
    assert always == set(steps_of(*set(ALL_GROUPS) - {PLAYBOOKS, SANITY}, parts=PLAN.find_parts(MAIN)))


def test_the_time_of_every_check_before_the_other_scenarios_is_planned():
    assert set(DELAYS) == {name for name, step in steps_of(PLAYBOOKS, SANITY, LONG).items() if step.group != "set-up"}


@pytest.mark.parametrize("core", CORES.values())
def test_the_older_versions_of_ansible_core_run_a_real_cluster(core):
    assert any(f"KRAFTOPS_CORE={core}" in step.command for step in steps_of(LONG, parts=OTHERS).values())


def test_the_shared_cluster_is_set_up_once_where_its_first_scenario_is():
    parts = [PARTS[name] for name in ("secure", "balance", "upgrade", "cluster long", "cluster")]
    steps = steps_of(MORE, parts=parts)
    assert [name for name, step in steps.items() if step.lane == CLAIMS] == [
        *("secure", "remove secure"),
        *(SET_UP, "cluster", "cluster long", "balance", f"remove {SHARED}"),
        *("upgrade", "remove upgrade"),
    ]
    assert steps["cluster"].command[-3:] == ["verify", "-s", "cluster"]
    assert steps["balance"].command[-4:] == ["test", "-s", "balance", "--destroy=never"]
    assert steps[f"remove {SHARED}"].always


def test_scripts_that_are_checked_exist():
    for step in steps_of("lint").values():
        for word in step.command:
            if word.startswith("tools/") and " " not in word:
                assert (ROOT / word).exists(), word


def test_only_what_follows_the_main_job_can_wait():
    assert {step.group for step in steps_of(SANITY, MORE, parts=OTHERS).values() if step.can_wait} == {
        SANITY,
        "molecule",
    }
    assert not any(step.can_wait for step in steps_of(SANITY, LONG, parts=OTHERS).values())


def test_no_step_reaches_its_limit_on_a_machine_that_is_three_times_slower():
    for name, step in steps_of(*ALL_GROUPS, parts=OTHERS).items():
        # A check shares the processors with another one, so it takes longer than the delay that it causes.
        assert step.limit > 3 * (step.expected or 1.5 * DELAYS.get(name, 0)), name


def test_the_long_run_gives_the_full_matrix_more_time():
    usual, long = (steps_of(PLAYBOOKS, SANITY, group, turn=turn) for group, turn in ((MORE, 2), (LONG, 0)))
    for name in ("playbook tests", "middle core"):
        assert long[name].limit == 2 * usual[name].limit, name


def test_only_the_long_run_imports_on_every_python():
    assert "--every-python" in steps_of(SANITY, LONG)["ansible-test sanity"].command
    assert "--every-python" not in steps_of(SANITY, MORE)["ansible-test sanity"].command
