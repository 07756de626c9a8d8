# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The state of a cluster at one moment: brokers, partitions and the metadata quorum, and what follows from them."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Optional

from .node import FETCH_TIMEOUT_MS, QuorumView, Registration, Replica
from .topics import BrokerNode, Partition

CAUGHT_UP_MS = FETCH_TIMEOUT_MS
# Brokers fetch the metadata log constantly. A stopped one is fenced only after broker.session.timeout.ms (9 s).
FRESH_MS = 5000


@dataclass(frozen=True)
class Replication:
    """The partitions of a cluster, and how well they are replicated. Every view of a cluster builds on this."""

    partitions: tuple[Partition, ...] = ()
    min_isr: Mapping[str, int] = field(default_factory=dict)
    """The min.insync.replicas that applies to each topic."""
    adding: Mapping[str, Sequence[int]] = field(default_factory=dict)
    """The partitions under reassignment by name, with the replicas that are being added."""

    def find_min_isr(self, partition: Partition) -> int:
        """Return the min.insync.replicas of a partition's topic, even if the partition has fewer replicas."""
        return self.min_isr.get(partition.topic, 1)

    def find_minimum(self, partition: Partition) -> int:
        """Return how many replicas must be in sync for acks=all. Kafka never asks for more than a partition has."""
        return min(self.find_min_isr(partition), len(partition.replicas))

    def is_under_minimum(self, partition: Partition) -> bool:
        """Return whether a partition has a leader, but rejects writes with acks=all."""
        return partition.leader >= 0 and len(partition.isr) < self.find_minimum(partition)

    def find_adding(self, partition: Partition) -> Sequence[int]:
        """Return the replicas that a reassignment is adding to a partition."""
        return self.adding.get(partition.name, ()) if self.adding else ()

    def find_factor(self, partition: Partition) -> int:
        """Return the replication factor of a partition; replicas that are being added do not count."""
        return len(partition.replicas) - len(self.find_adding(partition))

    def find_missing(self, partition: Partition) -> list[int]:
        """Return the replicas that are not in sync, without those that are being added."""
        adding = self.find_adding(partition)
        return [replica for replica in partition.replicas if replica not in partition.isr and replica not in adding]


def read_replication(node: BrokerNode, partitions: tuple[Partition, ...]) -> Replication:
    """Ask a broker for the reassignments, and for the min.insync.replicas of the topics of these partitions."""
    adding = node.reassignments()
    return Replication(partitions, node.min_isr(partition.topic for partition in partitions), adding)


@dataclass(frozen=True)
class Snapshot(Replication):
    """One node's view of the cluster. If no broker was asked, it has only the quorum, and neither brokers nor partitions."""

    asked: str = ""
    cluster_id: str = ""
    brokers: dict[int, Registration] = field(default_factory=dict)
    """Registered brokers; fenced ones only from Kafka 4.0."""
    unfenced: frozenset[int] = frozenset()
    quorum: Optional[QuorumView] = None
    degraded: frozenset[int] = frozenset()
    """The unfenced brokers that have replicas in a failed directory."""

    @property
    def silent(self) -> frozenset[int]:
        """Return the unfenced brokers that do not follow the active controller: stopped, cut off, or overloaded."""
        if self.quorum is None or self.quorum.leader_id not in self.quorum.voters:
            return frozenset()
        # A combined node with a new disk is in both.
        rows = [*self.quorum.observers.values(), *self.quorum.voters.values()]
        following = {replica.node_id for replica in rows if is_caught_up(self.quorum, replica, FRESH_MS)}
        return self.unfenced - following

    def missing(self, node_id: int) -> list[Partition]:
        """Return the partitions whose ISR lacks this replica; replicas that are being added do not count."""
        return [item for item in self.partitions if node_id in item.replicas and node_id in self.find_missing(item)]


def behind_ms(quorum: QuorumView, replica: Replica) -> Optional[int]:
    """Return how long ago a replica was caught up, by the leader's clock; None when unknown."""
    leader = quorum.voters.get(quorum.leader_id)
    if replica.node_id == quorum.leader_id:
        return 0
    if leader is None or leader.last_caught_up_ms < 0 or replica.last_caught_up_ms < 0:
        return None
    return max(leader.last_caught_up_ms - replica.last_caught_up_ms, 0)


def is_caught_up(quorum: QuorumView, replica: Replica, limit_ms: int = CAUGHT_UP_MS) -> bool:
    """Return whether a replica is caught up. Kafka lists all voters, so only their times show which are alive."""
    behind = behind_ms(quorum, replica)
    return behind is not None and behind < limit_ms


def format_ids(numbers: Iterable[int]) -> str:
    """Return node ids as text, `none` if there are none."""
    return ",".join(str(number) for number in sorted(numbers)) or "none"
