# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read topics, partitions, brokers and disks from a broker."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from typing import Any, NamedTuple, Optional, TypeVar

from .._base.endpoint import Endpoint
from .node import AdminError, AdminNode, Registration


class Partition(NamedTuple):
    """One partition; the leader is -1 if there is none."""

    topic: str
    number: int
    leader: int
    replicas: tuple[int, ...]
    isr: tuple[int, ...]

    @property
    def name(self) -> str:
        """The name of its directory."""
        return f"{self.topic}-{self.number}"


# ConfigResource.Type
TOPIC, BROKER = 2, 4
# DescribeConfigsResponse.ConfigSource: set on the topic itself.
OF_TOPIC = 1
# {topic: {key: (effective value, whether it is the topic's own)}}
TopicSettings = dict[str, dict[str, tuple[str, bool]]]
MIN_ISR = "min.insync.replicas"
BATCH = 1000
ELECTION_MS = 30000
# ElectionType
PREFERRED, UNCLEAN = 0, 1
# Kafka's error codes
UNKNOWN_TOPIC, ELECTION_NOT_NEEDED = 3, 84
# ListOffsets as neither a consumer nor a follower: any replica answers, with the end of its own log (ReplicaManager.fetchOffset).
DEBUGGING_REPLICA, LATEST = -2, -1
Entry = TypeVar("Entry")


class TopicEntry(NamedTuple):
    """A topic's effective config, and whether it is set on the topic itself."""

    value: Optional[str]
    own: bool


class Reassignment(NamedTuple):
    """A partition that is being moved."""

    replicas: tuple[int, ...]
    adding: tuple[int, ...]
    removing: tuple[int, ...]

    @property
    def before(self) -> tuple[int, ...]:
        """Return the replicas that it reverts to if it is cancelled."""
        return tuple(replica for replica in self.replicas if replica not in self.adding)

    @property
    def after(self) -> tuple[int, ...]:
        """Return the replicas that it will have."""
        return tuple(replica for replica in self.replicas if replica not in self.removing)


class Metadata(NamedTuple):
    """One answer of Metadata; `brokers` are the unfenced ones."""

    cluster_id: str
    brokers: dict[int, Registration]
    partitions: tuple[Partition, ...]
    degraded: frozenset[int] = frozenset()
    """The unfenced brokers that have replicas in a failed directory."""
    topic_ids: tuple[tuple[str, str], ...] = ()
    """Each topic with its id, which is empty before Kafka 2.8."""

    @property
    def endpoints(self) -> dict[int, Endpoint]:
        """The endpoint of each broker."""
        return {node_id: broker.endpoint for node_id, broker in self.brokers.items()}


@dataclass(frozen=True)
class LogDir:
    """A data directory of the connected broker; sizes of its file system are -1 if unknown."""

    path: str
    total_bytes: int
    usable_bytes: int
    error: str


