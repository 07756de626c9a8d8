# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A cluster for balancing: brokers, disks, the placement of partitions, and the requested goals. Data only."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from typing import NamedTuple

MIB = 1 << 20
# Smaller differences in bytes are not worth a move.
IGNORED_BYTES = 256 * MIB
# The share of a disk that moves must leave free.
FREE_SHARE = 0.10


class Disk(NamedTuple):
    """A data directory; bytes of its file system, -1 if the broker does not report them."""

    total: int = -1
    usable: int = -1

    @property
    def room(self) -> float:
        """Return how many bytes may be added without using the reserved space."""
        return float("inf") if self.total < 0 else max(self.usable - FREE_SHARE * self.total, 0.0)


class Broker(NamedTuple):
    """A registered broker with its inventory name; its rack is "" if it has none."""

    node_id: int
    name: str
    rack: str
    disks: Mapping[str, Disk] = {}
    serves: bool = True


class Placed(NamedTuple):
    """A partition: its leader (-1 for none), its replicas with the preferred leader first, and the size of one replica."""

    topic: str
    number: int
    leader: int
    replicas: tuple[int, ...]
    bytes: int = 0
    directories: Mapping[int, str] = {}
    """The directory of the replica on each broker, as far as known."""
    behind: tuple[int, ...] = ()
    """The replicas that are not in sync."""
    rate: int = 0
    """The bytes per second that producers write to it; 0 if that was not measured."""

    @property
    def name(self) -> str:
        """The name that Kafka gives its directory."""
        return f"{self.topic}-{self.number}"


class Layout(NamedTuple):
    """All brokers by id, and all partitions."""

    brokers: Mapping[int, Broker]
    partitions: tuple[Placed, ...]

    def name(self, node_id: int) -> str:
        """Return the display name of a broker."""
        known = self.brokers.get(node_id)
        return known.name if known else f"broker {node_id}"


@dataclass(frozen=True)
class Wishes:
    """The requested balance, and what it must leave unchanged."""

    tolerance: float = 0.10
    """How far a broker may deviate from its fair share."""
    drain: frozenset[int] = frozenset()
    """Brokers to move all replicas off."""
    exclude_brokers: frozenset[int] = frozenset()
    """Brokers whose replicas do not move, and that receive none."""
    exclude_topics: tuple[str, ...] = ()
    """Topics to leave unchanged; names, or patterns with `*`."""
    factors: Mapping[str, int] = field(default_factory=dict)
    """Requested replication factors of topics, where they differ from the current ones."""
    ignored_bytes: int = IGNORED_BYTES
    least_factors: Mapping[str, int] = field(default_factory=dict)
    """Replication factors that topics are raised to, but never lowered to."""

    def count_replicas(self, placed: Placed) -> int:
        """Return how many replicas a partition should have."""
        return self.factors.get(placed.topic, max(len(placed.replicas), self.least_factors.get(placed.topic, 0)))

    def leaves(self, topic: str) -> bool:
        """Return whether a topic must be left unchanged."""
        return any(fnmatchcase(topic, pattern) for pattern in self.exclude_topics)


class RackRule:
    """How the replicas of one partition spread over racks: over as many as possible, with no more in a rack than necessary.

    Brokers without a rack form another rack, as in Kafka itself.
    """

    def __init__(self, brokers: Mapping[str, int]) -> None:
        """Store how many brokers each rack has for replicas."""
        self.brokers = dict(sorted(brokers.items()))
        self._limits: dict[int, int] = {}

    def limit(self, factor: int) -> int:
        """Return how many replicas of one partition a rack may have: the smallest limit with which all fit."""
        if factor not in self._limits:
            most = max(self.brokers.values(), default=0)
            fits = (c for c in range(1, most) if sum(min(n, c) for n in self.brokers.values()) >= factor)
            self._limits[factor] = next(fits, max(most, 1))
        return self._limits[factor]

    def racks(self, factor: int) -> int:
        """Return the number of racks that a partition can spread over."""
        return min(factor, len(self.brokers))

    def faults(self, racks: Iterable[str], factor: int) -> int:
        """Return how many replicas violate the rule, given the rack of each."""
        counts = Counter(racks)
        limit = self.limit(factor)
        crowded = sum(max(count - limit, 0) for count in counts.values())
        return max(crowded, self.racks(factor) - len(counts))


def rack_rule(layout: Layout, wishes: Wishes) -> RackRule:
    """Return the rule for the brokers that remain."""
    return RackRule(Counter(broker.rack for broker in layout.brokers.values() if broker.node_id not in wishes.drain))


def crowded_racks(layout: Layout, placed: Placed, rule: RackRule) -> dict[str, int]:
    """Return the racks with more replicas of a partition than necessary, and how many; empty if it is well spread."""
    racks = [layout.brokers[replica].rack if replica in layout.brokers else "" for replica in placed.replicas]
    factor = len(racks)
    if not rule.faults(racks, factor):
        return {}
    # If no rack exceeds the limit and one is still unused, two replicas in one rack are one too many.
    over = rule.limit(factor) if any(count > rule.limit(factor) for count in Counter(racks).values()) else 1
    return {rack: count for rack, count in sorted(Counter(racks).items()) if count > over}
