# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Create, extend and delete topics, and read and change configs of many topics or of a broker in few requests."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from typing import Any, NamedTuple, Optional, TypeVar

from .topics import BATCH, BrokerNode

SET, DELETE = 0, 1
# The controller rejects a request that needs more than 10,000 records: one for each topic, partition and config.
RECORDS_AT_ONCE = 2000
# What a topic counts for if num.partitions decides. Requests stay within the limit up to a default of 200 partitions.
ASSUMED_PARTITIONS = 40

Item = TypeVar("Item")
# {key: value}; no value removes the key
Changes = Mapping[str, Optional[str]]


class NewTopic(NamedTuple):
    """A topic to create; -1 means the cluster's default."""

    name: str
    partitions: int = -1
    factor: int = -1
    configs: Mapping[str, str] = {}
    replicas: Sequence[Sequence[int]] = ()
    """The brokers of each partition, in place of both numbers."""


class ResourcesNode(BrokerNode):
    """A connection to one broker that changes topics and configs."""

    def alter(self, kind: int, changes: Mapping[str, Changes], validate_only: bool = False) -> dict[str, str]:
        """Set and remove configs of topics, or of the connected broker; return the rejected changes by name."""
        from kafka.protocol.admin import IncrementalAlterConfigsRequest

        refused = {}
        names = sorted(name for name, wanted in changes.items() if wanted)
        for batch in _split_by_records(names, lambda name: 1 + len(changes[name])):
            resources = [
                (kind, name, [(key, DELETE if value is None else SET, value) for key, value in changes[name].items()])
                for name in batch
            ]
            answer = self._ask(IncrementalAlterConfigsRequest(resources=resources, validate_only=validate_only))
            refused.update(
                {response.resource_name: _said(response) for response in answer.responses if response.error_code}
            )
        return refused

    def create(self, topics: Iterable[NewTopic], validate_only: bool = False) -> dict[str, str]:
        """Create topics, which Kafka spreads over the racks; return the rejected ones by name."""
        from kafka.protocol.admin import CreateTopicsRequest

        refused = {}
        for batch in _split_by_records(topics, _count_records):
            wanted: list[Any] = [
                (topic.name, topic.partitions, topic.factor, [*enumerate(topic.replicas)], [*topic.configs.items()])
                for topic in batch
            ]
            request = CreateTopicsRequest(topics=wanted, timeout_ms=self.timeout_ms, validate_only=validate_only)
            refused.update({topic.name: _said(topic) for topic in self._ask(request).topics if topic.error_code})
        return refused

    def grow(
        self,
        counts: Mapping[str, int],
        validate_only: bool = False,
        replicas: Optional[Mapping[str, Sequence[Sequence[int]]]] = None,
    ) -> dict[str, str]:
        """Add partitions to topics, on the brokers that Kafka or `replicas` chooses; return the rejected changes by name."""
        from kafka.protocol.admin import CreatePartitionsRequest

        refused, chosen = {}, {name: [(list(ids),) for ids in new] for name, new in (replicas or {}).items()}
        for batch in _split_by_records(sorted(counts), lambda name: counts[name]):
            wanted: list[Any] = [(name, counts[name], chosen.get(name)) for name in batch]
            request = CreatePartitionsRequest(topics=wanted, timeout_ms=self.timeout_ms, validate_only=validate_only)
            refused.update({result.name: _said(result) for result in self._ask(request).results if result.error_code})
        return refused

    def delete(self, topics: Iterable[str]) -> dict[str, str]:
        """Delete topics with all their data; return the rejected ones by name."""
        from kafka.protocol.admin import DeleteTopicsRequest

        refused = {}
        for batch in split_batches(sorted(topics), BATCH):
            request = DeleteTopicsRequest(timeout_ms=self.timeout_ms)
            request.topic_names = batch
            request.topics = [DeleteTopicsRequest.DeleteTopicState(name=name) for name in batch]
            refused.update(
                {response.name: _said(response) for response in self._ask(request).responses if response.error_code}
            )
        return refused


def _said(answer: Any) -> str:
    """Return why the server rejected a request."""
    from kafka.errors import for_code

    return str(answer.error_message or for_code(answer.error_code).__name__)


def split_batches(items: list[Item], most: int) -> Iterator[list[Item]]:
    """Yield batches of at most `most` items."""
    for start in range(0, len(items), most):
        yield items[start : start + most]


def _count_records(topic: NewTopic) -> int:
    partitions = max(topic.partitions, len(topic.replicas)) or ASSUMED_PARTITIONS
    return 1 + partitions + len(topic.configs)


def _split_by_records(items: Iterable[Item], count: Callable[[Item], int]) -> Iterator[list[Item]]:
    batch: list[Item] = []
    records = 0
    for item in items:
        if batch and records + count(item) > RECORDS_AT_ONCE:
            yield batch
            batch, records = [], 0
        batch.append(item)
        records += count(item)
    if batch:
        yield batch
