"""The filters feature_plan and other_versions: what can be finalized after an upgrade, and what is in the way."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.plans import FilterModule, feature_plan, other_versions
from tests.unit.plugins.module_utils.views import as_fact

LEVELS = {"metadata.version": 33, "share.version": 2}
FOUND: dict[str, Any] = {
    "finalized": {
        "metadata.version": 30,
        "kraft.version": 1,
        "transaction.version": 2,
        "group.version": 1,
        "eligible.leader.replicas.version": 1,
        "share.version": 1,
        "streams.version": 1,
    },
    "registered": {"brokers": [11, 12, 13], "controllers": [1, 2, 3]},
    "min_insync_replicas": {"1": "2", "2": "2", "3": "2"},
    "reason": "",
}


class Upgraded:
    """A cluster whose nodes all run 4.4.0, with the features of 4.3."""

    def __init__(self, inventory: Any) -> None:
        self.model = inventory.set("all", kafka_version="4.4.0").tree()
        report = {"report": {"kafka_version": "4.4.0"}}
        self.hostvars: dict[str, dict[str, Any]] = {
            host: {"__kafka_report": dict(report)} for host in self.model["nodes"]
        }
        self.find()

    def find(self, **more: Any) -> None:
        """Change what one broker tells of the cluster."""
        self.hostvars["broker-1"]["__kafka_features"] = {**FOUND, **more}

    def plan(self, release: Any = "") -> dict[str, Any]:
        """Return the plan."""
        return feature_plan(as_fact(self.model), self.hostvars, "orders", release)


@pytest.fixture
def upgraded(inventory: Any) -> Upgraded:
    return Upgraded(inventory)


def test_they_are_found_by_their_names() -> None:
    assert FilterModule().filters()["_feature_plan"] is feature_plan
    assert FilterModule().filters()["_other_versions"] is other_versions


@pytest.mark.parametrize("release", ["", "4.4", "4.4.0", 4.4])
def test_each_feature_is_explained_the_metadata_version_first(upgraded: Upgraded, release: Any) -> None:
    plan = upgraded.plan(release)
    assert (list(plan["levels"].items()), plan["problems"]) == (list(LEVELS.items()), [])
    assert plan["lines"] == [
        "orders: metadata.version: 30 → 33: the format of the metadata log, which older versions cannot read; cannot be undone.",
        "orders: share.version: 1 → 2: share groups (KIP-932); can be lowered again (kafka-features downgrade).",
    ]


def test_nothing_is_left_to_finalize(upgraded: Upgraded) -> None:
    upgraded.find(finalized={**FOUND["finalized"], **LEVELS})
    assert upgraded.plan("4.4") == {
        "levels": {},
        "problems": [],
        "lines": ["orders: all features of Kafka 4.4.0 are finalized."],
        "next_steps": [],
    }


def test_another_release_than_the_one_that_runs_is_not_finalized(upgraded: Upgraded) -> None:
    assert upgraded.plan("4.3")["problems"] == [
        "orders: kafka_finalize = 4.3, but the cluster runs 4.4.0. Type kafka_finalize=4.4."
    ]


def test_every_node_must_run_the_release(upgraded: Upgraded) -> None:
    upgraded.hostvars["broker-2"]["__kafka_report"] = {"unreachable": True}
    upgraded.hostvars["broker-3"]["__kafka_report"] = {"report": {"kafka_version": "4.3.2"}}
    assert upgraded.plan()["problems"] == [
        "orders: broker-2 did not answer. Finalizing needs every node: bring them back first.",
        "orders: still on 4.3.2, not 4.4.0: broker-3. Run kraftops.kafka.upgrade first.",
    ]
    assert other_versions(as_fact(upgraded.model), upgraded.hostvars, "orders") == ["broker-3"]


@pytest.mark.parametrize("values", [{"1": "2", "2": "1"}, {"1": "2", "2": ""}, {}])
def test_eligible_leader_replicas_need_one_min_isr_on_all_controllers(
    upgraded: Upgraded, values: dict[str, str]
) -> None:
    """The active controller's becomes that of the cluster."""
    upgraded.find(min_insync_replicas=values)
    assert upgraded.plan()["problems"] == []
    finalized = {**FOUND["finalized"], "eligible.leader.replicas.version": 0}
    upgraded.find(min_insync_replicas=values, finalized=finalized)
    (problem,) = upgraded.plan()["problems"]
    assert "the controllers have different values" in problem


def test_registrations_that_may_block_are_named(upgraded: Upgraded) -> None:
    upgraded.find(registered={"brokers": [11, 12, 13], "controllers": [1, 2, 3, 5]})
    assert "controller 5 is registered but not in the inventory" in upgraded.plan()["lines"][-1]


def test_a_cluster_that_does_not_answer(upgraded: Upgraded) -> None:
    upgraded.find(finalized={}, reason="b-11 closed")
    assert upgraded.plan()["problems"] == ["orders: the cluster did not answer: b-11 closed."]


def make_static(upgraded: Upgraded, **finalized: int) -> None:
    """Let the cluster have a static quorum, as one that was adopted."""
    upgraded.model["clusters"]["orders"]["quorum_voters"] = (
        "1@controller-1:9093,2@controller-2:9093,3@controller-3:9093"
    )
    upgraded.find(finalized={**FOUND["finalized"], **LEVELS, "kraft.version": 0, **finalized})


def test_a_static_quorum_becomes_dynamic_only_by_its_own_confirmation(upgraded: Upgraded) -> None:
    make_static(upgraded)
    offered, typed = upgraded.plan("4.4"), upgraded.plan("kraft.version")
    assert (offered["levels"], offered["problems"]) == ({}, [])
    assert offered["lines"][-1] == (
        "orders: kraft.version: 0 → 1: a dynamic quorum: controllers can be added, replaced and removed, and the cluster can switch to "
        "TLS; cannot be undone. To finalize it, type kafka_finalize=kraft.version."
    )
    assert (typed["levels"], typed["problems"]) == ({"kraft.version": 1}, [])
    assert "remove kafka_quorum_voters from the inventory" in typed["lines"][-1]


def test_a_dynamic_quorum_needs_no_list_of_its_voters(upgraded: Upgraded) -> None:
    make_static(upgraded, **{"kraft.version": 1})
    plans = [upgraded.plan("4.4"), upgraded.plan("kraft.version")]
    assert [plan["levels"] for plan in plans] == [{}, {}]
    assert plans[1]["lines"][0] == "orders: kraft.version is finalized."
    assert ["remove kafka_quorum_voters from the inventory" in plan["lines"][-1] for plan in plans] == [True, True]


def test_a_static_quorum_stays_static_before_kafka_4_1(inventory: Any) -> None:
    upgraded = Upgraded(inventory)
    upgraded.model["clusters"]["orders"]["version"] = "3.9.2"
    for variables in upgraded.hostvars.values():
        variables["__kafka_report"] = {"report": {"kafka_version": "3.9.2"}}
    make_static(upgraded, **{"metadata.version": 21})
    assert [line for line in upgraded.plan()["lines"] if "kraft.version" in line] == []
    assert upgraded.plan("kraft.version")["problems"] == [
        "orders: Kafka 3.9.2 cannot make a static quorum dynamic. Upgrade to 4.1 or later first."
    ]
