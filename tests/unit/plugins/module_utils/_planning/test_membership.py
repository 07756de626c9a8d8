"""Who joins a running cluster, and which broker must not start with an empty disk."""

from __future__ import annotations

import base64
import uuid
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._base.next_step import NextStep
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import Model, from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import RunResults, read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.membership import (
    describe_joining,
    find_joining,
    find_unsafe_starts,
)


def voter(fleet: Any, name: str) -> dict[str, Any]:
    """Return a controller as the quorum lists it, where ids are written in another way than on disks."""
    text = fleet.disk(name)["meta"]["directory_id"]
    directory = uuid.UUID(bytes=base64.urlsafe_b64decode(text + "=="))
    return {"node_id": fleet.model["nodes"][name]["node_id"], "directory_id": str(directory), "caught_up": True}


def read(fleet: Any, summary: dict[str, Any], guard: Any = None) -> tuple[Model, RunResults]:
    """Return the model and the results of a run in which broker-1 was asked about the cluster."""
    preflight = fleet.preflight()
    hostvars: dict[str, Any] = {
        name: {"__kafka_report": {"report": report}, "__kafka_preflight": preflight}
        for name, report in fleet.reports.items()
    }
    hostvars["broker-1"]["__kafka_health"] = {"summary": summary}
    hostvars["broker-1"]["__kafka_guard"] = guard
    return from_plain(fleet.whole_model()), read_results(hostvars, hostvars)


def test_the_first_controllers_are_voters_from_the_start(fleet: Any) -> None:
    assert find_joining(*read(fleet, {})) == []


def test_new_controllers_join_and_so_does_one_with_a_new_disk(running: Any) -> None:
    summary = {"brokers": [], "quorum": {"voters": [voter(running, f"controller-{number}") for number in (1, 2, 3)]}}
    assert find_joining(*read(running, summary)) == []
    running.wipe("controller-2")
    running.add("controller-4", 4, "controller")
    model, results = read(running, summary)
    assert find_joining(model, results) == ["controller-2", "controller-4"]
    running.fill("controller-2")  # an interrupted replacement: formatted, but not a voter
    assert find_joining(*read(running, summary)) == ["controller-2", "controller-4"]
    assert describe_joining(model, "orders", results)[1].startswith("controller-4: joins the quorum as a voter")


def test_nobody_joins_a_static_quorum(running: Any) -> None:
    """Kafka has no directory ids of its voters."""
    voters = [{"node_id": number, "directory_id": "", "caught_up": True} for number in (1, 2, 3)]
    running.model["clusters"]["orders"]["quorum_voters"] = "1@controller-1:9093"
    assert find_joining(*read(running, {"brokers": [], "quorum": {"voters": voters}})) == []


UNASKED = ("controller-3 must not start empty: no running node could be asked about the quorum", "recover_quorum")
STEPS = [{"text": "Do it", "playbook": "site"}, {"text": "Do that", "playbook": "doctor"}]


@pytest.mark.parametrize(
    ("answer", "reasons"),
    [
        ({"refusals": []}, []),
        ({"refusals": ["first", "second"], "next_steps": STEPS}, [("first", "site"), ("second", "doctor")]),
        ({"msg": "MODULE FAILURE"}, [UNASKED]),
        ({}, [UNASKED]),
    ],
)
def test_a_controller_starts_empty_only_if_the_guard_has_permitted_it(running, answer, reasons):
    assert list(find_unsafe_starts(*read(running, {})[:1], "orders", read(running, {})[1])) == []
    running.stop("controller-3")
    running.wipe("controller-3")
    running.options = {"replace": "controller-3"}
    model, results = read(running, {}, answer)
    assert [
        (line.reason, line.step.playbook, line.refused) for line in find_unsafe_starts(model, "orders", results)
    ] == [(*reason, True) for reason in reasons]


def test_what_the_guard_has_against_a_broker_is_refused_with_its_step(running):
    verdict = {"refusals": [{"reason": "broker-3 must not start", "step": STEPS[0]}]}
    results = read_results({"broker-1": {"__kafka_starts": verdict}}, ["broker-1"])
    [line] = find_unsafe_starts(from_plain(running.whole_model()), "orders", results)
    assert (line.reason, line.step, line.refused) == ("broker-3 must not start", NextStep("Do it", "site"), True)


def test_a_first_start_may_be_finished_without_asking(fleet: Any) -> None:
    """Some nodes have started, and the others have their manifests but no data yet."""
    fleet.decide()
    fleet.record()
    fleet.format("controller-1", "broker-1")
    fleet.start("controller-1", "broker-1")
    model, results = read(fleet, {})
    assert list(find_unsafe_starts(model, "orders", results)) == []
