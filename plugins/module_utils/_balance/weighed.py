# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""An assignment that also keeps the traffic of each broker up to date, and does not let a move overload one."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable
from typing import NamedTuple

from .assignment import Assignment
from .cluster import Layout, Wishes
from .traffic import LEAST_SHARES, LIMIT, PRODUCED, find_excess, list_loads, share_traffic

# A partition, and its new replicas.
Change = tuple[int, list[int]]


class Margins(NamedTuple):
    """How readily a plan acts. Excesses are parts of a broker's share."""

    trigger: float
    """The excess from which a broker is relieved."""
    gain: float
    """The part of its traffic that such a broker must lose, or the changes are not made."""
    ceiling: float
    """The excess that the goals by count may cause."""
    strain: float
    """The part of the strain above the ceiling that may remain when the leaders are evened out by count."""
    quiet: float
    """Up to this part of the mean rate, a partition counts as having no traffic."""


# CAUTIOUS decides whether to change anything, and THOROUGH what. The gap between them absorbs the noise of the next measurement.
CAUTIOUS = Margins(trigger=LIMIT, gain=0.04, ceiling=0.03, strain=0.5, quiet=0.01)
THOROUGH = Margins(trigger=0.10, gain=0.01, ceiling=0.10, strain=1.0, quiet=0.04)


class WeighedAssignment(Assignment):
    """The planned placement, with the traffic by measure and broker."""

    def __init__(self, layout: Layout, wishes: Wishes, margins: Margins) -> None:
        """Start with the current placement."""
        super().__init__(layout, wishes)
        self.margins = margins
        self.rates = [partition.rate for partition in self.partitions]
        shares = share_traffic(layout, wishes)
        self.fair = {(measure, self.ids.index(node)): share for (measure, node), share in shares.items()}
        mean = max(sum(self.rates), LEAST_SHARES[PRODUCED] * sum(self.takes)) / len(self.rates)
        self.is_busy = [rate > margins.quiet * mean for rate in self.rates]
        self.weigh()

    def weigh(self) -> None:
        """Count the traffic afresh; the goals by count change replicas without it."""
        self.traffic: dict[tuple[int, int], int] = defaultdict(int)
        for rate, replicas in zip(self.rates, self.replicas):
            for key, load in list_loads(rate, replicas):
                self.traffic[key] += load

    def excess(self, key: tuple[int, int], more: float = 0.0) -> float:
        """Return how far above its share a measure of a broker would be with more traffic."""
        return find_excess(key[0], self.traffic[key] + more, self.fair[key])

    def strain(self, level: float) -> float:
        """Return the sum of the squared excesses above a level."""
        return sum(max(self.excess(key) - level, 0.0) ** 2 for key in self.fair)

    def compare(self, changes: Iterable[Change]) -> dict[tuple[int, int], int]:
        """Return how changes of different partitions would alter the traffic."""
        more: dict[tuple[int, int], int] = defaultdict(int)
        for number, replicas in changes:
            for key, load in list_loads(self.rates[number], self.replicas[number]):
                more[key] -= load
            for key, load in list_loads(self.rates[number], replicas):
                more[key] += load
        return more

    def replace(self, number: int, source: int, target: int) -> Change:
        """Return the change that moves a replica."""
        return number, [target if broker == source else broker for broker in self.replicas[number]]

    def fits(self, number: int, source: int, target: int) -> bool:
        """Return whether a replica can move without lifting the target's traffic above the ceiling."""
        if not super().fits(number, source, target):
            return False
        more = self.compare([self.replace(number, source, target)]) if self.is_busy[number] else {}
        return all(self.excess(key, load) <= self.margins.ceiling for key, load in more.items() if load > 0)

    def put(self, number: int, source: int, target: int) -> None:
        """Replace the source by the target in the list of replicas."""
        self.change(*self.replace(number, source, target))

    def change(self, number: int, replicas: list[int]) -> None:
        """Give a partition other replicas, or another order."""
        for key, load in self.compare([(number, replicas)]).items():
            self.traffic[key] += load
        for broker in set(self.replicas[number]) - set(replicas):
            self._leave(number, broker)
        for broker in set(replicas) - set(self.replicas[number]):
            self._come(number, broker)
        self.replicas[number] = list(replicas)

    def save(self) -> list[list[int]]:
        """Return a copy of the placement."""
        return [list(replicas) for replicas in self.replicas]

    def restore(self, saved: list[list[int]]) -> None:
        """Go back to a saved placement."""
        for number, replicas in enumerate(saved):
            if replicas != self.replicas[number]:
                self.change(number, replicas)
