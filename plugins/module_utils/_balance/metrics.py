# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Measure the imbalance of a cluster: per broker, rack, data directory and topic, and the rack spread of partitions."""

from __future__ import annotations

from collections import Counter, defaultdict
from typing import Any

from .._base.canary import TOPIC as CANARY
from .cluster import Layout, Wishes, crowded_racks, rack_rule
from .fair_shares import Shares, fair_shares, most_leaders, taking_part, tolerated_band, whole_band

MEASURES = ("replicas", "leaders", "bytes")


class Loads:
    """The load of each broker."""

    def __init__(self, layout: Layout) -> None:
        """Count all partitions."""
        self.of: dict[str, Counter[int]] = {measure: Counter() for measure in (*MEASURES, "preferred")}
        self.disks: dict[tuple[int, str], Counter[str]] = defaultdict(Counter)
        self.topics: dict[str, Counter[int]] = defaultdict(Counter)
        self.several: Counter[str] = Counter()
        for placed in layout.partitions:
            self.several[placed.topic] += 1
            if placed.leader >= 0:
                self.of["leaders"][placed.leader] += 1
                self.topics[placed.topic][placed.leader] += 1
            self.of["preferred"][placed.replicas[0]] += 1
            for node in placed.replicas:
                self.of["replicas"][node] += 1
                self.of["bytes"][node] += placed.bytes
                path = placed.directories.get(node, "")
                self.disks[node, path].update(replicas=1, bytes=placed.bytes)


def measure_layout(layout: Layout, wishes: Wishes) -> dict[str, Any]:
    """Return all numbers as plain data."""
    loads, fair = Loads(layout), fair_shares(layout, wishes)
    brokers = [_broker(layout, node, loads, fair) for node in sorted(layout.brokers)]
    return {
        "brokers": brokers,
        "racks": _racks(brokers),
        "topics": _topics(layout, wishes, loads),
        "partitions": _partitions(layout, wishes),
        "off": _off(layout, wishes, loads, fair),
        "worst": _worst(layout, wishes, loads, fair),
        "total": {measure: sum(loads.of[measure].values()) for measure in MEASURES},
        "tolerance": wishes.tolerance,
    }


def _broker(layout: Layout, node: int, loads: Loads, fair: Shares) -> dict[str, Any]:
    broker = layout.brokers[node]
    return {
        "broker": broker.name,
        "id": node,
        "rack": broker.rack,
        "serves": broker.serves,
        **{name: loads.of[name][node] for name in (*MEASURES, "preferred")},
        "fair": {name: round(_share(fair, name).get(node, 0.0), 1) for name in MEASURES},
        "disks": [
            {
                "path": path,
                "replicas": loads.disks[node, path]["replicas"],
                "bytes": loads.disks[node, path]["bytes"],
                "total": disk.total,
                "usable": disk.usable,
            }
            for path, disk in sorted(broker.disks.items())
        ],
    }


def _share(fair: Shares, name: str) -> dict[int, float]:
    return {"replicas": fair.replicas, "leaders": fair.leaders, "bytes": fair.bytes}[name]


def _racks(brokers: list[dict[str, Any]]) -> list[dict[str, Any]]:
    found = []
    for rack in sorted({broker["rack"] for broker in brokers}):
        inside = [broker for broker in brokers if broker["rack"] == rack]
        sums = {name: sum(broker[name] for broker in inside) for name in MEASURES}
        fair = {name: round(sum(broker["fair"][name] for broker in inside), 1) for name in MEASURES}
        found.append({"rack": rack, "brokers": len(inside), **sums, "fair": fair})
    return found


