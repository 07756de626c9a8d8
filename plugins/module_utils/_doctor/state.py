# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A cluster as the doctor and what-if know it, and its way from a host to the control node as one string. Data only."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any, NamedTuple, Optional

from .._admin.topics import Partition

OFFSETS_TOPIC = "__consumer_offsets"


class Reading(NamedTuple):
    """How far a group has read one topic. Counts are messages."""

    group: str
    topic: str
    lag: int = 0
    lost: int = 0
    """Deleted before the group has read them."""
    headroom: float = 1.0
    """In its worst partition: 0 when the next message to read is the next to be deleted."""
    waits: int = 0
    """For how many seconds the oldest unread message has waited, at least."""
    commits: bool = True
    """Whether it committed while it was watched."""


class Group(NamedTuple):
    """A consumer group; `members` are addresses, where Kafka reports them."""

    state: str
    members: tuple[str, ...] = ()
    clients: tuple[str, ...] = ()
    """The client ids of its members."""


@dataclass(frozen=True)
class State:
    """One broker's view of the cluster, with what the other brokers report about their disks and groups."""

    asked: int
    stale: str = ""
    """Why the view may be out of date; empty if it is current."""
    quorum: Optional[Mapping[str, Any]] = None
    """As summarize_quorum returns it."""
    racks: Mapping[int, str] = field(default_factory=dict)
    """Of each registered broker."""
    serving: frozenset[int] = frozenset()
    """The brokers that are not fenced, and follow the active controller."""
    partitions: tuple[Partition, ...] = ()
    min_isr: Mapping[str, int] = field(default_factory=dict)
    unclean: frozenset[str] = frozenset()
    """Topics whose replicas may lead without being in sync."""
    adding: Mapping[str, list[int]] = field(default_factory=dict)
    """The partitions under reassignment by name, with the replicas that are being added."""
    throttled_topics: frozenset[str] = frozenset()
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
    silent: Mapping[int, str] = field(default_factory=dict)
    """The brokers that did not report their disks and groups, and why."""

    def find_minimum(self, partition: Partition) -> int:
        """Return how many replicas must be in sync for acks=all. Kafka never asks for more than a partition has."""
        return min(self.min_isr.get(partition.topic, 1), len(partition.replicas))

    def is_under_minimum(self, partition: Partition) -> bool:
        """Return whether a partition has a leader, and rejects acks=all."""
        return partition.leader >= 0 and len(partition.isr) < self.find_minimum(partition)

    def find_missing(self, partition: Partition) -> list[int]:
        """Return the replicas that are not in sync, without those that are being added."""
        adding = self.adding.get(partition.name, ()) if self.adding else ()
        return [replica for replica in partition.replicas if replica not in partition.isr and replica not in adding]


def write_state(state: State) -> str:
    """Return a state as JSON. Ansible copies every value of a result several times, but a string is only one."""
    return json.dumps(vars(state), default=sorted, separators=(",", ":"))


def read_state(text: str) -> State:
    """Return the state that write_state has written."""
    found = json.loads(text)
    sets = ("serving", "unclean", "throttled_topics", "throttled_brokers")
    by_id = ("racks", "throttle_rates", "failed_directories", "silent")
    typed: dict[str, Any] = {
        **{name: frozenset(found[name]) for name in sets},
        **{name: {int(key): value for key, value in found[name].items()} for name in by_id},
        "partitions": tuple(
            Partition(topic, number, leader, tuple(replicas), tuple(isr))
            for topic, number, leader, replicas, isr in found["partitions"]
        ),
        "groups": {
            name: Group(state, tuple(members), tuple(clients))
            for name, (state, members, clients) in found["groups"].items()
        },
        "readings": tuple(Reading(*reading) for reading in found["readings"]),
    }
    return State(**{**found, **typed})
