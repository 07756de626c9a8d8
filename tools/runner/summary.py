"""What is told at the end of a run: the time of each step, why steps failed, and claims whose minutes are out of date."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from tools.runner.schedule import FAILED, NO_TIME, PASSED, POSTPONED, Result

MOST_REASONS = 15
LONGEST_REASON = 400
TELLING = re.compile(r"^E  |^FAILED |^ERROR |fatal: \[|\[ERROR\]|: error: ")
LEFT_OUT = {
    NO_TIME: "No time was left for: {}. Run them alone, or give more with --minutes.",
    POSTPONED: "LEFT OUT for lack of time: {}. Run one alone: tools/molecule test -s <scenario>. `make long` runs all.",
}
TOLERANCE = 0.3  # of the minutes in molecule/claims.yml


def summarize(results: Sequence[Result], seconds: float) -> list[str]:
    """Return the lines of the summary; the last one is `N passed, N failed`."""
    lines = [
        "",
        "=== times",
        *map(_describe_time, results),
        f"{'':<10} {'all':<24} {'':<8} {seconds / 60:6.1f} min",
        "",
    ]
    for result in results:
        if result.word == FAILED:
            lines += [f"{result.step.name}: {reason}" for reason in find_reasons(result.lines)]
    lines += [*compare_minutes(results), *_list_left_out(results)]
    counts = {word: sum(result.word == word for result in results) for word in (PASSED, FAILED)}
    return [*lines, f"{counts[PASSED]} passed, {counts[FAILED]} failed"]


def _describe_time(result: Result) -> str:
    step = result.step
    expected = f", expected {step.expected:g}" if step.expected else ""
    return f"{step.group:<10} {step.name:<24} {result.word:<8} {result.seconds / 60:6.1f} min{expected} {result.note}".rstrip()


def find_reasons(lines: Sequence[str]) -> list[str]:
    """Return what a step's output says of its failure: pytest's and Ansible's own lines, else the last ones."""
    telling = [line for line in lines if TELLING.search(line)]
    return [line[:LONGEST_REASON] for line in (telling or lines)[-MOST_REASONS:]]


def compare_minutes(results: Sequence[Result]) -> Iterator[str]:
    """Yield a line for each step that passed and took much longer or shorter than expected."""
    for result in results:
        expected, minutes = result.step.expected, result.seconds / 60
        if expected and result.word == PASSED and abs(minutes - expected) > TOLERANCE * expected:
            yield (
                f"{result.step.name}: took {minutes:.1f} minutes, molecule/claims.yml says {expected:g}. "
                "Correct the entry, unless the machine was busy."
            )


def _list_left_out(results: Sequence[Result]) -> Iterator[str]:
    for word, text in LEFT_OUT.items():
        names = [f"{result.step.name} ({result.step.expected:g} minutes)" for result in results if result.word == word]
        if names:
            yield text.format(", ".join(names))
