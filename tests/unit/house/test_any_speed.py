"""No test passes only on a quick machine. tests/unit/plugins/clock.py has what to use instead of real time."""

from __future__ import annotations

import re
from pathlib import Path

import pytest

TESTS = Path(__file__).resolve().parents[2]
# Marks a wait that the test expects to run out, and that may take any time longer.
MEANT = "# meant to expire"
REAL_TIME = re.compile(
    r"""
    ^\s*time\.sleep\(
    | \.(wait|join|poll|result|settimeout)\(\d
    | (Barrier|AdminNode|run_program|subprocess\.\w+|\.(get|wait|join|result|communicate))\(.*\btimeout(_ms)?=\d
    | assert\ .*time\.(monotonic|perf_counter|process_time)\(\).*<
    | \bru_utime\b
    """,
    re.VERBOSE,
)


def test_no_test_sleeps_or_sets_a_limit_of_its_own():
    files = {*TESTS.glob("unit/**/*.py"), *TESTS.glob("grafana/*.py")}
    files -= {Path(__file__).resolve(), TESTS / "unit/plugins/clock.py"}
    found = []
    for path in sorted(files):
        for number, line in enumerate(path.read_text(encoding="utf-8").splitlines(), 1):
            if MEANT not in line and REAL_TIME.search(line):
                found.append(f"{path.relative_to(TESTS)}:{number}: {line.strip()}")
    assert found == [], "Use Clock, stop_clocks, wait_until or HANG of tests/unit/plugins/clock.py."


@pytest.mark.parametrize(
    "line",
    [
        "AdminNode(server.endpoint, library=LIBRARY, timeout_ms=500) as node,",
        "    time.sleep(0.3)",
        "thread.join(10)",
        "assert time.monotonic() - started < 5",
    ],
)
def test_such_lines_are_recognized(line):
    assert REAL_TIME.search(line)
