"""Run steps side by side: each as soon as what it needs has passed, while there is time."""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Sequence
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait
from dataclasses import dataclass

PASSED, FAILED, SKIPPED, NO_TIME, POSTPONED = "passed", "failed", "skipped", "no time", "postponed"


@dataclass(frozen=True)
class Step:
    """One thing that passes or fails. Times are minutes."""

    name: str
    group: str
    command: Sequence[str]
    limit: float = 30  # only a step that hangs should reach it
    needs: tuple[str, ...] = ()  # steps that must have passed before
    lane: str = ""  # steps of one lane never run at the same time
    expected: float = 0  # as molecule/claims.yml says; 0 where nothing is known
    can_wait: bool = False  # not part of the main job: without time for it, it waits for another run
    always: bool = False  # cleans up, so it runs also when there is no time left
    again: Sequence[str] = ()  # how to repeat it, if the command needs a cluster that the run removes


@dataclass(frozen=True)
class Result:
    """How a step ended."""

    step: Step
    word: str  # PASSED, FAILED, SKIPPED, NO_TIME or POSTPONED
    seconds: float = 0.0
    lines: tuple[str, ...] = ()  # what it printed, without colours
    note: str = ""  # for the summary


Execute = Callable[[Step, float], Result]


def run_all(
    steps: Sequence[Step],
    at_once: int,
    execute: Execute,
    minutes_left: Callable[[], float],
    grace: float = 0,
    slowness: float = 1,
) -> list[Result]:
    """Run the steps, `at_once` at a time; a step waits only for those that are listed before it.

    `execute` gets a step and the minutes that it may take. A step that is not expected to end in time is not begun; one that has begun
    may take `grace` minutes more. `slowness` is what is known of this machine before any step has ended.
    """
    pending: list[Step] = list(steps)
    results: list[Result] = []
    running: dict[Future[Result], Step] = {}
    with ThreadPoolExecutor(at_once) as pool:
        while pending or running:
            begun = next_step(pending, running.values()) if len(running) < at_once else None
            if begun:
                pending.remove(begun)
                left = minutes_left()
                if word := find_obstacle(begun, results, left, grace, measure_slowness(results, slowness)):
                    results.append(Result(begun, word))
                else:
                    limit = begun.limit if begun.always else min(begun.limit, left + grace)
                    running[pool.submit(execute, begun, limit)] = begun
                continue
            for future in wait(list(running), return_when=FIRST_COMPLETED).done:
                del running[future]
                results.append(future.result())
    return results


def find_obstacle(step: Step, results: Sequence[Result], left: float, grace: float, slowness: float) -> str:
    """Return why a step is not begun, or nothing."""
    needs = {result.word for result in results if result.step.name in step.needs} - {PASSED}
    if needs:
        return POSTPONED if needs == {POSTPONED} else SKIPPED
    if step.can_wait and min(left, step.limit) <= step.expected * slowness:
        return POSTPONED
    return NO_TIME if not step.always and left + grace <= step.expected else ""


def measure_slowness(results: Iterable[Result], before: float = 1) -> float:
    """Return how many times longer than expected the steps took so far, at least 1; `before` if none has ended."""
    timed = [result for result in results if result.word == PASSED and result.step.expected]
    expected = sum(result.step.expected for result in timed)
    return max(1.0, sum(result.seconds for result in timed) / 60 / expected) if expected else before


def next_step(pending: Sequence[Step], running: Collection[Step]) -> Step | None:
    """Return the first step that nothing holds."""
    return next((step for step in pending if not is_held(step, pending, running)), None)


def is_held(step: Step, pending: Sequence[Step], running: Iterable[Step]) -> bool:
    """Return whether the step must wait for its lane or for what it needs."""
    before = pending[: pending.index(step)]
    unfinished = (*before, *running)
    if step.lane and any(other.lane == step.lane for other in unfinished):
        return True
    return any(other.name in step.needs for other in unfinished)
