"""The broker that a partition waits for has less of it than the others."""

from __future__ import annotations

import tempfile

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._host.recorded_partitions import read_recorded
from tests.lab.accidents import refuse, wait_until_whole
from tests.lab.advice import follow_advice
from tests.lab.change import docker, name_container, words
from tests.lab.disks import BROKERS, CONTROLLERS, DAMAGES, METADATA, damage_copy
from tests.lab.doctor import ask_doctor
from tests.lab.live import figure, playbook, wait_for
from tests.lab.power_failure import POWER_OFF, POWER_ON, elect_unclean, read_cluster, read_partition

pytestmark = pytest.mark.long
LONGEST = "because it has the longest copy"


def fill(live, ledger, topic):
    """Write several segments to a topic that node-3 will be the last to lead."""
    ledger.create(topic, "--replica-assignment=11:12:13 --config=segment.bytes=1048576")
    for _batch in range(3):
        ledger.write(topic, 20_000)


def switch_off(live, topic):
    """Let the brokers die one after the other, each only when the controller has noticed the one before."""
    for number, host in enumerate(BROKERS[:2]):
        live.run(host, POWER_OFF)
        left = len(BROKERS) - number - 1
        wait_for("a smaller ISR", 30, lambda left=left: len(read_partition(live.brokers[2:], topic).isr) == left)
    live.run("node-3", POWER_OFF)


def read_first_segments(live, topic):
    """The offset at which each broker's copy begins. The others would follow one that begins later, as soon as it leads."""
    listed = live.everywhere(f"basename -s .log /var/lib/kafka/*/{topic}-0/*.log", BROKERS)
    return {host: min(map(int, names.split())) for host, names in listed.items()}


def read_waiting(partitions):
    return {
        item.name: (item.leader, item.replicas, set(item.isr), item.leader < 0 and item.awaited) for item in partitions
    }


def read_on_disk(live):
    """What a run learns from a controller's metadata log when no broker answers."""
    with tempfile.TemporaryDirectory() as folder:
        docker("cp", f"{name_container('controller-1')}:{METADATA}/.", folder)
        return read_waiting(read_recorded(folder)[1])


@pytest.mark.usefixtures("dedicated")
def test_deleted_and_truncated_copies_do_not_lead(live, ledger):
    for topic in DAMAGES:
        fill(live, ledger, topic)
    with ledger.traffic("ledger"):
        switch_off(live, "folder")
        for topic in DAMAGES:
            damage_copy(live, "node-3", f"{topic}-0", topic)
        live.everywhere(POWER_ON, BROKERS[:2])
        wait_for(
            "a partition without a leader",
            60,
            lambda: getattr(read_partition(live.brokers[:2], "tail"), "leader", 0) < 0,
        )
        wait_for(
            "the same partitions on disk",
            30,
            lambda: read_on_disk(live) == read_waiting(read_cluster(live.brokers[:2]).partitions),
        )
        assert ask_doctor().first[1] == ["node-3"]
        way = follow_advice("replace", "-e", "kafka_replace=node-3")
        wait_until_whole(live, BROKERS)
    assert read_first_segments(live, "segments") == dict.fromkeys(BROKERS, 0)
    assert "node-3 must not start: it has the last in-sync copy of" in way.said
    assert way.playbooks == ["replace", "recover_partitions", "site"]
    assert (way.confirms_loss, ledger.find_lost()) == (False, {})
    figure(f"three short copies on the last leader: {ledger.count} messages acknowledged so far, 0 lost")


@pytest.mark.usefixtures("dedicated")
def test_site_alone_leads_out_if_the_last_leader_only_lacks_its_last_writes(live, ledger):
    fill(live, ledger, "torn")
    with ledger.traffic("ledger"):
        switch_off(live, "torn")
        damage_copy(live, "node-3", "torn-0", "tail")
        assert ask_doctor().report["problems"][0]["what"].endswith("only lacks the last writes")
        way = follow_advice("site")
        wait_until_whole(live, BROKERS)
    assert (way.playbooks, ledger.find_lost()) == (["site"], {})
    assert LONGEST in way.said


