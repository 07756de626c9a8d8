# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Summarize a snapshot as plain data that stays small for clusters of any size."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from dataclasses import asdict
from typing import Any

from .._admin.node import QuorumView
from .._admin.snapshot import Replication, Snapshot, behind_ms, format_ids, is_caught_up
from .._admin.topics import Partition
from .._base.text import shorten_names
from .gates import Finding, Verdict

SHOWN = 20


def summarize_snapshot(snapshot: Snapshot) -> dict[str, Any]:
    """Return a snapshot's brokers, voters and partitions at risk."""
    return {
        "asked": snapshot.asked,
        "cluster_id": snapshot.cluster_id,
        "quorum": summarize_quorum(snapshot.quorum) if snapshot.quorum else None,
        "brokers": summarize_brokers(snapshot),
        "partitions": summarize_partitions(snapshot),
    }


def summarize_quorum(view: QuorumView) -> dict[str, Any]:
    """Return the state of the metadata quorum; times are the leader's, None if it does not know them."""
    voters = [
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


def summarize_brokers(snapshot: Snapshot) -> list[dict[str, Any]]:
    """Return every registered broker with its replicas and leaders; `preferred` is how many partitions it should lead."""
    replicas = Counter(node for partition in snapshot.partitions for node in partition.replicas)
    in_sync = Counter(node for partition in snapshot.partitions for node in partition.isr)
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


def summarize_partitions(snapshot: Snapshot) -> dict[str, Any]:
    """Return the number of partitions at each risk, and describe the first ones, worst first.

    `holders` are the brokers with replicas, registered or not: before Kafka 4.0, nothing else lists a broker that is down. `last_in_sync`
    names by broker the partitions with several replicas of which only its own is in sync.
    """
    risks: dict[str, list[Partition]] = {"offline": [], "under_min_isr": [], "at_min_isr": [], "under_replicated": []}
    for partition in snapshot.partitions:
        for risk in find_dangers(snapshot, partition):
            risks[risk].append(partition)
    words = {"offline": "no leader", "under_min_isr": "under min ISR", "at_min_isr": "at min ISR"}
    named = {
        partition.name: at_risk(partition, words[risk], snapshot.find_min_isr(partition))
        for risk in words
        for partition in risks[risk]
    }
    return {
        "topics": len({partition.topic for partition in snapshot.partitions}),
        "partitions": len(snapshot.partitions),
        **{risk: len(partitions) for risk, partitions in risks.items()},
        "most_replicas": max((snapshot.find_factor(partition) for partition in snapshot.partitions), default=0),
        "holders": sorted({node for partition in snapshot.partitions for node in partition.replicas}),
        "last_in_sync": find_last_in_sync(snapshot.partitions),
        "reassigning": len(snapshot.adding),
        "at_risk": list(named.values())[:SHOWN],
        "at_risk_count": len(named),
    }


def find_last_in_sync(partitions: Iterable[Partition]) -> dict[str, str]:
    """Return, by broker id, the first partitions of which it has the only replica in sync, but not the only replica."""
    found: dict[str, list[str]] = {}
    for partition in partitions:
        if len(partition.isr) == 1 < len(partition.replicas):
            found.setdefault(str(partition.isr[0]), []).append(partition.name)
    return {broker: shorten_names(names, 3) for broker, names in found.items()}


def at_risk(partition: Partition, words: str, minimum: int) -> str:
    """Describe a partition's risk."""
    limit = f" {minimum}" if partition.leader >= 0 else ""
    return f"{partition.name}: {words}{limit}, ISR {format_ids(partition.isr)} of replicas {format_ids(partition.replicas)}"


def find_dangers(view: Replication, partition: Partition) -> list[str]:
    """Return the risks of a partition. One without a spare replica by design is always at its minimum, which is not a risk."""
    found = ["under_replicated"] if len(partition.isr) < view.find_factor(partition) else []
    if partition.leader < 0:
        found.append("offline")
    elif view.is_under_minimum(partition):
        found.append("under_min_isr")
    elif found and len(partition.isr) == view.find_minimum(partition):
        found.append("at_min_isr")
    return found


def summarize_verdict(verdict: Verdict) -> dict[str, Any]:
    """Return a verdict with its first findings, and the count of each kind."""
    return {
        "allowed": verdict.allowed,
        "reasons": [asdict(item) for item in shorten_findings(verdict.reasons)],
        "reason_counts": dict(Counter(item.code for item in verdict.reasons)),
        "notes": [asdict(item) for item in shorten_findings(verdict.notes)],
    }


def shorten_findings(findings: Iterable[Finding]) -> list[Finding]:
    """Return the first findings of each kind, and one with the number of omitted ones."""
    kinds_found: dict[str, list[Finding]] = {}
    for finding in findings:
        kinds_found.setdefault(finding.code, []).append(finding)
    kept = []
    for code, same_kind in kinds_found.items():
        kept += same_kind[:SHOWN]
        if len(same_kind) > SHOWN:
            kept.append(Finding(code, f"and {len(same_kind) - SHOWN} more of this kind"))
    return kept
