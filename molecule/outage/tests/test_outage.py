"""A broker of three is paused, killed and disconnected: lag, messages in and partitions stay what Kafka itself says, or are not shown.

The rules run at their usual pace. At twenty times that pace, an outage would be longer than the period that they look back over.
"""

from __future__ import annotations

import time
from collections.abc import Iterator
from functools import partial

import pytest

from tests.lab.change import wait_until_whole
from tests.lab.live import Live, figure, wait_for
from tests.lab.metrics import Prometheus
from tests.lab.outage import FRESH, GRAPHS, OUTAGES, READ_SECONDS, STEP, TOPIC, WINDOW, Truth, compare_graphs
from tests.lab.recording import save_recording
from tests.lab.rehearsal import Demo, start_again

AWAY, AFTER = 90.0, 60.0
MOST_ERROR, LONGEST_GAP = 0.05, 90.0


@pytest.fixture(scope="module")
def truth(live: Live, prometheus: Prometheus, demo: Demo) -> Iterator[Truth]:
    """What Kafka says, from five minutes before the first outage on."""
    demo.wait()
    wait_until_whole(live)
    reader = Truth(live)
    reader.start()
    # The first value that is compared may be FRESH seconds old, and its window must not begin before the traffic and the readings did.
    time.sleep(WINDOW + FRESH + 2 * STEP)
    for graph, query in GRAPHS.items():
        wait_for(graph, 120, partial(prometheus.query, query))
    yield reader
    reader.stop()
    try:
        true = {f'true{{graph="{graph}"}}': reader.list_points(graph) for graph in GRAPHS}
        begin, step = reader.samples[0].moment, int(READ_SECONDS)
        save_recording("outage", prometheus, begin, step, topics=TOPIC, truth=true)
    finally:
        start_again(live)


@pytest.fixture(scope="module")
def victims() -> list[str]:
    """The brokers that have been away so far."""
    return []


def take_away(live: Live, truth: Truth, kind: str, victim: str) -> None:
    """Take a broker away, and return some time after it is back."""
    truth.away = victim
    with OUTAGES[kind](live, victim):
        time.sleep(AWAY)
    wait_until_whole(live)
    truth.away = ""
    time.sleep(AFTER)


def check(what: str, prometheus: Prometheus, truth: Truth, begin: float) -> None:
    """Compare all graphs from a moment until now, and print the figures."""
    outcomes = compare_graphs(prometheus, truth, begin, time.time() - STEP)
    for graph, outcome in outcomes.items():
        figure(f"{what}: {graph} wrong by at most {outcome.error:.1%}, without a value for at most {outcome.gap:.0f} s")
    bad = {
        graph: outcome for graph, outcome in outcomes.items() if outcome.error > MOST_ERROR or outcome.gap > LONGEST_GAP
    }
    assert bad == {}


# Another broker each time: a broker that comes back leads nothing for a while.
@pytest.mark.parametrize(("kind", "number"), [("paused", 2), ("killed", 1), ("disconnected", 0)])
def test_no_graph_is_wrong_while_a_broker_is_away(
    live: Live, prometheus: Prometheus, truth: Truth, victims: list[str], kind: str, number: int
) -> None:
    victim, begin = live.brokers[number].name, time.time()
    take_away(live, truth, kind, victim)
    victims.append(victim)
    check(f"broker {kind}", prometheus, truth, begin)


def test_nor_is_one_five_minutes_later(live: Live, prometheus: Prometheus, truth: Truth, victims: list[str]) -> None:
    """The five-minute window of a rate then begins within the outage."""
    if not victims:
        take_away(live, truth, "disconnected", live.brokers[0].name)
    begin = time.time()
    time.sleep(WINDOW)
    check("five minutes after an outage", prometheus, truth, begin)
