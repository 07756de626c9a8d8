# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Describe the traffic of the brokers before and after a plan, and what keeps it uneven."""

from __future__ import annotations

from collections import Counter

from .._base.text import shorten_names
from .._base.units import format_size
from .cluster import Layout, Placed, Wishes
from .text import shorten_lines
from .traffic import CARRIED, LIMIT, PRODUCED, find_excess, list_absent, list_loads, share_traffic

VERBS = {PRODUCED: "receives {}/s from producers", CARRIED: "carries {}/s with replication"}


class Traffic:
    """The traffic of a cluster with its actual leaders."""

    def __init__(self, layout: Layout, wishes: Wishes) -> None:
        """Add up the partitions, and find the measure in which each overloaded broker first exceeds the limit."""
        self.layout, self.shares = layout, share_traffic(layout, wishes)
        self.loads: Counter[tuple[int, int]] = Counter()
        self.largest: dict[tuple[int, int], tuple[int, Placed]] = {}
        for placed in sorted(layout.partitions, key=lambda item: (item.rate, item.name)):
            serving = [node for node in placed.replicas if node in layout.brokers and layout.brokers[node].serves]
            serving.sort(key=placed.leader.__ne__)
            for key, load in list_loads(placed.rate, serving) if serving else ():
                self.loads[key] += load
                if load >= self.largest.get(key, (0, placed))[0]:
                    self.largest[key] = load, placed
        self.over: dict[int, int] = {}
        for (measure, node), share in sorted(self.shares.items()):
            if find_excess(measure, self.loads[measure, node], share) > LIMIT:
                self.over.setdefault(node, measure)

    def describe(self, node: int) -> str:
        """Describe both measures of a broker."""
        return " and ".join(verb.format(format_size(self.loads[measure, node])) for measure, verb in VERBS.items())

    def describe_excess(self, node: int) -> str:
        """Describe an overloaded broker."""
        measure = self.over[node]
        load, share = (format_size(values[measure, node]) for values in (self.loads, self.shares))
        return f"{self.layout.name(node)} {VERBS[measure].format(load)} (fair share {share}/s)"

    def list_excesses(self) -> list[str]:
        """Describe all overloaded brokers."""
        return shorten_lines([self.describe_excess(node) for node in self.over], "such brokers")

    def explain_excess(self, node: int) -> str:
        """Return why a broker is still overloaded."""
        key = self.over[node], node
        load, placed = self.largest[key]
        partition = f"{placed.name}, which receives {format_size(placed.rate)}/s"
        if find_excess(key[0], load, self.shares[key]) > LIMIT:
            return f"the partition {partition}, is too much for any one broker. Spread its messages over more keys or partitions"
        return f"no change was found that helps enough. Its busiest partition is {partition}"


def describe_traffic(now: Traffic, then: Traffic, wishes: Wishes) -> list[str]:
    """Describe what each broker receives now and after the plan; empty if the plan has not weighed any traffic."""
    if not any(now.loads.values()):
        return []
    lines = []
    for node in sorted(now.layout.brokers):
        before, after = now.describe(node), then.describe(node)
        lines.append(f"{now.layout.name(node)} {before}" + (f"; after the plan it {after}" if after != before else ""))
    if absent := list_absent(now.layout, wishes):
        return [*lines, f"the plan does not even out the traffic while these are not serving: {shorten_names(absent)}"]
    left = [f"{then.describe_excess(node)}, even after the plan: {then.explain_excess(node)}" for node in then.over]
    return lines + shorten_lines(left, "such brokers")
