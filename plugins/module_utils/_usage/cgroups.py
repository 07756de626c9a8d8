# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read the limits and the pressure of a process from its cgroups, of version 1 or 2."""

from __future__ import annotations

import os
import re
from pathlib import PurePosixPath
from typing import NamedTuple, Optional

from .._host.info import read_text

# Version 1 writes a number near 2^63 for a memory without a limit.
UNLIMITED = 1 << 60
IO_LIMITS = ("read_bps", "write_bps", "read_iops", "write_iops")


class CpuQuota(NamedTuple):
    """A limit in cores, and the total seconds of the periods in which it was reached."""

    cores: float
    throttled: float


def find_number(text: str, key: str) -> int:
    """Return the number after a key at the start of a line, as in most files of the kernel; 0 if it is missing."""
    match = re.search(rf"^{key}:?\s+(\d+)", text, re.MULTILINE)
    return int(match.group(1)) if match else 0


class Cgroups:
    """The cgroups of a process. `root` is the folder that has /proc and /sys."""

    def __init__(self, pid: int, root: str) -> None:
        """Find its place in each hierarchy. That of version 2 has an empty name."""
        self._root = root
        self._places: dict[str, tuple[str, PurePosixPath]] = {}
        top = f"{root}/sys/fs/cgroup"
        unified = f"{top}/unified" if os.path.isdir(f"{top}/unified") else top
        for line in read_text(f"{root}/proc/{pid}/cgroup").splitlines():
            _number, controllers, path = line.split(":", 2)
            for name in controllers.split(","):
                self._places[name] = (f"{top}/{name}" if name else unified), PurePosixPath(path)

    def _list_folders(self, controller: str) -> list[str]:
        """Return its own cgroup and those above it, whose limits also apply."""
        place = self._places.get(controller) or self._places.get("")
        if place is None:
            return []
        top, own = place
        return [f"{top}{path}" for path in (own, *own.parents)]

    def read_cpu_quotas(self) -> dict[str, CpuQuota]:
        """Return the CPU limit of each cgroup that has one."""
        quotas = {}
        for folder in self._list_folders("cpu"):
            words = _read_words(folder, "cpu.max", "cpu.cfs_quota_us", "cpu.cfs_period_us")
            if len(words) == 2 and words[0].isdecimal():
                quota, period = map(int, words)
                periods = find_number(read_text(f"{folder}/cpu.stat"), "nr_throttled")
                quotas[folder] = CpuQuota(quota / period, periods * period / 1e6)
        return quotas

    def read_memory_limit(self) -> int:
        """Return the lowest limit in bytes, or 0."""
        words = []
        for folder in self._list_folders("memory"):
            words += _read_words(folder, "memory.high", "memory.max", "memory.limit_in_bytes")
        return min((int(word) for word in words if word.isdecimal() and int(word) < UNLIMITED), default=0)

    def read_io_limits(self) -> list[str]:
        """Return the limits on disks, in the kernel's words."""
        limits = []
        for folder in self._list_folders("blkio"):
            for name in ("io.max", *(f"blkio.throttle.{kind}_device" for kind in IO_LIMITS)):
                limits += [f"{name} is {line}" for line in read_text(f"{folder}/{name}").splitlines()]
        return limits

    def read_stall(self, resource: str) -> Optional[float]:
        """Return the total seconds in which a thread waited for cpu, io or memory. Without version 2, those of the whole host."""
        own = [f"{folder}/{resource}.pressure" for folder in self._list_folders("")[:1]]
        for path in (*own, f"{self._root}/proc/pressure/{resource}"):
            if match := re.match(r"some .* total=(\d+)", read_text(path)):
                return int(match.group(1)) / 1e6
        return None


def _read_words(folder: str, *names: str) -> list[str]:
    return " ".join(read_text(f"{folder}/{name}") for name in names).split()
