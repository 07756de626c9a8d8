"""Who gave his logs, and why the others did not."""

from __future__ import annotations

from ansible_collections.kraftops.kafka.plugins.filter.internal.logs import FilterModule, fetched_logs

GOOD = {"bytes": 5, "files": ["server.log"], "cut": None, "unreadable": []}


def test_everybody_is_named() -> None:
    hostvars = {
        "b1": {"__kafka_logs_fetched": {**GOOD, "changed": False, "failed": False}},
        "b2": {"__kafka_logs_fetched": {"unreachable": True, "msg": "ssh"}},
        "b3": {"__kafka_logs_fetched": {"failed": False, "msg": "Cannot read Kafka's logs: x"}},
        "b4": {},
    }
    assert fetched_logs(hostvars, ["b1", "b2", "b3", "b4"]) == {
        "fetched": {"b1": GOOD},
        "missing": {"b2": "host unreachable", "b3": "Cannot read Kafka's logs: x", "b4": "not asked"},
    }


def test_plugin() -> None:
    assert FilterModule().filters()["_fetched_logs"] is fetched_logs
