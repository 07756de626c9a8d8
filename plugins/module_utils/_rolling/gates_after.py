# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide whether nodes are back after their restart. Arithmetic on snapshots; no requests."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Optional

from .._admin.node import QuorumView
from .._admin.snapshot import Snapshot, behind_ms, format_ids, is_caught_up
from .gates import Behind, GateFinding, Question, Target, Verdict


def measure_delay(snapshot: Snapshot, target: Target, question: Question, records: Optional[int] = None) -> Behind:
    """Return how far behind a node is; `records` is its lag in partitions, which only the node itself knows."""
    partitions = len(snapshot.missing(target.node_id))
    quorum = snapshot.quorum
    if quorum is None or target.node_id not in quorum.voters or quorum.leader_id not in quorum.voters:
        return Behind(partitions, records)
    late = not is_caught_up(quorum, quorum.voters[target.node_id], question.caught_up_ms)
    return Behind(partitions, records, quorum.lag(target.node_id) if late else None, quorum.leader_epoch)


def judge_after(snapshot: Snapshot, question: Question, earlier: Optional[QuorumView] = None) -> Verdict:
    """Return whether every target is back. `earlier` is a view from after the old process ended."""
    reasons: list[GateFinding] = []
    for target in question.targets:
        if target.new_process is False:
            reasons.append(GateFinding("old_process", f"node {target.node_id} still runs the old process"))
        if target.is_broker:
            reasons += broker_back(snapshot, target.node_id)
        if target.is_controller:
            reasons += controller_back(snapshot.quorum, earlier, target.node_id, question)
    return Verdict(tuple(reasons))


def broker_back(snapshot: Snapshot, node_id: int) -> Iterator[GateFinding]:
    """Return what a broker still lacks: being unfenced, and in every ISR that it belongs to."""
    if node_id not in snapshot.unfenced:
        yield GateFinding("fenced", f"broker {node_id} is fenced (unfenced: {format_ids(snapshot.unfenced)})")
    for partition in snapshot.missing(node_id):
        yield GateFinding(
            "not_in_isr", f"partition {partition.name}: target {node_id} is not back in ISR {format_ids(partition.isr)}"
        )


def controller_back(
    quorum: Optional[QuorumView], earlier: Optional[QuorumView], node_id: int, question: Question
) -> Iterator[GateFinding]:
    """Return what a controller still lacks. Kafka lists all voters, dead or alive, so being listed proves nothing."""
    if quorum is None or quorum.leader_id not in quorum.voters:
        yield GateFinding("no_leader", "the quorum has no leader")
        return
    replica = quorum.voters.get(node_id) or quorum.observers.get(node_id)
    if replica is None:
        yield GateFinding("not_fetching", f"controller {node_id} does not fetch from leader {quorum.leader_id}")
    elif not is_caught_up(quorum, replica, question.caught_up_ms):
        late = behind_ms(quorum, replica)
        words = "has not been seen by" if late is None else f"is {late} ms behind"
        yield GateFinding("voter_behind", f"controller {node_id} {words} leader {quorum.leader_id}")
    elif node_id != quorum.leader_id and not fetched_since(quorum, earlier, node_id):
        yield GateFinding("not_fetching", f"controller {node_id} has not been seen fetching since its restart")


def fetched_since(quorum: QuorumView, earlier: Optional[QuorumView], node_id: int) -> bool:
    """Return whether a replica fetched after an earlier view; times from different leaders are not compared."""
    if earlier is None or (earlier.leader_id, earlier.leader_epoch) != (quorum.leader_id, quorum.leader_epoch):
        return False
    old = earlier.voters.get(node_id) or earlier.observers.get(node_id)
    new = quorum.voters.get(node_id) or quorum.observers[node_id]
    return new.last_fetch_ms > (old.last_fetch_ms if old else -1)
