"""The order of steps: lanes, needs, steps beside others, and what happens when time runs out."""

from __future__ import annotations

import threading
from collections.abc import Callable

import pytest

from tests.unit.plugins.clock import HANG
from tools.runner.schedule import FAILED, NO_TIME, PASSED, POSTPONED, SKIPPED, Result, Step, run_all


def step(name: str, needs: tuple[str, ...] = (), lane: str = "", **more: object) -> Step:
    """Return a step that does nothing."""
    return Step(name, "test", ["true"], needs=needs, lane=lane, **more)  # type: ignore[arg-type]


class Log:
    """Notes when steps begin and end; those of `failing` fail, and those of `slow` end once the given step has begun."""

    def __init__(self, failing: tuple[str, ...] = (), slow: dict[str, str] | None = None) -> None:
        self.failing = failing
        self.slow = slow or {}
        self.began: dict[str, threading.Event] = {}
        self.events: list[str] = []
        self.limits: dict[str, float] = {}
        self.lock = threading.Lock()

    def event(self, name: str) -> threading.Event:
        """Return what is set when a step begins."""
        with self.lock:
            return self.began.setdefault(name, threading.Event())

    def execute(self, step: Step, limit: float) -> Result:
        """Run a step."""
        self.events.append(f"+{step.name}")
        self.limits[step.name] = limit
        self.event(step.name).set()
        if step.name in self.slow:
            assert self.event(self.slow[step.name]).wait(HANG), f"{self.slow[step.name]} did not begin"
        self.events.append(f"-{step.name}")
        return Result(step, FAILED if step.name in self.failing else PASSED)


def run(steps: list[Step], log: Log, at_once: int = 2, left: Callable[[], float] = lambda: 60) -> dict[str, str]:
    """Run the steps; return how each ended."""
    return {result.step.name: result.word for result in run_all(steps, at_once, log.execute, left)}


def test_steps_of_a_lane_follow_each_other_while_others_run() -> None:
    log = Log(slow={"a": "other"})
    assert run([step("a", lane="x"), step("b", lane="x"), step("other")], log) == dict.fromkeys(
        ("a", "b", "other"), PASSED
    )
    assert log.events.index("-a") < log.events.index("+b")
    assert log.events.index("+other") < log.events.index("-a")


def test_what_needs_a_failed_step_is_skipped_and_the_rest_runs() -> None:
    steps = [step("a"), step("b", ("a",)), step("c", ("b",)), step("d")]
    assert run(steps, Log(failing=("a",))) == {"a": FAILED, "b": SKIPPED, "c": SKIPPED, "d": PASSED}


def test_a_need_that_is_not_in_the_plan_holds_nobody() -> None:
    assert run([step("a", ("elsewhere",))], Log()) == {"a": PASSED}


def test_a_step_that_cannot_end_in_time_is_not_begun() -> None:
    steps = [
        step("a", expected=9),
        step("b", expected=11),
        step("c"),
        step("d", limit=7),
        step("down", always=True, limit=5),
    ]
    log = Log()
    assert run(steps, log, at_once=1, left=lambda: 10) == {
        "a": PASSED,
        "b": NO_TIME,
        "c": PASSED,
        "d": PASSED,
        "down": PASSED,
    }
    assert log.limits == {"a": 10, "c": 10, "d": 7, "down": 5}


def test_cleaning_up_goes_on_when_the_time_is_over() -> None:
    steps = [step("a"), step("b", ("a",)), step("down", always=True)]
    log = Log()
    assert run(steps, log, left=lambda: -1) == {"a": NO_TIME, "b": SKIPPED, "down": PASSED}
    assert log.limits == {"down": 30}


@pytest.mark.parametrize(("minutes", "word"), [(10, PASSED), (20, POSTPONED)])
def test_a_long_test_waits_for_a_quieter_machine(minutes: float, word: str) -> None:
    """25 minutes are enough for 15, but not if the claim before took twice as long as expected."""

    def execute(step: Step, _limit: float) -> Result:
        return Result(step, PASSED, minutes * 60)

    steps = [step("change", lane="x", expected=10), step("outage", lane="x", expected=15, limit=40, can_wait=True)]
    assert [result.word for result in run_all(steps, 2, execute, lambda: 25)] == [PASSED, word]


def test_what_is_known_of_the_machine_counts_before_any_step_has_ended():
    steps = [step("set up", expected=6, limit=30, can_wait=True), step("tests", ("set up",), can_wait=True)]
    for slowness, word in ((1, PASSED), (2, POSTPONED)):
        log = Log()
        assert [result.word for result in run_all(steps, 2, log.execute, lambda: 10, 5, slowness)] == [word, word]
        assert log.limits == ({"set up": 15, "tests": 15} if word == PASSED else {})
