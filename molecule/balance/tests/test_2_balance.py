"""Skew is named, planned and restored, throttled, under traffic; a killed execution is named and seen through; a drain."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator

import pytest

from tests.lab.balance import (
    EXECUTE,
    Execution,
    balance,
    fill,
    held,
    leave_throttles,
    moves,
    probed,
    replicas,
    skew,
    throttles,
    topics,
)
from tests.lab.change import partitions, wait_until_whole, words
from tests.lab.live import Live, figure, wait_for
from tests.lab.metrics import Prometheus
from tests.lab.traffic import Traffic
from tests.lab.wire import Wire
from tools.rules import rule_render

testinfra_hosts = ["ansible://kafka_brokers"]
SKEWED = {"name": "balance-skewed", "partitions": 12}
# Two replicas in rack a, and all leaders on one broker.
LOPSIDED = (11, 14, 12)
ALONE = {"name": "balance-alone", "partitions": 24, "replication_factor": 1, "config": {"min.insync.replicas": 1}}
DRAIN = ("-e", "kafka_balance_drain=broker-4")
SLOW = ("-e", "kafka_balance_throttle=100kB", "-e", "kafka_balance_batch=200")
QUICK = ("-e", "kafka_balance_throttle=50MB")
# What is said once neither moves nor elections improve anything. Single topics may stay uneven where their replicas allow no better order.
SETTLED = "nothing to do"
UNEVEN_BROKERS = re.compile(r"now: .* holds \d+ % of")


@pytest.fixture(scope="module", autouse=True)
def traffic(live: Live) -> Iterator[Traffic]:
    """Messages that must all arrive, from the first test to the last."""
    with Wire(live.brokers[0].endpoint) as wire:
        wire.find_transaction_coordinator("balance")  # makes Kafka create its own topic
    with Traffic(live, live.controllers[0].name) as sender:
        yield sender
    sender.check("balance")
    sender.remove()


@pytest.fixture(scope="module", autouse=True)
def filled(live: Live, traffic: Traffic) -> None:
    """The topic that the tests move."""
    topics(SKEWED)
    fill(live, "balance-skewed", 40)


def is_skewed(live: Live) -> bool:
    places = {(part.leader, part.replicas) for part in partitions(live) if part.topic == "balance-skewed"}
    return places == {(LOPSIDED[0], LOPSIDED)}


def ensure_skew(live: Live) -> None:
    if not is_skewed(live):
        skew(live, "balance-skewed", LOPSIDED)
        wait_for("the leaders of the skewed topic", 120, lambda: is_skewed(live))


@pytest.fixture
def skewed(live: Live) -> None:
    """All partitions of that topic lie on the same brokers."""
    ensure_skew(live)


@pytest.fixture
def spread(live: Live) -> None:
    """That topic lies over all racks, and the fourth broker has something to drain."""
    if is_skewed(live) or not held(live, "broker-4"):
        ensure_skew(live)  # the fourth broker then keeps a share of its bytes, not only of its partitions
        assert balance(*EXECUTE, *QUICK).code == 0


@pytest.fixture
def drained(live: Live) -> Iterator[None]:
    """The fourth broker is empty, and the topic balance-orders has three replicas."""
    if ("balance-orders", 0) not in replicas(live):
        assert topics({"name": "balance-orders", "partitions": 12}).code == 0
    if held(live, "broker-4"):
        assert balance(*EXECUTE, *DRAIN, *QUICK).code == 0
    yield
    with moves(live) as node:  # with four replicas, it would keep every broker from being drained
        assert node.delete(["balance-orders"]) == {}


@pytest.mark.usefixtures("skewed")
def test_the_report_moves_nothing(live: Live) -> None:
    before = replicas(live)
    play = balance()
    told = words(play.output)
    assert (play.code, play.total("changed")) == (0, 0), play.output
    assert "balance-skewed-0 has two replicas in rack a" in told
    assert re.search(r"broker-\d holds \d+ % of leaders \(fair share 25 %\)", told)
    assert "over the network, at least" in told
    assert replicas(live) == before


@pytest.mark.usefixtures("skewed")
def test_metrics_and_alerts_say_the_same(live: Live) -> None:
    now = probed(live)
    assert now["kafka_placement_violated_partitions"] == 12
    assert now['kafka_topic_leader_skew_ratio{topic="balance-skewed"}'] == 3
    assert sum(now[f'kafka_broker_leaders{{broker_id="{node.node_id}"}}'] for node in live.brokers) == len(
        replicas(live)
    )
    wait_for("the condition of an alert", 180, lambda: holds(live, "KafkaPlacementViolated"))


def holds(live: Live, alert: str) -> bool:
    """Whether the condition of an alert is true, of whatever profile it is and however long it would wait."""
    rules = rule_render.rules(rule_render.render())
    (expr,) = [rule["expr"] for rule in rules if rule.get("alert") == alert]
    return bool(Prometheus(live).query(expr))


@pytest.mark.usefixtures("skewed")
def test_skew_is_restored_and_throttles_are_gone(live: Live) -> None:
    play = balance(*EXECUTE, *QUICK)
    assert play.code == 0, play.output
    assert re.search(r"batch \d+ of \d+: \d+ of \d+ partitions, \S+ \S+ of \S+ \S+", words(play.output))
    figure(f"balance: skew restored in {play.wall:.0f} s")
    assert throttles(live) == []
    racks = {node.node_id: node.rack for node in live.brokers}
    assert all(len({racks[node] for node in where}) == min(len(where), 3) for where in replicas(live).values())
    assert SETTLED in words(play.output), play.output
    assert not UNEVEN_BROKERS.search(words(play.output)), play.output


def test_throttles_that_somebody_left_are_named_and_go(live: Live) -> None:
    leave_throttles(live, "balance-skewed")
    assert probed(live)["kafka_throttled_topics"] == 1
    told = words(balance().output)
    assert "nothing is being moved, so these leftover throttles only slow replication" in told
    assert "topic balance-skewed has follower.replication.throttled.replicas" in told
    wait_for("the condition of an alert", 180, lambda: holds(live, "KafkaThrottleLeftOver"))
    assert balance("-e", "kafka_balance_cancel=true").code == 0
    assert throttles(live) == []
    now = probed(live)
    assert (now["kafka_throttled_topics"], now["kafka_throttled_brokers"]) == (0, 0)


@pytest.mark.usefixtures("spread")
def test_a_throttle_that_would_never_end_is_refused(live: Live, traffic: Traffic) -> None:
    take_over(live, (traffic.topic, 0))  # the drain then has to move a partition that receives messages
    before = {name: set(where) for name, where in replicas(live).items()}
    play = balance(*EXECUTE, *DRAIN, "-e", "kafka_balance_throttle=1", "-e", "kafka_balance_batch=500")
    assert play.code != 0
    assert "the moves would never finish with a throttle of 1 byte/s" in words(play.output)
    assert throttles(live) == []
    assert {name: set(where) for name, where in replicas(live).items()} == before


@pytest.mark.usefixtures("spread")
def test_too_much_network_stops_it(live: Live) -> None:
    play = balance(*EXECUTE, *DRAIN, "-e", "kafka_balance_throttle=1MB", "-e", "kafka_balance_network=0")
    assert play.code != 0
    told = words(play.output)
    assert re.search(r"stopped: broker-\d uses \d+\.\d% of its link", told), play.output
    assert "but kafka_balance_network allows 0%. The batch was reverted and its throttles removed" in told
    assert throttles(live) == []


@pytest.mark.usefixtures("spread")
def test_partitions_elsewhere_that_fall_behind_stop_it(live: Live) -> None:
    """Only partitions of two brokers move when a third one stops."""
    topics(ALONE)
    fill(live, "balance-alone", 40)
    skew(live, "balance-alone", (11,))
    only = {
        "kafka_balance_exclude_topics": ["__*", "balance-s*", "balance-o*", "change-*"],
        "kafka_balance_exclude_brokers": ["broker-2", "broker-3"],
    }
    with Execution(*SLOW, "-e", json.dumps(only), "-e", "kafka_balance_tolerance=0") as run:
        run.until_it_moves(live, "balance-alone")
        second = balance(*EXECUTE)
        live.run("broker-3", "systemctl stop kafka.service")
        code = run.end()
    live.run("broker-3", "systemctl start kafka.service")
    assert second.code != 0
    assert "Cluster orders is being changed by " in words(second.output)
    assert code != 0
    assert re.search(r"stopped: \d+ other partitions are falling behind: ", words(run.output)), run.output
    wait_until_whole(live)
    assert "nothing is being moved, so these leftover throttles only slow replication" not in words(balance().output)
    assert throttles(live) == []
    assert {where for (topic, _n), where in replicas(live).items() if topic == "balance-alone"} >= {(11,)}
    with moves(live) as node:
        assert node.delete(["balance-alone"]) == {}


@pytest.mark.usefixtures("spread")
def test_a_killed_execution_is_named_and_put_back(live: Live) -> None:
    load_fourth_broker(live)
    with Execution(*DRAIN, *SLOW) as run:
        run.until_it_moves(live, "balance-skewed")
        run.kill()
    with moves(live) as node:
        under_way = node.moving()
    told = words(balance().output)
    assert "is being moved to" in told
    assert "has leader.replication.throttled.rate=100000" in told
    assert "finishes these moves and continues with the plan" in told
    assert throttles(live) != []
    play = balance("-e", "kafka_balance_cancel=true")
    assert play.code == 0, play.output
    cancelled = r"cancelled the move of [1-9]\d* partitions and removed all throttles"
    assert re.search(cancelled, words(play.output)), play.output
    assert throttles(live) == []
    with moves(live) as node:
        assert node.moving() == {}
    now = replicas(live)
    assert all(set(now[name]) in (set(one.before), set(one.after)) for name, one in under_way.items())
    assert any(set(now[name]) == set(one.before) for name, one in under_way.items())


def take_over(live: Live, name: tuple[str, int]) -> None:
    """Give a partition's replica in rack a to the fourth broker."""
    with moves(live) as node:
        assert node.reassign({name: tuple(14 if one == 11 else one for one in replicas(live)[name])}) == {}
        wait_for("one partition that moves", 120, lambda: not node.moving())


