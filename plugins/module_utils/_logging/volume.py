# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Measure Kafka's own logs on a host against their limits, and remove files left behind by a lowered limit."""

from __future__ import annotations

import contextlib
import os
import re
from collections.abc import Container, Mapping
from dataclasses import dataclass

from .._base.units import BINARY
from .._files.textfile import Gauge
from .._host.info import read_text
from .._host.process_state import LOG_CONFIGS, OPTIONS

OTHER = "other"
# The name is one that no other installation has left in the directory, because the file is deleted when it is switched off.
JSON_LOG = "kraftops-kafka.json"
# The settings of each rolled log in log4j2.yaml and log4j.properties, in this order.
NAME = re.compile(r"(?:fileName: \"|\.File=)\$\{(?:sys:)?kafka\.logs\.dir\}/([\w.-]+)")
SIZE = re.compile(r"(?: size: \"|\.MaxFileSize=)(\d+)([KMG]?)B?\b")
KEPT = re.compile(r"(?: max: |\.MaxBackupIndex=)(\d+)$", re.MULTILINE)
# Room for the line that exceeds the roll size: it is still written in full.
LINE = 16 << 10


@dataclass(frozen=True)
class RolledLog:
    """How a log is rolled: the maximum size of a file, and the number of rolled parts to keep."""

    size: int
    kept: int

    @property
    def limit(self) -> int:
        """Return the maximum size of the log and its parts in bytes."""
        return (self.kept + 1) * self.size


def compute_roll_size(size: int) -> int:
    """Return the size at which to roll a file so that it never exceeds the given size."""
    return min(size * 99 // 100, max(size * 3 // 4, size - LINE))


def compute_max_size(rolled: int) -> int:
    """Return the maximum size of a file that is rolled at this size; the inverse of `compute_roll_size`."""
    return max(rolled * 100 // 99, min(rolled * 4 // 3, rolled + LINE)) + 1


def read_rolled_logs(folder: str) -> dict[str, RolledLog]:
    """Return how the log configuration in a folder (/etc/kafka) rolls each log; only this file has the current settings."""
    options = read_text(os.path.join(folder, OPTIONS))
    # After an upgrade from 3.9, the file of the other version is still there, with settings that no longer apply.
    used = [name for name in LOG_CONFIGS if name in options] or LOG_CONFIGS
    text = "".join(read_text(os.path.join(folder, name)) for name in used)
    sizes = [int(number) * BINARY[unit] for number, unit in SIZE.findall(text)]
    counts = [int(count) for count in KEPT.findall(text)]
    return {
        name: RolledLog(compute_max_size(size), kept) for name, size, kept in zip(NAME.findall(text), sizes, counts)
    }


def remove_leftovers(directory: str, logs: Mapping[str, RolledLog]) -> list[str]:
    """Remove files left behind by a lowered number or size of log files, oldest first; return their names.

    Kafka no longer manages rolled parts beyond the configured number, and keeps parts that it rolled at a larger size.
    Nor does it remove the JSON log once that is switched off.
    """
    parts: dict[str, list[int]] = {log: [] for log in logs}
    for name in os.listdir(directory):
        base, _dot, end = name.rpartition(".")
        if base in parts and end.isdigit():
            parts[base].append(int(end))
    # Without any log, the configuration could not be read.
    removed = _remove_log(directory, JSON_LOG) if logs and JSON_LOG not in logs else []
    for log, numbers in sorted(parts.items()):
        for number in sorted(numbers, reverse=True):  # the highest is the oldest
            paths = [os.path.join(directory, log), *(os.path.join(directory, f"{log}.{part}") for part in numbers)]
            if number <= logs[log].kept and sum(map(_get_size, paths)) <= logs[log].limit:
                break
            numbers.remove(number)
            removed.append(f"{log}.{number}")
            with contextlib.suppress(FileNotFoundError):
                os.unlink(os.path.join(directory, removed[-1]))
    return removed


def _remove_log(directory: str, log: str) -> list[str]:
    """Remove a log with its rolled parts; return their names."""
    names = sorted(name for name in os.listdir(directory) if _find_log(name, [log]) == log)
    for name in names:
        with contextlib.suppress(FileNotFoundError):
            os.unlink(os.path.join(directory, name))
    return names


def _get_size(path: str) -> int:
    """Return the size of a file, 0 if it was renamed meanwhile."""
    try:
        return os.lstat(path).st_size
    except FileNotFoundError:
        return 0


def measure_logs(directory: str, files: Mapping[str, int]) -> dict[str, int]:
    """Return the bytes of each log file with its rolled parts, and of everything else in the directory."""
    sizes = dict.fromkeys([*files, OTHER], 0)
    with os.scandir(directory) as entries:
        for entry in entries:
            try:
                size = entry.stat(follow_symlinks=False).st_size if entry.is_file(follow_symlinks=False) else 0
            except FileNotFoundError:  # renamed since it was listed
                continue
            sizes[_find_log(entry.name, files)] += size
    return sizes


def _find_log(name: str, files: Container[str]) -> str:
    """Return the log that a file belongs to: server.log.3 belongs to server.log."""
    base, _dot, number = name.rpartition(".")
    whole = base if number.isdigit() else name
    return whole if whole in files else OTHER


def build_volume_metrics(directory: str, limits: Mapping[str, int]) -> list[Gauge]:
    """Return the metrics; `limits` has the maximum size of each log file including its rolled parts."""
    size = Gauge("kafka_log_file_bytes", "Bytes of one of Kafka's own logs, rolled parts included.")
    limit = Gauge("kafka_log_file_limit_bytes", "Maximum size of this log in bytes.")
    for file, bytes_ in sorted(measure_logs(directory, limits).items()):
        size.add(bytes_, file=file)
    for file, bytes_ in sorted(limits.items()):
        limit.add(bytes_, file=file)
    state = os.statvfs(directory)
    free = Gauge("kafka_log_filesystem_free_bytes", "Free bytes in the file system of Kafka's own logs.")
    free.add(state.f_bavail * state.f_frsize)
    total = Gauge("kafka_log_filesystem_size_bytes", "Size of the file system of Kafka's own logs.")
    total.add(state.f_blocks * state.f_frsize)
    return [size, limit, free, total]
