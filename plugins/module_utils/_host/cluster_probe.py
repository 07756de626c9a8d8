# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Cluster metrics from one broker that no exporter has: placement, skew, and the effect of one more failure."""

from __future__ import annotations

import socket
from collections import Counter
from collections.abc import Collection, Iterable, Mapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, field
from itertools import chain
from typing import Optional

from .._admin.moves import FOLLOWER_RATE, LEADER_RATE
from .._admin.node import AT_ONCE, QuorumView
from .._admin.snapshot import Replication, read_replication
from .._admin.topics import BrokerNode, Partition
from .._base.endpoint import Endpoint
from .._files.textfile import Gauge

# Only the most uneven topics become series.
MOST_TOPICS = 100
# A partition is in the worst state that applies; only MOST_PARTITIONS of them become series, the worst first.
STATES = OFFLINE, UNDER_MIN_ISR, UNDER_REPLICATED = "offline", "under_min_isr", "under_replicated"
MOST_PARTITIONS = 20
CONNECT_SECONDS = 1.0


@dataclass(frozen=True)
class View(Replication):
    """The cluster at one moment; `racks` has every registered broker, with None for one without a rack."""

    racks: Mapping[int, Optional[str]] = field(default_factory=dict)
    finalized: Mapping[str, int] = field(default_factory=dict)
    supported: Mapping[str, int] = field(default_factory=dict)
    throttled: frozenset[str] = frozenset()
    """Topics with throttled replicas."""
    rates: Mapping[int, Mapping[str, str]] = field(default_factory=dict)
    """Throttles of replica moves set on brokers, by config key."""
    voters: tuple[int, ...] = ()
    seen: Mapping[int, float] = field(default_factory=dict)
    """When each node was last at work, in Unix time."""


def is_elected(lower: Iterable[str]) -> bool:
    """Return whether no broker with a lower id accepts connections, so that this one reports for the cluster.

    Usually the first one answers; if not, the others are tried in parallel, because a rack that is down would otherwise cost a
    second per broker.
    """
    first, *others = [*lower] or [""]
    if first and _answers(first):
        return False
    with ThreadPoolExecutor(max(min(len(others), AT_ONCE), 1)) as pool:
        return not any(pool.map(_answers, others))


def _answers(address: str) -> bool:
    place = Endpoint.parse(address)
    try:
        with socket.create_connection((place.host, place.port), timeout=CONNECT_SECONDS):
            return True
    except OSError:
        return False


def read_weakened(node: BrokerNode, partitions: Iterable[Partition]) -> Replication:
    """Read the replication of only those partitions that lack a replica in their ISR. A healthy cluster costs no request."""
    weak = tuple(partition for partition in partitions if len(partition.isr) < len(partition.replicas))
    return read_replication(node, weak) if weak else Replication()


def find_seen(quorum: QuorumView, fenced: Collection[int], now: float) -> dict[int, float]:
    """Return when each node that is not fenced last fetched from the quorum's leader, by this host's clock."""
    if not quorum.is_followed():
        return {}
    leader_now = quorum.voters[quorum.leader_id].last_caught_up_ms
    return {
        node_id: now - (leader_now - replica.last_fetch_ms) / 1000
        for node_id, replica in {**quorum.observers, **quorum.voters}.items()
        if replica.last_fetch_ms >= 0 and node_id not in fenced
    }


def cluster_metrics(view: View) -> list[Gauge]:
    """Return the metrics of a cluster."""
    return [
        *_features(view),
        _placement(view),
        _risk(view),
        *_health(view),
        *_per_broker(view),
        *_per_topic(view),
        *_throttles(view),
        _members(view),
        _seen(view),
    ]


def _seen(view: View) -> Gauge:
    gauge = Gauge("kafka_cluster_member_seen_timestamp_seconds", "When a node last fetched from the quorum's leader.")
    for member, moment in sorted(view.seen.items()):
        gauge.add(int(moment), member_id=str(member))
    return gauge


def _members(view: View) -> Gauge:
    gauge = Gauge("kafka_cluster_member", "Registered brokers, and voters of the quorum.")
    for kind, members in (("broker", view.racks), ("voter", view.voters)):
        for member in sorted(members):
            gauge.add(1, kind=kind, member_id=str(member))
    return gauge


def _features(view: View) -> list[Gauge]:
    finalized = Gauge("kafka_feature_finalized_level", "Finalised level of a feature of the cluster.")
    supported = Gauge("kafka_feature_supported_level", "Highest level that the broker with the lowest id supports.")
    for name, level in sorted(view.supported.items()):
        supported.add(level, feature=name)
        finalized.add(view.finalized.get(name, 0), feature=name)
    return [finalized, supported]


def _racks_of(view: View, brokers: Iterable[int]) -> Optional[list[str]]:
    """Return the rack of each broker, or None if one of them is unknown or has none."""
    racks = [view.racks.get(broker) for broker in brokers]
    return None if None in racks else [str(rack) for rack in racks]


def _placement(view: View) -> Gauge:
    """Count partitions in fewer racks than possible; without racks there is nothing to violate."""
    gauge = Gauge("kafka_placement_violated_partitions", "Partitions whose replicas are in fewer racks than possible.")
    all_racks = {rack for rack in view.racks.values() if rack is not None}
    violated = 0
    for partition in view.partitions:
        racks = _racks_of(view, partition.replicas)
        violated += racks is not None and len(set(racks)) < min(len(racks), len(all_racks))
    gauge.add(violated)
    return gauge


