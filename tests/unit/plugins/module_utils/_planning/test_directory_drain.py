"""Where the replicas of a directory go, when they do not fit, and what remains of a cordon."""

from __future__ import annotations

from collections import Counter

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.moves import Stored
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.directory_drain import (
    CORDON,
    list_cordoned,
    plan_drain,
    trim_cordon,
)
from tests.unit.plugins.running_kafka import describe

GIB = 1 << 30


def disk(path, free=100, coming=None, **replicas):
    def sized(topics):
        return {(topic, 0): size * GIB for topic, size in topics.items()}

    return Stored(path, 100 * GIB, free * GIB, sized(replicas), sized(coming or {}))


def plan(*stored, leaving=("/old",), cordoned=(), devices=None):
    return plan_drain(stored, leaving, cordoned, devices or {})


def targets(drain):
    assert drain.refusal is None
    return {shift.name[0]: shift.target for shift in drain.shifts}


def test_the_largest_replica_goes_where_most_is_free():
    drain = plan(disk("/old", a=30, b=20, c=5), disk("/d1", 50), disk("/d2", 60, other=1))
    assert targets(drain) == {"a": "/d2", "b": "/d1", "c": "/d1"}


def test_empty_replicas_are_spread_by_number_and_start_in_batches():
    drain = plan(disk("/old", **{f"t{number}": 0 for number in range(30)}), disk("/d1", 50), disk("/d2", 60))
    assert Counter(targets(drain).values()) == {"/d1": 15, "/d2": 15}
    assert sum(map(len, drain.choose_next().values())) == 20


def test_a_tenth_of_the_disk_stays_free():
    assert targets(plan(disk("/old", a=30, b=10), disk("/d1", 50))) == {"a": "/d1", "b": "/d1"}
    assert plan(disk("/old", a=30, b=11), disk("/d1", 50)).refusal.reason == (
        "2 replicas with 41 GiB must leave /old, but there is room for 40 GiB in /d1, because 10% of a disk must stay free"
    )


def test_a_replica_is_not_split():
    reason = plan(disk("/old", a=30), disk("/d1", 30), disk("/d2", 30)).refusal.reason
    assert reason.endswith("no single directory has enough room for a-0 with 30 GiB")


def test_directories_of_one_file_system_share_their_room():
    stored = disk("/old", a=30, b=30), disk("/d1", 50), disk("/d2", 50)
    assert plan(*stored).refusal is None
    assert "room for 40 GiB" in plan(*stored, devices={"/d1": "sda", "/d2": "sda"}).refusal.reason


def test_running_moves_are_kept_and_their_rest_needs_room():
    drain = plan(disk("/old", a=30, b=20), disk("/d1", 60, {"a": 10}), disk("/d2", 45))
    assert (targets(drain), drain.choose_next()) == ({"a": "/d1", "b": "/d2"}, {"/d2": [("b", 0)]})


@pytest.mark.parametrize("cordoned", [["*"], ["/d1"]])
def test_a_cordoned_directory_is_no_target(cordoned):
    refusal = plan(disk("/old", a=1), disk("/d1"), cordoned=cordoned).refusal
    assert "no other healthy data directory" in refusal.reason
    assert refusal.step.text.startswith("Take /d1 out of cordoned.log.dirs")
    assert plan(disk("/old"), disk("/d1"), cordoned=cordoned) == (["/old"], [], None)


def test_replicas_on_their_way_in_are_redirected():
    stored = disk("/old", 100, {"a": 1, "b": 1, "c": 1, "orphan": 1}), disk("/older", a=5), disk("/d1", 20, b=5)
    drain = plan(*stored, disk("/d2"), disk("/closed", c=5), leaving=("/old", "/older"), cordoned=["/closed"])
    assert drain.choose_next() == {"/d2": [("a", 0), ("c", 0)], "/d1": [("b", 0)]}


@pytest.mark.parametrize(
    ("own", "leaving", "kept"),
    [
        ("/d2", ["/d2"], None),
        ("/d1, /d2", ["/d2"], "/d1"),
        ("/d1, /d2", [], "/d1, /d2"),
        ("/gone,/d2", [], "/d2"),
        ("/d2/", [], None),
        ("*", ["/d2"], "*"),
        ("", ["/d2"], ""),
    ],
)
def test_what_remains_of_a_cordon(own, leaving, kept):
    assert trim_cordon(describe({"log.dirs": "/d1,/d2"}, own={CORDON: own}), leaving) == kept


@pytest.mark.parametrize(("own", "in_force"), [("/d2", ["/d2"]), ("/gone", ["/d1"]), ("", [])])
def test_the_cordon_of_the_file_counts_without_a_dynamic_one(own, in_force):
    assert list_cordoned(describe({"log.dirs": "/d1,/d2", CORDON: "/d1"}, own={CORDON: own})) == in_force
