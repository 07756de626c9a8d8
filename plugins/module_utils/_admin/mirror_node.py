# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The requests about both ends of a mirror, in versions that brokers have from Kafka 2.1 on, also with ZooKeeper."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import NamedTuple, Optional

from .batches import Batch, read_batches
from .client import request_append
from .client_node import ClientNode
from .moves import Name
from .resources import split_batches
from .topics import BATCH, UNKNOWN_TOPIC

# DescribeConfigsResponse.ConfigSource
STATIC_BROKER_CONFIG = 4
READ_COMMITTED, FETCH_BYTES = 1, 4 << 20


class Setting(NamedTuple):
    """An effective value, and whether it comes from the broker's server.properties."""

    value: str
    is_static: bool = False


class Group(NamedTuple):
    """A consumer group: its state, such as Empty or Stable, and its committed offsets with the `metadata` that some have."""

    state: str
    offsets: dict[Name, int]
    metadata: Mapping[Name, str] = {}

    @property
    def is_active(self) -> bool:
        """Whether it has members."""
        return self.state not in ("Empty", "Dead")


class Fetched(NamedTuple):
    """The answer for one partition, with its last stable offset."""

    stable: int
    batches: list[Batch]


class MirrorNode(ClientNode):
    """One broker. These methods raise AdminError instead of leaving out a part of the answer."""

    HANDSHAKE_VERSIONS = 0, 2

    def find_hidden(self, topics: Iterable[str]) -> list[str]:
        """Return the topics of which the broker does not say that they do not exist. Without an ACL, it never says so."""
        from kafka.protocol.metadata import MetadataRequest as Request

        wanted = [Request.MetadataRequestTopic(name=topic) for topic in sorted(topics)]
        answer = self._ask(Request(topics=wanted, allow_auto_topic_creation=False, max_version=9))
        return [topic.name for topic in answer.topics if topic.error_code != UNKNOWN_TOPIC]

    def read_settings(self, kind: int, names: Iterable[str], keys: Iterable[str]) -> dict[str, dict[str, Setting]]:
        """Return those of some configs that have a value, for topics or for the connected broker."""
        from kafka.protocol.admin import DescribeConfigsRequest

        found, keys = {}, list(keys)
        for batch in split_batches(sorted(names), BATCH):
            for result in self._ask(DescribeConfigsRequest(resources=[(kind, name, keys) for name in batch])).results:
                self._check_part(result.error_code, f"the configs of {result.resource_name}")
                found[result.resource_name] = {
                    item.name: Setting(item.value, item.config_source == STATIC_BROKER_CONFIG)
                    for item in result.configs
                    if item.value is not None
                }
        return found

    def list_consumers(self, kinds: tuple[str, ...] = ("", "consumer")) -> dict[str, str]:
        """Return the states of the groups of some protocol types that the broker coordinates; before Kafka 2.6, they are empty."""
        from kafka.protocol.admin import ListGroupsRequest

        answer = self._ask(ListGroupsRequest())
        self._check(answer.error_code, None)
        return {item.group_id: item.group_state for item in answer.groups if item.protocol_type in kinds}

    def read_group(self, group: str, state: str) -> Group:
        """Return one of those groups."""
        from kafka.protocol.admin import DescribeGroupsRequest
        from kafka.protocol.consumer import OffsetFetchRequest

        if not state:
            [described] = self._ask(DescribeGroupsRequest(groups=[group])).groups
            self._check_part(described.error_code, f"group {group}")
            state = described.group_state
        answer, offsets, metadata = self._ask(OffsetFetchRequest(group_id=group, topics=None, max_version=7)), {}, {}
        self._check_part(answer.error_code, f"group {group}")
        for topic in answer.topics:
            for item in topic.partitions:
                self._check_part(item.error_code, f"group {group}")
                if item.committed_offset >= 0:
                    offsets[topic.name, item.partition_index] = item.committed_offset
                if item.metadata:
                    metadata[topic.name, item.partition_index] = item.metadata
        return Group(state, offsets, metadata)

    def find_coordinator(self, group: str) -> int:
        """Return the id of the broker that keeps the offsets of a group."""
        from kafka.protocol.metadata import FindCoordinatorRequest

        answer = self._ask(FindCoordinatorRequest(key=group, key_type=0, max_version=3))
        self._check_part(answer.error_code, f"group {group}")
        return int(answer.node_id)

    def commit(self, group: str, offsets: Mapping[Name, int], metadata: Mapping[Name, str]) -> None:
        """Commit offsets for a group without members."""
        from kafka.protocol.consumer import OffsetCommitRequest

        kind, topics = OffsetCommitRequest.OffsetCommitRequestTopic, dict[str, list[object]]()
        for (name, number), offset in offsets.items():
            partition = kind.OffsetCommitRequestPartition(partition_index=number, committed_offset=offset)
            partition.committed_metadata = metadata.get((name, number), "")
            topics.setdefault(name, []).append(partition)
        wanted = [kind(name=name, partitions=partitions) for name, partitions in topics.items()]
        for topic in self._ask(OffsetCommitRequest(group_id=group, topics=wanted, max_version=8)).topics:
            for item in topic.partitions:
                self._check_part(item.error_code, f"group {group}")

    def fetch_committed(self, offsets: Mapping[Name, int], size: int) -> dict[Name, Fetched]:
        """Fetch up to `size` bytes of each partition. Only the first partition with data gets a batch that is larger."""
        from kafka.protocol.consumer import FetchRequest

        kind, topics, found = FetchRequest.FetchTopic, dict[str, list[object]](), {}
        for (name, number), offset in offsets.items():
            partition = kind.FetchPartition(partition=number, fetch_offset=offset, partition_max_bytes=size)
            topics.setdefault(name, []).append(partition)
        wanted = [kind(topic=name, partitions=partitions) for name, partitions in topics.items()]
        limits = {"max_wait_ms": 0, "min_bytes": 0, "max_bytes": FETCH_BYTES}
        answer = self._ask(FetchRequest(topics=wanted, isolation_level=READ_COMMITTED, max_version=12, **limits))
        self._check(answer.error_code, None)
        for topic in answer.responses:
            for item in topic.partitions:
                self._check_part(item.error_code, f"{topic.topic}-{item.partition_index}")
                aborted = [(entry.first_offset, entry.producer_id) for entry in item.aborted_transactions or ()]
                batches = list(read_batches(bytes(item.records or b""), aborted))
                found[topic.topic, item.partition_index] = Fetched(item.last_stable_offset, batches)
        return found

    def append(self, name: Name, key: Optional[bytes], value: bytes) -> None:
        """Write one message with acks=all."""
        answer = self._ask(request_append(*name, key, value, self.timeout_ms / 1000))
        self._check_part(answer.responses[0].partition_responses[0].error_code, name[0])

    def _check_part(self, code: int, part: str) -> None:
        from kafka.errors import for_code

        self._check(code, f"{for_code(code).message} for {part}")
