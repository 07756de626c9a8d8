# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Ask a Java installation whether it accepts JVM options, without any effect on the host or on a running Kafka."""

from __future__ import annotations

import re
import tempfile
from collections.abc import Iterable, Sequence

from .._base.programs import run_program

TIMEOUT = 60
# Java does not check properties, which may also hold secrets. The other options would run code, open ports, write files or take memory.
_UNASKED = re.compile(
    r"-D|-(javaagent|agentlib|agentpath|splash):|-Xrun|-Xloggc:|-verbose|.*/"
    r"|-XX:[+-](AlwaysPreTouch|UseLargePages|UseHugeTLBFS|PauseAtStartup|PauseAtExit)"
    r"|-XX:((Start)?FlightRecord|On\w*Error=|ArchiveClassesAtExit=)"
)
_SELECTED_LOGS = re.compile(r"-Xlog:[^:]*")
_NO_REASON = re.compile(r"Could not create the Java|A fatal exception|Error occurred during init|^Picked up |^\s*$")


def select_options(options: Iterable[str]) -> list[str]:
    """Return the options that can be tried. One whose value is the next word is joined with it, and -Xlog loses its output."""
    joined: list[str] = []
    for option in options:
        if option.startswith("-") or not joined:
            joined.append(logs.group() if (logs := _SELECTED_LOGS.match(option)) else option)
        else:
            joined[-1] += f"={option}"
    return [option for option in joined if not _UNASKED.match(option) and not option.startswith(("-p=", "-m="))]


def find_refused(java: str, options: Sequence[str]) -> dict[str, str]:
    """Return the options with which Java does not start, each with its reason; raise OSError if it cannot be asked.

    Java stops at the first one, so after a refusal the options are added one by one.
    """
    with tempfile.TemporaryDirectory() as folder:

        def ask(*asked: str) -> str:
            done = run_program(java, "-XX:-UsePerfData", *asked, "-version", timeout=TIMEOUT, cwd=folder)
            lines = [line.strip() for line in done.text.splitlines() if not _NO_REASON.search(line)]
            return (" ".join(lines[:3]) or f"exit code {done.code}") if done.code else ""

        # If Java does not start at all, as without memory, the options are not to blame.
        if not ask(*options) or ask():
            return {}
        accepted: list[str] = []
        refused = {}
        for option in options:
            if reason := ask(*accepted, option):
                refused[option] = reason
            else:
                accepted.append(option)
    return refused
