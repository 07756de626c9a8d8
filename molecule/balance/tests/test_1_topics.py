"""Topics are made as declared over all racks; a thousand of them are looked at in seconds; every mistake is refused."""

from __future__ import annotations

import json
import re
import subprocess
import time

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.topics import TOPIC
from tests.lab.balance import fill, moves, replicas, topics
from tests.lab.change import partitions, wait_until_whole, words
from tests.lab.live import ROOT, Live, figure

testinfra_hosts = ["ansible://kafka_brokers"]
ORDERS = {"name": "balance-orders", "partitions": 12, "config": {"retention.ms": 604800000}}
STOCK = {"name": "balance-stock", "partitions": 3, "config": {"cleanup.policy": "compact"}}
GONE = {"name": "balance-gone", "state": "absent"}
MANY = 1000


def test_topics_are_made_grown_and_changed_and_lose_data_only_when_confirmed(live: Live) -> None:
    """One test, because a topic cannot lose the partitions that it has gained."""
    make_topics_over_all_racks(live)
    grow_a_topic_and_leave_what_is_not_declared(live)
    refuse_every_mistake_at_once(live)
    do_what_is_confirmed(live)


def make_topics_over_all_racks(live: Live) -> None:
    declared = (ORDERS, STOCK, {"name": "balance-gone", "partitions": 1})
    play = topics(*declared, extra=("--check", "--diff"))
    assert play.code == 0, play.output
    assert "+balance-orders: partitions=12" in play.output
    assert all(name != "balance-orders" for name, _number in replicas(live))
    assert topics(*declared).total("changed") == 1
    racks = {node.node_id: node.rack for node in live.brokers}
    rows = [where for (name, _number), where in replicas(live).items() if name == "balance-orders"]
    assert len(rows) == 12
    assert all({racks[node] for node in row} == {"a", "b", "c"} for row in rows)
    assert topics(*declared).total("changed") == 0


def grow_a_topic_and_leave_what_is_not_declared(live: Live) -> None:
    fill(live, "balance-orders", 2)
    with moves(live) as node:
        assert node.alter(TOPIC, {"balance-orders": {"max.message.bytes": "2000000"}}) == {}
    grown = {**ORDERS, "partitions": 15, "replication_factor": 4, "config": {"retention.ms": 864000000}}
    play = topics(grown)
    assert play.code == 0, play.output
    told = words(play.output)
    assert "balance-orders: grows permanently from 12 to 15 partitions" in told
    assert "if its messages have keys, they map to other partitions from now on" in told
    assert "balance-orders: has 3 replicas but 4 are declared; run kraftops.kafka.balance to plan the change" in told
    assert "balance-orders: set but not declared, left unchanged: max.message.bytes=2000000" in told
    assert sum(name == "balance-orders" for name, _number in replicas(live)) == 15
    with moves(live) as node:
        own = {
            key: one.value for key, one in node.topic_configs(["balance-orders"])["balance-orders"].items() if one.own
        }
    assert own == {"max.message.bytes": "2000000", "retention.ms": "864000000"}


def refuse_every_mistake_at_once(live: Live) -> None:
    before = replicas(live)
    play = topics(
        {"name": "balance-orders", "partitions": 6, "config": {"retention.ms": 1000, "retention.bytes": 1000}},
        {**STOCK, "config": {"cleanup.policy": ["compact", "delete"]}},
        {"name": "balance-strict", "config": {"min.insync.replicas": 3}},
        GONE,
    )
    told = words(play.output)
    assert play.code != 0
    for text in (
        "nothing was changed, 6 problem(s): ",
        "balance-orders: has 15 partitions but 6 are declared; Kafka cannot remove partitions",
        "Declare 15, or create a new topic with 6 and move producers and consumers to it",
        "balance-orders: retention.ms=1000: messages would be kept for 1 second instead of 10 days; the topic holds ",
        " in the topic. To confirm, run again with -e kafka_confirm_data_loss=balance-orders",
        "balance-stock: cleanup.policy=compact,delete: ",
        "balance-strict: min.insync.replicas 3 of 3 replicas",
        "balance-gone: would be deleted with 0 bytes of messages. To confirm, run again with -e kafka_topics_allow_delete=balance-gone",
    ):
        assert text in told
    assert re.search(r"balance-orders: retention.ms=1000: [^.]* the topic holds \d+(\.\d)? MiB", told)
    assert replicas(live) == before


