"""Another version of Kafka: which run may roll it out, and which never."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._base.versions import SUPPORTED
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.difference import Difference
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.node_input import Cluster, read_node_state
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.upgrade import (
    Upgrade,
    check_clients,
    compare_versions,
)
from tests.unit.plugins.running_kafka import node

SITE, UPGRADE, ROLL = Cluster(), Cluster(upgrade=True), Cluster(installs=False)
ELSEWHERE = "only kraftops.kafka.upgrade rolls out this change. To keep the running version, set kafka_version: {}"
FINALIZED = "metadata.version 33 is finalized, and this version reads at most 30: a rollback is not possible"
# title, running, declared, the run, whether it is refused, the reason
HOPS: list[tuple[str, str, str, Cluster, bool, str]] = [
    ("a patch by kraftops.kafka.site", "4.3.1", "4.3.2", SITE, False, "newer patch release"),
    ("a line by kraftops.kafka.site", "3.9.2", "4.4.0", SITE, True, ELSEWHERE.format("3.9.2")),
    ("back by kraftops.kafka.site", "4.3.2", "4.3.1", SITE, True, ELSEWHERE.format("4.3.2")),
    ("a line by kraftops.kafka.upgrade", "3.9.2", "4.4.0", UPGRADE, False, "newer release line"),
    ("back by kraftops.kafka.upgrade", "4.4.0", "3.9.2", UPGRADE, False, "older release line"),
    ("an older patch by kraftops.kafka.upgrade", "4.3.2", "4.3.1", UPGRADE, False, "older patch release"),
    (
        "a patch by a restart",
        "4.3.1",
        "4.3.2",
        ROLL,
        True,
        "this playbook does not change Kafka's version. Run kraftops.kafka.site first",
    ),
    (
        "a line by a restart",
        "3.9.2",
        "4.4.0",
        ROLL,
        True,
        "this playbook does not change Kafka's version. Run kraftops.kafka.upgrade first",
    ),
    (
        "a bad one",
        "4.1.2",
        "4.2.0",
        UPGRADE,
        True,
        "rolling upgrades with transactional producers can fail (KAFKA-20322). Use 4.2.2 or a later version",
    ),
    (
        "from before",
        "3.7.1",
        "4.4.0",
        UPGRADE,
        True,
        f"upgrades from the running version are not supported. Upgrade manually to one of {', '.join(SUPPORTED)} first",
    ),
    ("after finalizing", "4.4.0", "4.3.2", Cluster(upgrade=True, metadata_level=33), True, FINALIZED),
    ("before finalizing", "4.4.0", "4.3.2", Cluster(upgrade=True, metadata_level=30), False, "older release line"),
    (
        "old metadata",
        "3.9.2",
        "4.0.2",
        Cluster(upgrade=True, metadata_level=6),
        True,
        "metadata.version 6 is too old: this version needs 7 or later. Upgrade to 3.9.2 and finalize it first",
    ),
]


def told(differences: list[Difference]) -> list[tuple[str, str, str, bool, str]]:
    """Return what differences say."""
    return [(one.host, one.old, one.new, one.refused, one.reason) for one in differences]


@pytest.mark.parametrize(("title", "running", "declared", "run", "refused", "why"), HOPS, ids=[hop[0] for hop in HOPS])
def test_a_change_of_version(title: str, running: str, declared: str, run: Cluster, refused: bool, why: str) -> None:
    state = read_node_state(node(version=declared, loaded_version=running))
    assert told(compare_versions(state, run)) == [("broker-1", running, declared, refused, why)]


@pytest.mark.parametrize("running", [None, "4.3.1"])
def test_nothing_to_change(running: str | None) -> None:
    assert compare_versions(read_node_state(node(version="4.3.1", loaded_version=running)), SITE) == []


def test_a_stopped_node_is_started_with_its_own_version_first() -> None:
    stopped = read_node_state(node(version="4.4.0", loaded_version="3.9.2", running=False))
    assert [(one.refused, one.reason.partition(" first")[0]) for one in compare_versions(stopped, UPGRADE)] == [
        (True, "not running. Start it with its current version")
    ]


def test_the_way_out_for_a_stopped_node_is_not_refused_again() -> None:
    stopped = {"loaded_version": "3.9.2", "running": False}
    [refusal] = compare_versions(read_node_state(node(version="4.4.0", **stopped)), UPGRADE)
    assert (refusal.step.playbook, "Set kafka_version: 3.9.2 " in refusal.step.text) == ("site", True)
    assert compare_versions(read_node_state(node(version="3.9.2", **stopped)), SITE) == []


def test_a_node_that_did_not_come_back_may_start_with_the_other_version() -> None:
    """In the middle of an upgrade, forward and back."""
    for declared, found in (("4.4.0", "3.9.2"), ("3.9.2", "4.4.0")):
        stopped = read_node_state(node(version=declared, loaded_version=found, running=False))
        assert [one.refused for one in compare_versions(stopped, Cluster(upgrade=True, upgrade_begun=True))] == [False]


def test_old_clients_stop_only_a_new_major_release() -> None:
    old = {"answered": True, "deprecated": [{"request": "Fetch", "version": "3", "software": "sarama 1.19"}]}
    answers = {"broker-1": old, "broker-2": old, "broker-3": {"answered": False, "deprecated": []}}
    found = check_clients("orders", ["3.9.2"], "4.3.2", answers)
    [refusal] = found.obstacles
    assert (refusal.what, refusal.refused) == ("Fetch version 3 of sarama 1.19", True)
    assert "sent this request to broker-1, broker-2 since" in refusal.reason
    assert found.lines == ("broker-3: not checked for clients older than 2.1: its JMX exporter did not answer.",)
    assert check_clients("orders", ["4.3.2"], "4.4.0", answers) == Upgrade()
    assert check_clients("orders", ["4.3.2"], "3.9.2", answers) == Upgrade()
