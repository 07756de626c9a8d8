"""Two of three controllers lose their disks for good while messages flow, and come back."""

from __future__ import annotations

import json
import os
from collections.abc import Iterator
from pathlib import Path

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import QuorumView
from tests.lab.change import Background, wait_until_whole, words
from tests.lab.live import Live, Play, figure, playbook
from tests.lab.traffic import Traffic
from tests.lab.wire import Wire

BOOK = "playbooks/recover_quorum.yml"
LEFT, LOST = "node-1", ("node-2", "node-3")
RECOVER = ("-e", f"kafka_recover_from={LEFT}")
METADATA = "/var/lib/kafka/metadata"
BACKUPS = "/var/lib/kraftops/backup"
# Each run is killed when one of these tasks begins.
KILLED = (
    "Recovery | Copy it to the lost controllers",
    "Recovery | Restore the metadata log",
    "Recovery | Restore the identity of the lost controllers",
    "Recovery | Start Kafka on all controllers",
    "Recovery | Wait until they have a leader",
)
TOPIC = {"name": "treasure", "partitions": 5, "replication_factor": 3, "config": {"retention.ms": "86400000"}}
# Brokers are down until all nodes are back, and a busy machine takes its time.
PATIENCE_MS = 1_800_000


def quorum(live: Live) -> QuorumView:
    """Return the quorum as a broker sees it."""
    with Wire(live.brokers[0].endpoint) as wire:
        return wire.quorum()


def topics(live: Live) -> dict[str, list[list[int]]]:
    """Return the replicas of each partition."""
    with Wire(live.brokers[0].endpoint) as wire:
        return wire.replicas()


def succeed(*arguments: str) -> Play:
    """Run a playbook that must not fail."""
    play = playbook(*arguments)
    assert play.code == 0, play.output
    return play


@pytest.fixture
def traffic(live: Live) -> Iterator[Traffic]:
    """Messages through all that a test does."""
    wait_until_whole(live)
    traffic = Traffic(live, LEFT, delivery_ms=PATIENCE_MS)
    yield traffic
    traffic.remove()


def test_a_backup_makes_topics_and_users_again(live: Live, tmp_path: Path) -> None:
    wait_until_whole(live)
    succeed("playbooks/topics.yml", "-e", json.dumps({"kafka_topics": [TOPIC]}))
    play = succeed("playbooks/backup.yml", "-e", f"kafka_backup_dir={tmp_path}", "-e", "kafka_backup_reason=claim")
    figure(f"a backup of {len(live.nodes)} nodes: {play.wall:.0f} s")
    assert set(live.everywhere(f"find {BACKUPS} -perm /077", live.nodes).values()) == {""}
    [inventory] = tmp_path.glob("*-claim/*/inventory.yml")
    assert "SCRAM" not in inventory.read_text(encoding="utf-8")
    with Wire(live.brokers[0].endpoint) as wire:
        wire.delete_topic(str(TOPIC["name"]))
    succeed("playbooks/users.yml", "-e", json.dumps({"kafka_users": {live.user: {"state": "absent"}}}))
    folder = Path(os.environ["ANSIBLE_INVENTORY"].split(",")[0], ".kafka_tls")
    [password] = (folder / f"{live.user}.password").read_text(encoding="utf-8").split()
    variables = ("-e", f"@{inventory}", "-e", json.dumps({f"vault_{live.user}_password": password}))
    for book in ("topics", "users"):
        assert succeed(f"playbooks/{book}.yml", *variables).total("changed") == 1
    assert [len(replicas) for replicas in topics(live)["treasure"]] == [3] * 5
    for book in ("topics", "users"):
        assert succeed(f"playbooks/{book}.yml").total("changed") == 0


def test_a_quorum_with_a_leader_is_left_alone(live: Live) -> None:
    before = quorum(live)
    for arguments in ((), RECOVER):
        play = succeed(BOOK, *arguments)
        assert "leads the quorum, and no controller has lost its metadata log." in words(play.output)
        assert play.total("changed") == 0
    assert quorum(live).leader_epoch == before.leader_epoch


def test_two_lost_controllers_come_back_and_no_message_is_lost(live: Live, traffic: Traffic) -> None:
    with traffic:
        before, voters = topics(live), quorum(live).voters
        live.everywhere(f"systemctl kill --signal=SIGKILL kafka.service && find {METADATA} -mindepth 1 -delete", LOST)
        look = succeed(BOOK)
        assert "2 of 3 controllers have lost their metadata log: node-2, node-3." in words(look.output), look.output
        assert f"To recover: -e kafka_recover_from={LEFT}" in words(look.output)
        assert look.total("changed") == 0
        for task in KILLED:
            background = Background(*RECOVER, book=BOOK)
            background.until(task)
            background.kill()
        done = succeed(BOOK, *RECOVER)
        wait_until_whole(live)
        after = quorum(live)
    assert {node_id: voter.directory_id for node_id, voter in after.voters.items()} == {
        node_id: voter.directory_id for node_id, voter in voters.items()
    }
    assert topics(live) == before
    traffic.check("two of three controllers lost", worst_ms=PATIENCE_MS)
    figure(f"the last run of the recovery, after {len(KILLED)} were killed: {done.wall:.0f} s")
    again = succeed("site.yml", "--tags", "kafka")
    assert again.total("changed") == 0, again.output
