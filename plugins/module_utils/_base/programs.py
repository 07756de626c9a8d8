# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Run a program without a shell. AnsibleModule.run_command has no timeout, and is not available to code without a module."""

from __future__ import annotations

import os
import shlex
import subprocess
from typing import Any, NamedTuple, Optional

# Callers search the output for English words, and Java needs UTF-8 for paths that are not ASCII.
ENGLISH = {"LC_ALL": "C.UTF-8", "LANGUAGE": "C"}


class ProgramError(OSError):
    """A program failed; the message has its command line and its error."""


class Finished(NamedTuple):
    """The exit code of a program, and what it wrote to standard output and standard error."""

    code: int
    out: str
    err: str

    @property
    def text(self) -> str:
        """Return all of the output."""
        return self.out + self.err

    @property
    def reason(self) -> str:
        """Return the error message, or the output if the program wrote none."""
        return self.err.strip() or self.out.strip()


def run_program(
    *words: str, check: bool = False, timeout: Optional[float] = None, data: str = "", **options: Any
) -> Finished:
    """Run a program with `data` as its input; `options` are those of subprocess.run, such as `cwd` and `umask`.

    Raise OSError if it cannot be started, TimeoutError after `timeout` seconds, and with `check` ProgramError if it fails.
    Pass secrets in `data`, because errors and the process list show the command line.
    """
    environment = {**os.environ, **ENGLISH}
    try:
        done = subprocess.run(  # noqa: S603 (no shell)
            words, input=data.encode(), capture_output=True, env=environment, timeout=timeout, check=False, **options
        )
    except subprocess.TimeoutExpired as problem:
        raise TimeoutError(f"{words[0]} did not answer within {timeout} s") from problem
    finished = Finished(done.returncode, done.stdout.decode(errors="replace"), done.stderr.decode(errors="replace"))
    if check and finished.code:
        raise ProgramError(f"{shlex.join(words)}: {finished.reason}")
    return finished
