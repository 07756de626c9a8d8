# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The source or the target of a mirror, as its own login sees it. Runs on the workers' hosts."""

from __future__ import annotations

import math
import sys
import time
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import suppress
from typing import Optional

from .._admin.batches import Batch
from .._admin.groups import EARLIEST
from .._admin.mirror_node import FETCH_BYTES, Fetched, Group, MirrorNode, Setting
from .._admin.moves import Name
from .._admin.node import LIBRARY, AdminError
from .._admin.resources import NewTopic, split_batches
from .._admin.topics import BATCH, BROKER, LATEST, TOPIC, Metadata
from .._base.endpoint import Endpoint
from .._base.text import shorten_names
from .._base.waiting import Wait
from .logins import read_login
from .mirror_config import COPIED_CONFIGS, SOURCE, TARGET, RunningMirror

SILENT_SECONDS, COMMIT_SECONDS, PEEK_BYTES, BULK_BYTES = 15, 30, 32768, 1 << 20


class ClusterClient:
    """A cluster with the topics and leaders that it had when it was opened. Methods answer completely, or raise AdminError."""

    def __init__(self, config: Mapping[str, str], prefix: str = "", seconds: float = math.inf) -> None:
        """Connect like the Java client whose keys have a prefix. No request begins after `seconds`."""
        if LIBRARY not in sys.path:
            sys.path.insert(0, LIBRARY)
        try:
            servers, self._login = read_login(config, prefix)
        except OSError as error:
            raise AdminError(f"this worker does not have the login: {error}") from error
        self._deadline, self._silence = time.monotonic() + seconds, min(SILENT_SECONDS, seconds / 3)
        self._nodes: dict[Endpoint, MirrorNode] = {}
        self._failures: dict[Endpoint, str] = {}
        self._bootstrap, metadata = self._read_metadata(servers)
        self._brokers = metadata.endpoints
        self._leaders = {(item.topic, item.number): item.leader for item in metadata.partitions}
        self.cluster_id, self.topic_ids, self.is_target = (
            metadata.cluster_id,
            dict(metadata.topic_ids),
            prefix == TARGET,
        )
        # The number of partitions, by topic.
        self.topics = {topic: number + 1 for topic, number in sorted(self._leaders)}

    @classmethod
    def open_source(cls, running: RunningMirror, seconds: float = math.inf) -> ClusterClient:
        """Connect to a mirror's source."""
        return cls(running.config, SOURCE, seconds)

    @classmethod
    def open_target(cls, running: RunningMirror, seconds: float = math.inf) -> ClusterClient:
        """Connect to a mirror's target."""
        return cls(running.config, TARGET, seconds)

    def __enter__(self) -> ClusterClient:
        """Return the client itself."""
        return self

    def __exit__(self, *_problem: object) -> None:
        """Close all connections."""
        for node in self._nodes.values():
            node.close()

    def list_partitions(self, topics: Iterable[str]) -> list[Name]:
        """Return the partitions of those topics that exist."""
        partitions = []
        for topic in topics:
            partitions += [(topic, number) for number in range(self.topics.get(topic, 0))]
        return partitions

    def find_hidden(self, topics: Iterable[str]) -> list[str]:
        """Return the topics that the login may not see. A prefix, such as `orders-*`, counts only if no visible topic has it."""
        missing = {}
        for pattern in set(topics) - {"*", *self.topics}:
            if not pattern.endswith("*") or not any(topic.startswith(pattern[:-1]) for topic in self.topics):
                missing[pattern.removesuffix("*")] = pattern
        return [missing[name] for name in self._connect(self._bootstrap).find_hidden(missing)] if missing else []

    def read_configs(
        self, topics: Iterable[str], keys: Iterable[str] = COPIED_CONFIGS
    ) -> dict[str, dict[str, Setting]]:
        """Return some effective configs of topics."""
        return self._connect(self._bootstrap).read_settings(TOPIC, topics, keys)

    def read_broker_configs(self, keys: Iterable[str]) -> dict[str, Setting]:
        """Return some properties of the first broker."""
        first = min(self._brokers, default=-1)
        return self._find_broker(first, "the cluster").read_settings(BROKER, [str(first)], keys)[str(first)]

    def create_topics(self, topics: Iterable[NewTopic]) -> None:
        """Create topics, unless a running mirror has been quicker."""
        refused = self._connect(self._bootstrap).create(topics)
        if errors := [f"{name}: {error}" for name, error in refused.items() if "already exists" not in error]:
            raise AdminError(shorten_names(errors, 3))

    def read_earliest(self, partitions: Iterable[Name]) -> dict[Name, int]:
        """Return the first offsets."""
        return self.read_offsets(partitions, EARLIEST)

    def read_latest(self, partitions: Iterable[Name]) -> dict[Name, int]:
        """Return the offsets after the last messages."""
        return self.read_offsets(partitions, LATEST)

    def read_stable(self, partitions: Iterable[Name]) -> dict[Name, int]:
        """Return the same, or the start of the oldest open transaction."""
        return self.read_offsets(partitions, LATEST, committed=True)

    def read_offsets(self, partitions: Iterable[Name], moment: int, committed: bool = False) -> dict[Name, int]:
        """Return the first offsets at or after a time (ms); -1 where all messages are older."""
        return self.find_by_time(dict.fromkeys(partitions, moment), committed)

    def find_by_time(
        self, moments: Mapping[Name, int], committed: bool = False, errors: Optional[dict[Name, str]] = None
    ) -> dict[Name, int]:
        """Return the same with a time for each partition. With `errors`, partitions without an answer go there."""
        offsets: dict[Name, int] = {}
        for led in self._split_by_leader(moments):
            try:
                node = self._find_leader(led)
                offsets |= node.find_offsets({name: moments[name] for name in led}, committed)
                if missing := [name for name in led if name not in offsets]:
                    raise AdminError(f"{node.endpoint} did not report the offsets of {name_partitions(missing)}")
            except AdminError as error:
                if errors is None:
                    raise
                errors |= {name: str(error) for name in led if name not in offsets}
        return offsets

    def read_groups(self, matches: Callable[[str], bool]) -> dict[str, Group]:
        """Return the consumer groups whose names match."""
        groups = {}
        for endpoint in self._brokers.values():
            for name, state in self._connect(endpoint).list_consumers().items():
                if matches(name):
                    groups[name] = self._connect(endpoint).read_group(name, state)
        return groups

    def list_groups(self, *kinds: str) -> list[str]:
        """Return the groups of some protocol types."""
        names: list[str] = []
        for endpoint in self._brokers.values():
            names += self._connect(endpoint).list_consumers(kinds)
        return sorted(names)

    def find_coordinator(self, group: str) -> MirrorNode:
        """Return the broker that keeps the offsets of a group."""
        return self._find_broker(self._connect(self._bootstrap).find_coordinator(group), f"group {group}")

    def commit(self, group: str, offsets: Mapping[Name, int], metadata: Mapping[Name, str]) -> None:
        """Commit offsets for a group without members. This retries, because a cluster's first group has to wait for its coordinator."""
        for _attempt in Wait(COMMIT_SECONDS):
            try:
                return self.find_coordinator(group).commit(group, offsets, metadata)
            except AdminError as error:
                failure = error
        raise failure

    def append(self, name: Name, key: Optional[bytes], value: bytes) -> None:
        """Write one message."""
        self._find_leader([name]).append(name, key, value)

    def fetch(self, name: Name, offset: int, is_bulk: bool = False) -> list[Batch]:
        """Return at least one batch, from the one that has an offset on."""
        if batches := self._fetch_next({name: offset}, BULK_BYTES if is_bulk else PEEK_BYTES)[name].batches:
            return batches
        raise AdminError(f"{name_partitions([name])} has become shorter")

    def peek(self, offsets: Mapping[Name, int]) -> dict[Name, list[Batch]]:
        """Return the batches at some offsets, as far as one request to each broker brings them."""
        found: dict[Name, list[Batch]] = {}
        for led in self._split_by_leader(offsets):
            with suppress(AdminError):
                fetched = self._find_leader(led).fetch_committed({name: offsets[name] for name in led}, PEEK_BYTES)
                found |= {name: answer.batches for name, answer in fetched.items()}
        return found

    def find_data(self, offsets: Mapping[Name, int]) -> dict[Name, Batch]:
        """Return the first committed data at or after offsets that are within the logs; leave out the partitions that have none."""
        pending, found = dict(offsets), {}
        while pending:
            for name, fetched in self._fetch_next(pending, PEEK_BYTES).items():
                if batch := next((item for item in fetched.batches if item.has_data), None):
                    found[name] = batch._replace(offset=max(batch.offset, offsets[name]))
                    pending.pop(name, None)
        return found

    def read_records(self, topic: str) -> Iterator[tuple[bytes, Optional[bytes]]]:
        """Yield the keys and values in one of Connect's topics."""
        pending = self.read_earliest(self.list_partitions([topic]))
        while pending:
            for fetched in self._fetch_next(pending, FETCH_BYTES).values():
                try:
                    for batch in fetched.batches:
                        yield from ((item.key, item.value) for item in batch.read_records() if batch.has_data)
                except ValueError as error:
                    raise AdminError(f"{topic} cannot be parsed: {error}") from error

    def check_time(self) -> None:
        """Raise AdminError once the time is up."""
        if time.monotonic() >= self._deadline:
            raise AdminError("the time was up before all requests were answered")

    def _fetch_next(self, pending: dict[Name, int], size: int) -> dict[Name, Fetched]:
        """Fetch once, advance the pending offsets, and remove those that have reached the end."""
        before, answers = dict(pending), dict[Name, Fetched]()
        for led in self._split_by_leader(pending):
            answers |= self._find_leader(led).fetch_committed({name: pending[name] for name in led}, size)
        for name, fetched in answers.items():
            pending[name] = fetched.batches[-1].end if fetched.batches else pending[name]
            if pending[name] >= fetched.stable >= 0:
                del pending[name]
        if pending == before:
            raise AdminError(f"the brokers sent no data for {name_partitions(pending)}; a quota may hold it back")
        return answers

    def _split_by_leader(self, partitions: Iterable[Name]) -> Iterator[list[Name]]:
        led: dict[int, list[Name]] = {}
        for name in partitions:
            led.setdefault(self._leaders.get(name, -1), []).append(name)
        for names in led.values():
            yield from map(list, split_batches(names, BATCH))

    def _find_leader(self, partitions: list[Name]) -> MirrorNode:
        return self._find_broker(self._leaders.get(partitions[0], -1), name_partitions(partitions))

    def _find_broker(self, node_id: int, subject: str) -> MirrorNode:
        if node_id not in self._brokers:
            raise AdminError(f"no broker serves {subject}")
        return self._connect(self._brokers[node_id])

    def _connect(self, endpoint: Endpoint) -> MirrorNode:
        self.check_time()
        if endpoint in self._failures:
            raise AdminError(self._failures[endpoint])
        if endpoint not in self._nodes:
            try:
                self._nodes[endpoint] = MirrorNode(endpoint, self._login, self._silence)
            except AdminError as error:
                # A silent broker is waited for only once.
                self._failures[endpoint] = str(error)
                raise
        return self._nodes[endpoint]

    def _read_metadata(self, servers: Iterable[Endpoint]) -> tuple[Endpoint, Metadata]:
        failures = []
        for endpoint in servers:
            try:
                return endpoint, self._connect(endpoint).known_metadata()
            except AdminError as error:
                failures.append(str(error))
        raise AdminError(shorten_names(failures, 3))


def name_partitions(partitions: Iterable[Name]) -> str:
    """Return the first partitions as text."""
    return shorten_names(f"{topic}-{number}" for topic, number in partitions)
