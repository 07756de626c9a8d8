# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide which brokers can restart together. Arithmetic on a snapshot; no requests.

Brokers of a batch share no partition. That is stricter than the gate, which would let two of three replicas go if min.insync.replicas is 1.
"""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from itertools import permutations

from .._admin.snapshot import Snapshot
from .._base.text import count_things

# Shares of a network link. When one of three racks restarts, the other brokers lead 1.5 times as much, so 50 % becomes 75 %.
MOST_NOW, MOST_PREDICTED = 0.5, 0.75
UNKNOWN_LINK = "the load or the speed of {}'s network link is unknown (see node_exporter_network_speed)"


@dataclass
class Batch:
    """The brokers of one turn, by name."""

    hosts: list[str]
    rack: str
    why: str = ""
    """Why its first broker has not joined an earlier batch of the rack; empty if there was none with room."""
    partitions: int = 0
    """How many partitions lose a replica during the turn."""
    unavailable: int = 0
    """How many of those have no other replica."""
    link_now: float = 0.0
    link_predicted: float = 0.0
    """The highest utilization among the brokers that take over leaders, before and during the turn."""


@dataclass
class Placement:
    """What a snapshot says about each broker, by name."""

    racks: dict[str, str] = field(default_factory=dict)
    ailing: set[str] = field(default_factory=set)
    replicas: Counter[str] = field(default_factory=Counter)
    only_copies: Counter[str] = field(default_factory=Counter)
    shared: dict[str, dict[str, str]] = field(default_factory=lambda: defaultdict(dict))
    """For each other broker that it shares partitions with, the name of one of them."""
    successors: dict[str, Counter[str]] = field(default_factory=lambda: defaultdict(Counter))
    """How many of the partitions that it leads each other broker would take over."""


def read_placement(snapshot: Snapshot, names: Mapping[int, str]) -> Placement:
    """Return the placement. The replicas of a partition include those that a reassignment is adding."""

    def name(node_id: int) -> str:
        return names.get(node_id, f"broker {node_id}")

    found = Placement(racks={name(node_id): broker.rack or "" for node_id, broker in snapshot.brokers.items()})
    found.ailing = {names[node_id] for node_id in names.keys() - (snapshot.unfenced - snapshot.silent)}
    for partition in snapshot.partitions:
        holders = [name(node_id) for node_id in partition.replicas]
        found.replicas.update(holders)
        found.only_copies.update(holders if len(holders) == 1 else ())
        found.ailing.update(map(name, snapshot.find_missing(partition)))
        for host, other in permutations(holders, 2):
            found.shared[host].setdefault(other, partition.name)
        # Kafka elects the first replica that is in sync.
        followers = [node for node in partition.replicas if node in partition.isr and node != partition.leader]
        found.successors[name(partition.leader)].update(map(name, followers[:1]))
    return found


def find_obstacle(snapshot: Snapshot) -> str:
    """Return why no brokers of this cluster may restart together now, or an empty string."""
    if snapshot.adding:
        return f"a reassignment is moving {count_things(len(snapshot.adding), 'partition')}"
    offline = [partition.name for partition in snapshot.partitions if partition.leader < 0]
    return f"partition {offline[0]} has no leader" if offline else ""


def predict_links(placement: Placement, hosts: Sequence[str], links: Mapping[str, float]) -> dict[str, float]:
    """Return the utilization of the brokers that take over from `hosts`. A broker's traffic is assumed to follow its leaders."""
    predicted: dict[str, float] = {}
    for host in hosts:
        successors = placement.successors[host]
        for other, count in successors.items():
            predicted[other] = predicted.get(other, links[other]) + links[host] * count / sum(successors.values())
    return predicted


def explain_alone(placement: Placement, host: str, links: Mapping[str, float]) -> str:
    """Return why a broker cannot be in any batch, or an empty string."""
    if host in placement.ailing:
        return f"{host} is not healthy"
    unknown = [name for name in (host, *sorted(placement.successors[host])) if name not in links]
    return UNKNOWN_LINK.format(unknown[0]) if unknown else ""


def explain_conflict(placement: Placement, hosts: Sequence[str], host: str, links: Mapping[str, float]) -> str:
    """Return why a broker cannot join others, or an empty string."""
    for other in hosts:
        if partition := placement.shared[host].get(other):
            return f"{host} shares {partition} with {other}"
    for other, predicted in sorted(predict_links(placement, [*hosts, host], links).items()):
        if links[other] >= MOST_NOW:
            return f"{other} already uses {links[other]:.0%} of its network link (the limit is {MOST_NOW:.0%})"
        if predicted >= MOST_PREDICTED:
            return f"{other} would use {predicted:.0%} of its network link (the limit is {MOST_PREDICTED:.0%})"
    return ""


def form_batches(
    snapshot: Snapshot, names: Mapping[int, str], candidates: Sequence[str], links: Mapping[str, float], size: int
) -> list[Batch]:
    """Put each candidate into the first batch of its rack that can take it. `size` is the most brokers in a batch, 0 for any number."""
    placement, obstacle = read_placement(snapshot, names), find_obstacle(snapshot)
    alone: list[Batch] = []
    batches: list[Batch] = []
    for host in candidates:
        rack = placement.racks.get(host, "")
        if why := obstacle or explain_alone(placement, host, links):
            alone.append(Batch([host], rack, why))
            continue
        for batch in (batch for batch in batches if batch.rack == rack and len(batch.hosts) != size):
            conflict = explain_conflict(placement, batch.hosts, host, links)
            if not conflict:
                batch.hosts.append(host)
                break
            why = why or conflict
        else:
            batches.append(Batch([host], rack, why))
    for batch in batches:
        predicted = predict_links(placement, batch.hosts, links)
        batch.partitions = sum(placement.replicas[host] for host in batch.hosts)
        batch.unavailable = sum(placement.only_copies[host] for host in batch.hosts)
        batch.link_now = max((links[host] for host in predicted), default=0.0)
        batch.link_predicted = round(max(predicted.values(), default=0.0), 4)
    return [*alone, *batches]
