# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read open transactions from the leaders of partitions, and their names from the coordinators."""

from __future__ import annotations

from collections.abc import Collection, Iterable
from typing import NamedTuple

from .groups import GroupsNode
from .moves import Name
from .topics import group_by_topic, walk_partitions


class Writer(NamedTuple):
    """The producer of a partition's oldest open transaction, with its first offset and the time (ms) of its last message."""

    producer_id: int
    offset: int
    last_ms: int


class Coordinated(NamedTuple):
    """What the coordinator knows of a producer. `partitions` are those of its current transaction."""

    name: str
    started_ms: int
    timeout_ms: int
    partitions: frozenset[Name]


class TransactionsNode(GroupsNode):
    """A connection to one broker, which also answers for the transactions that it coordinates."""

    def find_writers(self, partitions: Iterable[Name]) -> dict[Name, Writer]:
        """Return the writer of each of these partitions that has an open transaction."""
        from kafka.protocol.admin import DescribeProducersRequest

        topics = group_by_topic(partitions)
        if not topics:
            return {}
        found = {}
        for topic, partition in walk_partitions(self._ask(DescribeProducersRequest(topics=topics)).topics):
            writers = [
                Writer(producer.producer_id, producer.current_txn_start_offset, producer.last_timestamp)
                for producer in partition.active_producers
                if producer.current_txn_start_offset >= 0
            ]
            if writers:
                found[topic.name, partition.partition_index] = min(writers, key=lambda writer: writer.offset)
        return found

    def describe_transactions(self, producer_ids: Collection[int]) -> dict[int, Coordinated]:
        """Return those of some producers that this broker coordinates, by their id."""
        from kafka.protocol.admin import DescribeTransactionsRequest, ListTransactionsRequest

        answer = self._ask(ListTransactionsRequest(producer_id_filters=sorted(producer_ids), max_version=0))
        self._check(answer.error_code, None)
        names = [item.transactional_id for item in answer.transaction_states]
        if not names:
            return {}
        return {
            item.producer_id: Coordinated(
                item.transactional_id,
                item.transaction_start_time_ms,
                item.transaction_timeout_ms,
                frozenset((topic.topic, number) for topic, number in walk_partitions(item.topics)),
            )
            for item in self._ask(DescribeTransactionsRequest(transactional_ids=names)).transaction_states
            if not item.error_code
        }
