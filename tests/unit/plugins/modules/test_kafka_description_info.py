"""The module kafka_description_info: what a backup says of a cluster, with and without ACLs."""

from __future__ import annotations

import json
from collections.abc import Callable
from types import SimpleNamespace
from typing import Any

import pytest
import yaml

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import AdminError
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.topics import TopicEntry
from ansible_collections.kraftops.kafka.plugins.modules.internal import kafka_description_info
from tests.unit.plugins.module_utils.views import partition

Run = Callable[..., dict[str, Any]]
ARGUMENTS = {"name": "orders", "nodes": [{"name": "broker-1", "node_id": 11, "broker": "b-11:9092"}]}
DIRECTORY = "ad353e65-2ada-43ed-80af-959d11931bc4"


class Broker:
    """Stands in for every connection; `refusal` is the answer about ACLs."""

    endpoint, refusal = None, ""

    def __init__(self, *_arguments: Any) -> None:
        """Connect to nothing."""

    def __enter__(self) -> Broker:
        return self

    def __exit__(self, *_arguments: Any) -> None:
        """Close nothing."""

    def known_metadata(self) -> Any:
        return SimpleNamespace(cluster_id="c", partitions=(partition("11"),))

    def features(self) -> dict[str, int]:
        return {"kraft.version": 1}

    def topic_configs(self, topics: set[str]) -> dict[str, dict[str, TopicEntry]]:
        return {name: {"retention.ms": TopicEntry("1", True), "segment.ms": TopicEntry("2", False)} for name in topics}

    def acls(self) -> set[Any]:
        if self.refusal:
            raise AdminError(self.refusal)
        return set()

    def scram_users(self) -> set[str]:
        return {"shop"}

    def quotas(self) -> dict[Any, dict[str, float]]:
        return {}

    def quorum(self) -> Any:
        listeners = {1: {"CONTROLLER": ("c-1", 9093)}}
        return SimpleNamespace(voters={1: SimpleNamespace(directory_id=DIRECTORY)}, listeners=listeners)

    def configs(self, _name: str) -> dict[str, Any]:
        return {"min.insync.replicas": {"value": "2", "source": 3}, "log.retention.ms": {"value": "1", "source": 5}}


@pytest.fixture
def broker(monkeypatch: pytest.MonkeyPatch) -> type[Broker]:
    for name in ("AccessNode", "ConfigsNode", "VoterNode", "first_current"):
        monkeypatch.setattr(kafka_description_info, name, Broker)
    monkeypatch.setattr(kafka_description_info, "live_configs_of", lambda _brokers: ({}, {}))
    return Broker


def test_the_cluster_is_described_in_two_files(broker: type[Broker], run_module: Run) -> None:
    texts = run_module(kafka_description_info.main, ARGUMENTS)["texts"]
    assert yaml.safe_load(texts["inventory.yml"])["kafka_topics"][0]["config"] == {"retention.ms": "1"}
    cluster = json.loads(texts["cluster.json"])
    assert cluster["dynamic_configs"]["cluster"] == {"min.insync.replicas": "2"}
    assert [(voter["node_id"], voter["directory_id"]) for voter in cluster["voters"]] == [(1, "rTU-ZSraQ-2Ar5WdEZMbxA")]


@pytest.mark.parametrize(("code", "reason"), [(54, ""), (31, "no (error 31)")])
def test_a_cluster_without_acls_is_described_too(
    broker: type[Broker], run_module: Run, monkeypatch: pytest.MonkeyPatch, code: int, reason: str
) -> None:
    monkeypatch.setattr(broker, "refusal", f"no (error {code})")
    result = run_module(kafka_description_info.main, ARGUMENTS)
    assert (result["reason"], bool(result["texts"])) == (reason, not reason)
