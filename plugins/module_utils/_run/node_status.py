# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read the state of Kafka on this host: its unit, its process, its disks and the lock."""

from __future__ import annotations

import os
from collections.abc import Iterable

from .._host import process, process_state
from .._host.hold import read_hold
from .._host.info import is_masked
from .._host.java_update import find_java_update
from .._host.recovery import read_recovery
from .._host.systemd import show_unit
from .._results.node_status import DiskUsage, NodeStatus
from .lock import read_lock

UNIT = "kafka.service"
PROPERTIES = "LoadState,ActiveState,SubState,MainPID,NRestarts"


def _measure_disk(path: str) -> DiskUsage:
    size = process.measure_disk(path)
    return {"path": path, "total_bytes": size["total_bytes"], "free_bytes": size["free_bytes"]}


def read_status(directories: Iterable[str], log_dir: str) -> NodeStatus:
    """Read everything."""
    unit = show_unit(UNIT, PROPERTIES)
    pid, held = int(unit.get("MainPID") or 0), read_hold()
    rare: NodeStatus = {"held": held} if held else {}
    loaded = process_state.read_loaded(process_state.FOLDER, reveal=False)
    if pid and (update := find_java_update(loaded["java"])):
        rare["java_update"] = update
    return {
        **rare,
        "state": f"{unit.get('ActiveState', 'unknown')} {unit.get('SubState', '')}".strip(),
        "masked": is_masked(UNIT, unit.get("LoadState", "")),
        "restarts": int(unit.get("NRestarts") or 0),
        "pid": pid,
        # If the open files of the process cannot be read, the record of its start has the version.
        "version": (process.kafka_version(pid) or loaded["kafka"]["version"]) if pid else "",
        "uptime_seconds": process.uptime_seconds(pid) if pid else None,
        "disks": [_measure_disk(path) for path in directories],
        "log_bytes": process.folder_bytes(log_dir),
        "recovery": read_recovery(os.path.join(log_dir, "server.log")) if pid else None,
        "lock": read_lock(),
    }
