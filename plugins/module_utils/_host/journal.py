# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read the journal: what a unit has logged, and how its processes ended. Changes nothing."""

from __future__ import annotations

import json
import re
import time
from typing import Optional

from .._base.programs import run_program
from .._results.services import ProcessEnd
from .systemd import DOCTOR_TIMEOUT

CURSOR = "-- cursor: "
# systemd's own messages about a unit.
EXITED = re.compile(r"Main process exited, code=(\w+), status=(\S+)")
OUT_OF_MEMORY = re.compile(r"OOM killer|oom-kill")
# The block layer names the kind of error, as in "critical medium error, dev sdb, sector 8".
KERNEL_TROUBLE = re.compile(
    r"Killed process \d+|I/O error|error, dev \S+, sector|EXT4-fs error|XFS .*(Corruption|[Ss]hut(ting)? down)"
    r"|Remounting filesystem read-only"
)
# Virtual machines have floppy and optical drives without a medium, and each probe of them fails.
EMPTY_DRIVE = re.compile(r"\bdev(?:ice)? (?:fd|sr)\d+\b")


def read_journal(*options: str, timeout: Optional[float] = None) -> str:
    """Return what journalctl prints with these options, which is nothing if the journal is not readable."""
    return run_program("journalctl", "--quiet", *options, timeout=timeout).out


def read_messages(unit: str, selection: str = "--lines=8") -> str:
    """Return messages of a unit without their timestamps; by default the last ones, to explain a failure."""
    return read_journal(f"--unit={unit}", selection, "--output=cat").strip()


def read_cursor() -> str:
    """Return the current end of the journal for --after-cursor; empty if the journal is not readable."""
    lines = read_journal("--lines=0", "--show-cursor").splitlines()
    return next((line[len(CURSOR) :] for line in lines if line.startswith(CURSOR)), "")


def read_entries(count: int, *selection: str) -> list[tuple[float, str]]:
    """Return time and text of the newest entries of the journal, oldest first."""
    text = read_journal(
        "--output=json", "--output-fields=MESSAGE", f"--lines={count}", *selection, timeout=DOCTOR_TIMEOUT
    )
    entries = [json.loads(line) for line in text.split("\n") if line.startswith("{") and line.endswith("}")]
    # A message that is not text is a list of bytes.
    return [
        (int(entry["__REALTIME_TIMESTAMP"]) / 1e6, entry["MESSAGE"])
        for entry in entries
        if isinstance(entry.get("MESSAGE"), str)
    ]


def read_last_end(name: str) -> Optional[ProcessEnd]:
    """Return how a unit's process last failed, with the last lines that it printed; None if the journal shows no failure."""
    entries = read_entries(60, "_PID=1", f"UNIT={name}.service")
    ends = [(moment, match) for moment, text in entries if (match := EXITED.search(text))]
    if not ends:
        return None
    moment, match = ends[-1]
    before = ends[-2][0] if len(ends) > 1 else 0.0
    printed = read_entries(
        40, f"_SYSTEMD_UNIT={name}.service", f"--since=@{max(before, moment - 120):.0f}", f"--until=@{moment + 1:.0f}"
    )
    return {
        "time": moment,
        "seconds": max(int(time.time() - moment), 0),
        "how": match.group(1),
        "status": match.group(2),
        "out_of_memory": any(OUT_OF_MEMORY.search(text) for at, text in entries if abs(at - moment) < 5),
        "printed": [text for _at, text in printed if text.strip() and not text[0].isspace()][-3:],
    }


def read_kernel_trouble(since: float) -> list[tuple[float, str]]:
    """Return the kernel's newest messages about memory and disks."""
    return [entry for entry in read_entries(2000, "--dmesg", f"--since=@{since:.0f}") if is_trouble(entry[1])][-20:]


def is_trouble(message: str) -> bool:
    """Return whether a message of the kernel is about a process that it has killed, or about a failing disk."""
    return bool(KERNEL_TROUBLE.search(message)) and not EMPTY_DRIVE.search(message)