def _risk(view: View) -> Gauge:
    """Count partitions that would survive a failure if all their replicas were in sync, but now would not.

    This way, a topic that rejects writes after any failure by design (min ISR equal to its replicas) is not counted permanently.
    """
    gauge = Gauge(
        "kafka_partitions_at_risk", "Partitions that one more failure would stop, but not if all replicas were in sync."
    )
    brokers = racks = 0
    for partition in view.partitions:
        if len(partition.isr) == len(partition.replicas):
            continue
        least = view.find_min_isr(partition)
        brokers += len(partition.replicas) - 1 >= least > len(partition.isr) - 1
        whole, now = _after_a_rack(view, partition.replicas), _after_a_rack(view, partition.isr)
        racks += whole is not None and now is not None and whole >= least > now
    gauge.add(brokers, loss="broker")
    gauge.add(racks, loss="rack")
    return gauge


def _after_a_rack(view: View, brokers: tuple[int, ...]) -> Optional[int]:
    """Return how many of the brokers remain after losing the rack with most of them, or None without racks."""
    racks = _racks_of(view, brokers)
    if racks is None:
        return None
    return len(racks) - max(Counter(racks).values(), default=0)


def find_state(view: View, partition: Partition) -> str:
    """Return the worst of STATES that applies to a partition, by the rules of kafka.cluster.Partition; empty for none."""
    if partition.leader < 0:
        return OFFLINE
    if view.is_under_minimum(partition):
        return UNDER_MIN_ISR
    return UNDER_REPLICATED if len(partition.isr) < view.find_factor(partition) else ""


def _health(view: View) -> list[Gauge]:
    worst = Gauge("kafka_partition_unhealthy", "Partitions that are not healthy, the worst first; at most 20.")
    totals = Gauge("kafka_partitions_unhealthy", "Partitions that are not healthy, each counted in its worst state.")
    unhealthy = [(state, partition) for partition in view.partitions if (state := find_state(view, partition))]
    for state, partition in sorted(unhealthy, key=lambda pair: (STATES.index(pair[0]), pair[1]))[:MOST_PARTITIONS]:
        leader = "none" if partition.leader < 0 else str(partition.leader)
        worst.add(1, topic=partition.topic, partition=str(partition.number), leader=leader, state=state)
    counts = Counter(state for state, _partition in unhealthy)
    for state in STATES:
        totals.add(counts[state], state=state)
    return [worst, totals]


def _per_broker(view: View) -> list[Gauge]:
    leaders = Gauge("kafka_broker_leaders", "Partitions that a broker leads.")
    replicas = Gauge("kafka_broker_replicas", "Replicas assigned to a broker.")
    led = Counter(partition.leader for partition in view.partitions)
    held = Counter(chain.from_iterable(partition.replicas for partition in view.partitions))
    for broker in sorted(view.racks):
        leaders.add(led[broker], broker_id=str(broker))
        replicas.add(held[broker], broker_id=str(broker))
    return [leaders, replicas]


def _per_topic(view: View) -> list[Gauge]:
    known = Gauge("kafka_topic_metadata_partitions", "Partitions of a topic, with or without a leader.")
    for topic, count in sorted(Counter(partition.topic for partition in view.partitions).items()):
        known.add(count, topic=topic)
    leaders: dict[str, Counter[int]] = {}
    replicas: dict[str, Counter[int]] = {}
    for placed in view.partitions:
        leaders.setdefault(placed.topic, Counter()).update([placed.leader] if placed.leader >= 0 else [])
        replicas.setdefault(placed.topic, Counter()).update(placed.replicas)
    return [
        known,
        _skew(
            "kafka_topic_leader_skew_ratio",
            "Ratio by which a topic's leaders on one broker exceed an even share.",
            leaders,
            view,
        ),
        _skew(
            "kafka_topic_replica_skew_ratio",
            "Ratio by which a topic's replicas on one broker exceed an even share.",
            replicas,
            view,
        ),
    ]


def _throttles(view: View) -> list[Gauge]:
    topics = Gauge("kafka_throttled_topics", "Topics with throttled replica moves.")
    topics.add(len(view.throttled))
    brokers = Gauge("kafka_throttled_brokers", "Brokers with a throttle for moves between brokers.")
    brokers.add(sum(bool({LEADER_RATE, FOLLOWER_RATE} & set(keys)) for keys in view.rates.values()))
    return [topics, brokers]


def _skew(name: str, text: str, counts: Mapping[str, Counter[int]], view: View) -> Gauge:
    """Return the skew of the most uneven topics. The even share is rounded up, and one more still counts as even."""
    gauge = Gauge(name, text)
    ratios = {}
    for topic, count in counts.items():
        even = -(-sum(count.values()) // max(len(view.racks), 1))
        most = max(count.values(), default=0)
        ratios[topic] = most / even - 1 if most > even + 1 else 0.0
    for topic in sorted(ratios, key=lambda name: (-ratios[name], name))[:MOST_TOPICS]:
        gauge.add(ratios[topic], topic=topic)
    return gauge
