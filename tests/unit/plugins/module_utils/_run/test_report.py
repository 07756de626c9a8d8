"""The lines at the end of a run."""

from __future__ import annotations

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._run.report import lost_lines, silent_lines, unknown_lines


def test_silent() -> None:
    reports: dict[str, dict[str, Any]] = {"c": {"unreachable": True}, "b": {"report": {}}, "a": {"msg": "?"}, "d": {}}
    assert silent_lines(reports) == ["a: did not answer; skipped", "c: did not answer; skipped"]


def test_unknown(fleet: Any) -> None:
    fleet.add("other-1", 1, "combined", "billing")
    views: dict[str, Any] = {
        "controller-1": {"voters": [1, 2, 3, 4], "brokers": []},
        "broker-1": {"voters": [1, 2, 3, 4], "brokers": [11, 12, 13, 15, 14]},
        "broker-2": {},
        "other-1": {"voters": [1], "brokers": [1]},
    }
    assert unknown_lines(fleet.model, views) == [
        "cluster orders: broker 14 is not in the inventory; to remove it, run kraftops.kafka.remove with kafka_remove=14",
        "cluster orders: broker 15 is not in the inventory; to remove it, run kraftops.kafka.remove with kafka_remove=15",
        "cluster orders: voter 4 is not in the inventory; to remove it, run kraftops.kafka.remove with kafka_remove=4",
    ]


def test_a_host_that_drops_out_is_named_and_a_run_that_ends_for_all_is_said_once() -> None:
    why = "a task failed or the host became unreachable (details above)"
    assert lost_lines(["b"], ["a", "b"]) == [f"b: dropped out of this run, because {why}"]
    assert lost_lines(["a", "m", "b"], ["a", "b"]) == [
        f"the run has ended early for all nodes, because on one of them {why}; fix that and run again",
        f"m: dropped out of this run, because {why}",
    ]
