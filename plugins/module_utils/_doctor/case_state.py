# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A cluster as the doctor and what-if know it, and the JSON text in which it travels from a host to the control node."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple, Optional

from .._admin.snapshot import Replication
from .._admin.topics import Partition
from .._results.health import QuorumSummary


class Position(NamedTuple):
    """How far a group is behind in one partition. Counts are messages."""

    number: int
    lag: int
    lost: int = 0
    """Of the lag, what was deleted before the group has read it."""
    headroom: float = 1.0
    """0 when the next message to read is the next to be deleted, 1 at the end of the partition."""
    older: tuple[tuple[int, int], ...] = ()
    """Ages in seconds, each with how many of the unread messages are older."""
    unheld: Optional[int] = None
    """How many it can read before it reaches an open transaction; None if there is none ahead."""
    idle: Optional[int] = None
    """Seconds since it last moved here; None if it has not in the time that is known."""

    def find_wait(self, ignored: float) -> int:
        """Return for how many seconds, at least, more than `ignored` messages have waited."""
        return max((age for age, count in self.older if count > ignored), default=0)


class Reading(NamedTuple):
    """How a group reads one topic."""

    group: str
    topic: str
    positions: tuple[Position, ...] = ()
    """Only of the partitions in which it is behind."""
    idle: Optional[int] = None
    """Seconds since it last moved in any partition; None if it has not in the time that is known."""
    known: int = 0
    """For how many seconds its past commits are known."""
    steps: Optional[int] = None
    """In how many steps of five minutes it has moved; None unless all its commits of the last day are known."""


class Transaction(NamedTuple):
    """The oldest open transaction of a partition."""

    topic: str
    number: int
    offset: int
    producer_id: int
    seconds: int
    """Since its start; if its coordinator does not tell, since its last message."""
    name: str = ""
    timeout: int = 0
    is_hanging: bool = False
    """Whether its coordinator no longer knows that it is open here, so that it never ends."""


class Group(NamedTuple):
    """A consumer group; `members` are addresses, where Kafka reports them."""

    state: str
    members: tuple[str, ...] = ()
    clients: tuple[str, ...] = ()
    """The client ids of its members."""
    protocol: str = "classic"

    @property
    def has_members(self) -> bool:
        """Whether the group has members. Consumers that assign partitions to themselves do not count."""
        return self.state not in ("Empty", "Dead")


@dataclass(frozen=True)
class State(Replication):
    """One broker's view of the cluster, with what the other brokers report about their disks and groups."""

    asked: int = -1
    stale: str = ""
    """Why the view may be out of date; empty if it is current."""
    quorum: Optional[QuorumSummary] = None
    racks: Mapping[int, str] = field(default_factory=dict)
    """The rack of each registered broker."""
    serving: frozenset[int] = frozenset()
    """The brokers that are not fenced, and follow the active controller."""
    unclean: frozenset[str] = frozenset()
    """Topics whose replicas may lead without being in sync."""
    throttled_topics: frozenset[str] = frozenset()
    throttled_replicas: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    """For each of those topics, its lists of replicas by the name of the config."""
    throttled_brokers: frozenset[int] = frozenset()
    throttle_rates: Mapping[int, Mapping[str, int]] = field(default_factory=dict)
    """For each of those brokers, its throttles in bytes per second, by the name of the config."""
    failed_directories: Mapping[int, list[str]] = field(default_factory=dict)
    sizes: Mapping[str, int] = field(default_factory=dict)
    """Bytes of each partition, by name."""
    rates: Mapping[str, float] = field(default_factory=dict)
    """Messages a second, for the partitions that have any."""
    groups: Mapping[str, Group] = field(default_factory=dict)
    readings: tuple[Reading, ...] = ()
    unread_groups: tuple[str, ...] = ()
    """The groups whose lag Kafka does not report."""
    transactions: tuple[Transaction, ...] = ()
    silent: Mapping[int, str] = field(default_factory=dict)
    """The brokers that did not report their disks and groups, and why."""
    compacted: frozenset[str] = frozenset()
    brake: list[str] = field(default_factory=list)
    """Who holds the brake on writes."""


def write_state(state: State) -> str:
    """Return a state as JSON. Ansible copies every value of a result several times, but a string is only one."""
    return json.dumps(vars(state), default=sorted, separators=(",", ":"))


def read_state(text: str) -> State:
    """Return the state that write_state has written."""
    plain = json.loads(text)
    sets = ("serving", "unclean", "throttled_topics", "throttled_brokers", "compacted")
    by_id = ("racks", "throttle_rates", "failed_directories", "silent")
    typed: dict[str, Any] = {
        **{name: frozenset(plain[name]) for name in sets},
        **{name: {int(key): value for key, value in plain[name].items()} for name in by_id},
        "partitions": tuple(
            Partition(topic, number, leader, tuple(replicas), tuple(isr))
            for topic, number, leader, replicas, isr in plain["partitions"]
        ),
        "groups": {
            name: Group(state, tuple(members), tuple(clients), protocol)
            for name, (state, members, clients, protocol) in plain["groups"].items()
        },
        "readings": tuple(
            Reading(group, topic, tuple(map(_read_position, positions)), *rest)
            for group, topic, positions, *rest in plain["readings"]
        ),
        "unread_groups": tuple(plain["unread_groups"]),
        "transactions": tuple(Transaction(*transaction) for transaction in plain["transactions"]),
    }
    return State(**{**plain, **typed})


def _read_position(values: list[Any]) -> Position:
    position = Position(*values)
    return position._replace(older=tuple((age, count) for age, count in position.older))
