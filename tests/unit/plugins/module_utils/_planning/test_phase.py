"""A plan of two phases, by the example of brokers that get another listener and then lose the old one."""

from __future__ import annotations

import json
from collections.abc import Mapping
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal._plan_summary import plan_summary
from ansible_collections.kraftops.kafka.plugins.filter.internal._roll_turns import roll_turns
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.change_plan import ChangePlan, plan_changes
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.node_input import ClusterState, read_node_state
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.options import Options
from tests.unit.plugins.running_kafka import node

OLD, BOTH, NEW = "CLIENT://:9092", "CLIENT://:9092,TLS://:9094", "TLS://:9094"
CONTROLLERS, BROKERS = ["controller-1", "controller-2", "controller-3"], ["broker-1", "broker-2"]
START = "Kafka reads it only when it starts"


def plan_listeners(*phases: Mapping[str, str]) -> ChangePlan:
    """Return the plan by which the brokers come to have these properties, one phase after the other."""
    states = [
        read_node_state(node(host.split("-")[0], was={"listeners": OLD, "node.id": str(node_id)}, host=host))
        for node_id, host in enumerate([*CONTROLLERS, *BROKERS], 1)
    ]
    targets = [
        {state.host: {**state.desired, **(more if state.role == "broker" else {})} for state in states}
        for more in phases
    ]
    return plan_changes(ClusterState("orders", states, active="controller-1"), targets, Options())


THREADS = {"background.threads": "12"}


def test_each_phase_begins_with_what_the_one_before_leaves() -> None:
    plan = plan_listeners({"listeners": BOTH, **THREADS}, {"listeners": NEW, **THREADS}).as_dict()
    first, second = plan["phases"]
    changes = [[(line["what"], line["from"], line["to"]) for line in phase["differences"]] for phase in plan["phases"]]
    assert changes == [
        [("background.threads", "10", "12"), *[("listeners", OLD, BOTH)] * 2],
        [("listeners", BOTH, NEW)] * 2,
    ]
    assert [item["key"] for item in first["operations"]] == ["background.threads"]
    assert second["operations"] == []
    for phase in (first, second):
        assert [restart["host"] for restart in phase["restart"]] == BROKERS
        assert phase["deferred"] == {
            host: ["listeners"] if host in BROKERS else [] for host in [*CONTROLLERS, *BROKERS]
        }
    assert json.loads(json.dumps(plan)) == plan


def test_it_is_shown_phase_by_phase() -> None:
    restart = "orders: 2 nodes to restart, one at a time: broker-1, broker-2 (broker)."
    assert plan_listeners({"listeners": BOTH}, {"listeners": NEW}).format_lines() == [
        "orders: phase 1 of 2:",
        f"broker-1, broker-2: listeners: {OLD} → {BOTH} [restart] {START}.",
        restart,
        "orders: phase 2 of 2:",
        f"broker-1, broker-2: listeners: {BOTH} → {NEW} [restart] {START}.",
        restart,
    ]


def test_its_turns_and_its_summary() -> None:
    plan = plan_listeners({"listeners": BOTH}, {"listeners": NEW}).as_dict()
    model = {"clusters": {"orders": {"controllers": CONTROLLERS, "nodes": [*CONTROLLERS, *BROKERS]}}}
    hostvars = {host: {"__kafka_report": {"report": {"kafka_active": True}}} for host in BROKERS}
    turns = [roll_turns(model, hostvars, [restart["host"] for restart in phase["restart"]]) for phase in plan["phases"]]
    assert [lined_up["last"] for lined_up in turns] == [BROKERS, BROKERS]
    whole = {"clusters": {"orders": plan}, "refused": False, "restart": BROKERS}
    report = {"clusters": {"orders": {"nodes": {host: {"restart_seconds": 30.0} for host in BROKERS}}}}
    assert plan_summary(whole, turns[0], report=json.dumps(report), start_timeout=600) == [
        "Summary: 0 changes live, 2 restarts, 2 restarts in later phases, 0 refused.",
        "Duration of 4 turns: about 2 minutes, based on 2 turns in kafka_report_file (30 seconds on average).",
    ]


def test_an_active_controller_that_was_restarted_has_no_place_of_its_own_any_more() -> None:
    """Nobody knows who leads then; one that does at its turn is put off."""
    states = [read_node_state(node("controller", was={"node.id": host[-1]}, host=host)) for host in CONTROLLERS]
    targets = [{state.host: {**state.desired, "num.partitions": number} for state in states} for number in "34"]
    plan = plan_changes(ClusterState("orders", states, active="controller-1"), targets, Options())
    order = [[restart.host for restart in phase.restarts] for phase in plan.phases]
    assert order == [["controller-2", "controller-3", "controller-1"], CONTROLLERS]


@pytest.mark.parametrize("refused", [0, 1])
def test_nothing_is_done_in_any_phase_while_one_holds_a_refusal(refused: int) -> None:
    phases: list[dict[str, str]] = [{"listeners": BOTH, **THREADS}, {"listeners": NEW, **THREADS}]
    phases[refused]["unclean.leader.election.enable"] = "true"
    plan: dict[str, Any] = plan_listeners(*phases).as_dict()
    assert (plan["refused"], plan["changed"]) == (True, False)
    assert [(phase["operations"], phase["restart"]) for phase in plan["phases"]] == [([], []), ([], [])]
    assert plan["lines"][-1] == "orders: nothing will be changed while any change is refused."
