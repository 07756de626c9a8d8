"""The main job on a small cluster: a second run, a log level, and the five graphs."""

from __future__ import annotations

import pytest

from tests.lab.change import wait_until_whole
from tests.lab.levels import alike, effective, lines, log_levels
from tests.lab.live import playbook, wait_for
from tests.lab.load import BEFORE, CONSUMED, PARTITIONS, PRODUCED, Load
from tests.lab.metrics import Prometheus
from tests.lab.options import declare
from tests.lab.traffic import Traffic
from tests.lab.wire import Wire

RAFT = "org.apache.kafka.raft"
WINDOW = 300
# Prometheus' delta() extends a young series by up to a scrape and a half.
STRETCH = 1.2


@pytest.fixture(scope="module", autouse=True)
def load(live):
    """A known load, which runs in the background of the other tests."""
    wait_until_whole(live)
    load = Load(live)
    load.start()
    yield load
    load.remove()


def test_a_second_run_changes_nothing(live):
    before = live.every_process()
    play = playbook("site.yml")
    assert play.code == 0, play.output
    assert {name: row["changed"] for name, row in play.recap.items()} == dict.fromkeys(live.names, 0), play.output
    assert live.every_process() == before


def test_a_log_level_comes_and_goes_without_a_restart(live):
    before = live.processes()
    try:
        assert log_levels(*declare({RAFT: "DEBUG"})).code == 0
        assert effective(live, [RAFT]) == alike(live.nodes, {RAFT: "DEBUG"})
        wait_for("debug lines on every node", 60, lambda: all(lines(live, "DEBUG", RAFT, "server.log").values()))
    finally:
        assert log_levels().code == 0
    assert effective(live, [RAFT]) == alike(live.nodes, {RAFT: "INFO"})
    assert live.processes() == before


def test_the_check_for_lost_messages_finds_a_single_one(live):
    with Traffic(live) as traffic:
        pass
    traffic.check("before the loss")
    for broker in live.brokers:  # only the leader obeys
        with Wire(broker.endpoint) as wire:
            wire.delete_records(traffic.topic, partition=5, before=1)
    with pytest.raises(AssertionError, match=r"are lost, by partition and offset: \[\(5, 0\)\]"):
        traffic.check("after the loss")
    traffic.remove()


@pytest.mark.parametrize(
    ("title", "least", "most"),
    [
        ("Lag by Consumer Group", PRODUCED - CONSUMED, PRODUCED - CONSUMED),
        ("Partitions per topic", PARTITIONS, PARTITIONS),
        # Prometheus may first see the topic before or after the messages that prepare it.
        ("Message in per second", PRODUCED / WINDOW, STRETCH * (BEFORE + PRODUCED) / WINDOW),
        ("Message in per minute", 60 * PRODUCED / WINDOW, STRETCH * 60 * (BEFORE + PRODUCED) / WINDOW),
        ("Message consume per minute", 60 * CONSUMED / WINDOW, 60 * (BEFORE + CONSUMED) / WINDOW),
    ],
)
def test_a_graph_shows_the_load(live, load, title, least, most):
    load.wait()
    prometheus = Prometheus(live, load.seen)
    assert least <= round(prometheus.number(prometheus.panel(title, load.topic, load.group)), 2) <= most
