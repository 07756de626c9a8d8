# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""One partition on one side of a mirror, and the search for messages in it. Methods raise AdminError."""

from __future__ import annotations

import hashlib
import math
from collections.abc import Collection, Iterator, Mapping
from itertools import islice
from typing import NamedTuple, Optional

from .._admin.batches import Batch
from .._admin.mirror_node import Setting
from .._admin.moves import Name
from .._admin.node import AdminError
from .mirror_client import ClusterClient

# A search gives up after so many other messages in a row.
FAR = 20_000
TIMESTAMP_TYPE, FUTURE_LIMIT = "message.timestamp.type", "message.timestamp.after.max.ms"
# The configs that a Log needs.
KEYS = (
    *("cleanup.policy", "retention.ms", "retention.bytes", "delete.retention.ms", "max.message.bytes"),
    *(TIMESTAMP_TYPE, FUTURE_LIMIT),
)


class Message(NamedTuple):
    """A committed message. The digest covers its key, value and headers. The time (ms) is -1 if it cannot be compared."""

    offset: int
    time: int
    digest: str
    key: Optional[bytes] = None
    size: int = 0
    is_tombstone: bool = False
    is_transactional: bool = False

    def matches(self, digest: str, time: int) -> bool:
        """Return whether it may be the original or the copy of another message."""
        return self.digest == digest and (self.time == time or min(self.time, time) < 0)


class Bounds(NamedTuple):
    """A partition's first offset, its last stable offset, and its end including open transactions."""

    start: int = 0
    end: int = 0
    latest: int = 0


class Log:
    """The messages from `start` up to `end`. It keeps the batches of its last fetch."""

    def __init__(self, client: ClusterClient, name: Name, bounds: Bounds, configs: Mapping[str, Setting]) -> None:
        """Read nothing yet."""
        self._client, self._name, self._configs = client, name, configs
        self.start, self.end, self.topic_id = bounds.start, bounds.end, client.topic_ids.get(name[0], "")
        self.is_compacted = "compact" in configs.get("cleanup.policy", Setting("")).value
        # Such a target replaces the times of the source.
        self._is_timeless = client.is_target and configs.get(TIMESTAMP_TYPE, Setting("")).value == "LogAppendTime"
        self.keep(0, [])

    def get_limit(self, key: str) -> float:
        """Return a numeric config, or infinity if it sets no limit."""
        value = int(self._configs.get(key, Setting("-1")).value)
        return value if value >= 0 else math.inf

    def keep(self, offset: int, batches: list[Batch]) -> None:
        """Take the answer to a fetch at an offset."""
        self._kept, self._batches = range(offset, batches[-1].end if batches else offset), batches
        self._decoded: dict[int, list[Message]] = {}

    def read(self, first: int, end: float = math.inf) -> Iterator[Message]:
        """Yield the messages from an offset on."""
        offset, end = max(first, self.start), min(end, self.end)
        while offset < end:
            if offset not in self._kept:
                self.keep(offset, self._client.fetch(self._name, offset, is_bulk=offset == self._kept.stop))
            batches, following = self._batches, self._kept.stop
            for batch in batches:
                if batch.has_data and offset < batch.end and batch.offset < end:
                    yield from (message for message in self._decode(batch) if offset <= message.offset < end)
            offset = following

    def take(self, count: int, first: int, end: float = math.inf) -> list[Message]:
        """Return the first of those messages."""
        return list(islice(self.read(first, end), count))

    def find_time(self, time: int) -> int:
        """Return an offset before which all messages are older than a time."""
        if time < 0 or self._is_timeless or self.start == self.end:
            return self.start
        offset = self._client.find_by_time({self._name: time})[self._name]
        return offset if offset >= 0 else self.end

    def scan(self, wanted: Collection[Message], first: int, patience: float) -> dict[Message, int]:
        """Return the offsets of those messages of the other side that follow an offset. Among equal ones, the earliest counts."""
        waiting: dict[str, list[Message]] = {}
        for message in wanted:
            waiting.setdefault(message.digest, []).append(message)
        found, misses = dict[Message, int](), 0
        for own in self.read(first):
            misses += 1
            for other in waiting.get(own.digest, ()):
                if own.matches(other.digest, other.time):
                    waiting[own.digest].remove(other)
                    found[other], misses = own.offset, 0
                    break
            if len(found) == len(wanted) or misses >= (min(patience, FAR) if found else patience):
                break
        return found

    def find(self, wanted: Collection[Message], floor: int, guess: int, is_patient: bool = False) -> dict[Message, int]:
        """Return the same, but skip older messages. One message from a wrong clock defeats that, so look near a `guess` too."""
        if not wanted:
            return {}
        first = max(floor, self.find_time(min(message.time for message in wanted)))
        near = self.scan(wanted, guess - FAR, 2 * FAR) if guess - FAR > first else {}
        if len(near) == len(wanted):
            return near
        return max(self.scan(wanted, first, math.inf if is_patient else FAR), near, key=len)

    def _decode(self, batch: Batch) -> list[Message]:
        if batch.offset not in self._decoded:
            messages = []
            try:
                for record in batch.read_records():
                    content = repr((record.key, record.value, record.headers)).encode()
                    digest = hashlib.sha256(content).hexdigest()[:16]
                    time = -1 if self._is_timeless else record.timestamp
                    traits = record.size_in_bytes, record.value is None, batch.is_transactional
                    messages.append(Message(record.offset, time, digest, record.key, *traits))
            except ValueError as error:
                raise AdminError(f"offset {batch.offset} of {self._name[0]} cannot be read: {error}") from error
            self._decoded[batch.offset] = messages
        return self._decoded[batch.offset]
