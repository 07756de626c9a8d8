"""The module kafka_config_info: which of a node's properties it returns, and what it says of a node that is silent."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin import requested_configs
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import AdminError
from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint
from ansible_collections.kraftops.kafka.plugins.module_utils._config.synonyms import FROM_CLUSTER, live_properties
from ansible_collections.kraftops.kafka.plugins.modules import kafka_config_info
from tests.unit.plugins.running_kafka import describe

Run = Callable[..., dict[str, Any]]
STARTED = {"num.io.threads": "8", "log.retention.hours": "96"}
DYNAMIC = {"background.threads": "12"}
# keys that are asked for, names that are returned
ASKED: list[tuple[list[str], list[str]]] = [
    ([], ["background.threads", "max.connections"]),
    (["num.io.threads"], ["background.threads", "max.connections", "num.io.threads"]),
    (
        ["log.retention.hours"],
        ["background.threads", "log.retention.bytes", "log.retention.hours", "log.retention.ms", "max.connections"],
    ),
    (
        ["log.retention.ms"],
        ["background.threads", "log.retention.bytes", "log.retention.hours", "log.retention.ms", "max.connections"],
    ),
    (["no.such.key"], ["background.threads", "max.connections"]),
]


class Admin:
    """Stands in for the call over the wire."""

    def __init__(self) -> None:
        self.asked: list[tuple[str, int]] = []
        self.answer = describe(STARTED, cluster=DYNAMIC, own={"max.connections": "9"})
        self.error = ""

    def __call__(self, endpoint: Endpoint, node_id: int) -> Any:
        self.asked.append((str(endpoint), node_id))
        if self.error:
            raise AdminError(self.error)
        return self.answer


@pytest.fixture
def admin(monkeypatch: pytest.MonkeyPatch) -> Admin:
    made = Admin()
    monkeypatch.setattr(requested_configs, "live_configs", made)
    return made


@pytest.fixture
def run(run_module: Run) -> Run:
    def call(**arguments: Any) -> dict[str, Any]:
        return run_module(kafka_config_info.main, {"address": "b-11:9092", "node_id": 11, **arguments}, check=True)

    return call


@pytest.mark.parametrize(("keys", "names"), ASKED)
def test_what_is_asked_for_and_what_is_dynamic(admin: Admin, run: Run, keys: list[str], names: list[str]) -> None:
    result = run(keys=keys)
    assert (result["changed"], result["reason"], sorted(result["configs"])) == (False, "", names)
    assert admin.asked == [("b-11:9092", 11)]


def test_an_entry_is_returned_whole(admin: Admin, run: Run) -> None:
    assert run(keys=["num.io.threads"])["configs"]["num.io.threads"] == admin.answer["num.io.threads"]


def test_what_the_inventory_knows_as_a_secret(admin: Admin, run: Run) -> None:
    """It is returned as Kafka returns a password; that it is set dynamically is still told."""
    entry = run(keys=["num.io.threads"], secrets=["num.io.threads", "background.threads"])["configs"]
    assert (entry["num.io.threads"]["value"], entry["num.io.threads"]["sensitive"]) == (None, True)
    assert {one["value"] for name in entry for one in entry[name]["synonyms"] if entry[name]["sensitive"]} == {None}
    assert live_properties(entry)["background.threads"].override("background.threads", FROM_CLUSTER) == ""
    assert entry["max.connections"]["value"] == "9"


def test_a_silent_node_is_no_failure(admin: Admin, run: Run) -> None:
    admin.error = "b-11:9092 did not answer: closed"
    result = run(keys=["num.io.threads"])
    assert not result.get("failed")
    assert (result["changed"], result["configs"]) == (False, None)
    assert result["reason"] == "b-11:9092 did not answer: closed"