def kill_broker(live, host):
    """Kill a broker, and wait until it is fenced."""
    live.run(host, POWER_OFF)
    node_id = live.nodes[host].node_id
    wait_for(f"{host} to be fenced", 60, lambda: node_id not in read_cluster(live.brokers[:1]).unfenced)


def make_circle(live, ledger, first, second):
    """Let one topic wait for node-2 and another for node-3. Each of them lacks the end of that topic, which the other one has."""
    asked = live.brokers[:1]
    for topic in (first, second):
        ledger.create(topic, "--replica-assignment=12:13 --config=min.insync.replicas=1")
        ledger.write(topic, 20_000)
    kill_broker(live, "node-3")
    kill_broker(live, "node-2")
    live.run("node-3", POWER_ON)
    wait_for("node-3 to serve", 120, lambda: 13 in read_cluster(asked).unfenced)
    elect_unclean(asked[0], second)
    kill_broker(live, "node-3")
    damage_copy(live, "node-2", f"{first}-0", "tail")
    damage_copy(live, "node-3", f"{second}-0", "tail")


@pytest.mark.usefixtures("dedicated")
@pytest.mark.parametrize("third", ["serves", "stopped"])
def test_site_starts_brokers_that_wait_for_each_other(live, ledger, third):
    """If no broker serves, the election goes to the active controller."""
    make_circle(live, ledger, f"{third}-a", f"{third}-b")
    if third == "stopped":
        live.run("node-1", POWER_OFF)
    said = words(playbook("kraftops.kafka.site", "--limit=node-2,node-3").output)
    assert (LONGEST in said, "were not elected" in said) == (True, False), said
    assert {12, 13} <= read_cluster(live.brokers).unfenced, said
    assert follow_advice("site").playbooks == ["site"]
    wait_until_whole(live, BROKERS)
    assert ledger.find_lost() == {}


@pytest.mark.usefixtures("dedicated")
@pytest.mark.parametrize(("book", "is_stopped"), [("site", True), ("rolling_restart", False)])
def test_a_follower_fetches_deleted_segments_again(live, ledger, book, is_stopped):
    topic = f"cut-{book}"
    fill(live, ledger, topic)
    with ledger.traffic("ledger"):
        if is_stopped:
            live.run("node-2", POWER_OFF)
        damage_copy(live, "node-2", f"{topic}-0", "segments")
        way = follow_advice(book, "--limit=node-2")
        wait_until_whole(live, BROKERS)
    assert f"{topic}-0" in way.said
    assert read_first_segments(live, topic) == dict.fromkeys(BROKERS, 0)
    assert live.run("node-2", f"ls /var/lib/kafka/*/{topic}-0.*-stray/*.log")
    assert ledger.find_lost() == {}


@pytest.mark.usefixtures("dedicated")
def test_nor_when_the_whole_cluster_is_down(live, ledger):
    """No broker can be asked, so the run reads the metadata log. It starts the others, and holds this one back."""
    fill(live, ledger, "dark")
    with ledger.traffic("ledger"):
        switch_off(live, "dark")
        live.everywhere(POWER_OFF, CONTROLLERS)
        live.run("node-3", "rm -r /var/lib/kafka/*/dark-0")
        way = follow_advice("site")
        wait_until_whole(live, BROKERS)
    assert "dark-0 is missing there" in way.said
    assert way.playbooks == ["site", "recover_partitions"]
    assert (way.confirms_loss, ledger.find_lost()) == (False, {})


@pytest.mark.usefixtures("dedicated")
def test_nor_when_the_directory_with_an_only_copy_has_left_the_list(live, ledger, inventory):
    ledger.create("alone", "--replica-assignment=11 --config=min.insync.replicas=1")
    ledger.write("alone", 1000)
    live.run("node-1", "systemctl stop kafka")
    inventory.set_host("node-1", kafka_log_dirs=["/var/lib/kafka/other"])
    said = refuse("site")
    assert "the best copy of alone-0 is in /var/lib/kafka/" in said, said
    assert "back into kafka_log_dirs of node-1" in said
    inventory.set_host("node-1")
    assert follow_advice("site").playbooks == ["site"]
    assert ledger.find_lost() == {}
    live.run("node-1", "kafka-topics --delete --topic=alone")
    del ledger.acknowledged["alone"]
