# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Fair shares of brokers. With racks of different sizes, rack spread comes first: brokers in a small rack hold more."""

from __future__ import annotations

import math
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from typing import NamedTuple

from .cluster import Layout, RackRule, Wishes, rack_rule

HALVINGS = 60
TINY = 1e-6


class Shares(NamedTuple):
    """The fair share of each participating broker: replicas, bytes, leaders."""

    replicas: dict[int, float]
    bytes: dict[int, float]
    leaders: dict[int, float]


def taking_part(layout: Layout, wishes: Wishes) -> list[int]:
    """Return the participating brokers: live ones that are neither drained nor excluded."""
    return [
        node
        for node, broker in sorted(layout.brokers.items())
        if broker.serves and node not in wishes.drain and node not in wishes.exclude_brokers
    ]


def share_total(
    total: float, low: Mapping[str, float], high: Mapping[str, float], weight: Mapping[str, float]
) -> dict[str, float]:
    """Share a total by weight, each part between its low and high limit."""
    bottom, top = 0.0, max([total, *high.values()]) / max(min(weight.values()), 1e-9) + 1
    for _step in range(HALVINGS):
        middle = (bottom + top) / 2
        if sum(min(max(middle * weight[node], low[node]), high[node]) for node in weight) < total:
            bottom = middle
        else:
            top = middle
    return {node: min(max(top * weight[node], low[node]), high[node]) for node in weight}


def rack_parts(rule: RackRule, factor: int) -> dict[str, float]:
    """Return how many replicas of one partition each rack has on average in a balanced cluster."""
    limit = rule.limit(factor)
    high = {rack: float(min(limit, count)) for rack, count in rule.brokers.items()}
    everywhere = len(rule.brokers) <= factor
    low = {
        rack: max(float(everywhere), factor - sum(high[other] for other in high if other != rack), 0.0) for rack in high
    }
    return share_total(float(factor), low, high, {rack: float(count) for rack, count in rule.brokers.items()})


def share_weights(layout: Layout, wishes: Wishes, weights: Iterable[int]) -> dict[int, float]:
    """Return the share of each participating broker, given the weight of each partition."""
    rule, taking = rack_rule(layout, wishes), taking_part(layout, wishes)
    by_factor: dict[int, float] = defaultdict(float)
    held_by_others: dict[str, float] = defaultdict(float)
    for placed, weight in zip(layout.partitions, weights):
        by_factor[wishes.count_replicas(placed)] += weight
        for node in placed.replicas:
            if node in layout.brokers and node not in taking and node not in wishes.drain:
                held_by_others[layout.brokers[node].rack] += weight
    racks: dict[str, float] = defaultdict(float)
    for factor, total_weight in sorted(by_factor.items()):  # a sum of fractions depends on their order
        for rack, part in rack_parts(rule, factor).items():
            racks[rack] += part * total_weight
    brokers_per_rack = Counter(layout.brokers[node].rack for node in taking)
    shares = {}
    for node in taking:
        rack = layout.brokers[node].rack
        shares[node] = max(racks[rack] - held_by_others[rack], 0.0) / brokers_per_rack[rack]
    return shares


def leader_shares(held: Mapping[int, int], total: float) -> dict[int, float]:
    """Return how many partitions each broker should lead: the same number, but no more than it holds."""
    if not held:
        return {}
    names = {str(node): node for node in held}
    high = {name: float(held[node]) for name, node in names.items()}
    shared = share_total(min(total, sum(high.values())), dict.fromkeys(high, 0.0), high, dict.fromkeys(high, 1.0))
    return {names[name]: value for name, value in shared.items()}


def fair_shares(layout: Layout, wishes: Wishes) -> Shares:
    """Return all fair shares."""
    taking = set(taking_part(layout, wishes))
    replicas = share_weights(layout, wishes, [1] * len(layout.partitions))
    led = sum(placed.leader in taking or placed.leader in wishes.drain for placed in layout.partitions)
    sizes = [placed.bytes for placed in layout.partitions]
    # A balanced broker holds its share of replicas, and cannot lead more than that.
    held = {node: int(value + 1) for node, value in replicas.items()}
    return Shares(replicas, share_weights(layout, wishes, sizes), leader_shares(held, float(led)))


def most_leaders(partitions: int, brokers: int) -> int:
    """Return the maximum number of partitions of one topic that a broker should lead: the even share, rounded up."""
    return math.ceil(partitions / max(brokers, 1))


def tolerated_band(share: float, tolerance: float, slack: float = 0.0) -> tuple[float, float]:
    """Return the accepted range around a share: the tolerance or the slack, whichever is larger."""
    return share - max(share * tolerance, slack), share + max(share * tolerance, slack)


def whole_band(share: float, tolerance: float) -> tuple[float, float]:
    """Return the accepted range around a share of whole things, which includes at least the adjacent integers."""
    low, high = tolerated_band(share, tolerance)
    return min(low, math.floor(share + TINY)), max(high, math.ceil(share - TINY))
