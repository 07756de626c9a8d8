# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read the state of systemd units, and from the journal how their processes ended. Changes nothing."""

from __future__ import annotations

import json
import re
import subprocess
import time
from collections.abc import Sequence
from typing import Any, Optional

from .info import is_masked, parse_assignments

SECONDS = 10
PROPERTIES = (
    "Id,LoadState,ActiveState,SubState,Result,MainPID,NRestarts,MemoryMax,MemoryLimit,StateChangeTimestampMonotonic"
)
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


def run_program(*words: str) -> str:
    """Return the output of a program; raise OSError if it is missing or takes too long."""
    try:
        done = subprocess.run(words, capture_output=True, timeout=SECONDS, check=False)  # noqa: S603 (no shell)
    except subprocess.TimeoutExpired as problem:
        raise OSError(f"{words[0]} did not answer within {SECONDS} s") from problem
    return done.stdout.decode("utf-8", "replace")


def read_units(names: Sequence[str]) -> dict[str, dict[str, Any]]:
    """Return the state of units by name; raise OSError if systemd does not answer."""
    if not names:
        return {}
    output = run_program("systemctl", "show", f"--property={PROPERTIES}", "--", *(f"{name}.service" for name in names))
    blocks = [parse_assignments(block) for block in output.strip().split("\n\n") if block]
    if len(blocks) != len(names):
        raise OSError("systemctl did not report the units")
    return {name: _describe_unit(block) for name, block in zip(names, blocks)}


def _describe_unit(unit: dict[str, str]) -> dict[str, Any]:
    limits = [int(unit[name]) for name in ("MemoryMax", "MemoryLimit") if unit.get(name, "").isdecimal()]
    changed = int(unit.get("StateChangeTimestampMonotonic") or 0)
    return {
        "exists": unit["LoadState"] != "not-found",
        "masked": is_masked(unit["Id"], unit["LoadState"]),
        "state": f"{unit['ActiveState']} {unit['SubState']}",
        "result": unit.get("Result", ""),
        "pid": int(unit.get("MainPID") or 0),
        "restarts": int(unit.get("NRestarts") or 0),
        "seconds": max(int(time.monotonic() - changed / 1e6), 0) if changed else None,
        "memory_limit": min(limits, default=0),
    }


def read_entries(count: int, *selection: str) -> list[tuple[float, str]]:
    """Return time and text of the newest entries of the journal, oldest first."""
    text = run_program(
        "journalctl", "--quiet", "--output=json", "--output-fields=MESSAGE", f"--lines={count}", *selection
    )
    entries = [json.loads(line) for line in text.split("\n") if line.startswith("{") and line.endswith("}")]
    # A message that is not text is a list of bytes.
    return [
        (int(entry["__REALTIME_TIMESTAMP"]) / 1e6, entry["MESSAGE"])
        for entry in entries
        if isinstance(entry.get("MESSAGE"), str)
    ]


def read_last_end(name: str) -> Optional[dict[str, Any]]:
    """Return how a unit's process last failed, with the last lines that it printed; None if the journal has no such end."""
    entries = read_entries(60, "_PID=1", f"UNIT={name}.service")
    ends = [(moment, found) for moment, text in entries if (found := EXITED.search(text))]
    if not ends:
        return None
    moment, found = ends[-1]
    before = ends[-2][0] if len(ends) > 1 else 0.0
    printed = read_entries(
        40, f"_SYSTEMD_UNIT={name}.service", f"--since=@{max(before, moment - 120):.0f}", f"--until=@{moment + 1:.0f}"
    )
    return {
        "time": moment,
        "seconds": max(int(time.time() - moment), 0),
        "how": found.group(1),
        "status": found.group(2),
        "out_of_memory": any(OUT_OF_MEMORY.search(text) for at, text in entries if abs(at - moment) < 5),
        "printed": [text for _at, text in printed if text.strip() and not text[0].isspace()][-3:],
    }


def read_kernel_trouble(since: float) -> list[tuple[float, str]]:
    """Return the kernel's newest messages about memory and disks."""
    return [entry for entry in read_entries(2000, "--dmesg", f"--since=@{since:.0f}") if is_trouble(entry[1])][-20:]


def is_trouble(message: str) -> bool:
    """Return whether a message of the kernel is about a process that it has killed, or about a failing disk."""
    return bool(KERNEL_TROUBLE.search(message)) and not EMPTY_DRIVE.search(message)
