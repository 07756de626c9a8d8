"""The module kafka_missed_election, with a controller that elects only once it knows the broker's new directory."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._base import waiting
from ansible_collections.kraftops.kafka.plugins.module_utils._guard.actions import Copies, Known
from ansible_collections.kraftops.kafka.plugins.module_utils._recovery import missed
from ansible_collections.kraftops.kafka.plugins.modules.internal import kafka_missed_election

OFFLINE = Copies("", 0, -1, (11, 12), ())
WAITING = [
    OFFLINE._replace(topic="last-in-sync", isr=(11,)),
    OFFLINE._replace(topic="eligible", elr=(11,), last_known=(12,)),
    OFFLINE._replace(topic="last-leader", last_known=(11,)),
]
OTHERS = [
    OFFLINE._replace(topic="led", leader=12, isr=(11, 12)),
    OFFLINE._replace(topic="waits-for-another", last_known=(12,)),
    OFFLINE._replace(topic="another-is-eligible", elr=(12,), last_known=(11,)),
]
NAMES = [item.name for item in WAITING]


class Broker:
    """Stands in for BrokerNode and for the clock."""

    def __init__(self):
        self.partitions, self.asked, self.now, self.reported_at = [*WAITING, *OTHERS], [], 0, 0

    def __enter__(self):
        return self

    def __exit__(self, *_arguments):
        """Close nothing."""

    def wait_current(self):
        """It is never behind."""

    def elect_preferred(self, wanted):
        self.asked.append([item.name for item in wanted])
        if self.now >= self.reported_at:
            self.partitions = [
                item._replace(leader=11) if item.name in self.asked[-1] else item for item in self.partitions
            ]

    def monotonic(self):
        return self.now

    def sleep(self, seconds):
        self.now += seconds


@pytest.fixture
def broker(monkeypatch):
    made = Broker()
    monkeypatch.setattr(kafka_missed_election, "BrokerNode", lambda _endpoint: made)
    monkeypatch.setattr(missed, "read_known", lambda node, _names: Known(partitions=tuple(node.partitions)))
    monkeypatch.setattr(missed, "time", made)
    monkeypatch.setattr(waiting, "time", made)
    return made


@pytest.fixture
def run(run_module):
    def call(check=False):
        result = run_module(kafka_missed_election.main, {"address": "b-11:9092", "node_id": 11}, check=check)
        return result["changed"], result["elected"], result["offline"]

    return call


def test_only_the_partitions_that_wait_for_the_broker_are_elected_and_only_once(broker, run):
    assert (run(), run()) == ((True, NAMES, []), (False, [], []))
    assert broker.asked == [NAMES]


def test_it_asks_again_until_the_directory_is_reported(broker, run):
    broker.reported_at = 3
    assert (run(), len(broker.asked)) == ((True, NAMES, []), 4)


def test_a_partition_that_stays_offline_is_named(broker, run, monkeypatch):
    warnings = []
    monkeypatch.setattr(kafka_missed_election.KafkaModule, "warn", lambda _module, text: warnings.append(text))
    broker.reported_at = 1000
    assert (run(), broker.now) == ((False, [], NAMES), missed.PATIENCE_SECONDS)
    [warning] = warnings
    assert [word for word in (*NAMES, "kraftops.kafka.doctor") if word not in warning] == []


def test_check_mode_elects_nothing(broker, run):
    assert (run(check=True), broker.asked) == ((True, NAMES, []), [])
