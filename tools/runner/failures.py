"""A pytest plugin that prints a failure as soon as it happens, with the command that repeats the test."""

from __future__ import annotations

import shlex
import sys

import pytest

MARK = "failure: "


def write_command(test: str) -> str:
    """Return the command that runs the test with this id alone."""
    if not test.startswith("molecule/"):
        return shlex.join([sys.executable, "-m", "pytest", test])
    scenario, function = test.split("/")[1], test.partition("[")[0].rpartition("::")[2]
    return f"PYTEST_ADDOPTS='-k {function}' tools/molecule test -s {scenario} --destroy=never"


def pytest_runtest_logreport(report: pytest.TestReport) -> None:
    """Print the first line of the error; pytest prints the rest at its end."""
    if report.failed:
        errors = [line[1:].strip() for line in report.longreprtext.splitlines() if line.startswith("E ")]
        print(f"\n{MARK}{report.nodeid}: {errors[0] if errors else 'failed'}")
        print(f"{MARK}to repeat it, run {write_command(report.nodeid)}", flush=True)