def load_fourth_broker(live: Live) -> None:
    """Give it two replicas that take minutes to move. A producer that chooses the partitions may leave some nearly empty."""
    for number in (0, 1):
        take_over(live, ("balance-skewed", number))
        fill(live, "balance-skewed", 20, partition=number)


@pytest.mark.usefixtures("spread")
def test_a_killed_drain_is_seen_through_to_zero_replicas(live: Live) -> None:
    load_fourth_broker(live)
    take_over(live, ("__transaction_state", 0))
    assert any(topic.startswith("__") for topic, _number in held(live, "broker-4"))
    with Execution(*DRAIN, *SLOW) as run:
        run.until_it_moves(live, "balance-skewed")
        run.kill()
    play = balance(*EXECUTE, *DRAIN, *QUICK)
    assert play.code == 0, play.output
    assert "resuming the moves of an earlier run" in words(play.output)
    assert held(live, "broker-4") == []
    assert throttles(live) == []


@pytest.mark.usefixtures("drained")
def test_an_empty_broker_is_filled_and_a_replication_factor_is_reached(live: Live) -> None:
    declared = ("-e", json.dumps({"kafka_topics": [{"name": "balance-orders", "replication_factor": 4}]}))
    play = balance(*EXECUTE, *declared)
    assert play.code == 0, play.output
    assert len(held(live, "broker-4")) > 0
    assert {len(where) for (topic, _n), where in replicas(live).items() if topic == "balance-orders"} == {4}
    assert SETTLED in words(play.output), play.output
    assert not UNEVEN_BROKERS.search(words(play.output)), play.output
    again = balance(*EXECUTE, *declared)
    assert (again.code, again.total("changed")) == (0, 0), again.output
    assert throttles(live) == []
