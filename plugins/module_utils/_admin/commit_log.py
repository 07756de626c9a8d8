# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read past commits from __consumer_offsets. No request tells when a group last moved, or for how long it has worked."""

from __future__ import annotations

import struct
import time
from collections.abc import Collection, Iterator
from typing import NamedTuple, Optional

from .groups import EARLIEST, GroupsNode
from .moves import Name
from .node import AdminError
from .topics import LATEST

OFFSETS_TOPIC = "__consumer_offsets"
# About 10 MB, and a second or two of parsing.
MOST_RECORDS, FETCH_BYTES = 100_000, 4 << 20
# The versions of OffsetCommitKey; other keys hold the members of groups.
COMMIT_KEYS = (b"\x00\x00", b"\x00\x01")


class Commit(NamedTuple):
    """One commit, with its time in ms."""

    group: str
    partition: Name
    offset: int
    moment: int


class CommitLog(NamedTuple):
    """The commits of some groups since a moment (ms), oldest first."""

    commits: list[Commit]
    since: int
    is_cut: bool
    """Whether the log begins later than was asked, because it has too many records."""
    has_gaps: bool
    """Whether the log cleaner has removed some of them."""


def find_group_partition(group: str, partitions: int) -> int:
    """Return the partition of __consumer_offsets whose leader coordinates a group: by Java's String.hashCode."""
    units, code = group.encode("utf-16-be", "surrogatepass"), 0
    for at in range(0, len(units), 2):
        code = (31 * code + int.from_bytes(units[at : at + 2], "big")) & 0xFFFFFFFF
    return min(code, (1 << 32) - code) % (1 << 31) % partitions


def parse_commit(key: Optional[bytes], value: Optional[bytes], moment: int) -> Optional[Commit]:
    """Return the commit in a record, or None for any other record. Every version of the value begins with the offset."""
    if not key or not value or key[:2] not in COMMIT_KEYS:
        return None
    try:
        after_group = 4 + struct.unpack_from(">H", key, 2)[0]
        after_topic = after_group + 2 + struct.unpack_from(">H", key, after_group)[0]
        partition = (key[after_group + 2 : after_topic].decode(), struct.unpack_from(">i", key, after_topic)[0])
        return Commit(key[4:after_group].decode(), partition, struct.unpack_from(">q", value, 2)[0], moment)
    except (struct.error, UnicodeDecodeError):
        return None


class CommitLogNode(GroupsNode):
    """A connection to one broker, which reads the partitions of __consumer_offsets that it leads."""

    def read_commit_log(self, number: int, groups: Collection[str], since: int, deadline: float) -> CommitLog:
        """Return the commits of groups in one partition; raise AdminError if it cannot be read before the deadline."""
        name = (OFFSETS_TOPIC, number)
        start, first, end = (self.find_offsets({name: moment}).get(name) for moment in (EARLIEST, since, LATEST))
        if start is None or first is None or end is None:
            raise AdminError(f"{self.endpoint} does not lead {OFFSETS_TOPIC}-{number}")
        first = end if first < 0 else first
        begin = max(first, end - MOST_RECORDS)
        records = list(self._fetch_records(number, begin, end, deadline))
        commits = [commit for commit in records if commit and commit.group in groups]
        if begin > first:
            since = next((commit.moment for commit in records if commit), int(time.time() * 1000))
        # The cleaner also removes the first records after `since`, which leaves a gap only before `begin`.
        has_gaps = len(records) < end - begin or (begin > start and not self._has_record(number, begin - 1, deadline))
        return CommitLog(commits, since, begin > first, has_gaps)

    def _has_record(self, number: int, offset: int, deadline: float) -> bool:
        return bool(list(self._fetch_records(number, offset, offset + 1, deadline)))

    def _fetch_records(self, number: int, offset: int, end: int, deadline: float) -> Iterator[Optional[Commit]]:
        """Yield one item for each record before `end`."""
        from kafka.errors import KafkaError
        from kafka.record.memory_records import MemoryRecords

        while offset < end:
            if time.monotonic() > deadline:
                raise AdminError(f"{self.endpoint} took too long to read {OFFSETS_TOPIC}-{number}")
            first = offset
            try:
                for batch in MemoryRecords(self._fetch(number, first, 1 if end - first == 1 else FETCH_BYTES)):
                    for record in (record for record in batch if first <= record.offset < end):
                        yield (
                            None if batch.is_control_batch else parse_commit(record.key, record.value, record.timestamp)
                        )
                    offset = max(offset, batch.last_offset + 1)
            except KafkaError as problem:  # such as a compression for which Python has no codec
                raise AdminError(f"{OFFSETS_TOPIC}-{number} cannot be parsed: {problem}") from problem
            if offset == first:
                return

    def _fetch(self, number: int, offset: int, size: int) -> bytes:
        from kafka.protocol.consumer import FetchRequest

        wanted = FetchRequest.FetchTopic.FetchPartition(partition=number, fetch_offset=offset, partition_max_bytes=size)
        topics = [FetchRequest.FetchTopic(topic=OFFSETS_TOPIC, partitions=[wanted])]
        answer = self._ask(FetchRequest(max_wait_ms=0, min_bytes=0, topics=topics, min_version=12, max_version=12))
        self._check(answer.error_code, None)
        result = answer.responses[0].partitions[0]
        self._check(result.error_code, None)
        return bytes(result.records or b"")
