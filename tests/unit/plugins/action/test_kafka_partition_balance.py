"""The execution from the control node: batches in order, throttles that always go, and every reason to stop."""

from __future__ import annotations

import importlib
import itertools
from collections.abc import Callable
from types import SimpleNamespace
from typing import Any

import pytest
from ansible.plugins.action import ActionBase

MOVE = {"topic": "t", "number": 0, "before": [11], "after": [12], "bytes": 100, "directories": {}}
WATCH: dict[str, Any] = {"left": 1, "copied": 5, "came": 5, "behind": [], "away": [], "network": {}}
NOTHING: dict[str, Any] = {"elections": [], "reorders": [], "moves": [], "disk_moves": []}


class Host:
    """Answers the steps; `plans` are those of one look after the other."""

    def __init__(self) -> None:
        self.plans: list[dict[str, Any]] = []
        self.under_way: dict[str, Any] = {"moves": [], "disk_moves": [], "elections": []}
        self.throttled = False
        self.steps: list[str] = []
        self.rates: list[Any] = []
        self.said: list[str] = []
        self.works: list[dict[str, Any]] = []
        self.answers: dict[str, dict[str, Any]] = {}

    def answer(self, step: str, work: dict[str, Any]) -> dict[str, Any]:
        self.steps.append(step)
        if step in self.answers:
            return self.answers[step]
        if step == "look":
            planned = self.plans.pop(0) if self.plans else NOTHING
            found = {"under_way": self.under_way, "throttled": self.throttled, "throttle": 10, "impossible": []}
            self.under_way, self.throttled = {"moves": [], "disk_moves": [], "elections": []}, False
            return {
                **found,
                "changed": False,
                "planned": planned != NOTHING,
                "plan": planned,
                "lines": ["the cluster is balanced"],
            }
        if step == "begin":
            self.works.append(work)
            return {"refused": "", "problems": []}
        if step == "watch":
            return {**WATCH, "left": 0, "copied": 100}
        return {"problems": [], "back": 2}


@pytest.fixture
def host() -> Host:
    return Host()


@pytest.fixture
def call(monkeypatch: pytest.MonkeyPatch, host: Host) -> Callable[..., dict[str, Any]]:
    action = importlib.import_module("ansible_collections.kraftops.kafka.plugins.action.kafka_partition_balance")

    def run(check: bool = False, **arguments: Any) -> dict[str, Any]:
        def execute(_self: Any, module_name: str, module_args: dict[str, Any], task_vars: Any) -> dict[str, Any]:
            assert (module_name, task_vars) == ("kraftops.kafka.kafka_partition_balance", {})
            host.rates.append(module_args.get("rates"))
            return host.answer(module_args["step"], module_args.get("work", {}))

        monkeypatch.setattr(ActionBase, "run", lambda *_arguments: {})
        monkeypatch.setattr(action.ActionModule, "_execute_module", execute)
        made = object.__new__(action.ActionModule)
        made._task = SimpleNamespace(args=arguments, check_mode=check)
        made._display = SimpleNamespace(display=host.said.append)
        result: dict[str, Any] = made.run(task_vars={})
        return result

    return run


def test_a_mere_report_takes_one_look(call: Any, host: Host) -> None:
    host.plans = [{**NOTHING, "moves": [MOVE]}]
    assert call()["planned"] is True
    assert call(check=True, execute=True)["planned"] is False
    assert host.steps == ["look", "look"]


def test_batches(call: Any, host: Host) -> None:
    host.plans = [NOTHING, {**NOTHING, "elections": [["a", 1]], "moves": [MOVE] * 3}]
    result = call(execute="true", batch="2")
    assert host.steps == ["look", "look", *["begin", "watch"], *["begin", "watch", "finish"] * 2, "look", "look"]
    assert result["changed"] is True
    assert result["lines"] == [
        "done:",
        "elected the preferred leader of 1 partition; no data moved",
        "moved 3 partitions, 300 bytes over the network",
        "now:",
        "the cluster is balanced",
    ]
    assert host.said[1] == "  batch 2 of 3: 2 of 2 partitions, 100 bytes of 200 bytes"


