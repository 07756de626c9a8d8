# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read a running process in /proc. Changes nothing."""

from __future__ import annotations

import glob
import os
import re
from typing import Optional

from .._base.program_dirs import PROGRAM_DIRS
from .info import read_text

# Confluent's builds end in -ccs or -ce.
JAR = re.compile(r"/kafka-clients-(\d+(?:\.\d+)+(?:-c[a-z]+)?)\.jar")
PLUGINS = tuple(f"{folder}/plugin/" for folder in PROGRAM_DIRS)
# Fields of proc_pid_stat(5) after the command's closing bracket: starttime is field 22.
START_TIME = 22 - 3


def kafka_version(pid: int) -> str:
    """Return the version of Kafka that a process runs, from the library that it has open; empty if unknown."""
    for descriptor in glob.glob(f"/proc/{pid}/fd/*"):
        try:
            path = os.readlink(descriptor)
        except OSError:
            continue
        # A plug-in may bring a client of another version.
        if not path.startswith(PLUGINS) and (match := JAR.search(path)):
            return match.group(1)
    return ""


def uptime_seconds(pid: int) -> Optional[int]:
    """Return how long a process has been running, or None if it has ended."""
    fields = read_text(f"/proc/{pid}/stat").rpartition(")")[2].split()
    up = read_text("/proc/uptime").split()
    if len(fields) <= START_TIME or not up:
        return None
    return max(int(float(up[0]) - int(fields[START_TIME]) / os.sysconf("SC_CLK_TCK")), 0)


def folder_bytes(path: str) -> int:
    """Return the size of the files directly in a directory, or 0 if it does not exist."""
    try:
        with os.scandir(path) as entries:
            return sum(entry.stat().st_size for entry in entries if entry.is_file(follow_symlinks=False))
    except OSError:
        return 0


def measure_disk(path: str) -> dict[str, Optional[int]]:
    """Return the size of a directory's file system, or None if the directory does not exist."""
    try:
        state = os.statvfs(path)
    except OSError:
        return {"total_bytes": None, "free_bytes": None}
    return {"total_bytes": state.f_blocks * state.f_frsize, "free_bytes": state.f_bavail * state.f_frsize}
