# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The planner's workbench: tries replicas on other brokers, and keeps the loads up to date.

Brokers and partitions are numbers here. Partitions are numbered by size, so that a size is found by bisection and the result
does not depend on the order of Kafka's answer. Partitions of equal size alternate between topics, so that a broker that is
being filled gets a part of each topic, and can lead its share of each.
"""

from __future__ import annotations

from bisect import bisect_left, insort
from collections.abc import Iterable, Iterator
from itertools import chain

from .._base.canary import TOPIC as CANARY
from .cluster import Layout, Wishes, rack_rule
from .fair_shares import fair_shares, taking_part, tolerated_band, whole_band

COUNT, BYTES = 0, 1
MEASURES = (COUNT, BYTES)
EPSILON = 1e-9


class Assignment:
    """The planned placement of each replica."""

    def __init__(self, layout: Layout, wishes: Wishes) -> None:
        """Start with the current placement."""
        self.layout, self.wishes = layout, wishes
        self.rule = rack_rule(layout, wishes)
        self.partitions = sorted(
            layout.partitions, key=lambda partition: (partition.bytes, partition.number, partition.topic)
        )
        self.sizes = [partition.bytes for partition in self.partitions]
        listed: set[int] = set()
        for partition in self.partitions:
            listed.update(partition.replicas)
        self.ids = sorted({*layout.brokers, *listed})
        index = {node: number for number, node in enumerate(self.ids)}
        self.rack = [layout.brokers[node].rack if node in layout.brokers else "" for node in self.ids]
        taking = set(taking_part(layout, wishes))
        self.takes = [node in taking for node in self.ids]
        self.drained = [node in wishes.drain for node in self.ids]
        # Each broker must go on leading a partition of the canary, so those move only off drained brokers and out of crowded racks.
        self.stays = [partition.topic == CANARY or wishes.leaves(partition.topic) for partition in self.partitions]
        self.replicas = [[index[node] for node in partition.replicas] for partition in self.partitions]
        self.original = [frozenset(replicas) for replicas in self.replicas]
        self._count()
        self._bands(layout, wishes, index)

    def _count(self) -> None:
        """Count what each broker holds; its guests are replicas that the plan moves to it."""
        self.held: list[list[int]] = [[] for _broker in self.ids]
        self.guests: list[list[int]] = [[] for _broker in self.ids]
        self.load = [[0.0] * len(self.ids), [0.0] * len(self.ids)]
        self.came = [0.0] * len(self.ids)
        for number, replicas in enumerate(self.replicas):
            for broker in replicas:
                self.held[broker].append(number)
                self.load[COUNT][broker] += 1
                self.load[BYTES][broker] += self.sizes[number]

    def _bands(self, layout: Layout, wishes: Wishes, index: dict[int, int]) -> None:
        """Set the band in which each load is close enough to its fair share."""
        fair = fair_shares(layout, wishes)
        self.share = [[0.0] * len(self.ids), [0.0] * len(self.ids)]
        self.low = [[float("-inf")] * len(self.ids), [float("-inf")] * len(self.ids)]
        self.high = [[float("inf")] * len(self.ids), [float("inf")] * len(self.ids)]
        self.room = [0.0] * len(self.ids)
        for node, count in fair.replicas.items():
            at, size = index[node], fair.bytes[node]
            self.share[COUNT][at], self.share[BYTES][at] = max(count, 1.0), max(size, 1.0)
            self.low[COUNT][at], self.high[COUNT][at] = whole_band(count, wishes.tolerance)
            self.low[BYTES][at], self.high[BYTES][at] = tolerated_band(size, wishes.tolerance, wishes.ignored_bytes)
            disks = layout.brokers[node].disks.values()
            self.room[at] = sum(disk.room for disk in disks) if disks else float("inf")

    def off(self, measure: int, broker: int, load: float) -> float:
        """Return how far outside its band a load would be, relative to the fair share."""
        over = max(load - self.high[measure][broker], self.low[measure][broker] - load, 0.0)
        return over / self.share[measure][broker] if over else 0.0

    def direction(self, measure: int, broker: int) -> int:
        """Return 1 for a broker that has too much, -1 for one that has too little."""
        load = self.load[measure][broker]
        return (load > self.high[measure][broker]) - (load < self.low[measure][broker])

    def fullness(self, broker: int) -> float:
        """Return how full a broker is relative to its fair share, summed over all measures."""
        return sum(self.load[measure][broker] / max(self.share[measure][broker], 1.0) for measure in MEASURES)

    def gain(self, source: int, target: int, pieces: int, size: float) -> float:
        """Return how much closer two brokers get to their bands if this amount moves from one to the other."""
        gained = 0.0
        for measure, amount in ((COUNT, float(pieces)), (BYTES, size)):
            mine, other = self.load[measure][source], self.load[measure][target]
            gained += self.off(measure, source, mine) - self.off(measure, source, mine - amount)
            gained += self.off(measure, target, other) - self.off(measure, target, other + amount)
        return gained

    def faults(self, number: int, replicas: Iterable[int]) -> int:
        """Return how many replicas of a partition would violate the rack rule."""
        racks = [self.rack[broker] for broker in replicas]
        return self.rule.faults(racks, len(racks))

    def fits(self, number: int, source: int, target: int) -> bool:
        """Return whether a replica can move between two brokers without making the rack spread worse."""
        replicas = self.replicas[number]
        if target in replicas or self.stays[number] or not self.has_room(number, target):
            return False
        if self.rack[source] == self.rack[target]:
            return True
        after = [target if broker == source else broker for broker in replicas]
        return self.faults(number, after) <= self.faults(number, replicas)

    def has_room(self, number: int, target: int) -> bool:
        """Return whether the target's disks have room for a replica, ignoring space that other moves free."""
        return target in self.original[number] or self.came[target] + self.sizes[number] <= self.room[target]

    def put(self, number: int, source: int, target: int) -> None:
        """Replace the source by the target in the list of replicas."""
        replicas = self.replicas[number]
        replicas[replicas.index(source)] = target
        self._leave(number, source)
        self._come(number, target)

    def add(self, number: int, target: int) -> None:
        """Add a replica to a partition."""
        self.replicas[number].append(target)
        self._come(number, target)

    def remove(self, number: int, source: int) -> None:
        """Remove a replica."""
        self.replicas[number].remove(source)
        self._leave(number, source)

    def _leave(self, number: int, broker: int) -> None:
        _drop(self.held[broker], number)
        self.load[COUNT][broker] -= 1
        self.load[BYTES][broker] -= self.sizes[number]
        if broker not in self.original[number]:
            _drop(self.guests[broker], number)
            self.came[broker] -= self.sizes[number]

    def _come(self, number: int, broker: int) -> None:
        insort(self.held[broker], number)
        self.load[COUNT][broker] += 1
        self.load[BYTES][broker] += self.sizes[number]
        if broker not in self.original[number]:
            insort(self.guests[broker], number)
            self.came[broker] += self.sizes[number]

    def near(self, numbers: list[int], size: float, most: float, count: int) -> Iterator[int]:
        """Yield some partitions with a size near the wanted one, smaller ones first, none above the maximum."""
        at = bisect_left(numbers, bisect_left(self.sizes, size + EPSILON))
        end = bisect_left(numbers, bisect_left(self.sizes, most + EPSILON))
        at = min(at, end)
        yield from chain(reversed(numbers[max(at - count, 0) : at]), numbers[at : min(at + count, end)])


def _drop(numbers: list[int], number: int) -> None:
    del numbers[bisect_left(numbers, number)]
