# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read a node's copy of the metadata log from its files, whether Kafka runs or not.

Every controller and every broker has a copy. The formats are those of Kafka's record batches (version 2), of the control records of
KRaft (KIP-595, KIP-853), and of snapshots, which are files of record batches too.
"""

from __future__ import annotations

import base64
import json
import os
import re
import struct
from collections.abc import Iterator
from typing import BinaryIO, NamedTuple, Optional

from .._results.stored_logs import MetadataLog, RecordedVoter, VoterEndpoint
from .info import read_text

FOLDER = "__cluster_metadata-0"
STATE = "quorum-state"
SEGMENT = re.compile(r"(\d{20})\.log")
SNAPSHOT = re.compile(r"(\d{20})-(\d{10})\.checkpoint")
# baseOffset, batchLength, partitionLeaderEpoch, magic, crc, attributes, lastOffsetDelta; then times, producer and the number of records.
HEADER = struct.Struct(">qiibIhi")
HEADER_BYTES = 61
# The part of a batch that batchLength does not count.
UNCOUNTED_BYTES = 12
MAGIC = 2
CONTROL_BATCH = 0x20
# ControlRecordType
VOTERS = 6


class Position(NamedTuple):
    """The end of a log. The greater one is further: Raft compares the epoch of the last record first, then the length."""

    epoch: int
    offset: int


class Batch(NamedTuple):
    """The end of the log after a batch, and its records: those of a control batch, and the others if they were asked for."""

    end: Position
    control: bytes
    data: bytes = b""


def read_batches(stream: BinaryIO, with_data: bool = False) -> Iterator[Batch]:
    """Yield the complete batches of a segment or snapshot. A running node may be writing the last one."""
    size = os.fstat(stream.fileno()).st_size
    while len(header := stream.read(HEADER_BYTES)) == HEADER_BYTES:
        offset, length, epoch, magic, _crc, attributes, delta = HEADER.unpack_from(header)
        rest = length + UNCOUNTED_BYTES - HEADER_BYTES
        if magic != MAGIC or rest < 0 or stream.tell() + rest > size:
            return
        control = stream.read(rest) if attributes & CONTROL_BATCH else b""
        data = stream.read(rest) if with_data and not control else b""
        if not control and not data:
            stream.seek(rest, os.SEEK_CUR)
        yield Batch(Position(epoch, offset + delta + 1), control, data)


class Reader:
    """Reads the types of Kafka's protocol from bytes."""

    def __init__(self, data: bytes) -> None:
        """Begin at the first byte."""
        self.data, self.at = data, 0

    def take_bytes(self, count: int) -> bytes:
        """Return the next bytes."""
        self.at += count
        return self.data[self.at - count : self.at]

    def read_number(self, size: int) -> int:
        """Return a big-endian number of `size` bytes."""
        return int.from_bytes(self.take_bytes(size), "big")

    def read_unsigned(self) -> int:
        """Return an unsigned varint."""
        value = shift = 0
        while True:
            byte = self.read_number(1)
            value |= (byte & 0x7F) << shift
            if byte < 0x80:
                return value
            shift += 7

    def read_signed(self) -> int:
        """Return a varint in zigzag encoding."""
        value = self.read_unsigned()
        return value >> 1 if value % 2 == 0 else -(value >> 1) - 1

    def read_string(self) -> str:
        """Return a compact string."""
        return self.take_bytes(self.read_unsigned() - 1).decode()

    def read_tags(self) -> dict[int, Reader]:
        """Return the tagged fields at the end of a structure."""
        return {
            self.read_unsigned(): Reader(self.take_bytes(self.read_unsigned())) for _tag in range(self.read_unsigned())
        }


def read_records(records: bytes) -> Iterator[tuple[Reader, Reader]]:
    """Yield the key and the value of each record of a batch."""
    reader = Reader(records)
    while reader.at < len(records):
        end = reader.read_signed() + reader.at
        if not reader.at < end <= len(records):
            raise ValueError("a record of the metadata log has an impossible length")
        reader.take_bytes(1)
        reader.read_signed(), reader.read_signed()
        key = Reader(reader.take_bytes(max(reader.read_signed(), 0)))
        yield key, Reader(reader.take_bytes(max(reader.read_signed(), 0)))
        reader.at = end


