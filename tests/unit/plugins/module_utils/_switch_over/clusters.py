"""Two clusters in memory. They take the place of MirrorNode, and answer fetches with real batches."""

from __future__ import annotations

import struct
from dataclasses import dataclass, field
from functools import cached_property
from itertools import count

from kafka.record.default_records import DefaultRecordBatchBuilder

from ansible_collections.kraftops.kafka.plugins.module_utils._admin import topics
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.batches import CONTROL, read_batches
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.mirror_node import Fetched, Group, Setting
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import AdminError, Registration
from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint

DEFAULTS = {
    "cleanup.policy": "delete",
    "retention.ms": "-1",
    "retention.bytes": "-1",
    "delete.retention.ms": "86400000",
    "max.message.bytes": "1000",
}
IDS = count(1)
FETCHED_BATCHES = 4


@dataclass(frozen=True, eq=False)
class Message:
    """A copy is the same object as its original, so a test can tell messages apart that Kafka cannot."""

    key: bytes | None
    value: bytes | None
    time: int


@dataclass
class Batch:
    offset: int
    end: int
    messages: dict[int, Message]
    kind: str = "plain"  # or committed, aborted, open, marker

    @cached_property
    def data(self):
        builder = DefaultRecordBatchBuilder(2, 0, self.kind != "plain", self.offset, 0, 0, 1 << 30)
        for offset, message in self.messages.items():
            builder.append(offset - self.offset, message.time, message.key, message.value, [])
        data = builder.build()
        struct.pack_into(">q", data, 0, self.offset)
        struct.pack_into(">i", data, 23, self.end - self.offset - 1)
        data[22] |= CONTROL * (self.kind == "marker")
        return bytes(data)


@dataclass
class Log:
    batches: list[Batch] = field(default_factory=list)
    start: int = 0
    end: int = 0
    has_leader: bool = True

    @property
    def stable(self):
        return max(self.start, next((batch.offset for batch in self.batches if batch.kind == "open"), self.end))

    def append(self, messages, kind="plain"):
        self.batches.append(Batch(self.end, self.end + len(messages), dict(enumerate(messages, self.end)), kind))
        self.end += len(messages)
        if kind in ("committed", "aborted"):
            self.append([Message(b"", b"", messages[-1].time)], "marker")

    def read(self, first=0):
        """Return the committed messages by offset."""
        found, offsets = {}, range(max(first, self.start), self.stable)
        for batch in self.batches:
            if batch.kind in ("plain", "committed") and batch.end > first:
                found |= {offset: message for offset, message in batch.messages.items() if offset in offsets}
        return found

    def trim(self, offset):
        self.start = max(self.start, min(offset, self.stable))
        self.batches = [batch for batch in self.batches if batch.end > self.start]

    def truncate(self, count):
        """Lose the last batches, as in a power failure."""
        self.batches = self.batches[:-count]
        self.end = self.batches[-1].end if self.batches else self.start

    def compact(self):
        """Clean all but the last batch."""
        newest = {message.key: offset for offset, message in self.read().items()}
        for index, old in enumerate(self.batches[:-1]):
            if old.kind in ("plain", "committed"):
                kept = {at: message for at, message in old.messages.items() if newest.get(message.key, at) <= at}
                self.batches[index] = Batch(old.offset, old.end, kept, old.kind)
        self.batches = [batch for batch in self.batches if batch.messages]


@dataclass
class Topic:
    logs: list[Log]
    configs: dict[str, str]
    topic_id: int = field(default_factory=lambda: next(IDS))


class Cluster:
    """One broker. `on_write` is called before each change that a client asks for."""

    def __init__(self, name, on_write):
        self.name, self.endpoint, self.on_write = name, Endpoint(f"{name}-1", 9092), on_write
        self.topics, self.groups, self.share_groups, self.hidden = {}, {}, [], set()
        self.is_dead, self.has_ids, self.may_create, self.requests = False, True, True, 0

    def add(self, topic, partitions=1, configs=()):
        self.topics[topic] = Topic([Log() for _number in range(partitions)], DEFAULTS | dict(configs))

    def delete(self, topic):
        del self.topics[topic]
        for name, group in list(self.groups.items()):
            self.groups[name] = group._replace(offsets={at: to for at, to in group.offsets.items() if at[0] != topic})
            if not self.groups[name].offsets:
                del self.groups[name]

    def find(self, name):
        logs = self.topics[name[0]].logs if name[0] in self.topics else []
        return logs[name[1]] if name[1] < len(logs) else None

    def move(self, group, offsets, metadata=()):
        old = self.groups.get(group, Group("Empty", {}))
        self.groups[group] = Group(old.state, old.offsets | offsets, dict(metadata))

    def connect(self):
        if self.is_dead:
            raise AdminError(f"{self.endpoint} did not answer")
        return self

    def close(self):
        pass

    def known_metadata(self):
        partitions, visible = [], self.topics.keys() - self.hidden
        for name in visible:
            for number, log in enumerate(self.topics[name].logs):
                partitions.append(topics.Partition(name, number, 1 if log.has_leader else -1, (1,), (1,)))
        ids = tuple((name, str(self.topics[name].topic_id) * self.has_ids) for name in visible)
        return topics.Metadata(self.name, {1: Registration(1, self.endpoint, None)}, partitions, topic_ids=ids)

    def find_hidden(self, names):
        return sorted(self.hidden.intersection(names))

    def read_settings(self, kind, names, keys):
        if kind == topics.BROKER:
            return {"1": {"log.cleanup.policy": Setting("delete"), "log.retention.ms": Setting("-1")}}
        configs = {name: self.topics[name].configs for name in names}
        return {name: {key: Setting(own[key]) for key in keys if key in own} for name, own in configs.items()}

    def create(self, wanted):
        if not self.may_create:
            return {topic.name: "Authorization failed" for topic in wanted}
        for topic in wanted:
            self.on_write()
            self.add(topic.name, topic.partitions, topic.configs)
        return {}

    def find_offsets(self, times, committed):
        self.requests += 1
        found = {}
        for name, time in times.items():
            if log := self.find(name):
                later = [at for batch in log.batches for at, it in batch.messages.items() if it.time >= time]
                first = min((offset for offset in later if offset >= log.start), default=-1)
                found[name] = {-2: log.start, -1: log.stable if committed else log.end}.get(time, first)
        return found

    def fetch_committed(self, offsets, _size):
        self.requests += 1
        found = {}
        for name, offset in offsets.items():
            log = self.find(name)
            if not log.start <= offset <= log.end:
                raise AdminError(f"OffsetOutOfRange for {name}")
            batches = [batch for batch in log.batches if offset < batch.end <= log.stable][:FETCHED_BATCHES]
            aborted = [(batch.offset, batch.offset) for batch in batches if batch.kind == "aborted"]
            found[name] = Fetched(log.stable, list(read_batches(b"".join(batch.data for batch in batches), aborted)))
        return found

    def append(self, name, key, value):
        self.on_write()
        self.find(name).append([Message(key, value, 0)])

    def list_consumers(self, kinds=("consumer",)):
        names = self.share_groups if "share" in kinds else self.groups if "consumer" in kinds else ()
        return dict.fromkeys(names, "")

    def read_group(self, group, _state):
        return self.groups[group]

    def find_coordinator(self, _group):
        return 1

    def commit(self, group, offsets, metadata):
        self.on_write()
        assert self.groups.get(group, Group("Empty", {})).state == "Empty"
        self.move(group, dict(offsets), metadata)