def _topics(layout: Layout, wishes: Wishes, loads: Loads) -> list[dict[str, Any]]:
    """Return the topics of which one broker leads more than its share, even if the totals are balanced."""
    taking = taking_part(layout, wishes)
    found: list[dict[str, Any]] = []
    for topic, led in loads.topics.items():
        share = loads.several[topic] / max(len(taking), 1)
        broker, most = min(led.items(), key=lambda item: (-item[1], item[0]))
        if most > most_leaders(loads.several[topic], len(taking)) and not wishes.leaves(topic) and topic != CANARY:
            found.append(
                {
                    "topic": topic,
                    "partitions": loads.several[topic],
                    "broker": layout.name(broker),
                    "leaders": most,
                    "fair": round(share, 1),
                }
            )
    return sorted(found, key=lambda entry: (entry["fair"] - entry["leaders"], entry["topic"]))


def _partitions(layout: Layout, wishes: Wishes) -> dict[str, Any]:
    rule = rack_rule(layout, wishes)
    crowded = {partition.name: crowded_racks(layout, partition, rule) for partition in layout.partitions}
    other = [
        partition.name
        for partition in layout.partitions
        if partition.leader >= 0 and partition.leader != partition.replicas[0]
    ]
    return {
        "total": len(layout.partitions),
        "off_racks": dict(sorted((name, racks) for name, racks in crowded.items() if racks)),
        "not_preferred": sorted(other),
        "leaderless": sorted(partition.name for partition in layout.partitions if partition.leader < 0),
    }


def _off(layout: Layout, wishes: Wishes, loads: Loads, fair: Shares) -> list[dict[str, Any]]:
    """Return the brokers and directories outside the tolerance, worst first. Leaders have no tolerance: moving them is free."""
    found = []
    for name in MEASURES:
        total = max(sum(loads.of[name].values()), 1)
        for node, share in _share(fair, name).items():
            has = loads.of[name][node]
            low, high = (
                tolerated_band(share, wishes.tolerance, wishes.ignored_bytes)
                if name == "bytes"
                else whole_band(share, wishes.tolerance if name == "replicas" else 0.0)
            )
            if not low <= has <= high:
                found.append(_finding(layout.name(node), name, (has, share, total)))
    drained = [
        _finding(
            layout.name(node), "replicas", (loads.of["replicas"][node], 0.0, max(sum(loads.of["replicas"].values()), 1))
        )
        for node in sorted(wishes.drain)
        if loads.of["replicas"][node]
    ]
    found.sort(key=lambda entry: (-abs(entry["part"] - entry["fair"]), entry["broker"], entry["measure"]))
    return [*drained, *found, *_off_disks(layout, wishes, loads)]


def _finding(broker: str, name: str, numbers: tuple[float, float, float], path: str = "") -> dict[str, Any]:
    has, share, total = numbers
    found = {"broker": broker, "measure": name, "part": round(has / total, 4), "fair": round(share / total, 4)}
    return {**found, "path": path} if path else found


def _off_disks(layout: Layout, wishes: Wishes, loads: Loads) -> list[dict[str, Any]]:
    found = []
    for node in taking_part(layout, wishes):
        paths = sorted(layout.brokers[node].disks)
        sizes = {path: loads.disks[node, path]["bytes"] for path in paths}
        share = sum(sizes.values()) / max(len(paths), 1)
        low, high = tolerated_band(share, wishes.tolerance, wishes.ignored_bytes)
        numbers = {path: (size, share, max(sum(sizes.values()), 1)) for path, size in sizes.items()}
        found += [
            _finding(layout.name(node), "bytes", numbers[path], path)
            for path, size in sizes.items()
            if len(paths) > 1 and not low <= size <= high
        ]
    return found


def _worst(layout: Layout, wishes: Wishes, loads: Loads, fair: Shares) -> dict[str, float]:
    """Return the largest deviation from the fair share by measure, relative to that share."""
    return {
        name: round(
            max(
                (
                    abs(loads.of[name][node] - share) / max(share, 1.0)
                    for node, share in _share(fair, name).items()
                    if node in taking_part(layout, wishes)
                ),
                default=0.0,
            ),
            4,
        )
        for name in MEASURES
    }
