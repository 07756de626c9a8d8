# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read how far the copy of a partition on this host reaches."""

from __future__ import annotations

import os
import struct
from typing import Optional

from .info import read_text
from .kafka_files import list_names
from .metadata_log import SEGMENT, Position, read_batches

# An entry of a segment's index: an offset from the segment's first one, and the position of its batch.
INDEX_ENTRY = struct.Struct(">ii")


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
    return Position(_read_last_epoch(folder), begin)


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
            index = stream.read()
    except FileNotFoundError:
        return 0
    last = (len(index.rstrip(b"\0")) - 1) // INDEX_ENTRY.size * INDEX_ENTRY.size
    return max(int(INDEX_ENTRY.unpack_from(index, last)[1]), 0) if 0 <= last <= len(index) - INDEX_ENTRY.size else 0


def _read_last_epoch(folder: str) -> int:
    """Return the last epoch in `leader-epoch-checkpoint`: a version, a count, and then an epoch with its first offset on each line."""
    entries = [line.split() for line in read_text(os.path.join(folder, "leader-epoch-checkpoint")).splitlines()[2:]]
    return max((int(words[0]) for words in entries if words and words[0].isdecimal()), default=-1)
