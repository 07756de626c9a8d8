# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Turn two readings of the kernel's counters into the usage in between."""

from __future__ import annotations

import time
from collections.abc import Collection, Mapping
from typing import Optional

from .._results.usage import CpuUsage, DeviceUsage, LinkUsage, Usage
from .counters import Counters, read_counters

MOST_PROGRAMS, MOST_LINKS, LEAST_CORES = 3, 8, 0.05


def watch_usage(
    pid: int, directories: Collection[str], seconds: float, speeds: Optional[Mapping[str, float]] = None
) -> Usage:
    """Return the usage of the next seconds."""
    before = read_counters(pid, directories, speeds)
    time.sleep(seconds)
    return measure_usage(before, read_counters(pid, directories, speeds))


def measure_usage(before: Counters, after: Counters) -> Usage:
    """Return the usage between two readings."""
    seconds = after.moment - before.moment
    return {
        "seconds": seconds,
        "cpu": _measure_cpu(before, after, seconds),
        "disk": {
            "devices": _measure_devices(before, after, seconds),
            "read": None if after.read is None or before.read is None else (after.read - before.read) / seconds,
            "stalled": _measure_stall(before.io_stall, after.io_stall, seconds),
            "limits": after.io_limits,
        },
        "memory": {
            "resident": after.resident,
            "swapped": after.swapped,
            "available": after.available,
            "limit": after.memory_limit,
            "faults": (after.kafka.faults - before.kafka.faults) / seconds,
            "swap_ins": (after.swap_ins - before.swap_ins) / seconds,
            "stalled": _measure_stall(before.memory_stall, after.memory_stall, seconds),
        },
        "links": _measure_links(before, after, seconds),
    }


def _measure_stall(before: Optional[float], after: Optional[float], seconds: float) -> Optional[float]:
    return None if before is None or after is None else min((after - before) / seconds, 1)


def _measure_cpu(before: Counters, after: Counters, seconds: float) -> CpuUsage:
    programs: dict[str, float] = {}
    for pid, process in after.others.items():
        spent = process.seconds - (before.others[pid].seconds if pid in before.others else 0)
        if spent > 0:
            programs[process.name] = programs.get(process.name, 0) + spent / seconds
    busiest = sorted(programs.items(), key=lambda item: -item[1])[:MOST_PROGRAMS]
    limit = throttled = 0.0
    # The limit that was reached most often counts, or else the lowest.
    for folder, quota in sorted(after.quotas.items(), key=lambda item: -item[1].cores):
        share = min((quota.throttled - before.quotas.get(folder, quota).throttled) / seconds, 1)
        if share >= throttled:
            limit, throttled = quota.cores, share
    ticks, steal = after.cores.total - before.cores.total, after.cores.steal - before.cores.steal
    return {
        "cores": after.cores.number,
        "busy": (ticks - steal - (after.cores.idle - before.cores.idle)) / max(ticks, 1),
        "steal": steal / max(ticks, 1),
        "kafka": (after.kafka.seconds - before.kafka.seconds) / seconds,
        "others": [item for item in busiest if item[1] >= LEAST_CORES],
        "limit": limit,
        "throttled": throttled,
        "stalled": _measure_stall(before.cpu_stall, after.cpu_stall, seconds),
    }


def _measure_devices(before: Counters, after: Counters, seconds: float) -> list[DeviceUsage]:
    devices: list[DeviceUsage] = []
    for name, now in after.devices.items():
        then = before.devices.get(name, now)
        operations = now.operations - then.operations
        # The kernel prints times with 32 bits, so they wrap on a host that has run for some weeks.
        wait_ms, busy_ms = (now.wait_ms - then.wait_ms) % 2**32, (now.busy_ms - then.busy_ms) % 2**32
        busy = min(busy_ms / 1000 / seconds, 1)
        # A disk that hangs is busy, and completes nothing.
        latency = wait_ms / operations if operations > 0 else busy_ms
        devices.append({"name": name, "busy": busy, "operations": operations / seconds, "latency_ms": latency})
    return devices


def _measure_links(before: Counters, after: Counters, seconds: float) -> list[LinkUsage]:
    links: list[LinkUsage] = []
    for (name, direction), now in after.links.items():
        then = before.links.get((name, direction), now)
        rate, delays = (now.total - then.total) / seconds, (now.delays - then.delays) / seconds
        if rate > 0:
            links.append(
                LinkUsage(
                    name=name, direction=direction, rate=rate, speed=now.speed, is_shaped=now.is_shaped, delays=delays
                )
            )
    return sorted(links, key=lambda link: -link["rate"])[:MOST_LINKS]
