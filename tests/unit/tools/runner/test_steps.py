"""The steps of a run, as molecule/claims.yml and the wanted groups make them."""

from __future__ import annotations

import pytest

from tools.runner.claims import ROOT, TURNS, read_plan
from tools.runner.schedule import Step
from tools.runner.steps import CLAIMS, CORES, GROUPS, LONG, LONG_ONLY, SHORT_ONLY, plan_steps

PLAN = read_plan()
SET_UP = "set up K1"


def steps_of(*groups: str, turn: int = 1) -> dict[str, Step]:
    """Return the steps of a run by name."""
    steps = plan_steps(PLAN, groups, turn)
    named = {step.name: step for step in steps}
    assert len(named) == len(steps)
    return named


@pytest.mark.parametrize(
    ("group", "first"), [("lint", "ruff"), ("unit", "artifacts"), ("package", "artifacts"), ("molecule", "artifacts")]
)
def test_a_group_alone_has_its_own_steps_and_what_they_need(group: str, first: str) -> None:
    steps = steps_of(group)
    assert next(iter(steps)) == first
    assert {step.group for step in steps.values()} <= {"set-up", group, LONG}


@pytest.mark.parametrize("turn", range(1, TURNS + 1))
def test_claims_begin_once_all_cheap_steps_have_passed(turn: int) -> None:
    steps = steps_of(*GROUPS, turn=turn)
    assert {"ruff", "unit tests", "tarball", "containers", "artifacts"} <= set(steps[SET_UP].needs)
    own = [claim.name for claim in PLAN.claims if claim.turn == turn and not claim.cluster.shared]
    assert [set(steps[name].needs) for name in own] == [set(steps[SET_UP].needs)] * len(own)
    assert steps["change"].needs == (SET_UP,)
    assert all(name in steps for step in steps.values() for name in step.needs)


def test_what_computes_runs_one_after_the_other_while_claims_wait() -> None:
    beside = {name: step for name, step in steps_of(*GROUPS, turn=6).items() if step.beside}
    assert [(name, step.beside) for name, step in beside.items()] == [
        ("core versions", SET_UP),
        ("ansible-lint", "log_levels"),
        ("ansible-test sanity", "log_levels"),
        ("promtool", "log_levels"),
    ]
    assert {step.beside for step in beside.values()} <= set(steps_of(*GROUPS))
    assert len({step.lane for step in beside.values()} - {CLAIMS}) == 1


def test_claims_run_one_at_a_time() -> None:
    """Two at once take nearly three times as long, and alerts come late."""
    steps = steps_of(*GROUPS, LONG)
    assert {step.lane for step in steps.values() if step.expected} == {CLAIMS}


def test_both_ends_of_ansible_core_have_their_turn() -> None:
    turns = [steps_of(*GROUPS, turn=turn).get("core versions") for turn in range(1, TURNS + 1)]
    assert [step.command[-1] for step in turns if step] == [*CORES.values()]
    assert steps_of(*GROUPS, LONG)["core versions"].command[-2:] == [*CORES.values()]


@pytest.mark.parametrize("core", CORES.values())
def test_both_ends_of_ansible_core_run_a_real_cluster(core: str) -> None:
    assert any(f"KRAFTOPS_CORE={core}" in step.command for step in steps_of(LONG).values())


def test_long_tests_run_at_their_turn_only_after_all_others() -> None:
    for turn in range(1, TURNS + 1):
        steps = steps_of(*GROUPS, turn=turn)
        names = list(steps)
        for claim in PLAN.claims:
            assert (claim.name in steps) == (claim.minutes > 0 or claim.turn == turn)
            assert (f"{claim.name} long" in steps) == (claim.minutes > 0 and claim.turn == turn)
            if claim.minutes:
                assert SHORT_ONLY in steps[claim.name].command
            if f"{claim.name} long" in steps:
                assert LONG_ONLY in steps[f"{claim.name} long"].command
                assert names.index("monitoring") < names.index(f"{claim.name} long")


def test_the_group_long_has_everything_long() -> None:
    steps = steps_of(LONG)
    expected = {f"{claim.name} long" if claim.minutes else claim.name for claim in PLAN.claims if claim.turn}
    assert {step.name for step in steps.values() if step.expected} == expected | {SET_UP}


def test_the_shared_cluster_is_set_up_once_and_removed_before_the_others() -> None:
    turn = next(claim.turn for claim in PLAN.claims if claim.name == "balance")
    steps = steps_of(*GROUPS, turn=turn)
    names = list(steps)
    own = [names.index(claim.name) for claim in PLAN.claims if claim.turn == turn and not claim.cluster.shared]
    shared = [claim.name for claim in PLAN.claims if claim.cluster.shared and claim.name in steps]
    assert steps["cluster"].command[-3:] == ["verify", "-s", "cluster"]
    assert steps["balance"].command[-4:] == ["test", "-s", "balance", "--destroy=never"]
    assert max(map(names.index, shared)) < names.index("remove the containers") < min(own)
    assert steps["remove the containers"].always


def test_scripts_that_are_checked_exist() -> None:
    for step in plan_steps(PLAN, ("lint",), 1):
        for word in step.command:
            if word.startswith("tools/") and " " not in word:
                assert (ROOT / word).exists(), word


def test_only_a_long_claim_at_its_turn_can_wait() -> None:
    steps = plan_steps(PLAN, GROUPS, 1)
    assert {step.group for step in steps if step.can_wait} == {LONG}
    assert not any(step.can_wait for step in plan_steps(PLAN, (*GROUPS, LONG), 1))
