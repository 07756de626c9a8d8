# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read how much space each topic takes from the data directories, which needs no running node."""

from __future__ import annotations

import contextlib
import os
import re
from collections import Counter
from collections.abc import Iterable

from .mounts import mountpoint_of
from .storage import read_mounts

# A copy that Kafka is moving, deleting or has set aside has an id and a suffix after the partition's number.
REPLICA = re.compile(r"(?P<topic>.+)-\d+(?:\.[^.]+-(?:delete|future|stray))?")
BLOCK_BYTES = 512
# The default of the alert threshold log_dir_free.
SHORT_SHARE = 0.2


def read_topic_sizes(directories: Iterable[str]) -> dict[str, int]:
    """Return the allocated bytes by topic, largest first. Indexes are sparse files, so their length would overstate it."""
    sizes: Counter[str] = Counter()
    for directory in directories:
        for replica in _list_entries(directory):
            if match := REPLICA.fullmatch(replica.name):
                for file in _list_entries(replica.path):
                    with contextlib.suppress(FileNotFoundError):  # a running broker deletes segments
                        sizes[match["topic"]] += file.stat(follow_symlinks=False).st_blocks * BLOCK_BYTES
    return dict(sizes.most_common())


def read_short_disks(directories: Iterable[str]) -> dict[str, dict[str, int]]:
    """Return the same by mount point. It takes a look at every segment, so disks with enough space are left out."""
    table = read_mounts()
    short: dict[str, list[str]] = {}
    for path in filter(os.path.isdir, directories):
        space = os.statvfs(path)
        if space.f_bavail < SHORT_SHARE * space.f_blocks:
            short.setdefault(mountpoint_of(path, table), []).append(path)
    return {mountpoint: read_topic_sizes(paths) for mountpoint, paths in short.items()}


def _list_entries(path: str) -> list[os.DirEntry[str]]:
    try:
        return list(os.scandir(path))
    except (FileNotFoundError, NotADirectoryError):
        return []
