"""When a wait makes its attempts, and when it ends."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._base.waiting import Wait
from tests.unit.plugins.clock import Clock


@pytest.fixture(name="clock")
def fixture_clock(monkeypatch):
    return Clock(monkeypatch)


@pytest.mark.parametrize(("timeout", "times"), [(-1, [0]), (0, [0]), (4, [0, 2, 4]), (5, [0, 2, 4, 6])])
def test_the_first_attempt_is_made_at_once_and_the_last_not_before_the_deadline(clock, timeout, times):
    assert [(number, clock.now) for number in Wait(timeout, pause=2)] == list(enumerate(times))
    assert clock.now == times[-1]


def test_the_time_of_an_attempt_counts(clock):
    assert len([clock.sleep(3) for _attempt in Wait(5, pause=1)]) == 2


@pytest.mark.parametrize(
    ("amounts", "end"), [([9], 3), ([9, 8, 7], 5), ([9, 12, 10, 9], 3), ([None, None, 9], 5), ([9, None], 3)]
)
def test_only_a_new_minimum_is_progress(clock, amounts, end):
    wait = Wait(stall=3, pause=1)
    for attempt in wait:
        wait.note_remaining(amounts[min(attempt, len(amounts) - 1)])
        wait.note_remaining(1, "something else")
    assert clock.now == end


def test_progress_does_not_move_the_deadline(clock):
    wait = Wait(10, stall=3, pause=1)
    for _attempt in wait:
        wait.note_progress()
    assert (clock.now, wait.elapsed, wait.idle) == (10, 10, 0)


@pytest.mark.parametrize(("seconds", "end"), [(2, 2), (20, 10)])
def test_shortening_never_lengthens_a_wait(clock, seconds, end):
    wait = Wait(10, pause=1)
    for _attempt in wait:
        wait.shorten(seconds)
    assert clock.now == end


@pytest.mark.parametrize(("wanted", "answer"), [(0, 0), (2, 2), (99, 5)])
def test_polling_returns_the_last_answer(clock, wanted, answer):
    assert Wait(5, pause=1).poll(clock.monotonic, lambda now: now == wanted) == answer == clock.now
