# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Measure the imbalance of a cluster: per broker, rack, data directory and topic, and the rack spread of partitions."""

from __future__ import annotations

from collections import Counter, defaultdict

from .._base.canary import TOPIC as CANARY
from .._results.balance import (
    BrokerLoad,
    Deviation,
    Measures,
    PartitionFaults,
    RackLoad,
    UnevenTopic,
)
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
        self.partition_counts: Counter[str] = Counter()
        for placed in layout.partitions:
            self.partition_counts[placed.topic] += 1
            if placed.leader >= 0:
                self.of["leaders"][placed.leader] += 1
                self.topics[placed.topic][placed.leader] += 1
            self.of["preferred"][placed.replicas[0]] += 1
            for node in placed.replicas:
                self.of["replicas"][node] += 1
                self.of["bytes"][node] += placed.bytes
                path = placed.directories.get(node, "")
                self.disks[node, path].update(replicas=1, bytes=placed.bytes)


def measure_layout(layout: Layout, wishes: Wishes) -> Measures:
    """Return all numbers as plain data."""
    loads, fair = Loads(layout), fair_shares(layout, wishes)
    brokers = [_broker(layout, node, loads, fair) for node in sorted(layout.brokers)]
    return {
        "brokers": brokers,
        "racks": _racks(brokers),
        "topics": _topics(layout, wishes, loads),
        "partitions": _partitions(layout, wishes),
        "off": _list_deviations(layout, wishes, loads, fair),
        "worst": _worst(layout, wishes, loads, fair),
        "total": {measure: sum(loads.of[measure].values()) for measure in MEASURES},
        "tolerance": wishes.tolerance,
    }


def _broker(layout: Layout, node: int, loads: Loads, fair: Shares) -> BrokerLoad:
    broker = layout.brokers[node]
    return {
        "broker": broker.name,
        "id": node,
        "rack": broker.rack,
        "serves": broker.serves,
        "replicas": loads.of["replicas"][node],
        "leaders": loads.of["leaders"][node],
        "bytes": loads.of["bytes"][node],
        "preferred": loads.of["preferred"][node],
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


def _racks(brokers: list[BrokerLoad]) -> list[RackLoad]:
    racks: list[RackLoad] = []
    for rack in sorted({broker["rack"] for broker in brokers}):
        inside = [broker for broker in brokers if broker["rack"] == rack]
        fair = {name: round(sum(broker["fair"][name] for broker in inside), 1) for name in MEASURES}
        racks.append(
            {
                "rack": rack,
                "brokers": len(inside),
                "replicas": sum(broker["replicas"] for broker in inside),
                "leaders": sum(broker["leaders"] for broker in inside),
                "bytes": sum(broker["bytes"] for broker in inside),
                "fair": fair,
            }
        )
    return racks


def _topics(layout: Layout, wishes: Wishes, loads: Loads) -> list[UnevenTopic]:
    """Return the topics of which one broker leads more than its share, even if the totals are balanced."""
    taking = taking_part(layout, wishes)
    uneven: list[UnevenTopic] = []
    for topic, led in loads.topics.items():
        share = loads.partition_counts[topic] / max(len(taking), 1)
        broker, most = min(led.items(), key=lambda item: (-item[1], item[0]))
        if (
            most > most_leaders(loads.partition_counts[topic], len(taking))
            and not wishes.leaves(topic)
            and topic != CANARY
        ):
            uneven.append(
                {
                    "topic": topic,
                    "partitions": loads.partition_counts[topic],
                    "broker": layout.name(broker),
                    "leaders": most,
                    "fair": round(share, 1),
                }
            )
    return sorted(uneven, key=lambda entry: (entry["fair"] - entry["leaders"], entry["topic"]))


def _partitions(layout: Layout, wishes: Wishes) -> PartitionFaults:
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


def _list_deviations(layout: Layout, wishes: Wishes, loads: Loads, fair: Shares) -> list[Deviation]:
    """Return the brokers and directories outside the tolerance, worst first. Leaders have no tolerance: moving them is free."""
    deviations = []
    for name in MEASURES:
        total = max(sum(loads.of[name].values()), 1)
        for node, share in _share(fair, name).items():
            load = loads.of[name][node]
            if name == "bytes":
                low, high = tolerated_band(share, wishes.tolerance, wishes.ignored_bytes)
            else:
                low, high = whole_band(share, wishes.tolerance if name == "replicas" else 0.0)
            if not low <= load <= high:
                deviations.append(_make_deviation(layout.name(node), name, (load, share, total)))
    replicas = loads.of["replicas"]
    drained = []
    for node in sorted(wishes.drain):
        if replicas[node]:
            drained.append(
                _make_deviation(layout.name(node), "replicas", (replicas[node], 0.0, sum(replicas.values())))
            )
    deviations.sort(key=lambda entry: (-abs(entry["part"] - entry["fair"]), entry["broker"], entry["measure"]))
    return [*drained, *deviations, *_list_disk_deviations(layout, wishes, loads)]


def _make_deviation(broker: str, name: str, numbers: tuple[float, float, float], path: str = "") -> Deviation:
    load, share, total = numbers
    deviation: Deviation = {
        "broker": broker,
        "measure": name,
        "part": round(load / total, 4),
        "fair": round(share / total, 4),
    }
    return {**deviation, "path": path} if path else deviation


def _list_disk_deviations(layout: Layout, wishes: Wishes, loads: Loads) -> list[Deviation]:
    deviations = []
    for node in taking_part(layout, wishes):
        paths = sorted(layout.brokers[node].disks)
        sizes = {path: loads.disks[node, path]["bytes"] for path in paths}
        share = sum(sizes.values()) / max(len(paths), 1)
        low, high = tolerated_band(share, wishes.tolerance, wishes.ignored_bytes)
        total = max(sum(sizes.values()), 1)
        for path, size in sizes.items():
            if len(paths) > 1 and not low <= size <= high:
                deviations.append(_make_deviation(layout.name(node), "bytes", (size, share, total), path))
    return deviations


def _worst(layout: Layout, wishes: Wishes, loads: Loads, fair: Shares) -> dict[str, float]:
    """Return the largest deviation from the fair share by measure, relative to that share."""
    taking = set(taking_part(layout, wishes))
    worst = {}
    for name in MEASURES:
        largest = 0.0
        for node, share in _share(fair, name).items():
            if node in taking:
                largest = max(largest, abs(loads.of[name][node] - share) / max(share, 1.0))
        worst[name] = round(largest, 4)
    return worst
