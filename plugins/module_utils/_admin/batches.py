# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Split fetched data into batches by their headers, which are never compressed, and read the records of a batch."""

from __future__ import annotations

import struct
from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple

from .codecs import decompress

# Offset, length of the rest, and version of the format.
START = struct.Struct(">qi4xb")
# In version 2: attributes, offset delta and time of the last record, producer, and number of records.
HEADER = struct.Struct(">21xhi8xqq6xi")
# The low byte of the attributes, and its bits.
FLAGS, CODEC, TRANSACTIONAL, CONTROL = 22, 0x07, 0x10, 0x20


class Batch(NamedTuple):
    """The offsets from `offset` up to, but not including, `end`. The `timestamp` (ms) is -1 if the messages have none."""

    offset: int
    end: int
    timestamp: int
    has_data: bool
    """Whether a consumer with read_committed gets messages from it."""
    data: bytes = b""
    """The whole batch; empty in a format from before Kafka 0.11."""

    @property
    def is_transactional(self) -> bool:
        """Whether a marker follows it."""
        return bool(self.data[FLAGS] & TRANSACTIONAL)

    def read_records(self) -> Iterator[Any]:
        """Yield kafka-python's records; raise ValueError if they cannot be read."""
        from kafka.errors import KafkaError
        from kafka.record.default_records import DefaultRecordBatch

        if not self.data:
            raise ValueError("it has a message format from before Kafka 0.11")
        plain = bytearray(self.data)
        if codec := plain[FLAGS] & CODEC:
            plain[FLAGS] ^= codec
            plain[HEADER.size :] = decompress(codec, self.data[HEADER.size :])
        try:
            yield from DefaultRecordBatch(plain)
        except KafkaError as error:
            raise ValueError(str(error)) from error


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
            whole = data[position : position + 12 + length]
            yield Batch(offset, offset + delta + 1, timestamp, count > 0 and not is_hidden, whole)
        position += 12 + length
