"""What can be read from a snapshot without asking again."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.snapshot import (
    behind_ms,
    format_ids,
    is_caught_up,
)
from tests.unit.plugins.module_utils.views import partition, quorum, snapshot

# quorum, node, how far it is behind
BEHIND: list[tuple[Any, int, int | None]] = [
    (quorum(), 1, 0),
    (quorum({1: None}), 1, 0),
    (quorum({2: 1999}), 2, 1999),
    (quorum({2: None}), 2, None),
    (quorum({1: None}), 2, None),
    (quorum({2: -5}), 2, 0),
    (quorum(leader=-1), 2, None),
]


@pytest.mark.parametrize(("view", "node_id", "expected"), BEHIND)
def test_behind(view: Any, node_id: int, expected: int | None) -> None:
    assert behind_ms(view, view.voters[node_id]) == expected
    assert is_caught_up(view, view.voters[node_id]) == (expected is not None and expected < 2000)


def test_missing() -> None:
    one, two, three = partition("11,12"), partition("11,13", "two"), partition("11", "three", "11,12")
    view = snapshot(one, two, three, adding={"two-3": (12,)})
    assert view.missing(13) == [one]
    assert view.missing(12) == [three]
    assert view.missing(11) == []
    assert two.name == "two-3"


def test_silent() -> None:
    assert snapshot(quorum=quorum({12: 4999, 13: 5000})).silent == {13}
    assert snapshot(quorum=quorum({12: None}), fenced=(12,)).silent == frozenset()
    assert snapshot(quorum=None).silent == frozenset()


def test_a_combined_node_with_a_new_disk_is_not_silent_because_of_its_lost_voter():
    view = quorum()
    lost = replace(view.observers[12], log_end_offset=-1, last_fetch_ms=-1, last_caught_up_ms=-1)
    assert snapshot(quorum=replace(view, voters={**view.voters, 12: lost})).silent == frozenset()
    assert snapshot(quorum=quorum(leader=-1)).silent == frozenset()


def test_minimum() -> None:
    assert snapshot(partition("11"), min_isr={"orders": 3}).find_min_isr(partition("11")) == 3
    assert snapshot().find_min_isr(partition("11", "just-made")) == 1


def test_ids() -> None:
    assert (format_ids([12, 3]), format_ids([])) == ("3,12", "none")


def test_acks_all_never_needs_more_replicas_than_a_partition_has() -> None:
    single, weak, offline = partition("11", replicas="11"), partition("11"), partition("11", leader=-1)
    view = snapshot(single)
    assert [view.find_minimum(item) for item in (single, weak)] == [1, 2]
    assert [view.is_under_minimum(item) for item in (single, weak, offline)] == [False, True, False]
