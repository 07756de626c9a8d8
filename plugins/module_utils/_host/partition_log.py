# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read how far the copies of partitions on this host reach, and whether segments of them were deleted."""

from __future__ import annotations

import contextlib
import os
import struct
from collections.abc import Collection
from typing import Optional

from .._guard.actions import Copy
from .info import read_text
from .kafka_files import list_names
from .metadata_log import SEGMENT, Position, read_batches

# An entry of a segment's index: an offset from the segment's first one, and the position of its batch.
INDEX_ENTRY = struct.Struct(">ii")
# A running broker may delete a segment between the listing and its reading.
ATTEMPTS = 3


def read_copies(directory: str, names: Collection[str], is_tiered: bool = False) -> dict[str, Copy]:
    """Return the copies of these partitions in a data directory, without those that a failed disk does not let read."""
    committed, compacted = (_read_checkpoint(directory, kind) for kind in ("replication-offset", "cleaner-offset"))
    copies = {}
    for name in names:
        folder = os.path.join(directory, name)
        for _attempt in range(ATTEMPTS):
            with contextlib.suppress(OSError):
                if end := read_log_end(folder):
                    copies[name] = Copy(
                        *end, *_find_start(folder, name in compacted, is_tiered), committed.get(name, 0)
                    )
                break
    return copies


def _read_checkpoint(directory: str, kind: str) -> dict[str, int]:
    """Return the offsets in a checkpoint file: a version, a count, and then a topic, a partition and an offset on each line."""
    rows = (line.split() for line in read_text(os.path.join(directory, f"{kind}-checkpoint")).splitlines()[2:])
    return {f"{row[0]}-{row[1]}": int(row[2]) for row in rows if len(row) == 3 and row[2].isdecimal()}


def _find_start(folder: str, is_compacted: bool, is_tiered: bool) -> tuple[int, bool]:
    """Return the offset from which no segment is missing, and whether one is missing before it.

    When Kafka deletes the oldest segments, it also moves the first entry of `leader-epoch-checkpoint`. Only compaction leaves gaps.
    With tiered storage, it deletes the oldest local segments although they are still part of the log.
    """
    segments = [name for name in list_names(folder) if SEGMENT.fullmatch(name)]
    for name, following in reversed([] if is_compacted else list(zip(segments, segments[1:]))):
        end = _read_segment_end(os.path.join(folder, name))
        if (end.offset if end else int(name[:20])) < int(following[:20]):
            return int(following[:20]), True
    first, declared = read_beginning(folder)
    return max(first, declared), declared < first and not is_tiered


def read_beginning(folder: str) -> tuple[int, int]:
    """Return the offset at which the oldest segment begins, and the one at which the log began when Kafka last changed it."""
    first = min((int(name[:20]) for name in list_names(folder) if SEGMENT.fullmatch(name)), default=0)
    return first, min((entry.offset for entry in _read_epochs(folder)), default=first)


def read_log_end(folder: str) -> Optional[Position]:
    """Return the epoch of the last message and the offset after it; None if the folder has no log."""
    segments = [name for name in list_names(folder) if SEGMENT.fullmatch(name)]
    if not segments:
        return None
    begin = int(segments[-1][:20])
    for name in reversed(segments):
        end = _read_segment_end(os.path.join(folder, name))
        if end:
            return Position(end.epoch, max(end.offset, begin))
    # Retention has deleted every message, or there never was one.
    return Position(max((entry.epoch for entry in _read_epochs(folder)), default=-1), begin)


def _read_segment_end(path: str) -> Optional[Position]:
    """Read from the last batch in the index, because a segment has up to a gigabyte. After a crash, the index may point past the end."""
    with open(path, "rb") as stream:
        for position in (_read_last_indexed(path.removesuffix(".log") + ".index"), 0):
            stream.seek(position)
            end = max((batch.end for batch in read_batches(stream)), default=None)
            if end:
                return end
    return None


def _read_last_indexed(path: str) -> int:
    """Return the position in the last entry; the index of the active segment is padded with zeros."""
    try:
        with open(path, "rb") as stream:
            stream.seek(max(os.fstat(stream.fileno()).st_size - INDEX_ENTRY.size, 0))
            index = stream.read()
            if not any(index):
                stream.seek(0)
                index = stream.read()
    except FileNotFoundError:
        return 0
    last = (len(index.rstrip(b"\0")) - 1) // INDEX_ENTRY.size * INDEX_ENTRY.size
    return max(int(INDEX_ENTRY.unpack_from(index, last)[1]), 0) if 0 <= last <= len(index) - INDEX_ENTRY.size else 0


def _read_epochs(folder: str) -> list[Position]:
    """Return `leader-epoch-checkpoint`: a version, a count, and then an epoch with its first offset on each line."""
    rows = (line.split() for line in read_text(os.path.join(folder, "leader-epoch-checkpoint")).splitlines()[2:])
    return [Position(*map(int, row)) for row in rows if len(row) == 2 and all(map(str.isdecimal, row))]
