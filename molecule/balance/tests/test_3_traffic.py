"""A load that the numbers of leaders and replicas do not show is evened out by the command that the doctor prints."""

from __future__ import annotations

import re
import shlex
import time
from collections.abc import Iterator
from contextlib import ExitStack

import pytest

from tests.lab.balance import EXECUTE, balance, moves, replicas, throttles
from tests.lab.change import partitions, words
from tests.lab.doctor import ask_doctor
from tests.lab.live import Live, figure, wait_for
from tests.lab.metrics import series
from tests.lab.strain import writing
from tests.lab.wire import Wire

testinfra_hosts = ["ansible://kafka_brokers"]
TOPIC = "balance-busy"
# Each broker leads eight partitions. Only the first eight, those of broker-2, receive messages.
PLACES = [(12, 13, 11), (12, 13, 14)] * 4 + [(13, 12, 11), (13, 12, 14)] * 4 + [(11, 12, 13), (14, 12, 13)] * 8
KILOBYTES = (600, 500, 400, 500, 400, 300, 200, 300)
COUNTER = re.compile(r"kafka_server_brokertopicmetrics_(bytesin|replicationbytesin|replicationbytesout)_total (\S+)")


@pytest.fixture
def skewed_load(live: Live) -> Iterator[None]:
    """One broker receives 3.2 MB/s from producers, and the others next to nothing."""
    with Wire(live.brokers[0].endpoint) as wire:
        wire.create_topic(TOPIC, len(PLACES))
    wait_for("the busy topic", 60, lambda: (TOPIC, 0) in replicas(live))
    with moves(live) as node:
        assert node.reassign({(TOPIC, number): place for number, place in enumerate(PLACES)}) == {}
        wait_for("the replicas of the busy topic", 120, lambda: not node.moving())
    wait_for("the leaders of the busy topic", 60, lambda: elect(live))
    with ExitStack() as writers:
        for number, kilobytes in enumerate(KILOBYTES):
            # With many small requests, the one leader falls behind on a busy machine, and the backlog distorts the rates.
            writers.enter_context(writing(live, TOPIC, number, kilobytes, bursts=2, linger_ms=200))
        yield
    with moves(live) as node:
        assert node.delete([TOPIC]) == {}


def elect(live: Live) -> bool:
    """Elect the preferred leaders of the topic; return whether all of them were leading already."""
    others = [part for part in partitions(live) if part.topic == TOPIC and part.leader != PLACES[part.number][0]]
    with moves(live) as node:
        node.elect_preferred(others)
    return not others


def read_counters(ip: str) -> tuple[float, float, float]:
    """Return the time, a broker's bytes from producers, and those together with its replication in both directions."""
    found = {match[1]: float(match[2]) for match in map(COUNTER.fullmatch, series(ip)) if match}
    return time.monotonic(), found["bytesin"], sum(found.values())


def measure(live: Live, seconds: int) -> tuple[list[float], list[float]]:
    """Return both figures of each broker in MB/s. They come from Kafka's own counters, which the planner does not read."""
    first = [read_counters(broker.ip) for broker in live.brokers]
    time.sleep(seconds)
    produced, carried = [], []
    for broker, before in zip(live.brokers, first):
        elapsed, from_producers, in_all = (new - old for new, old in zip(read_counters(broker.ip), before))
        produced.append(from_producers / elapsed / 1e6)
        carried.append(in_all / elapsed / 1e6)
    return produced, carried


def measure_steady(live: Live, seconds: int) -> tuple[list[float], list[float]]:
    """Measure once the brokers receive what the writers offer: after a start or an election, these first work off a backlog."""

    def attempt():
        produced, carried = measure(live, seconds)
        return abs(1000 * sum(produced) / sum(KILOBYTES) - 1) < 0.07 and (produced, carried)

    return wait_for("the whole load, without a backlog", 400, attempt)


def excess(rates: list[float]) -> float:
    return max(rates) * len(rates) / sum(rates) - 1


def show(rates: list[float]) -> str:
    return f"{', '.join(f'{rate:.2f}' for rate in rates)} MB/s (busiest {excess(rates):+.0%})"


@pytest.mark.usefixtures("skewed_load")
def test_a_skewed_load_is_evened_out_and_a_second_run_moves_nothing(live: Live) -> None:
    before, carried_before = measure_steady(live, 10)
    assert excess(before) > 2, before
    (finding,) = ask_doctor().find("load_uneven")
    assert finding["hosts"] == ["broker-2"]
    printed = shlex.split(finding["command"])
    options = printed[printed.index("kraftops.kafka.balance") + 1 :]

    play = balance(*options, *EXECUTE)
    assert play.code == 0, play.output
    told = words(play.output)
    assert re.search(r"broker-2 receives \S+ MiB/s from producers [^;]*; after the plan it receives", told), play.output
    after, carried = measure_steady(live, 20)
    figure(
        f"balance by traffic: the brokers receive {show(before)} from producers before, and {show(after)} after a run of "
        f"{play.wall:.0f} s; with replication, in racks of 2, 1 and 1 brokers, {show(carried_before)} and {show(carried)}"
    )
    assert excess(after) <= 0.15, play.output
    # A broker that is alone in its rack copies every partition, which puts it 20 % above the mean.
    assert excess(carried) <= 1.2 * 1.15 - 1, play.output

    placed = replicas(live)
    again = balance(*EXECUTE)
    assert (again.code, again.total("changed")) == (0, 0), again.output
    assert "from producers" in words(again.output), again.output
    assert replicas(live) == placed
    assert throttles(live) == []
