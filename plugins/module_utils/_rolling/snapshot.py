# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The state of a cluster at one moment: brokers, partitions and the metadata quorum. Data only."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Optional

from .._admin.node import FETCH_TIMEOUT_MS, QuorumView, Registration, Replica
from .._admin.topics import Partition

CAUGHT_UP_MS = FETCH_TIMEOUT_MS
# Brokers fetch the metadata log constantly. A stopped one is fenced only after broker.session.timeout.ms (9 s).
FRESH_MS = 5000


@dataclass(frozen=True)
class Snapshot:
    """One node's view of the cluster. If no broker was asked, it has only the quorum, no brokers and partitions."""

    asked: str
    cluster_id: str = ""
    brokers: dict[int, Registration] = field(default_factory=dict)
    """Registered brokers; fenced ones only from Kafka 4.0."""
    unfenced: frozenset[int] = frozenset()
    partitions: tuple[Partition, ...] = ()
    min_isr: dict[str, int] = field(default_factory=dict)
    """The effective min.insync.replicas of every topic."""
    reassigning: dict[tuple[str, int], tuple[int, ...]] = field(default_factory=dict)
    """The replicas being added, for each partition under reassignment."""
    quorum: Optional[QuorumView] = None
    degraded: frozenset[int] = frozenset()
    """The unfenced brokers that have replicas in a failed directory."""

    def minimum(self, partition: Partition) -> int:
        """Return the effective min.insync.replicas of a partition."""
        return self.min_isr.get(partition.topic, 1)

    def factor(self, partition: Partition) -> int:
        """Return the replication factor of a partition; replicas that are being added do not count."""
        return len(partition.replicas) - len(self.reassigning.get((partition.topic, partition.number), ()))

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
        return [
            partition
            for partition in self.partitions
            if node_id in partition.replicas
            and node_id not in partition.isr
            and node_id not in self.reassigning.get((partition.topic, partition.number), ())
        ]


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
