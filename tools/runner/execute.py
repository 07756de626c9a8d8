"""Run the command of one step, with a limit, and keep what it prints in a file."""

from __future__ import annotations

import os
import re
import shlex
import signal
import subprocess
import threading
import time
from pathlib import Path
from types import FrameType

from tools.hosts.docker_cli import CACHE
from tools.runner.claims import ROOT
from tools.runner.failures import MARK
from tools.runner.schedule import FAILED, NO_TIME, PASSED, POSTPONED, Result, Step

OUTPUT = CACHE / "run" / "test"  # one file a step
WIDE = {**os.environ, "COLUMNS": "240"}  # or Molecule breaks the lines of pytest
FIGURE = re.compile(r"^figure: ")
DECORATION = re.compile(r"^(\x1b\[[0-9;]*m|\s)*│(\x1b\[[0-9;]*m)* ?|\x1b\[[0-9;]*m")  # Molecule's frame, and colours
# A failure in pytest's line of dots, or one of ansible-test.
FAILURE = re.compile(r"^(\S+\.py )?[.s]*[FE][.sFE]*( +\[ *\d+%\])?$|^ERROR: (Found \d+ |Command )|^FATAL: ")
TIMED_OUT = 124  # exit code of timeout(1)

_PRINTING = threading.Lock()
_PROCESSES: set[subprocess.Popen[bytes]] = set()


def execute(step: Step, limit: float) -> Result:
    """Run one step for at most `limit` minutes. Print all that a failed one printed, of the others the figures."""
    say(f"=== {step.name}: started")
    started = time.monotonic()
    seconds = max(1, round(limit * 60))  # 0 would be no limit
    command = ["timeout", "--kill-after=30", f"{seconds}s", *step.command]
    path = OUTPUT / f"{re.sub('[ /]', '-', step.name)}.log"
    path.parent.mkdir(parents=True, exist_ok=True)
    with path.open("w+", encoding="utf-8", errors="replace") as file:
        with subprocess.Popen(
            command, cwd=ROOT, env=WIDE, stdin=subprocess.DEVNULL, stdout=file, stderr=subprocess.STDOUT
        ) as process:
            _PROCESSES.add(process)
            code = _follow(process, path)
            _PROCESSES.discard(process)
        file.seek(0)
        lines = tuple(DECORATION.sub("", line).rstrip() for line in file)
    # The end of the run says nothing about a step; its own limit does, and so does a test that had failed by then.
    cut_off = code == TIMED_OUT and limit < step.limit and not any(map(FAILURE.search, lines))
    unfinished = POSTPONED if step.can_wait else NO_TIME
    result = Result(step, unfinished if cut_off else FAILED if code else PASSED, time.monotonic() - started, lines)
    shown = [line for line in lines if result.word in (FAILED, NO_TIME) or FIGURE.match(line)]
    say(*shown, f"=== {step.name}: {result.word} after {result.seconds:.0f} s{_explain(code, limit)} ({path})")
    if result.word == FAILED:
        say(f"=== To repeat {step.name}: {shlex.join(step.again or step.command)}")
    return result


def _follow(process: subprocess.Popen[bytes], path: Path) -> int:
    """Wait for a step, and meanwhile print each test that fails; return the exit code."""
    unfinished = ""
    with path.open(encoding="utf-8", errors="replace") as file:
        while True:
            try:
                return process.wait(timeout=1)
            except subprocess.TimeoutExpired:
                *lines, unfinished = (unfinished + file.read()).split("\n")
            for line in lines:
                if (text := DECORATION.sub("", line)).startswith(MARK):
                    say(text)


def _explain(code: int, limit: float) -> str:
    if code == TIMED_OUT:
        return f", stopped at its limit of {limit:.0f} minutes"
    return f" with exit code {code}" if code else ""


def say(*lines: str) -> None:
    """Print lines that stay together."""
    with _PRINTING:
        print(*lines, sep="\n", flush=True)


def stop_on_signals() -> None:
    """End the running steps with this process: `timeout` keeps Ctrl-C from them."""

    def stop(number: int, _frame: FrameType | None) -> None:
        for process in list(_PROCESSES):
            process.terminate()
        signal.signal(number, signal.SIG_DFL)
        raise KeyboardInterrupt

    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, stop)
