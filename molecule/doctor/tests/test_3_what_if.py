"""What what_if.yml predicts for a rack is what Kafka reports when that rack has died."""

from __future__ import annotations

from collections import Counter

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.commit_log import find_group_partition
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.groups import GroupsNode
from tests.lab.accidents import wait_until_whole
from tests.lab.doctor import ask_doctor, run_with_file
from tests.lab.live import wait_for
from tests.lab.wire import library

testinfra_hosts = ["ansible://broker-1"]
RACK = ["controller-1", "broker-1"]
TOPICS = {"alone": "11,12,13", "pair": "11:12,12:13,13:11"}


def connect(live, name):
    return GroupsNode(live.nodes[name].endpoint, library())


def test_a_groups_coordinator_is_computed_as_kafka_does(live):
    for broker in live.brokers:
        with connect(live, broker.name) as node:
            leaders = {
                item.number: item.leader for item in node.metadata().partitions if item.topic == "__consumer_offsets"
            }
            groups = node.list_groups()
        assert {leaders[find_group_partition(group, len(leaders))] for group in groups} <= {broker.node_id}


@pytest.fixture
def fragile_topics(live):
    """Topics with too few replicas. The offsets of their group go with them."""
    create = "kafka-topics --create --if-not-exists --topic={} --replica-assignment={}"
    live.run("broker-2", "; ".join(create.format(*item) for item in TOPICS.items()))
    yield
    live.run("broker-2", f"kafka-topics --delete --topic='{'|'.join(TOPICS)}'")


@pytest.mark.usefixtures("fragile_topics")
def test_the_prediction_for_a_rack_comes_true(live):
    wait_for(
        "a commit",
        30,
        lambda: live.run("monitor-1", f"seq 9 | {live.kcat} -P -t alone; kcat -e -G reader -o beginning alone"),
    )
    survey, _document = run_with_file("what_if")
    assert "rack a (controller-1, broker-1): 1 partition offline; 2 partitions without acks=all writes" in survey.output
    play, document = run_with_file("what_if", "-e", "kafka_what_if_rack=a")
    [answer] = document["clusters"]["orders"]
    assert (play.code, answer["hosts"], answer["groups"]["cannot_read"]) == (0, RACK, ["reader"])
    assert sum(load["messages_per_second"][1] for load in answer["load"]) > 0

    live.everywhere("systemctl kill --signal=KILL kafka; systemctl stop kafka", RACK)
    try:
        with connect(live, "broker-2") as node:
            wait_for("the fencing", 30, lambda: 11 not in node.known_metadata().brokers)
            partitions, quorum = node.metadata().partitions, node.quorum()
        ask = "kafka-topics --describe --{}-partitions | awk '{{print $2 \"-\" $4}}' | sort"
        offline, under = (
            set(live.run("broker-2", ask.format(kind)).split()) for kind in ("unavailable", "under-min-isr")
        )
        visit = ask_doctor()
    finally:
        live.everywhere("systemctl reset-failed kafka; systemctl start kafka", RACK)
    wait_until_whole(live, ["broker-1", "broker-2", "broker-3"])
    assert set(answer["offline"]) == offline == {"alone-0"}
    # Kafka's tool does not cap the minimum at the number of replicas, as its brokers do.
    assert (
        set(answer["under_min_isr"]) == {name for name in under if not name.startswith("alone")} == {"pair-0", "pair-2"}
    )
    assert (answer["quorum"]["survives"], quorum.is_followed()) == (True, True)
    leaders = Counter(item.leader for item in partitions)
    assert {load["broker"]: load["leaders"][1] for load in answer["load"]} == {
        "broker-2": leaders[12],
        "broker-3": leaders[13],
    }
    assert visit.first[1] == RACK
    assert visit.find("partitions_offline")[0]["hosts"] == ["broker-1"]
