"""Whether a run has the locks of its clusters: a majority of the declared controllers, or nothing."""

from __future__ import annotations

from itertools import product
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.start_of_run import FilterModule, lock_verdict

MINE: dict[str, Any] = {"held": True, "refused": None, "replaced": None}
SILENT: dict[str, Any] = {"unreachable": True, "msg": "ssh: connect to host c3 port 22: No route to host"}
NOT_ASKED: dict[str, Any] = {}
BROKEN: dict[str, Any] = {
    "failed": False,
    "msg": "/var/lib/kraftops/lock.json: [Errno 28] No space left on device\nmore",
}
BEN = "ben@ops-2 (site.yml, process 12) since 2026-12-01 10:00:00 UTC, 3 min old, until 2026-12-01 10:08:00 UTC unless it is renewed"
THEIRS: dict[str, Any] = {"held": False, "refused": {"run": "b"}, "replaced": None, "text": BEN}


def verdict(*answers: dict[str, Any], majority: bool = True, asked: bool = True) -> dict[str, list[str]]:
    names = [f"c{number}" for number in range(1, len(answers) + 1)]
    model = {
        "clusters": {"orders": {"controllers": names, "nodes": names}, "other": {"controllers": ["x"], "nodes": ["x"]}}
    }
    results = [{"item": name, **one} for name, one in zip(names, answers) if one is not NOT_ASKED]
    return lock_verdict(model, results, names if asked else [], majority)


def test_all_of_them() -> None:
    assert verdict(MINE, MINE, MINE) == {"refusals": [], "notes": [], "replaced": [], "next_steps": []}


def test_a_majority_is_enough_and_what_is_missing_is_named() -> None:
    found = verdict(MINE, SILENT, MINE)
    assert found["refusals"] == []
    assert found["notes"] == ["orders: locked on 2 of 3 controllers, not on c2 (does not answer)."]
    found = verdict(MINE, MINE, THEIRS)
    assert (found["refusals"], found["notes"]) == ([], [f"orders: locked on 2 of 3 controllers, not on {BEN} (c3)."])


def test_another_run_is_named_once_with_the_time_at_which_its_lock_ends() -> None:
    found = verdict(THEIRS, {**THEIRS, "text": "the same by another clock"}, MINE)
    assert found["refusals"] == [f"Cluster orders is being changed by {BEN} (c1, c2)."]


@pytest.mark.parametrize("majority", [True, False])
def test_a_lock_that_is_seen_on_one_controller_counts_when_the_others_are_silent(majority: bool) -> None:
    found = verdict(THEIRS, SILENT, MINE, majority=majority)
    assert found["refusals"] == [f"Cluster orders is being changed by {BEN} (c1). No lock on c2 (does not answer)."]


def test_less_than_a_majority_is_nothing() -> None:
    found = verdict(MINE, SILENT, BROKEN)
    assert found["refusals"] == [
        "Cluster orders could be locked on only 1 of 3 controllers (2 required). Without a lock on c2 (does not answer), c3 "
        "(/var/lib/kraftops/lock.json: [Errno 28] No space left on device), another run could be changing the cluster."
    ]
    assert verdict(SILENT)["refusals"] != []
    assert verdict(MINE, SILENT)["refusals"] != []


def test_where_no_majority_is_needed_silent_controllers_are_no_obstacle() -> None:
    assert verdict(SILENT, SILENT, SILENT, majority=False)["refusals"] == []


@pytest.mark.parametrize("size", [1, 2, 3, 4, 5])
def test_two_runs_with_different_views_never_both_go_on(size: int) -> None:
    """Each controller gave its lock to one of them, or to nobody; who was refused hears of the other, or of silence."""
    for owners in product("ab-", repeat=size):
        both = []
        for run in "ab":
            seen = [MINE if owner == run else SILENT for owner in owners]
            both.append(not verdict(*seen)["refusals"])
        assert both != [True, True], owners


def test_what_was_thrown_away_is_told_once() -> None:
    thrown = {**MINE, "replaced": {"run": "b"}, "text": BEN}
    assert verdict(thrown, thrown, MINE)["replaced"] == [BEN]


def test_who_was_silent_before_is_not_asked_and_counts_as_silent() -> None:
    assert verdict(MINE, NOT_ASKED, MINE)["notes"] == [
        "orders: locked on 2 of 3 controllers, not on c2 (does not answer)."
    ]
    assert len(verdict(NOT_ASKED, NOT_ASKED, NOT_ASKED)["refusals"]) == 1


def test_where_nothing_was_asked_nothing_is_said() -> None:
    """In check mode."""
    assert verdict({"skipped": True}, {"skipped": True}, {"skipped": True}, asked=False) == {
        "refusals": [],
        "notes": [],
        "replaced": [],
        "next_steps": [],
    }


def test_it_is_found_by_its_name() -> None:
    assert FilterModule().filters()["_lock_verdict"] is lock_verdict