class BrokerNode(AdminNode):
    """One broker, one connection."""

    def metadata(self) -> Metadata:
        """Read all brokers and partitions in one answer, so that they belong to the same moment.

        Wait until the broker has applied everything committed at the time of the call; raise BehindError if it does not.
        """
        self.wait_current()
        return self.known_metadata()

    def known_metadata(self) -> Metadata:
        """Read the same without waiting; call this only after checking that the broker is current."""
        from kafka.protocol.metadata import MetadataRequest

        answer = self._ask(MetadataRequest(topics=None, allow_auto_topic_creation=False))
        brokers = {item.node_id: self._registration(item.node_id, item) for item in answer.brokers}
        offline: set[int] = set()
        for _topic, item in walk_partitions(answer.topics):
            if item.offline_replicas:
                offline.update(item.offline_replicas)
        ids = tuple((topic.name, str(topic.topic_id or "")) for topic in answer.topics)
        return Metadata(answer.cluster_id, brokers, read_partitions(answer), frozenset(offline & brokers.keys()), ids)

    def registered(self) -> dict[int, Registration]:
        """Return the registered brokers, including fenced ones from Kafka 4.0 on."""
        from kafka.protocol.admin import DescribeClusterRequest

        answer = self._ask(DescribeClusterRequest(include_fenced_brokers=True))
        self._check(answer.error_code, answer.error_message)
        return {item.broker_id: self._registration(item.broker_id, item) for item in answer.brokers}

    def topic_configs(
        self, topics: Iterable[str], keys: Optional[list[str]] = None
    ) -> dict[str, dict[str, TopicEntry]]:
        """Return the effective configs of topics, all or some; skip topics that have just been deleted."""
        from kafka.protocol.admin import DescribeConfigsRequest

        names, found = sorted(set(topics)), {}
        for start in range(0, len(names), BATCH):
            resources = [(TOPIC, name, keys) for name in names[start : start + BATCH]]
            for result in self._ask(DescribeConfigsRequest(resources=resources)).results:
                if result.error_code != UNKNOWN_TOPIC:
                    self._check(result.error_code, result.error_message)
                    found[result.resource_name] = {
                        item.name: TopicEntry(item.value, item.config_source == OF_TOPIC) for item in result.configs
                    }
        return found

    def min_isr(self, topics: Iterable[str]) -> dict[str, int]:
        """Return the effective min.insync.replicas of topics; skip topics that have just been deleted."""
        return {topic: int(found[MIN_ISR][0]) for topic, found in self.topic_settings(topics, [MIN_ISR]).items()}

    def topic_settings(self, topics: Iterable[str], keys: Iterable[str]) -> TopicSettings:
        """Return the effective values of topics, and whether each is set on the topic itself; skip deleted topics."""
        found = self.topic_configs(topics, list(keys))
        return {topic: {key: (value or "", own) for key, (value, own) in found[topic].items()} for topic in found}

    def moving(self) -> dict[tuple[str, int], Reassignment]:
        """Return all partitions that are being moved."""
        from kafka.protocol.admin import ListPartitionReassignmentsRequest

        answer = self._ask(ListPartitionReassignmentsRequest(timeout_ms=self.timeout_ms, topics=None))
        self._check(answer.error_code, answer.error_message)
        return {
            (topic.name, item.partition_index): Reassignment(
                tuple(item.replicas), tuple(item.adding_replicas), tuple(item.removing_replicas)
            )
            for topic, item in walk_partitions(answer.topics)
        }

    def reassignments(self) -> dict[str, tuple[int, ...]]:
        """Return the partitions that are being moved by name, with the replicas that are being added."""
        return {f"{topic}-{number}": move.adding for (topic, number), move in self.moving().items()}

    def eligible_leaders(self, topics: Iterable[str]) -> dict[tuple[str, int], tuple[tuple[int, ...], ...]]:
        """Return for partitions the eligible leader replicas and the last known leader (KIP-966), if enabled, and the offline replicas."""
        from kafka.protocol.admin import DescribeTopicPartitionsRequest as Request

        wanted, cursor, found = [Request.TopicRequest(name=name) for name in sorted(set(topics))], None, {}
        while wanted:
            answer = self._ask(Request(topics=wanted, cursor=cursor))
            for topic, item in walk_partitions(answer.topics):
                lists = item.eligible_leader_replicas, item.last_known_elr, item.offline_replicas
                found[topic.name, item.partition_index] = tuple(tuple(ids or ()) for ids in lists)
            if answer.next_cursor is None:
                break
            cursor = Request.Cursor(
                topic_name=answer.next_cursor.topic_name, partition_index=answer.next_cursor.partition_index
            )
        return found

    def log_dirs(self) -> list[LogDir]:
        """Return the data directories of the connected broker, without their content."""
        from kafka.errors import for_code
        from kafka.protocol.admin import DescribeLogDirsRequest

        answer = self._ask(DescribeLogDirsRequest(topics=[]))
        self._check(answer.error_code or 0, None)
        return [
            LogDir(
                item.log_dir,
                item.total_bytes,
                item.usable_bytes,
                for_code(item.error_code).__name__ if item.error_code else "",
            )
            for item in answer.results
        ]

    def replicas(self) -> dict[str, int]:
        """Return the number of replicas in each data directory of the connected broker, except failed ones."""
        from kafka.protocol.admin import DescribeLogDirsRequest

        answer = self._ask(DescribeLogDirsRequest(topics=None))
        self._check(answer.error_code or 0, None)
        return {
            item.log_dir: sum(len(topic.partitions) for topic in item.topics)
            for item in answer.results
            if not item.error_code
        }

    def log_ends(self, wanted: Iterable[Partition]) -> dict[str, int]:
        """Return the log end offsets of partitions on the connected broker, by name; skip those that it does not have."""
        from kafka.protocol.consumer import ListOffsetsRequest

        topics = group_by_topic((partition.topic, (partition.number, -1, LATEST)) for partition in wanted)
        answer = self._ask(ListOffsetsRequest(replica_id=DEBUGGING_REPLICA, isolation_level=0, topics=topics))
        return {
            f"{topic.name}-{item.partition_index}": item.offset
            for topic, item in walk_partitions(answer.topics)
            if not item.error_code
        }

    def elect_preferred(self, wanted: Iterable[Partition]) -> dict[str, str]:
        """Elect the preferred leaders of partitions; return the errors by partition, except where no election was needed."""
        return self._elect(PREFERRED, wanted)

    def elect_unclean(self, wanted: Iterable[Partition]) -> dict[str, str]:
        """Let the first replica that runs lead partitions without a leader, even if it is not in sync; return the errors."""
        return self._elect(UNCLEAN, wanted)

    def _elect(self, kind: int, wanted: Iterable[Partition]) -> dict[str, str]:
        from kafka.errors import for_code
        from kafka.protocol.admin import ElectLeadersRequest

        topics = group_by_topic((partition.topic, partition.number) for partition in wanted)
        if not topics:
            return {}
        answer = self._ask(ElectLeadersRequest(election_type=kind, topic_partitions=topics, timeout_ms=ELECTION_MS))
        self._check(answer.error_code, None)
        errors = {}
        for topic in answer.replica_election_results:
            for item in topic.partition_result:
                if item.error_code not in (0, ELECTION_NOT_NEEDED):
                    reason = item.error_message or for_code(item.error_code).__name__
                    errors[f"{topic.topic}-{item.partition_id}"] = reason
        return errors

    def features(self) -> dict[str, int]:
        """Return the finalized features of the cluster, such as metadata.version and kraft.version, with their levels."""
        answer = self._versions(3)
        return {item.name: item.max_version_level for item in answer.finalized_features or []}

    def supported_features(self) -> dict[str, int]:
        """Return the highest level of each feature that the connected broker supports; responses below version 4 omit some."""
        answer = self._versions(4)
        return {item.name: item.max_version for item in answer.supported_features or []}


