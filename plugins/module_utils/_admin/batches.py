# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read the headers of fetched batches. Headers are never compressed, so this needs no codec."""

from __future__ import annotations

import struct
from collections.abc import Iterable, Iterator
from typing import NamedTuple

# Offset, length of the rest, and version of the format.
START = struct.Struct(">qi4xb")
# In version 2: attributes, offset delta and time of the last record, producer, and number of records.
HEADER = struct.Struct(">21xhi8xqq6xi")
TRANSACTIONAL, CONTROL = 0x10, 0x20


class Batch(NamedTuple):
    """The offsets from `offset` up to, but not including, `end`. The `timestamp` (ms) is -1 if the messages have none."""

    offset: int
    end: int
    timestamp: int
    has_data: bool
    """Whether a consumer with read_committed gets messages from it."""


def read_batches(data: bytes, aborted: Iterable[tuple[int, int]]) -> Iterator[Batch]:
    """Yield the complete batches. `aborted` has the first offset and the producer of each aborted transaction among them."""
    upcoming, aborting, position = sorted(aborted, reverse=True), set(), 0
    while position + START.size <= len(data):
        offset, length, version = START.unpack_from(data, position)
        if length <= 0 or position + 12 + length > len(data):
            return
        if version < 2:
            yield Batch(offset, offset + 1, struct.unpack_from(">18xq", data, position)[0] if version else -1, True)
        else:
            attributes, delta, timestamp, producer, count = HEADER.unpack_from(data, position)
            while upcoming and upcoming[-1][0] <= offset + delta:
                aborting.add(upcoming.pop()[1])
            is_hidden = attributes & CONTROL or (attributes & TRANSACTIONAL and producer in aborting)
            if attributes & CONTROL:
                aborting.discard(producer)
            yield Batch(offset, offset + delta + 1, timestamp, count > 0 and not is_hidden)
        position += 12 + length
