# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read the state of systemd units. Changes nothing."""

from __future__ import annotations

import time
from collections.abc import Sequence
from typing import Optional

from .._base.programs import run_program
from .._results.services import ServiceState
from .info import is_masked, parse_assignments

# How long the doctor waits for a program. It must report on a host that hangs, too.
DOCTOR_TIMEOUT = 10
PROPERTIES = (
    "Id,LoadState,ActiveState,SubState,Result,MainPID,NRestarts,MemoryMax,MemoryLimit,StateChangeTimestampMonotonic"
)


def _show(units: Sequence[str], properties: str, check: bool = False, timeout: Optional[float] = None) -> str:
    return run_program("systemctl", "show", f"--property={properties}", "--", *units, check=check, timeout=timeout).out


def show_unit(unit: str, properties: str, check: bool = False) -> dict[str, str]:
    """Return the comma-separated `properties` of a unit; one that does not exist has the LoadState `not-found`.

    If systemd does not answer, the result is empty, or with `check` ProgramError is raised.
    """
    return parse_assignments(_show([unit], properties, check))


def read_units(names: Sequence[str]) -> dict[str, ServiceState]:
    """Return the doctor's view of services by name; raise OSError if systemd does not answer."""
    if not names:
        return {}
    output = _show([f"{name}.service" for name in names], PROPERTIES, timeout=DOCTOR_TIMEOUT)
    blocks = [parse_assignments(block) for block in output.strip().split("\n\n") if block]
    if len(blocks) != len(names):
        raise OSError("systemctl did not report the units")
    return {name: _describe_unit(block) for name, block in zip(names, blocks)}


def _describe_unit(unit: dict[str, str]) -> ServiceState:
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
