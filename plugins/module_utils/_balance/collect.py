# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read a cluster for balancing: the placement of replicas, running moves, and throttles for moves."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Optional

from .._admin.moves import THROTTLED, MovesNode, Name, Stored
from .._admin.node import Registration, ask_all, first_current
from .._admin.snapshot import Replication
from .._admin.topics import MIN_ISR, Metadata, Reassignment
from .._base.endpoint import Endpoint
from .._guard.actions import Known
from .._guard.known import list_copies
from .cluster import Broker, Disk, Layout, Placed


@dataclass
class ClusterState:
    """A cluster at one moment."""

    layout: Layout
    endpoints: Mapping[int, Endpoint]
    """Of the brokers that serve."""
    moving: Mapping[Name, Reassignment] = field(default_factory=dict)
    shifting: Mapping[tuple[str, int, int], tuple[str, str]] = field(default_factory=dict)
    """Replicas that move to another directory of their broker: (topic, number, broker) to source and target."""
    throttled: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    """Topics with throttled replicas, by config key."""
    rates: Mapping[int, Mapping[str, str]] = field(default_factory=dict)
    """Brokers with throttle rates, by config key."""
    silent: Mapping[int, str] = field(default_factory=dict)
    """Live brokers that did not report their disks, and why."""
    behind: Mapping[Name, tuple[int, ...]] = field(default_factory=dict)
    """Partitions with the replicas that are not in sync."""
    known: Known = field(default_factory=Known)
    """For the guard, which judges the moves."""

    @property
    def leftover(self) -> bool:
        """Return whether throttles are set although nothing is being moved."""
        return bool(self.throttled or self.rates) and not self.moving and not self.shifting


def connect_cluster(bootstrap: Iterable[Endpoint]) -> MovesNode:
    """Connect to the first broker with up-to-date metadata; raise AdminError if there is none."""
    return first_current(MovesNode, bootstrap)


def read_cluster(bootstrap: Iterable[Endpoint], names: Mapping[int, str], whole: bool = True) -> ClusterState:
    """Read the cluster; `names` are the brokers' display names by id. Without `whole`, read only running moves and lagging replicas."""
    with connect_cluster(bootstrap) as node:
        metadata, registered, moving = node.metadata(), node.registered(), node.moving()
        topic_names = {partition.topic for partition in metadata.partitions} if whole else set()
        topics = node.topic_configs(topic_names, [*THROTTLED, MIN_ISR])
    minimums = {
        topic: int(entry.value or 1) for topic, entries in topics.items() if (entry := entries.pop(MIN_ISR, None))
    }
    adding = {f"{topic}-{number}": move.adding for (topic, number), move in moving.items()}
    view = Replication(metadata.partitions, minimums, adding)
    disks, rates, silent = _ask_each(metadata.endpoints if whole else {})
    everyone = {**registered, **metadata.brokers}
    brokers = {
        node_id: _broker(everyone[node_id], names.get(node_id, f"broker {node_id}"), disks.get(node_id))
        for node_id in sorted(everyone)
    }
    # Before 4.0 Kafka does not list brokers that are down; the replica lists do.
    with_replicas: set[int] = set()
    for partition in metadata.partitions:
        with_replicas.update(partition.replicas)
    for node_id in with_replicas - set(brokers):
        brokers[node_id] = Broker(node_id, names.get(node_id, f"broker {node_id}"), "", {}, serves=False)
    throttled = {}
    for topic, entries in topics.items():
        throttles = {key: str(entry.value) for key, entry in sorted(entries.items()) if entry.own and entry.value}
        if throttles:
            throttled[topic] = throttles
    return ClusterState(
        Layout(brokers, tuple(_placed(metadata, moving, disks))),
        metadata.endpoints,
        moving,
        _shifting(disks),
        throttled,
        rates,
        silent,
        {item[:2]: tuple(missing) for item in view.partitions if (missing := view.find_missing(item))},
        Known(metadata.cluster_id, list_copies(view, {}), frozenset(metadata.brokers)),
    )


def _ask_each(
    endpoints: Mapping[int, Endpoint],
) -> tuple[dict[int, list[Stored]], dict[int, dict[str, str]], dict[int, str]]:
    """Ask all brokers in parallel for their disks and throttles; also return those that did not answer."""
    answers, silent = ask_all(endpoints, _ask_one)
    disks = {node_id: stored for node_id, (stored, _rates) in answers.items()}
    return disks, {node_id: rates for node_id, (_stored, rates) in answers.items() if rates}, silent


def _ask_one(node_id: int, endpoint: Endpoint) -> tuple[list[Stored], dict[str, str]]:
    with MovesNode(endpoint) as node:
        return node.stored(), node.rates(node_id)


def _shifting(disks: Mapping[int, list[Stored]]) -> dict[tuple[str, int, int], tuple[str, str]]:
    shifting = {}
    for node, directories in disks.items():
        sources: dict[Name, str] = {}
        for directory in directories:
            sources.update(dict.fromkeys(directory.replicas, directory.path))
        for directory in directories:
            for topic, number in directory.coming:
                shifting[topic, number, node] = sources.get((topic, number), directory.path), directory.path
    return shifting


def _broker(registration: Registration, name: str, stored: Optional[list[Stored]]) -> Broker:
    """Build a broker. One that does not report its disks is excluded, like one that is down."""
    disks = {directory.path: Disk(directory.total, directory.usable) for directory in stored or ()}
    return Broker(registration.node_id, name, registration.rack or "", disks, stored is not None)


def _placed(
    metadata: Metadata, moving: Mapping[Name, Reassignment], disks: Mapping[int, list[Stored]]
) -> Iterable[Placed]:
    """Yield partitions; one that is being moved counts at its target."""
    sizes: dict[Name, int] = {}
    where: dict[Name, dict[int, str]] = {}
    for node_id, directories in disks.items():
        for directory in directories:
            for name, size in directory.replicas.items():
                sizes[name] = max(size, sizes.get(name, 0))
                where.setdefault(name, {}).setdefault(node_id, directory.path)
            for name in directory.coming:
                where.setdefault(name, {})[node_id] = directory.path
    for part in metadata.partitions:
        name = part.topic, part.number
        replicas = moving[name].after if name in moving else part.replicas
        behind = tuple(replica for replica in replicas if replica not in part.isr)
        yield Placed(part.topic, part.number, part.leader, replicas, sizes.get(name, 0), where.get(name, {}), behind)
