"""A snapshot in numbers."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.snapshot import Replication
from ansible_collections.kraftops.kafka.plugins.module_utils._rolling import summary as _summary
from ansible_collections.kraftops.kafka.plugins.module_utils._rolling.gates import GateFinding, Verdict
from tests.unit.plugins.module_utils.views import partition, quorum, snapshot


def test_brokers() -> None:
    view = snapshot(partition("11,12,13"), partition("11,13", replicas="12,11,13"), fenced=(12,))
    assert _summary.summarize_brokers(view)[1] == {
        "node_id": 12,
        "address": "b-12:9092",
        "rack": "a",
        "fenced": True,
        "replicas": 2,
        "out_of_isr": 1,
        "leaders": 0,
        "preferred": 1,
    }
    assert [(one["leaders"], one["preferred"]) for one in _summary.summarize_brokers(view)] == [(2, 1), (0, 1), (0, 0)]


def test_the_last_broker_in_sync_is_known() -> None:
    """One that holds the only replica has no other copies to delete."""
    view = snapshot(partition("13", "orders"), partition("13", "logs", replicas="13"), partition("11,12"))
    found = _summary.summarize_partitions(view)
    assert (found["last_in_sync"], found["holders"]) == ({"13": "orders-3"}, [11, 12, 13])


def test_quorum() -> None:
    found = _summary.summarize_quorum(quorum({2: 3000, 3: None}, lag=40))
    assert (found["leader_id"], found["leader_epoch"], found["high_watermark"]) == (1, 7, 5000)
    assert found["voters"] == [
        {"node_id": 1, "directory_id": "d1", "lag": 0, "behind_ms": 0, "caught_up": True, "listeners": {}},
        {"node_id": 2, "directory_id": "d2", "lag": 40, "behind_ms": 3000, "caught_up": False, "listeners": {}},
        {"node_id": 3, "directory_id": "d3", "lag": 5000, "behind_ms": None, "caught_up": False, "listeners": {}},
    ]
    assert _summary.summarize_quorum(quorum(leader=-1))["voters"][0]["lag"] is None


# ISR, replicas, min ISR, leader, the dangers
KINDS = [
    ("11,12,13", "11,12,13", 2, 11, []),
    ("11,12", "11,12,13", 2, 11, ["under_replicated", "at_min_isr"]),
    ("11", "11,12,13", 2, 11, ["under_replicated", "under_min_isr"]),
    ("", "11,12,13", 2, -1, ["under_replicated", "offline"]),
    ("11", "11", 1, 11, []),
    ("11,12", "11,12", 2, 11, []),
    ("11", "11,12", 2, 11, ["under_replicated", "under_min_isr"]),
    # Kafka never requires more replicas in sync than a partition has.
    ("11", "11", 2, 11, []),
]


@pytest.mark.parametrize(("isr", "replicas", "minimum", "leader", "expected"), KINDS)
def test_kinds(isr: str, replicas: str, minimum: int, leader: int, expected: list[str]) -> None:
    one = partition(isr, replicas=replicas, leader=leader)
    assert _summary.find_dangers(Replication((one,), {one.topic: minimum}), one) == expected


def test_a_replica_that_is_being_added_is_not_missing() -> None:
    one = partition("11,12", replicas="11,12,13")
    assert _summary.find_dangers(Replication((one,), {one.topic: 2}, {one.name: (13,)}), one) == []


def test_partitions_at_risk_are_named_the_worst_first() -> None:
    several = [
        partition("11,12"),
        partition("11", "weak"),
        partition("", "lost", leader=-1),
        partition("11,12,13", "fine"),
    ]
    assert _summary.summarize_partitions(snapshot(*several, adding={"fine-3": ()})) == {
        "topics": 4,
        "partitions": 4,
        "offline": 1,
        "under_min_isr": 1,
        "at_min_isr": 1,
        "under_replicated": 3,
        "most_replicas": 3,
        "holders": [11, 12, 13],
        "last_in_sync": {"11": "weak-3"},
        "reassigning": 1,
        "at_risk": [
            "lost-3: no leader, ISR none of replicas 11,12,13",
            "weak-3: under min ISR 2, ISR 11 of replicas 11,12,13",
            "orders-3: at min ISR 2, ISR 11,12 of replicas 11,12,13",
        ],
        "at_risk_count": 3,
    }


def test_twenty_thousand_partitions_fit_on_a_screen() -> None:
    view = snapshot(*(partition("11,12")._replace(number=number) for number in range(20000)))
    found = _summary.summarize_partitions(view)
    assert (len(found["at_risk"]), found["at_risk_count"]) == (20, 20000)


def test_a_verdict() -> None:
    reasons = (*(GateFinding("a", f"{number}") for number in range(22)), GateFinding("b", "one"))
    found = _summary.summarize_verdict(Verdict(reasons, (GateFinding("c", "note"),)))
    assert (found["allowed"], found["reason_counts"]) == (False, {"a": 22, "b": 1})
    assert [one["text"] for one in found["reasons"]][19:] == ["19", "and 2 more of this kind", "one"]
    assert found["notes"] == [{"code": "c", "text": "note"}]
    assert _summary.summarize_verdict(Verdict())["allowed"]


def test_a_summary_without_a_broker() -> None:
    view = snapshot()
    assert _summary.summarize_snapshot(view)["quorum"]["leader_id"] == 1
    assert _summary.summarize_snapshot(snapshot(quorum=None))["quorum"] is None
