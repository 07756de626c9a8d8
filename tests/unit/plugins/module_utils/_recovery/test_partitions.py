"""Which copy leads a partition whose last in-sync copy is lost, and when none may."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._guard.actions import Copies, Known
from ansible_collections.kraftops.kafka.plugins.module_utils._host.metadata_log import Position
from ansible_collections.kraftops.kafka.plugins.module_utils._recovery.partitions import plan_election

NAMES = {11: "broker-1", 12: "broker-2", 13: "broker-3"}
OFFLINE = Copies("orders", 0, -1, (11, 12, 13), (), 2, elr=(13,), last_known=(13,))


def plan(ends, given_up=(13,), partition=OFFLINE, unfenced=(11, 12)):
    """Plan for copies that end at (epoch, offset); None for a broker without a copy."""
    found = {node: {"orders-0": Position(*end)} if end else {} for node, end in ends.items()}
    return plan_election(Known("c", (partition,), frozenset(unfenced), names=NAMES), found, given_up)


@pytest.mark.parametrize(
    ("first", "second", "best"),
    [((3, 90), (3, 100), 12), ((4, 90), (3, 100), 11), ((3, 9), (3, 9), 11), (None, (-1, 0), 12)],
)
def test_the_highest_epoch_and_then_the_longest_copy_leads(first, second, best):
    assert plan({11: first, 12: second, 13: None}).leaders == {"orders-0": best}


def test_without_a_confirmation_it_only_shows_the_copies():
    election = plan({11: (3, 90), 12: (3, 100)}, given_up=())
    assert (election.leaders, election.problems) == ({}, [])
    assert (
        election.lines[1]
        == "orders-0: broker-2 epoch 3, offset 100; broker-1 epoch 3, offset 90; broker-3 was not read. The best is on broker-2"
    )
    assert "the best copy has every message acknowledged with acks=all" in election.lines[2]
    assert election.lines[3].endswith("-e kafka_recover_without=broker-3")


def test_it_says_when_acknowledged_messages_may_be_lost():
    assert "even those acknowledged" in plan({11: (3, 9), 12: (3, 9)}, partition=OFFLINE._replace(min_isr=1)).lines[2]


@pytest.mark.parametrize(
    ("ends", "unfenced", "holder"),
    [
        ({11: (3, 9), 12: (3, 9), 13: (3, 9)}, (11, 12), "broker-3"),
        ({11: (3, 9), 12: (3, 10), 13: None}, (11,), "broker-2"),
    ],
)
def test_a_better_copy_that_only_needs_a_start_is_not_given_up(ends, unfenced, holder):
    election = plan(ends, given_up=(12, 13), unfenced=unfenced)
    assert election.leaders == {}
    assert election.lines[2].startswith(f"{holder} still has its copy of orders-0")


@pytest.mark.parametrize(
    ("ends", "options", "why"),
    [
        ({11: (3, 9)}, {}, "broker-2 may have a better copy, but its disks were not read"),
        ({11: (3, 9)}, {"unfenced": (11,)}, "broker-2 does not serve its copy of orders-0"),
        (
            {11: (3, 9), 12: (3, 10)},
            {"partition": OFFLINE._replace(is_moving=True)},
            "Kafka would elect broker-1 and not the best copy",
        ),
    ],
)
def test_what_is_refused(ends, options, why):
    election = plan(ends, **options)
    assert election.leaders == {}
    assert why in election.problems[0]