def group_by_topic(entries: Iterable[tuple[str, Entry]]) -> list[tuple[str, list[Entry]]]:
    """Return each topic with the entries of its partitions, as requests list them."""
    topics: dict[str, list[Entry]] = {}
    for topic, entry in entries:
        topics.setdefault(topic, []).append(entry)
    return list(topics.items())


def walk_partitions(topics: Iterable[Any]) -> Iterator[tuple[Any, Any]]:
    """Yield each partition in the topics of an answer, together with its topic."""
    for topic in topics:
        for partition in topic.partitions:
            yield topic, partition


def read_partitions(answer: Any) -> tuple[Partition, ...]:
    """Convert the topics of a Metadata response; skip those that are being deleted, which have an error."""
    partitions = []
    for topic in answer.topics:
        if not topic.error_code:
            for item in topic.partitions:
                replicas, isr = tuple(item.replica_nodes), tuple(item.isr_nodes)
                partitions.append(Partition(topic.name, item.partition_index, item.leader_id, replicas, isr))
    return tuple(partitions)


def measure_lag(target: BrokerNode, reference: BrokerNode, wanted: list[Partition]) -> Optional[int]:
    """Return how many records a broker is behind another one in their common partitions, or None if it does not answer."""
    batch = wanted[:BATCH]
    try:
        own, other = target.log_ends(batch), reference.log_ends(batch)
    except AdminError:
        return None
    return sum(max(other[name] - end, 0) for name, end in own.items() if name in other)