def test_an_execution_measures_once_and_shows_the_traffic_before_it_moves(call: Any, host: Host) -> None:
    look = {**host.answer("look", {}), "rates": {"t-0": 5}, "traffic": ["broker-1 receives"]}
    host.answers["look"] = {**look, "planned": True, "plan": {**NOTHING, "moves": [MOVE]}}
    host.steps.clear()
    call(execute=True)
    given = [rates for step, rates in zip(host.steps, host.rates) if step == "look"]
    assert given == [None, *[{"t-0": 5}] * 4]
    assert (host.said[0], host.said.count("  broker-1 receives")) == ("  broker-1 receives", 1)


def test_an_even_cluster(call: Any, host: Host) -> None:
    result = call(execute=True)
    assert (result["changed"], result["done"]) == (False, ["nothing was changed"])
    assert host.steps == ["look", "look", "look"]


def test_what_an_earlier_run_has_left_is_seen_through(call: Any, host: Host) -> None:
    host.under_way = {"elections": [], "moves": [MOVE], "disk_moves": []}
    call(execute=True)
    assert host.steps == ["look", "begin", "watch", "finish", "look", "look"]
    assert host.works[0]["adopted"] is True
    assert host.said[0] == "  resuming the moves of an earlier run"


def test_throttles_that_are_left_over_go(call: Any, host: Host) -> None:
    host.throttled = True
    call(execute=True)
    assert host.steps == ["look", "finish", "look", "look"]
    assert host.said == ["  removing the throttles of an earlier run"]


def test_cancel(call: Any, host: Host) -> None:
    result = call(cancel=True, execute=True)
    assert (result["changed"], result["lines"][1]) == (
        True,
        "cancelled the move of 2 partitions and removed all throttles",
    )
    assert host.steps == ["cancel", "look"]
    assert host.said == ["  cancelled the move of 2 partitions and removed all throttles"]
    host.answers["cancel"] = {"problems": ["broker-2: no"], "back": 0}
    assert call(cancel=True)["msg"] == "broker-2: no"


STOPS: list[tuple[dict[str, dict[str, Any]], str]] = [
    (
        {"watch": {**WATCH, "behind": ["x-1", "x-2"]}},
        "stopped: 2 other partitions are falling behind: x-1, x-2",
    ),
    (
        {"watch": {**WATCH, "network": {"broker-1": 0.2, "broker-2": 0.61}}},
        "stopped: broker-2 uses 61.0% of its link, but kafka_balance_network allows 50%",
    ),
    (
        {"watch": {**WATCH, "away": ["broker-4"], "behind": ["x-1"]}},
        "stopped: these brokers are not serving: broker-4",
    ),
    ({"watch": {"failed": True, "msg": "no broker answered"}}, "watch: no broker answered"),
    ({"watch": {"unreachable": True}}, "watch: the host does not answer"),
    ({"begin": {"refused": "", "problems": ["t-0: no"]}}, "batch 1 of 1: t-0: no"),
]


@pytest.mark.parametrize(("answers", "reason"), STOPS)
def test_reasons_to_stop(call: Any, host: Host, answers: dict[str, Any], reason: str) -> None:
    host.plans = [NOTHING, {**NOTHING, "moves": [MOVE]}]
    host.answers = answers
    result = call(execute=True)
    end = ". The batch was reverted and its throttles removed"
    assert (result["failed"], result["changed"], result["msg"]) == (True, True, reason + end)
    assert host.steps[-1] == "cancel"


def test_moves_that_get_no_further(call: Any, host: Host, monkeypatch: pytest.MonkeyPatch) -> None:
    host.plans = [NOTHING, {**NOTHING, "moves": [MOVE]}]
    host.answers["watch"] = WATCH
    clock = itertools.count(0.0, 100.0)
    monkeypatch.setattr("time.monotonic", lambda: next(clock))
    assert call(execute=True)["msg"].startswith(
        "stopped: the moving replicas have received no data for 11 minutes 40 seconds"
    )


def test_a_beginning_that_fails_half_way_is_put_back(call: Any, host: Host) -> None:
    host.plans = [NOTHING, {**NOTHING, "moves": [MOVE]}]
    host.answers["begin"] = {"failed": True, "msg": "b-11 did not answer"}
    assert call(execute=True)["msg"] == ("begin: b-11 did not answer. The batch was reverted and its throttles removed")


