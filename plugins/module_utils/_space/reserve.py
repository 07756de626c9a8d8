# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The reserve: a file on each data file system, whose deletion gives Kafka the room to start on a full disk."""

from __future__ import annotations

import contextlib
import os
from collections.abc import Iterable

from .._base import values
from .._host.kafka_files import META, RESERVE
from .._results.space import DataSpace

AUTO = "auto"
# A start rewrites indexes and checkpoints, and followers fetch what they have missed, before retention deletes anything.
AUTO_SHARE, AUTO_LEAST, AUTO_MOST = 0.01, 128 << 20, 4 << 30
# The threshold of the alert KafkaLogDirSpaceCritical, which a new reserve must not raise.
LEAST_FREE = 0.1


def parse_reserve(value: object) -> int | None:
    """Return the bytes of kafka_disk_reserve, or None for the default."""
    text = values.parse_text(value)
    return None if text == AUTO else 0 if text == "0" else values.size_in_bytes(text, "2GiB, or else auto or 0")


def read_filesystems(directories: Iterable[str]) -> list[DataSpace]:
    """Return the file systems of the formatted directories. One whose disk is missing or has failed is not formatted."""
    found: dict[int, DataSpace] = {}
    for path in dict.fromkeys(directories):
        with contextlib.suppress(OSError):
            device, state = os.stat(os.path.join(path, META)).st_dev, os.statvfs(path)
            total, free = state.f_blocks * state.f_frsize, state.f_bavail * state.f_frsize
            space = found.setdefault(
                device, {"directories": [], "total_bytes": total, "free_bytes": free, "reserve_bytes": 0}
            )
            space["directories"].append(path)
            space["reserve_bytes"] += os.stat(os.path.join(path, RESERVE)).st_size
    return list(found.values())


def choose_size(wanted: int | None, space: DataSpace) -> int:
    """Return the size of a file system's reserve; `wanted` is None for the default."""
    if wanted is not None:
        return wanted
    return min(max(int(space["total_bytes"] * AUTO_SHARE) >> 20 << 20, AUTO_LEAST), AUTO_MOST)


def count_missing(space: DataSpace, reserve: int, share: float = LEAST_FREE) -> int:
    """Return how many bytes must be freed so that `share` of a file system is free beside a reserve of this size."""
    available = space["free_bytes"] + space["reserve_bytes"]
    return max(int(space["total_bytes"] * share) + reserve - available, 0)
