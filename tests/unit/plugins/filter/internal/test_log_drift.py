"""The report of live levels against the declared ones, as data and as text."""

from __future__ import annotations

from typing import Any

from ansible_collections.kraftops.kafka.plugins.filter.internal.logs import FilterModule, log_drift

HOSTS = ["controller-1", "broker-1", "broker-2"]
GOOD: dict[str, Any] = {
    "answered": True,
    "reason": "",
    "version": "4.3.1",
    "loaded": True,
    "changes": [],
    "missing_loggers": {},
    "temporary": [],
    "file_changed": False,
}
NODE = {
    "answered": True,
    "reason": "",
    "drift": [],
    "left_on": [],
    "temporary": [],
    "missing_loggers": [],
    "file_differs": False,
    "loaded": True,
}
GOOD_NODES = "nodes have the declared levels (not counting temporary ones)"


def change(logger: str, live: str, declared: str, temporary: bool = False) -> dict[str, Any]:
    return {"logger": logger, "live": live, "declared": declared, "temporary": temporary}


def report(inventory: Any, **results: dict[str, Any]) -> dict[str, Any]:
    """Return the report; results by host, `broker_1` stands for broker-1."""
    said = {name.replace("_", "-"): result for name, result in results.items()}
    hostvars = {name: {"__kafka_levels_read": said.get(name, GOOD)} for name in HOSTS}
    return log_drift(inventory.model(), hostvars, HOSTS)


def test_nothing_differs(inventory: Any) -> None:
    assert report(inventory) == {"lines": [f"3 of 3 {GOOD_NODES}"], "nodes": dict.fromkeys(HOSTS, NODE)}


def test_drift_and_who_left_trace_on(inventory: Any) -> None:
    trace, error = change("kafka.server", "TRACE", "INFO"), change("kafka.network", "ERROR", "INFO")
    found = report(inventory, broker_1={**GOOD, "changes": [trace, error]}, broker_2={**GOOD, "changes": [trace]})
    assert found["lines"] == [
        f"1 of 3 {GOOD_NODES}",
        "broker-1, broker-2: kafka.server is TRACE, declared INFO; a verbose level was left on",
        "broker-1: kafka.network is ERROR, declared INFO",
    ]
    assert found["nodes"]["broker-1"] == {
        **NODE,
        "drift": [
            {"logger": "kafka.server", "live": "TRACE", "declared": "INFO"},
            {"logger": "kafka.network", "live": "ERROR", "declared": "INFO"},
        ],
        "left_on": ["kafka.server"],
    }


def test_temporary_levels_are_no_drift_but_a_dropped_one_is_named(inventory: Any) -> None:
    levels = [
        {"logger": "kafka.server", "level": "DEBUG", "remaining_seconds": 61},
        {"logger": "kafka.log", "level": "TRACE", "remaining_seconds": 5},
    ]
    lost = change("kafka.log", "INFO", "TRACE", temporary=True)
    found = report(inventory, broker_1={**GOOD, "temporary": levels, "changes": [lost]})
    assert found["lines"] == [
        f"3 of 3 {GOOD_NODES}",
        "broker-1: kafka.server is temporarily DEBUG, 1 minute 1 second left",
        "broker-1: kafka.log is temporarily TRACE, 5 seconds left; the process has lost this level; the host sets it again within a minute",
    ]
    assert [one["in_force"] for one in found["nodes"]["broker-1"]["temporary"]] == [True, False]
    assert (found["nodes"]["broker-1"]["drift"], found["nodes"]["broker-1"]["left_on"]) == ([], [])


def test_nodes_that_say_nothing(inventory: Any) -> None:
    found = report(
        inventory,
        controller_1={**GOOD, "answered": False, "reason": "controller-1:9093 did not answer: KafkaConnectionError"},
        broker_1={"unreachable": True, "msg": "ssh"},
        broker_2={**GOOD, "reason": "Cluster authorization failed."},
    )
    assert found["lines"] == [
        f"0 of 3 {GOOD_NODES}",
        "controller-1: levels unknown, controller-1:9093 did not answer: KafkaConnectionError",
        "broker-1: levels unknown, host unreachable",
        "broker-2: levels unknown, Cluster authorization failed.",
    ]
    assert [one["answered"] for one in found["nodes"].values()] == [False, False, False]


def test_files_that_are_not_written_or_not_loaded(inventory: Any) -> None:
    found = report(
        inventory,
        broker_1={**GOOD, "file_changed": True, "loaded": False, "missing_loggers": {"c.D": []}},
        broker_2={**GOOD, "loaded": False, "missing_loggers": {"a.B": []}},
    )
    assert found["lines"] == [
        f"3 of 3 {GOOD_NODES}",
        "broker-1: its log configuration differs from the inventory; run kraftops.kafka.log_levels or kraftops.kafka.site to update it",
        "broker-2: the process has not loaded its log configuration",
        "broker-2: a.B does not exist in the running process; the next restart creates it",
        "broker-1: c.D does not exist yet; the new log configuration creates it",
    ]


def test_plugin() -> None:
    assert FilterModule().filters()["_log_drift"] is log_drift
