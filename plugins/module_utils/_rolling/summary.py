# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Summarize a snapshot as plain data that stays small for clusters of any size."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable

from .._admin.node import QuorumView
from .._admin.snapshot import Replication, Snapshot, behind_ms, format_ids, is_caught_up
from .._admin.topics import Partition
from .._base.text import shorten_names
from .._results.gates import GateResult
from .._results.health import BrokerSummary, ClusterSummary, PartitionSummary, QuorumSummary, VoterSummary
from .gates import GateFinding, Verdict

SHOWN = 20


def summarize_snapshot(snapshot: Snapshot) -> ClusterSummary:
    """Return a snapshot's brokers, voters and partitions at risk."""
    return {
        "asked": snapshot.asked,
        "cluster_id": snapshot.cluster_id,
        "quorum": summarize_quorum(snapshot.quorum) if snapshot.quorum else None,
        "brokers": summarize_brokers(snapshot),
        "partitions": summarize_partitions(snapshot),
    }


def list_voters(summary: ClusterSummary) -> list[VoterSummary]:
    """Return the voters in a summary; none if the quorum is unknown."""
    return (summary.get("quorum") or {}).get("voters", [])


def summarize_quorum(view: QuorumView) -> QuorumSummary:
    """Return the state of the metadata quorum; times are the leader's, None if it does not know them."""
    voters: list[VoterSummary] = [
        {
            "node_id": voter.node_id,
            "directory_id": voter.directory_id,
            "lag": view.lag(voter.node_id) if view.leader_id in view.voters else None,
            "behind_ms": behind_ms(view, voter),
            "caught_up": is_caught_up(view, voter),
            "listeners": view.listeners.get(voter.node_id, {}),
        }
        for _id, voter in sorted(view.voters.items())
    ]
    return {
        "leader_id": view.leader_id,
        "leader_epoch": view.leader_epoch,
        "high_watermark": view.high_watermark,
        "voters": voters,
    }


def summarize_brokers(snapshot: Snapshot) -> list[BrokerSummary]:
    """Return every registered broker with its replicas and leaders; `preferred` is how many partitions it should lead."""
    replicas: Counter[int] = Counter()
    in_sync: Counter[int] = Counter()
    for partition in snapshot.partitions:
        replicas.update(partition.replicas)
        in_sync.update(partition.isr)
    leaders = Counter(partition.leader for partition in snapshot.partitions)
    preferred = Counter(partition.replicas[0] for partition in snapshot.partitions if partition.replicas)
    return [
        {
            "node_id": node_id,
            "address": str(snapshot.brokers[node_id].endpoint),
            "rack": snapshot.brokers[node_id].rack or "",
            "fenced": node_id not in snapshot.unfenced,
            "replicas": replicas[node_id],
            "out_of_isr": replicas[node_id] - in_sync[node_id],
            "leaders": leaders[node_id],
            "preferred": preferred[node_id],
        }
        for node_id in sorted(snapshot.brokers)
    ]


def summarize_partitions(snapshot: Snapshot) -> PartitionSummary:
    """Return the number of partitions at each risk, and describe the first ones, worst first.

    `holders` are the brokers with replicas, registered or not: before Kafka 4.0, nothing else lists a broker that is down. `last_in_sync`
    names by broker the partitions with several replicas of which only its own is in sync.
    """
    risks: dict[str, list[Partition]] = {"offline": [], "under_min_isr": [], "at_min_isr": [], "under_replicated": []}
    holders: set[int] = set()
    for partition in snapshot.partitions:
        holders.update(partition.replicas)
        for risk in find_dangers(snapshot, partition):
            risks[risk].append(partition)
    words = {"offline": "no leader", "under_min_isr": "under min ISR", "at_min_isr": "at min ISR"}
    named = {}
    for risk, text in words.items():
        for partition in risks[risk]:
            named[partition.name] = at_risk(partition, text, snapshot.find_min_isr(partition))
    return {
        "topics": len({partition.topic for partition in snapshot.partitions}),
        "partitions": len(snapshot.partitions),
        "offline": len(risks["offline"]),
        "under_min_isr": len(risks["under_min_isr"]),
        "at_min_isr": len(risks["at_min_isr"]),
        "under_replicated": len(risks["under_replicated"]),
        "most_replicas": max((snapshot.find_factor(partition) for partition in snapshot.partitions), default=0),
        "holders": sorted(holders),
        "last_in_sync": find_last_in_sync(snapshot.partitions),
        "reassigning": len(snapshot.adding),
        "at_risk": list(named.values())[:SHOWN],
        "at_risk_count": len(named),
    }


def find_last_in_sync(partitions: Iterable[Partition]) -> dict[str, str]:
    """Return, by broker id, the first partitions of which it has the only replica in sync, but not the only replica."""
    by_broker: dict[str, list[str]] = {}
    for partition in partitions:
        if len(partition.isr) == 1 < len(partition.replicas):
            by_broker.setdefault(str(partition.isr[0]), []).append(partition.name)
    return {broker: shorten_names(names, 3) for broker, names in by_broker.items()}


def at_risk(partition: Partition, words: str, minimum: int) -> str:
    """Describe a partition's risk."""
    limit = f" {minimum}" if partition.leader >= 0 else ""
    return f"{partition.name}: {words}{limit}, ISR {format_ids(partition.isr)} of replicas {format_ids(partition.replicas)}"


def find_dangers(view: Replication, partition: Partition) -> list[str]:
    """Return the risks of a partition. One without a spare replica by design is always at its minimum, which is not a risk."""
    risks = ["under_replicated"] if len(partition.isr) < view.find_factor(partition) else []
    if partition.leader < 0:
        risks.append("offline")
    elif view.is_under_minimum(partition):
        risks.append("under_min_isr")
    elif risks and len(partition.isr) == view.find_minimum(partition):
        risks.append("at_min_isr")
    return risks


def summarize_verdict(verdict: Verdict) -> GateResult:
    """Return a verdict with its first findings, and the count of each kind."""
    return {
        "allowed": verdict.allowed,
        "reasons": [{"code": item.code, "text": item.text} for item in shorten_findings(verdict.reasons)],
        "reason_counts": dict(Counter(item.code for item in verdict.reasons)),
        "notes": [{"code": item.code, "text": item.text} for item in shorten_findings(verdict.notes)],
    }


def shorten_findings(findings: Iterable[GateFinding]) -> list[GateFinding]:
    """Return the first findings of each kind, and one with the number of omitted ones."""
    kinds_found: dict[str, list[GateFinding]] = {}
    for finding in findings:
        kinds_found.setdefault(finding.code, []).append(finding)
    kept = []
    for code, same_kind in kinds_found.items():
        kept += same_kind[:SHOWN]
        if len(same_kind) > SHOWN:
            kept.append(GateFinding(code, f"and {len(same_kind) - SHOWN} more of this kind"))
    return kept
