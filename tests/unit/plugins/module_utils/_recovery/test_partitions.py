"""Which copy leads a partition whose last in-sync copy is lost, and when none may."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._guard.actions import Copies, Copy, Disks, Known
from ansible_collections.kraftops.kafka.plugins.module_utils._recovery.partitions import plan_election

NAMES = {11: "broker-1", 12: "broker-2", 13: "broker-3"}
OFFLINE = Copies("orders", 0, -1, (11, 12, 13), (), 2, elr=(13,), last_known=(13,))


def plan(ends, given_up=(13,), partition=OFFLINE, unfenced=(11, 12), lost=()):
    """Plan for copies that end at (epoch, offset); None for a broker without a copy."""
    found = {node: Disks({"orders-0": Copy(*end)} if end else {}) for node, end in ends.items()}
    return plan_election(Known("c", (partition,), frozenset(unfenced), names=NAMES), found, given_up, lost)


def list_commands(election):
    return [" ".join([step.playbook, *map("=".join, step.variables.items())]) for step in election.steps]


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
    assert list_commands(election) == ["recover_partitions kafka_recover_without=broker-3"]


def test_it_says_when_acknowledged_messages_may_be_lost():
    assert "even those acknowledged" in plan({11: (3, 9), 12: (3, 9)}, partition=OFFLINE._replace(min_isr=1)).lines[2]


@pytest.mark.parametrize(
    ("ends", "unfenced", "holder"),
    [
        ({11: (3, 9), 12: (3, 9), 13: (3, 10)}, (11, 12), "broker-3"),
        ({11: (3, 9), 12: (3, 10), 13: None}, (11,), "broker-2"),
    ],
)
def test_a_better_copy_that_only_needs_a_start_is_not_given_up(ends, unfenced, holder):
    election = plan(ends, given_up=(12, 13), unfenced=unfenced)
    assert election.leaders == {}
    assert election.lines[2].startswith(f"{holder} still has its copy of orders-0")
    assert list_commands(election) == ["site", f"again kafka_confirm_data_loss={holder}"]


def test_a_named_broker_with_a_readable_copy_is_not_waited_for():
    ends = {11: (3, 9), 12: (3, 9), 13: (3, 9)}
    assert plan(ends).leaders == {"orders-0": 11}
    assert list_commands(plan(ends, given_up=())) == ["site", "recover_partitions kafka_recover_without=broker-3"]


@pytest.mark.parametrize("lost", ["broker-3", "orders"])
def test_a_longer_copy_is_given_up_with_a_confirmation(lost):
    assert plan({11: (3, 9), 12: (3, 9), 13: (3, 10)}, lost=[lost]).leaders == {"orders-0": 11}


def test_a_copy_without_its_old_segments_gets_them_back_first():
    ends = {11: (3, 60), 12: (3, 100, 50, True), 13: None}
    election = plan(ends)
    assert (election.leaders, list_commands(election)) == ({}, ["site"])
    assert "orders-0 from broker-1" in election.steps[0].text
    assert plan(ends, lost=["orders"]).leaders == {"orders-0": 12}


def test_a_directory_that_has_left_the_list_comes_back():
    election = plan({11: (3, 9), 12: (3, 9), 13: (3, 10, 0, False, 0, "/old")})
    assert (election.leaders, election.steps[0].playbook) == ({}, "site")
    assert election.steps[0].text.startswith("Put /old back into kafka_log_dirs of broker-3")


def test_a_confirmation_is_advised_only_if_every_disk_was_read():
    assert list_commands(plan({11: None, 12: None})) == ["site"]
    assert list_commands(plan(dict.fromkeys(NAMES))) == ["site kafka_confirm_data_loss=broker-1,broker-2,broker-3"]


@pytest.mark.parametrize(
    ("ends", "options", "why"),
    [
        ({11: (3, 9)}, {}, "broker-2 may have a better copy, but its disks were not read"),
        ({11: (3, 9)}, {"unfenced": (11,)}, "broker-2 does not serve its copy of orders-0"),
    ],
)
def test_what_is_refused(ends, options, why):
    election = plan(ends, **options)
    assert election.leaders == {}
    assert why in election.problems[0]


def test_the_best_copy_leads_a_partition_that_is_being_moved():
    election = plan({11: (3, 9), 12: (3, 10)}, partition=OFFLINE._replace(is_moving=True))
    assert (election.leaders, election.problems) == ({"orders-0": 12}, [])