def do_what_is_confirmed(live: Live) -> None:
    shorter = {**ORDERS, "partitions": 15, "config": {"retention.ms": 86400000}}
    play = topics(
        shorter, GONE, extra=("-e", "kafka_confirm_data_loss=balance-orders", "-e", "kafka_topics_allow_delete=true")
    )
    assert play.code == 0, play.output
    assert ("balance-gone", 0) not in replicas(live)
    with moves(live) as node:
        assert node.topic_configs(["balance-orders"])["balance-orders"]["retention.ms"].value == "86400000"


def test_mistakes_that_the_inventory_shows_are_refused_before_a_host_is_asked() -> None:
    play = topics(
        {"name": "balance_orders"},
        {"name": "balance.orders", "partitions": 1},
        {"name": "balance-wide", "replication_factor": 9},
        {"name": "balance-odd", "config": {"no.such.key": 1}},
    )
    told = words(play.output)
    assert play.code != 0
    for text in (
        "balance.orders: metrics cannot distinguish it from balance_orders",
        "balance-wide: 9 replicas need 9 brokers, but the cluster has 4",
        "balance-odd: no.such.key: topics of Kafka 4.3.2 have no such config",
        "No host was contacted",
    ):
        assert text in told


def test_a_broker_that_is_down_is_not_waited_for(live: Live) -> None:
    """Kafka places replicas on the fenced broker-3, because it is the only broker of its rack."""
    live.run("broker-3", "systemctl stop kafka.service")
    try:
        play = topics({"name": "balance-outage", "partitions": 3})
        created = [partition for partition in partitions(live) if partition.topic == "balance-outage"]
        assert play.code == 0, play.output
        assert "new partitions" not in words(play.output)
        assert [set(partition.replicas) - set(partition.isr) for partition in created] == [{13}] * 3
        fill(live, "balance-outage", 1)
    finally:
        live.run("broker-3", "systemctl start kafka.service")
        wait_until_whole(live)
        with moves(live) as node:
            node.delete(["balance-outage"])
            node.elect_preferred(node.metadata().partitions)


def test_a_thousand_topics(live: Live) -> None:
    """The seconds are a figure and no claim, for others use the machine too; a unit test counts the requests."""
    names = [f"balance-many-{n:04}" for n in range(MANY)]
    declared = [{"name": name, "partitions": 1, "config": {"segment.ms": 3600000}} for name in names]
    made = call(live, topics=declared)
    wait_until_whole(live)
    again = [call(live, topics=declared) for _time in range(3)]
    nothing = min(adhoc("ansible.builtin.ping")[1] for _time in range(3))
    gone = call(live, topics=[{"name": name, "state": "absent"} for name in names], allow_delete=True)
    seconds = min(took for _told, took in again) - nothing
    figure(f"1,000 topics: made in {made[1]:.1f} s, unchanged in {seconds:.1f} s, deleted in {gone[1]:.1f} s")
    assert "CHANGED" in made[0]
    assert all("SUCCESS" in told for told, _took in again)


def call(live: Live, **arguments: object) -> tuple[str, float]:
    """Call the module; return what was printed and how long it took."""
    given = {"bootstrap": [live.brokers[0].address.url], **arguments}
    return adhoc("kraftops.kafka.kafka_topics", "-a", json.dumps(given))


def adhoc(module: str, *arguments: str) -> tuple[str, float]:
    """Call one module on the first broker; return what was printed and how long it took."""
    started = time.monotonic()
    done = subprocess.run(
        ["ansible", "broker-1", "-b", "-m", module, *arguments], cwd=ROOT, capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stdout[-2000:] + done.stderr[-2000:]
    return done.stdout, time.monotonic() - started
