"""Controllers with another address in the inventory than in the quorum's record."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import Model, from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import RunResults, read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.controller_addresses import (
    describe_moved,
    find_arrived,
    find_moved,
    find_unsafe_moves,
)


def read(fleet: Any, moving: dict[str, str], advertised: tuple[str, ...] = ()) -> tuple[Model, RunResults]:
    """Return a run in which the quorum has old addresses of some controllers; some may already advertise the new ones."""
    controllers = {name: node for name, node in fleet.model["nodes"].items() if "controller" in node["roles"]}
    voters = [
        {"node_id": node["node_id"], "listeners": {"CONTROLLER": [moving.get(name, name), 9093]}}
        for name, node in controllers.items()
    ]
    hostvars: dict[str, Any] = {
        name: {
            "__kafka_loaded": {
                "state": {
                    "properties": {"advertised.listeners": f"CONTROLLER://{name}:9093" if name in advertised else ""}
                }
            }
        }
        for name in fleet.reports
    }
    hostvars["broker-1"]["__kafka_health"] = {"summary": {"quorum": {"voters": voters}}}
    return from_plain(fleet.whole_model()), read_results(hostvars, hostvars)


def sort(found: tuple[Model, RunResults]) -> tuple[Model, str, RunResults]:
    """Return the arguments of the functions."""
    return found[0], "orders", found[1]


def test_one_controller_may_move(running: Any) -> None:
    model, results = read(running, {"controller-2": "10.0.0.2"})
    assert find_moved(model, "orders", results) == {"controller-2": "10.0.0.2:9093"}
    assert list(find_unsafe_moves(model, "orders", results)) == []
    assert describe_moved(model, "orders", results) == ["controller-2: the quorum records its new address"]


def test_an_address_is_recorded_once_it_serves(running: Any) -> None:
    moving = {"controller-2": "10.0.0.2"}
    assert find_arrived(*sort(read(running, moving))) == []
    assert find_arrived(*sort(read(running, moving, ("controller-2",)))) == ["controller-2"]
    model, results = read(running, moving)
    results["controller-2"].read("restart")["changed"] = True
    assert find_arrived(model, "orders", results) == ["controller-2"]


def test_nobody_moves_without_a_difference(running: Any) -> None:
    assert find_moved(*sort(read(running, {}))) == {}


@pytest.mark.parametrize(
    ("advertised", "refused"), [((), 2), (("controller-1",), 2), (("controller-1", "controller-2"), 0)]
)
def test_two_never_move_at_once(running: Any, advertised: tuple[str, ...], refused: int) -> None:
    """But two that have moved already are recorded together."""
    model, results = read(running, {"controller-1": "10.0.0.1", "controller-2": "10.0.0.2"}, advertised)
    found = list(find_unsafe_moves(model, "orders", results))
    assert [line.refused for line in found] == [True] * refused
    assert all("(controller-1, controller-2). Move one at a time" in line.reason for line in found)


@pytest.mark.parametrize(("advertised", "first"), [((), "controller-1"), (("controller-2",), "controller-2")])
def test_the_refusal_leads_to_the_one_that_moves_first(running, advertised, first):
    """One that serves at its new address already must be recorded before another one leaves."""
    found = read(running, {"controller-1": "10.0.0.1", "controller-2": "10.0.0.2"}, advertised)
    assert {(line.step.playbook, line.step.limit) for line in find_unsafe_moves(*sort(found))} == {("site", first)}


def test_with_tls_the_others_get_their_recorded_addresses_back_first(running):
    running.model["clusters"]["orders"]["secured"] = True
    line, _other = find_unsafe_moves(*sort(read(running, {"controller-1": "10.0.0.1", "controller-2": "10.0.0.2"})))
    assert "kafka_address: 10.0.0.2 for controller-2" in line.step.text
    assert "10.0.0.1" not in line.step.text


@pytest.mark.parametrize(
    ("servers", "advertised", "is_refused"),
    [
        ("10.0.0.1:9093,10.0.0.2:9093,10.0.0.3:9093", (), True),
        ("10.0.0.1:9093,10.0.0.2:9093,10.0.0.3:9093", ("controller-2",), False),
        ("10.0.0.2:9093,controller-3:9093", (), False),
        ("controller-2:9093", (), False),
    ],
)
def test_the_last_controller_that_a_broker_knows_moves_after_its_restart(running, servers, advertised, is_refused):
    model, results = read(running, {"controller-2": "10.0.0.2"}, advertised)
    report = {"kafka_active": True, "network": {"controller.quorum.bootstrap.servers": servers}}
    results = {**results, **read_results({"broker-3": {"__kafka_report": {"report": report}}}, ["broker-3"])}
    found = [
        (line.host, line.refused, line.step.playbook, line.step.limit, line.later[0].playbook)
        for line in find_unsafe_moves(model, "orders", results)
    ]
    assert found == [("controller-2", True, "rolling_restart", "broker-3", "again")] * is_refused