def test_a_batch_that_is_refused_is_not_put_back(call: Any, host: Host) -> None:
    host.plans = [NOTHING, {**NOTHING, "moves": [MOVE]}]
    host.answers["begin"] = {"refused": "3 partitions are not in sync: a-1", "problems": []}
    result = call(execute=True)
    assert result["msg"] == "batch 1 of 1 was not started: 3 partitions are not in sync: a-1"
    assert (result["changed"], host.steps[-1]) == (False, "begin")


@pytest.mark.parametrize("planned", [True, False])
def test_what_no_plan_can_do_is_refused_before_anything_moves(call: Any, host: Host, planned: bool) -> None:
    found = {"under_way": host.under_way, "throttled": False, "throttle": 10, "plan": {**NOTHING, "moves": [MOVE]}}
    host.answers["look"] = {**found, "planned": planned, "impossible": ["a-1: cannot leave"]}
    assert call(execute=True)["msg"] == "a-1: cannot leave"
    assert "begin" not in host.steps


def test_throttles_that_stay_are_told(call: Any, host: Host) -> None:
    host.plans = [NOTHING, {**NOTHING, "moves": [MOVE]}]
    host.answers["finish"] = {"problems": ["broker-2: not serving"], "back": 0}
    told = "cannot remove all throttles: broker-2: not serving"
    assert call(execute=True)["msg"] == f"{told}. Completed before that: moved 1 partition, 100 bytes over the network"


def test_a_batch_that_cannot_be_put_back(call: Any, host: Host) -> None:
    host.plans = [NOTHING, {**NOTHING, "moves": [MOVE]}]
    host.answers = {"watch": {**WATCH, "behind": ["x-1"]}, "cancel": {"failed": True, "msg": "gone"}}
    assert call(execute=True)["msg"] == (
        "stopped: 1 other partitions are falling behind: x-1. Not all moves could be reverted (the report lists them): cancel: gone"
    )


def test_a_report_that_fails(call: Any, host: Host) -> None:
    host.answers["look"] = {"failed": True, "msg": "no broker answered"}
    assert call()["msg"] == "look: no broker answered"


def test_a_worker_that_has_outlived_its_run_takes_no_further_step(
    call: Any, host: Host, monkeypatch: pytest.MonkeyPatch
) -> None:
    """It puts nothing back either: another run may see to the batch by now."""
    action = importlib.import_module("ansible_collections.kraftops.kafka.plugins.action.kafka_partition_balance")
    host.plans = [NOTHING, {**NOTHING, "moves": [MOVE]}]
    monkeypatch.setattr(action, "is_over", lambda: "begin" in host.steps)
    assert call(execute=True)["failed"] is True
    assert host.steps == ["look", "look", "begin"]


@pytest.mark.parametrize(
    ("step", "answer", "begins"),
    [
        ("watch", {**WATCH, "network": {"broker-1": 0.9}}, "Lower kafka_balance_throttle"),
        ("watch", {**WATCH, "behind": ["a-1"]}, "Wait until"),
        ("watch", {**WATCH, "away": ["broker-1"]}, "To find out"),
        ("finish", {"problems": ["no"]}, "When all brokers are serving"),
        ("begin", {"refused": "no", "next_steps": [{"text": "From the host"}]}, "From the host"),
        ("look", {"failed": True, "msg": "no", "next_steps": [{"text": "From the host"}]}, "From the host"),
    ],
)
def test_each_stop_has_a_next_step(call, host, step, answer, begins):
    host.plans, host.answers = [NOTHING, {**NOTHING, "moves": [MOVE]}], {step: answer}
    (found,) = call(execute=True)["next_steps"]
    assert found["text"].startswith(begins)


@pytest.mark.parametrize("option", ["cancel", "execute"])
def test_a_cancellation_ends_with_the_restart_that_it_needs(call: Any, host: Host, option: str) -> None:
    host.plans = [NOTHING, {**NOTHING, "moves": [MOVE]}]
    host.answers = {
        "watch": {**WATCH, "behind": ["x-1"]},
        "cancel": {"problems": [], "back": 2, "paused": ["b1", "b2"]},
    }
    result = call(**{option: True})
    assert "until a restart of b1, b2" in (result["msg"] if option == "execute" else result["lines"][-1])
    assert (result["next_steps"][-1]["playbook"], result["next_steps"][-1]["limit"]) == ("rolling_restart", "b1,b2")
