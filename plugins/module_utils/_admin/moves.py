# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Move replicas: their location and size, reassignments (KIP-455), directories (KIP-113), throttles."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import NamedTuple, Optional

from .._base.endpoint import Endpoint
from .node import ask_all
from .resources import ResourcesNode
from .topics import BROKER, Metadata, group_by_topic, walk_partitions

Name = tuple[str, int]
# DescribeConfigsResponse.ConfigSource: set dynamically on one broker.
ON_BROKER = 2
LEADER_RATE, FOLLOWER_RATE = "leader.replication.throttled.rate", "follower.replication.throttled.rate"
DISK_RATE = "replica.alter.log.dirs.io.max.bytes.per.second"
RATES = (LEADER_RATE, FOLLOWER_RATE, DISK_RATE)
LEADER_REPLICAS, FOLLOWER_REPLICAS = "leader.replication.throttled.replicas", "follower.replication.throttled.replicas"
THROTTLED = (LEADER_REPLICAS, FOLLOWER_REPLICAS)
# A broker remembers the directory for a replica that it does not have yet, and returns this error.
REPLICA_NOT_AVAILABLE = 9


class Stored(NamedTuple):
    """A directory of the connected broker, with the size of every replica in it."""

    path: str
    total: int
    usable: int
    replicas: dict[Name, int]
    coming: dict[Name, int]
    """Replicas that are moving here from another directory of the same broker."""


class MovesNode(ResourcesNode):
    """A connection to one broker that moves replicas."""

    def stored(self, wanted: Optional[Iterable[Name]] = None) -> list[Stored]:
        """Return the replicas on the disks of the connected broker, all or only some partitions."""
        from kafka.protocol.admin import DescribeLogDirsRequest

        topics = None if wanted is None else group_by_topic(wanted)
        answer = self._ask(DescribeLogDirsRequest(topics=topics))
        self._check(answer.error_code or 0, None)
        found = []
        for result in answer.results:
            here: tuple[dict[Name, int], dict[Name, int]] = ({}, {})
            for topic, item in walk_partitions(result.topics):
                here[bool(item.is_future_key)][topic.name, item.partition_index] = item.partition_size
            if not result.error_code:
                found.append(Stored(result.log_dir, result.total_bytes, result.usable_bytes, *here))
        return found

    def reassign(self, wanted: Mapping[Name, Optional[Iterable[int]]]) -> dict[Name, str]:
        """Move partitions, or cancel the move of those without replicas; return the rejected ones."""
        from kafka.errors import for_code
        from kafka.protocol.admin import AlterPartitionReassignmentsRequest

        topics = group_by_topic(
            (topic, (number, None if replicas is None else list(replicas)))
            for (topic, number), replicas in sorted(wanted.items(), key=lambda item: item[0])
        )
        answer = self._ask(AlterPartitionReassignmentsRequest(timeout_ms=self.timeout_ms, topics=topics))
        self._check(answer.error_code, answer.error_message)
        return {
            (topic.name, item.partition_index): item.error_message or for_code(item.error_code).__name__
            for topic, item in walk_partitions(answer.responses)
            if item.error_code
        }

    def choose_directories(self, wanted: Mapping[str, Iterable[Name]]) -> dict[Name, str]:
        """Assign existing and future replicas of the connected broker to its directories; return the rejected ones."""
        from kafka.errors import for_code
        from kafka.protocol.admin import AlterReplicaLogDirsRequest

        directories = [(path, group_by_topic(names)) for path, names in sorted(wanted.items())]
        answer = self._ask(AlterReplicaLogDirsRequest(dirs=directories))
        return {
            (topic.topic_name, item.partition_index): for_code(item.error_code).__name__
            for topic, item in walk_partitions(answer.results)
            if item.error_code not in (0, REPLICA_NOT_AVAILABLE)
        }

    def rates(self, node_id: int) -> dict[str, str]:
        """Return the throttles of replica moves on the connected broker."""
        from kafka.protocol.admin import DescribeConfigsRequest

        answer = self._ask(DescribeConfigsRequest(resources=[(BROKER, str(node_id), list(RATES))]))
        result = answer.results[0]
        self._check(result.error_code, result.error_message)
        return {item.name: item.value for item in result.configs if item.config_source == ON_BROKER and item.value}


def find_throttles(node: MovesNode, metadata: Metadata) -> tuple[frozenset[str], dict[int, dict[str, str]]]:
    """Return the topics with throttled replicas, and the rates on brokers; skip brokers that do not answer."""
    configs = node.topic_configs({partition.topic for partition in metadata.partitions}, list(THROTTLED))
    topics = {name for name, keys in configs.items() if any(config.own and config.value for config in keys.values())}
    rates, _silent = ask_all(metadata.endpoints, own_rates)
    return frozenset(topics), {broker: found for broker, found in rates.items() if found}


def own_rates(node_id: int, endpoint: Endpoint) -> dict[str, str]:
    """Return the throttles of replica moves on a broker."""
    with MovesNode(endpoint) as own:
        return own.rates(node_id)


def collect_sizes(directories: Iterable[Stored]) -> dict[Name, int]:
    """Return the size of each replica in the directories of one broker."""
    sizes: dict[Name, int] = {}
    for directory in directories:
        sizes.update(directory.replicas)
    return sizes
