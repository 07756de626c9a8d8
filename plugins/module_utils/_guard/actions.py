# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The actions that take a copy of data away, or let an empty one count as full, and what is known when they are judged. Data only."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from itertools import chain
from typing import NamedTuple, Optional, Union

from .._base.text import shorten_names


class Copies(NamedTuple):
    """The copies of one partition; `leader` is -1 if there is none."""

    topic: str
    number: int
    leader: int
    replicas: tuple[int, ...]
    isr: tuple[int, ...]
    min_isr: int = 1
    adding: tuple[int, ...] = ()
    """The replicas that a move in progress is still filling."""
    elr: tuple[int, ...] = ()
    """The eligible leader replicas (KIP-966). Like the next two, read only for a partition without a leader or below its minimum."""
    last_known: tuple[int, ...] = ()
    """The last known leader, which Kafka elects when no eligible replica is left, whatever its disk has."""
    offline: tuple[int, ...] = ()
    """The replicas on a broker that is down, or in a directory that has failed."""
    is_moving: bool = False

    @property
    def name(self) -> str:
        """The name of its directory."""
        return f"{self.topic}-{self.number}"

    @property
    def awaited(self) -> frozenset[int]:
        """The replicas that Kafka would elect by itself, and the others would cut their logs to."""
        return frozenset((*self.isr, *self.elr, *self.last_known))


@dataclass(frozen=True)
class Known:
    """What is known about a cluster. None stands for what could not be read, and `reason` says why."""

    cluster_id: str = ""
    partitions: Optional[tuple[Copies, ...]] = None
    unfenced: frozenset[int] = frozenset()
    voters: Optional[Mapping[int, bool]] = None
    """Whether each voter keeps up with the active controller."""
    reason: str = ""
    names: Mapping[int, str] = field(default_factory=dict)
    """The inventory name of each node."""
    brokers: frozenset[int] = frozenset()
    """The brokers of the inventory."""
    is_recorded: bool = False
    """Whether it was read from the metadata log on a disk, because no broker answered. Then no broker counts as serving."""
    controllers: frozenset[int] = frozenset()
    """The controllers of the inventory."""

    def serving(self, partition: Copies) -> frozenset[int]:
        """Return the replicas of a partition that could be elected."""
        return self.unfenced.intersection(partition.replicas).difference(partition.offline)

    def find_absent(self, partitions: Iterable[Copies]) -> set[int]:
        """Return the brokers that have a replica of any of the partitions, and do not serve it."""
        absent: set[int] = set()
        for partition in partitions:
            absent |= set(partition.replicas) - self.serving(partition)
        return absent

    def name(self, node_id: int) -> str:
        """Return the inventory name of a node, or its id."""
        return self.names.get(node_id, f"node {node_id}")

    def list_nodes(self, ids: Iterable[int]) -> str:
        """Return the names of nodes for a message."""
        return shorten_names(self.name(node_id) for node_id in sorted(ids))

    def join_nodes(self, ids: Iterable[int]) -> str:
        """Return nodes as the value of a variable; one that is in no inventory goes by its id."""
        return ",".join(self.names.get(node_id, str(node_id)) for node_id in sorted(ids))

    @property
    def why_unread(self) -> str:
        """The reason, to end a clause."""
        return f" ({self.reason})" if self.reason else ""


def find_holders(partitions: Iterable[Copies]) -> frozenset[int]:
    """Return the brokers that have a replica of any of the partitions."""
    return frozenset(chain.from_iterable(partition.replicas for partition in partitions))


def list_partitions(partitions: Iterable[Copies]) -> str:
    """Return the names of the first partitions for a message."""
    return shorten_names((partition.name for partition in partitions), 3)


class Copy(NamedTuple):
    """One broker's copy of a partition, as its files show it."""

    epoch: int
    """That of the last message."""
    offset: int
    """The offset after the last message."""
    start: int = 0
    """The offset from which no message is missing."""
    is_cut: bool = False
    """Whether segments before `start` were deleted, and not by Kafka."""
    committed: int = 0
    """The high watermark that the broker has last written down."""
    left_in: str = ""
    """Its directory, if that has left kafka_log_dirs."""


@dataclass(frozen=True)
class Disks:
    """What a broker's data directories have of the partitions that were asked for."""

    copies: Mapping[str, Copy] = field(default_factory=dict)
    is_clean: bool = False
    """Whether they have the mark of a clean shutdown, which says that everything has reached the disks."""


@dataclass(frozen=True)
class Start:
    """A broker starts, or restarts if it `runs`. `disks` are those of the brokers that were read."""

    broker: int
    disks: Mapping[int, Disks]
    confirmed: frozenset[str] = frozenset()
    """The hosts and topics whose messages the operator gives up."""
    runs: bool = False


@dataclass(frozen=True)
class Format:
    """Nodes start with empty disks. `confirmed` are the hosts and topics whose messages the operator gives up."""

    brokers: Mapping[int, frozenset[str]] = field(default_factory=dict)
    """By broker with an empty data directory, the partitions that its other directories still have."""
    controllers: frozenset[int] = frozenset()
    """Those with an empty metadata directory."""
    cluster_id: str = ""
    confirmed: frozenset[str] = frozenset()


@dataclass(frozen=True)
class Stop:
    """Nodes stop for good."""

    brokers: frozenset[int] = frozenset()
    controllers: frozenset[int] = frozenset()
    cluster_id: str = ""


@dataclass(frozen=True)
class Unregister:
    """The cluster forgets brokers."""

    brokers: frozenset[int]


@dataclass(frozen=True)
class RemoveVoters:
    """Controllers leave the quorum."""

    controllers: frozenset[int]


@dataclass(frozen=True)
class Reassign:
    """Partitions get other replicas, by their names."""

    replicas: Mapping[str, tuple[int, ...]]


@dataclass(frozen=True)
class ElectUnclean:
    """Partitions without a leader get one that is not in sync. `confirmed` are the brokers whose copies the operator gives up."""

    leaders: Mapping[str, int]
    confirmed: frozenset[int]


@dataclass(frozen=True)
class Erase:
    """The data of a node is deleted. `found` is the id of the cluster in its manifest."""

    cluster_id: str
    found: str
    is_running: bool


@dataclass(frozen=True)
class Restore:
    """Controllers get a copy of the metadata log. `found` are the cluster ids in the directories that are read or replaced, by host."""

    cluster_id: str
    found: Mapping[str, str]


Action = Union[Start, Format, Stop, Unregister, RemoveVoters, Reassign, ElectUnclean, Erase, Restore]
