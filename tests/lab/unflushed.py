"""Cut off what a power failure may take from the logs of a killed broker. Runs on its host, with a share and the directories."""

from __future__ import annotations

import os
import re
import struct
import sys
from pathlib import Path

# A batch begins with its first offset, and the length of its rest.
HEAD = struct.Struct(">qi")


def read_recovery_points(directory):
    """Return the offset before which all messages are on the disk, by partition."""
    file = directory / "recovery-point-offset-checkpoint"
    rows = (line.split() for line in (file.read_text(encoding="utf-8") if file.exists() else "").splitlines()[2:])
    return {f"{topic}-{number}": int(offset) for topic, number, offset in rows}


def measure_flushed(segment, point):
    """Return the bytes of the batches that have a message before an offset."""
    data, position = segment.read_bytes(), 0
    while position + HEAD.size <= len(data):
        offset, length = HEAD.unpack_from(data, position)
        if offset >= point:
            break
        position += HEAD.size + length
    return min(position, len(data))


def cut_logs(directory, share):
    """Take a share of the unflushed bytes from each active segment, also in the middle of a batch. Return how many that were."""
    points, taken = read_recovery_points(directory), 0
    for folder in directory.iterdir():
        if re.fullmatch(r".+-\d+", folder.name) and (segment := max(folder.glob("*.log"), default=None)):
            size = segment.stat().st_size
            lost = round(share * (size - measure_flushed(segment, points.get(folder.name, 0))))
            os.truncate(segment, size - lost)
            taken += lost
    return taken


if __name__ == "__main__":
    print(sum(cut_logs(Path(directory), float(sys.argv[1])) for directory in sys.argv[2:]))
