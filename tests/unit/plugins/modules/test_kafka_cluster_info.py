"""The module kafka_cluster_info: whom it asks, and what it returns when no broker answers."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import AdminError
from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint
from ansible_collections.kraftops.kafka.plugins.module_utils._rolling.collect import NoViewError, Peers, Sample
from ansible_collections.kraftops.kafka.plugins.module_utils._rolling.gates import Question
from ansible_collections.kraftops.kafka.plugins.modules import kafka_cluster_info
from tests.unit.plugins.module_utils.views import partition, snapshot

Run = Callable[..., dict[str, Any]]
NODES: list[dict[str, Any]] = [
    {"name": "controller-1", "node_id": 1, "controller": "c-1:9093"},
    {"name": "broker-1", "node_id": 11, "broker": "b-11:9092", "available": False},
    {"name": "broker-2", "node_id": 12, "broker": "[fd00::12]:9092"},
]


class Cluster:
    """Stands in for the probe, and for the broker that it has asked."""

    def __init__(self) -> None:
        self.peers: Peers | None = None
        self.question = Question()
        self.errors: list[Exception] = []
        self.broker = self
        self.tiered = "false"
        self.asked = 12
        self.holders: dict[Endpoint, list[str]] = {}

    def __call__(self, peers: Peers, question: Question) -> Cluster:
        self.peers, self.question = peers, question
        return self

    def __enter__(self) -> Cluster:
        return self

    def __exit__(self, *_arguments: Any) -> None:
        """Close nothing."""

    def sample(self) -> Sample:
        return Sample(snapshot(partition("11,12,13")), {})

    def topic_settings(self, topics, keys):
        return {topic: dict.fromkeys(keys, (self.tiered, True)) for topic in topics}

    def features(self) -> dict[str, int]:
        for error in self.errors:
            raise error
        return {"kraft.version": 1}


@pytest.fixture
def cluster(monkeypatch: pytest.MonkeyPatch) -> Cluster:
    stub = Cluster()
    monkeypatch.setattr(kafka_cluster_info, "Probe", stub)
    monkeypatch.setattr(kafka_cluster_info, "read_holders", stub.holders.get)
    return stub


def test_a_cluster_in_numbers(cluster: Cluster, run_module: Run) -> None:
    result = run_module(kafka_cluster_info.main, {"nodes": NODES}, check=True)
    assert (result["changed"], result["reason"], result["features"]) == (False, "", {"kraft.version": 1})
    assert result["summary"]["partitions"]["partitions"] == 1
    assert cluster.peers == Peers({11: Endpoint("b-11", 9092), 12: Endpoint("fd00::12", 9092)}, {})
    assert cluster.question.unavailable == {11}


@pytest.mark.parametrize("error", [AdminError("b-11 closed"), NoViewError("b-11 closed")])
def test_a_cluster_that_does_not_answer_is_no_failure(cluster: Cluster, run_module: Run, error: Exception) -> None:
    cluster.errors.append(error)
    result = run_module(kafka_cluster_info.main, {"nodes": NODES})
    assert not result.get("failed")
    assert (result["summary"], result["features"], result["reason"]) == ({}, {}, "b-11 closed")


def test_registered_controllers_are_listed_where_kafka_can_remove_them(cluster, run_module, monkeypatch):
    monkeypatch.setattr(kafka_cluster_info, "list_controllers", lambda asked: [int(item.host[2:]) for item in asked])
    assert "controllers" not in run_module(kafka_cluster_info.main, {"nodes": NODES})["summary"]
    monkeypatch.setattr(cluster, "features", lambda: {"metadata.version": 33})
    assert run_module(kafka_cluster_info.main, {"nodes": NODES})["summary"]["controllers"] == [1]


@pytest.mark.parametrize(("value", "topics"), [("false", []), ("true", [partition("11").topic])])
def test_tiered_topics_are_listed(cluster, run_module, value, topics):
    cluster.tiered = value
    summary = run_module(kafka_cluster_info.main, {"nodes": NODES})["summary"]
    assert summary["tiered"] == {"topics": topics, "metadata_partitions": 0}


def test_the_brake_is_listed_only_while_it_is_on(cluster, run_module):
    assert "brake" not in run_module(kafka_cluster_info.main, {"nodes": NODES})["summary"]
    cluster.holders[Endpoint("fd00::12", 9092)] = ["11"]
    assert run_module(kafka_cluster_info.main, {"nodes": NODES})["summary"]["brake"] == ["11"]