def find_voters(control: bytes) -> Optional[list[RecordedVoter]]:
    """Return the voters in a control batch, or None if it has no record of them."""
    values = [value for key, value in read_records(control) if (key.read_number(2), key.read_number(2))[1] == VOTERS]
    return parse_voters(values[-1].data) if values else None


def parse_voters(value: bytes) -> list[RecordedVoter]:
    """Return `node_id`, `directory_id` and `endpoints` of each voter in a VotersRecord."""
    reader = Reader(value)
    voters: list[RecordedVoter] = []
    reader.read_number(2)
    for _voter in range(reader.read_unsigned() - 1):
        node_id, directory = reader.read_number(4), reader.take_bytes(16)
        endpoints = [_read_endpoint(reader) for _endpoint in range(reader.read_unsigned() - 1)]
        reader.take_bytes(4)  # the supported levels of kraft.version
        reader.read_tags()
        reader.read_tags()
        directory_id = base64.urlsafe_b64encode(directory).decode().rstrip("=")
        voters.append({"node_id": node_id, "directory_id": directory_id, "endpoints": endpoints})
    return voters


def _read_endpoint(reader: Reader) -> VoterEndpoint:
    endpoint: VoterEndpoint = {
        "name": reader.read_string(),
        "host": reader.read_string(),
        "port": reader.read_number(2),
    }
    reader.read_tags()
    return endpoint


def list_log_files(folder: str) -> list[str]:
    """Return the names of the newest snapshot and of the segments with what follows it, in their order."""
    names = sorted(os.listdir(folder)) if os.path.isdir(folder) else []
    snapshots = [name for name in names if SNAPSHOT.fullmatch(name)]
    segments = [name for name in names if SEGMENT.fullmatch(name)]
    begin = int(snapshots[-1][:20]) if snapshots else 0
    # A segment is needed if the next one begins after the snapshot's end.
    later = [name for name, following in zip(segments, segments[1:]) if int(following[:20]) > begin]
    return [*snapshots[-1:], *later, *segments[-1:]]


def read_metadata_log(directory: str) -> Optional[MetadataLog]:
    """Return how far the copy in a metadata directory reaches, and its voters; None if there is none.

    `epoch` and `offset` are those of its end. `state_epoch` is the last epoch in which the node has taken part, which may be later.
    """
    folder, end, voters = os.path.join(directory, FOLDER), Position(-1, 0), None
    for name in list_log_files(folder):
        snapshot = SNAPSHOT.fullmatch(name)
        if snapshot:
            end = Position(int(snapshot.group(2)), int(snapshot.group(1)))
        with open(os.path.join(folder, name), "rb") as stream:
            for batch in read_batches(stream):
                end = end if snapshot else max(end, batch.end)
                voters = (find_voters(batch.control) if batch.control else None) or voters
    if end.epoch < 0:
        return None
    return {"epoch": end.epoch, "offset": end.offset, "state_epoch": read_state_epoch(folder), "voters": voters or []}


def read_state_epoch(folder: str) -> int:
    """Return the epoch in the file `quorum-state`, or 0 without a readable one."""
    try:
        return int(json.loads(read_text(os.path.join(folder, STATE)))["leaderEpoch"])
    except (KeyError, TypeError, ValueError):
        return 0


def is_static_quorum(directory: str) -> bool:
    """Return whether the voters are a list in each node's file (kraft.version 0), and not in the log; false without a metadata log."""
    try:
        version = int(json.loads(read_text(os.path.join(directory, FOLDER, STATE)))["data_version"])
    except (KeyError, TypeError, ValueError):
        return False
    if version != 0:
        return False
    try:
        # Kafka rewrites the file only at the next election after kraft.version was raised.
        log = read_metadata_log(directory)
    except FileNotFoundError:
        return True  # Kafka has deleted a segment meanwhile
    return not (log and log["voters"])


def list_saved_files(directory: str) -> list[str]:
    """Return the files of a copy that Kafka cannot make again: it rebuilds the indexes."""
    folder = os.path.join(directory, FOLDER)
    names = [*list_log_files(folder), "leader-epoch-checkpoint", "partition.metadata", STATE]
    return [os.path.join(folder, name) for name in names]
