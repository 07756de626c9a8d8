"""Real processes with the command lines of other programs."""

from __future__ import annotations

import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager

WAIT = "import sys; print(flush=True); sys.stdin.read()"


@contextmanager
def run_as(program: str, *arguments: str) -> Iterator[int]:
    """Run a process that only waits, and yield its id."""
    with subprocess.Popen(
        [program, "-c", WAIT, *arguments], executable=sys.executable, stdin=subprocess.PIPE, stdout=subprocess.PIPE
    ) as running:
        assert running.stdout
        running.stdout.readline()
        yield running.pid
