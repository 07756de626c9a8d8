"""What is told at the end of a run."""

from __future__ import annotations

import pytest

from tools.runner.schedule import FAILED, NO_TIME, PASSED, POSTPONED, SKIPPED, Result, Step
from tools.runner.summary import compare_minutes, find_reasons, summarize


def result(name: str, word: str, minutes: float = 0, expected: float = 0, lines: tuple[str, ...] = ()) -> Result:
    """Return how a step ended."""
    return Result(Step(name, "molecule", [], expected=expected), word, minutes * 60, lines)


def test_the_summary_has_times_reasons_and_the_sum() -> None:
    results = [
        result("cluster", PASSED, 6.5, 7),
        result("change", FAILED, 2, 10, ("x", "E  assert 1 == 2", "y")),
        result("balance", SKIPPED),
        result("logs", NO_TIME, expected=11),
        result("outage", POSTPONED, expected=19),
    ]
    lines = summarize(results, 600)
    assert "molecule   cluster                  passed      6.5 min, expected 7" in lines
    assert f"{'':<10} {'all':<24} {'':<8}   10.0 min" in lines
    assert "change: E  assert 1 == 2" in lines
    assert "No time was left for: logs (11 minutes). Run them alone, or give more with --minutes." in lines
    assert "LEFT OUT for lack of time: outage (19 minutes)." in lines[-2]
    assert lines[-1] == "1 passed, 1 failed"


@pytest.mark.parametrize(("minutes", "told"), [(6.9, True), (7.1, False), (12.9, False), (13.1, True)])
def test_minutes_that_are_a_third_off_are_told(minutes: float, told: bool) -> None:
    found = list(compare_minutes([result("cluster", PASSED, minutes, 10)]))
    assert len(found) == told
    assert all(line.startswith(f"cluster: took {minutes} minutes, molecule/claims.yml says 10.") for line in found)


def test_only_steps_that_passed_are_compared() -> None:
    assert list(compare_minutes([result("a", FAILED, 1, 10), result("b", PASSED, 1)])) == []


def test_reasons_are_the_telling_lines_or_the_last_ones() -> None:
    assert find_reasons(["a", "FAILED t.py", "b"]) == ["FAILED t.py"]
    assert find_reasons([str(number) for number in range(20)]) == [str(number) for number in range(5, 20)]
    assert find_reasons(["E  " + "x" * 500]) == ["E  " + "x" * 397]
