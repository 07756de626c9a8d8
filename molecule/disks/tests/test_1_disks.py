"""The whole life of a disk, from kafka_log_dirs alone, while messages flow."""

from __future__ import annotations

import json

import pytest

from tests.lab.accidents import read_advice, run, wait_until_whole
from tests.lab.advice import follow_advice
from tests.lab.change import Background, Processes, words
from tests.lab.disks import BROKERS, DATA, METADATA, SECOND, fail_disk, find_directory, list_replicas
from tests.lab.live import SHORT, figure, playbook
from tests.lab.power_failure import read_partition

pytestmark = pytest.mark.usefixtures("combined")


def read_recorded(live, host):
    return sorted(json.loads(live.run(host, "cat /etc/kafka/manifest.json"))["directories"])


@pytest.fixture(scope="module")
def only_copy(live, ledger, combined):
    """The topic `single`, whose only copy is on node-2. Other files lose that node, so it is deleted in the end."""
    ledger.create("single", "--replica-assignment=12 --config=min.insync.replicas=1")
    ledger.write("single", 200_000)
    yield
    live.run("node-1", "kafka-topics --delete --topic=single")
    del ledger.acknowledged["single"]


@pytest.fixture
def usual_disks(live, inventory):
    """Move node-2 back to its first two disks if a test has given it others."""
    if read_recorded(live, "node-2") != sorted([DATA, SECOND, METADATA]):
        inventory.set_host("node-2")
        follow_advice("site")
        wait_until_whole(live, BROKERS)


def choose_other_disk(live, ledger):
    """Return a disk of node-3 that lacks a partition of the second disk of node-1, and has one that this disk lacks."""
    if not list_replicas(live, "node-3", SECOND):
        # A disk that has just been added is empty, and gets the next partition.
        ledger.create("filler", "--partitions=1")
        find_directory(live, "node-3", "filler-0")
    lost = set(list_replicas(live, "node-1", SECOND))
    for path in (DATA, SECOND):
        others = set(list_replicas(live, "node-3", path))
        if lost - others and others - lost:
            return path
    raise AssertionError(f"no disk of node-3 fits {lost}")


def test_two_brokers_with_failed_disks_do_not_wait_for_each_other(live, ledger):
    """Each still serves a partition that the other has lost, so both gates are closed."""
    other = choose_other_disk(live, ledger)
    with ledger.traffic("ledger"):
        for host, path in (("node-1", SECOND), ("node-3", other)):
            fail_disk(live, host, path)
            live.run(host, f"find {path} -mindepth 1 -delete")
        refused = playbook(
            "kraftops.kafka.replace",
            "-e",
            "kafka_replace=node-1,node-3",
            "-e",
            "kafka_roll_stall_timeout=20",
            env=SHORT,
        )
        print(refused.output)
        (host,), command = read_advice(refused)
        assert refused.code != 0
        assert "accept no acks=all writes" in words(refused.output)
        live.run(host, "systemctl stop kafka")
        finished = playbook(*command, artifacts=False, env=SHORT)
        assert finished.code == 0, finished.output
        wait_until_whole(live, BROKERS)
    assert ledger.find_lost() == {}


def test_a_disk_is_swapped_while_the_broker_runs_on_the_other(live, ledger):
    before = Processes(live)
    with ledger.traffic("ledger"):
        fail_disk(live, "node-1", SECOND)
        live.run("node-1", f"find {SECOND} -mindepth 1 -delete")
        way = follow_advice("site")
        wait_until_whole(live, BROKERS)
    assert way.playbooks == ["site", "replace"]
    assert before.restarted(Processes(live)) == {"node-1": 1}
    assert list_replicas(live, "node-1", SECOND) != []
    assert ledger.find_lost() == {}


def test_a_dead_disk_is_dropped_and_a_new_one_added_later(live, ledger, inventory):
    with ledger.traffic("ledger"):
        fail_disk(live, "node-3", SECOND)
        inventory.set_host("node-3", kafka_log_dirs=[DATA])
        assert follow_advice("site").playbooks == ["site"]
        wait_until_whole(live, BROKERS)
        assert read_recorded(live, "node-3") == [DATA, METADATA]
        live.run("node-3", f"rm -rf {SECOND}")
        inventory.set_host("node-3")
        run("site")
    assert ledger.find_lost() == {}


def test_an_only_copy_on_a_dead_disk_comes_back_empty_once_it_is_given_up(live, ledger):
    live.run("node-1", "kafka-topics --create --topic=doomed --replica-assignment=13 --config=min.insync.replicas=1")
    path = find_directory(live, "node-3", "doomed-0")
    with ledger.traffic("ledger"):
        fail_disk(live, "node-3", path)
        live.run("node-3", f"find {path} -mindepth 1 -delete")
        way = follow_advice("replace", "-e", "kafka_replace=node-3")
        assert read_partition(live.brokers, "doomed").leader == 13
    assert (way.playbooks, way.commands[1][-1]) == (["replace", "replace"], "kafka_confirm_data_loss=node-3")
    live.run("node-1", "kafka-topics --delete --topic=doomed")
    assert ledger.find_lost() == {}


@pytest.mark.usefixtures("only_copy", "usual_disks")
def test_a_healthy_disk_with_an_only_copy_is_emptied_and_dropped(live, ledger, inventory):
    """The first run is killed while replicas move."""
    old = find_directory(live, "node-2", "single-0")
    (kept,) = {DATA, SECOND} - {old}
    configs = "kafka-configs --entity-type=brokers --entity-name=12"
    if "cordoned.log.dirs" in live.run("node-2", f"{configs} --describe --all"):
        live.run("node-2", f"{configs} --alter --add-config=cordoned.log.dirs={old}")
    inventory.set_host("node-2", kafka_log_dirs=[kept])
    with ledger.traffic("ledger"):
        killed = Background("-e", "kafka_balance_throttle=100KB")
        assert any("node-2, emptying data directories" in line for line in killed.process.stdout)
        killed.kill()
        assert "throttled" in live.run("node-2", f"{configs} --describe").replace("io.max.bytes", "throttled")
        assert follow_advice("site").playbooks == ["site"]
        wait_until_whole(live, BROKERS)
    assert find_directory(live, "node-2", "single-0") == kept
    assert (live.run("node-2", f"ls -A {old}"), read_recorded(live, "node-2")) == ("", sorted([kept, METADATA]))
    assert "=" not in live.run("node-2", f"{configs} --describe"), "a cordon or a throttle is left"
    assert ledger.find_lost() == {}


@pytest.mark.usefixtures("only_copy")
def test_data_and_metadata_move_to_other_paths(live, ledger, inventory):
    voters = "kafka-metadata-quorum describe --status | grep CurrentVoters"
    before = live.run("node-1", voters)
    paths = {"kafka_log_dirs": ["/var/lib/kafka/new"], "kafka_metadata_log_dir": "/var/lib/kafka/log"}
    inventory.set_host("node-2", **paths)
    with ledger.traffic("ledger"):
        way = follow_advice("site")
        wait_until_whole(live, BROKERS)
    assert (way.playbooks, live.run("node-1", voters)) == (["site"], before)
    assert read_recorded(live, "node-2") == ["/var/lib/kafka/log", "/var/lib/kafka/new"]
    assert live.run("node-2", f"find {DATA} {SECOND} {METADATA} -mindepth 1") == ""
    assert run("site").total("changed") == 0
    assert ledger.find_lost() == {}
    figure(f"the life of a disk: {ledger.count} messages acknowledged, 0 lost")
