# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide whether the cluster can spare nodes. Arithmetic on snapshots; no requests.

A gate counts only what the restart takes away: a target that is fenced, out of the ISR or behind the quorum serves no one
now. Nodes that are down, unreachable or in maintenance count as unavailable. There can be several targets, such as a whole
rack.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field
from typing import Optional

from .._admin.node import QuorumView
from .._admin.snapshot import CAUGHT_UP_MS, Snapshot, behind_ms, format_ids, is_caught_up
from .._admin.topics import Partition
from .._base.majority import count_majority

# Reasons that the operator is never advised to pass by stopping the node.
NEVER_PASSED = frozenset(("quorum", "no_leader", "recovering"))


@dataclass(frozen=True)
class GateFinding:
    """A reason to stay closed, or a note."""

    code: str
    text: str


@dataclass(frozen=True)
class Verdict:
    """The verdict of a gate, which is open if there are no reasons."""

    reasons: tuple[GateFinding, ...] = ()
    notes: tuple[GateFinding, ...] = ()

    @property
    def allowed(self) -> bool:
        """Whether the gate is open."""
        return not self.reasons

    def __add__(self, other: Verdict) -> Verdict:
        """Combine two gates: both must be open."""
        return Verdict(self.reasons + other.reasons, self.notes + other.notes)


@dataclass(frozen=True)
class Target:
    """A node to restart, or that was restarted."""

    node_id: int
    is_broker: bool = True
    is_controller: bool = False
    recovering: bool = False
    """Whether its process is known to be recovering its logs after an unclean stop."""
    new_process: Optional[bool] = None
    """Whether it runs another process than before the restart; None when unknown."""


@dataclass(frozen=True)
class Behind:
    """How far behind a node is at one moment. Records are None when unknown."""

    partitions: int = 0
    records: Optional[int] = None
    voter_records: Optional[int] = None
    epoch: int = -1

    @property
    def is_behind(self) -> bool:
        """Whether the node is out of an ISR, or a lagging voter."""
        return self.partitions > 0 or self.voter_records is not None

    def shrinks(self, earlier: Optional[Behind]) -> bool:
        """Return whether the node is catching up since an earlier moment. Offsets of different epochs are not compared."""
        if earlier is None:
            return False
        if self.partitions != earlier.partitions:
            return self.partitions < earlier.partitions
        same_epoch = self.epoch == earlier.epoch
        return is_less(self.records, earlier.records) or (
            same_epoch and is_less(self.voter_records, earlier.voter_records)
        )

    def words(self) -> str:
        """Return it as text."""
        parts = [f"out of {self.partitions} ISRs"] if self.partitions else []
        parts += [f"{self.records} records behind"] if self.records is not None else []
        parts += [f"{self.voter_records} records behind the active controller"] if self.voter_records else []
        return ", ".join(parts)


@dataclass(frozen=True)
class Question:
    """The question to a gate."""

    targets: tuple[Target, ...] = ()
    unavailable: frozenset[int] = frozenset()
    """Nodes that are down, unreachable or in maintenance."""
    strict: bool = False
    refuse_unsafe: bool = False
    now: dict[int, Behind] = field(default_factory=dict)
    earlier: dict[int, Behind] = field(default_factory=dict)
    caught_up_ms: int = CAUGHT_UP_MS

    @property
    def ids(self) -> frozenset[int]:
        """The ids of the targets."""
        return frozenset(target.node_id for target in self.targets)


def is_less(now: Optional[int], earlier: Optional[int]) -> bool:
    """Return whether a number is known to have decreased."""
    return now is not None and earlier is not None and now < earlier


def name_targets(targets: Iterable[int]) -> str:
    """Return targets as the end of a clause."""
    ids = sorted(targets)
    return f"includes target {ids[0]}" if len(ids) == 1 else f"includes targets {format_ids(ids)}"


def judge_before(snapshot: Snapshot, question: Question) -> Verdict:
    """Return whether the cluster can spare all targets at the same time."""
    return (
        partitions_gate(snapshot, question)
        + elsewhere_gate(snapshot, question)
        + quorum_gate(snapshot, question)
        + progress_gate(question)
    )


def is_deadlocked(snapshot: Snapshot, targets: Iterable[int], verdict: Verdict) -> bool:
    """Return whether the gate cannot open only because the targets and another broker have failed directories.

    The way out is to stop a target by hand, so a gate that also protects the quorum or a recovery does not count.
    """
    codes = {reason.code for reason in verdict.reasons}
    return set(targets) < snapshot.degraded and "below_min_isr" in codes and not codes & NEVER_PASSED


def partitions_gate(snapshot: Snapshot, question: Question) -> Verdict:
    """Every partition that a target serves must keep its minimum of in-sync replicas without it.

    If a topic has no replica to spare, that is impossible; then all its other replicas must be in sync, and the gate waits
    for those that are not. Topics with one replica cannot be protected.
    """
    serving = question.ids & snapshot.unfenced
    left = snapshot.unfenced - snapshot.silent - question.ids - question.unavailable
    reasons: list[GateFinding] = []
    unsafe: dict[str, list[Partition]] = {}
    for partition in snapshot.partitions:
        taken = [node for node in partition.isr if node in serving]
        # Without eligible leader replicas, a broker stays the last one in sync when its directory has failed.
        if not taken or partition.leader < 0:
            continue
        minimum = snapshot.find_min_isr(partition)
        if sum(node in left for node in partition.isr) < min(minimum, len(partition.replicas) - 1):
            reasons.append(below_minimum(partition, minimum, taken, set(partition.isr) - left - set(taken)))
        elif len(partition.replicas) <= minimum:
            unsafe.setdefault(partition.topic, []).append(partition)
    found = tuple(
        unsafe_topic(partitions, snapshot.find_min_isr(partitions[0])) for _topic, partitions in sorted(unsafe.items())
    )
    if question.refuse_unsafe:
        return Verdict((*reasons, *found))
    return Verdict(tuple(reasons), found)


def below_minimum(partition: Partition, minimum: int, taken: list[int], down: set[int]) -> GateFinding:
    """Return the reason for a partition."""
    others = f" ({format_ids(down)} unavailable)" if down else ""
    late = set(partition.replicas) - set(partition.isr)
    waits = (
        f", and replica {format_ids(late)} is not in sync yet" if late and len(partition.replicas) <= minimum else ""
    )
    return GateFinding(
        "below_min_isr",
        f"partition {partition.name}: ISR {format_ids(partition.isr)} (min {minimum}) {name_targets(taken)}{others}{waits}",
    )


def unsafe_topic(partitions: list[Partition], minimum: int) -> GateFinding:
    """Return the finding for a topic without a spare replica: the restart stops acks=all writes, with one replica everything."""
    replicas, topic = len(partitions[0].replicas), partitions[0].topic
    if replicas == 1:
        design, what = "1 replica", "are unavailable during the restart, for reads too"
    else:
        design, what = f"{replicas} replicas with min ISR {minimum}", "accept no acks=all writes during the restart"
    return GateFinding("unsafe_topic", f"topic {topic}: {design}, partitions {_numbers(partitions)} {what}")


def _numbers(partitions: list[Partition]) -> str:
    return format_ids(partition.number for partition in partitions[:10]) + (",..." if len(partitions) > 10 else "")


def elsewhere_gate(snapshot: Snapshot, question: Question) -> Verdict:
    """Note problems that the restart does not make worse; a strict gate refuses them."""
    targets, found = question.ids, []
    weak = [
        partition
        for partition in snapshot.partitions
        if any(n not in partition.isr and n not in targets for n in partition.replicas)
    ]
    if weak:
        text = f"{len(weak)} partitions are under-replicated, such as {weak[0].name}: ISR {format_ids(weak[0].isr)}"
        found.append(GateFinding("under_replicated", f"{text} of replicas {format_ids(weak[0].replicas)}"))
    if snapshot.adding:
        text = f"{len(snapshot.adding)} partitions are being reassigned, such as {min(snapshot.adding)}"
        found.append(GateFinding("reassignment", text))
    lost = {"broker_fenced": set(snapshot.brokers) - snapshot.unfenced, "broker_silent": set(snapshot.silent)}
    words = {"broker_fenced": "fenced brokers", "broker_silent": "brokers that do not follow the active controller"}
    found += [
        GateFinding(code, f"{words[code]}: {format_ids(those - targets)}")
        for code, those in lost.items()
        if those - targets
    ]
    return Verdict(tuple(found)) if question.strict else Verdict((), tuple(found))


def quorum_gate(snapshot: Snapshot, question: Question) -> Verdict:
    """The caught-up voters without the targets must still be a majority of all voters, including dead ones."""
    quorum, targets = snapshot.quorum, question.ids
    if quorum is None or not targets & set(quorum.voters):
        return Verdict()
    if quorum.leader_id not in quorum.voters:
        return Verdict((GateFinding("no_leader", "the quorum has no leader"),))
    good = {voter.node_id for voter in quorum.voters.values() if is_caught_up(quorum, voter, question.caught_up_ms)}
    taken, left, total = good & targets, good - targets - question.unavailable, len(quorum.voters)
    late = tuple(behind_voters(quorum, set(quorum.voters) - targets - left, question))
    if not taken:
        return Verdict(late if question.strict else (), () if question.strict else late)
    majority = count_majority(total) if total >= 3 else total - 1
    needed = len(set(quorum.voters) - targets) if question.strict else majority
    if len(left) < needed:
        text = f"voters {format_ids(quorum.voters)}: {needed} must stay caught up, but without {format_ids(taken)}"
        return Verdict((GateFinding("quorum", f"{text} only {len(left)} would ({format_ids(left)})"), *late))
    if total < 3:
        text = f"the quorum has {total} voter{'s' * (total > 1)} and is unavailable during the restart"
        return Verdict((), (GateFinding("small_quorum", text),))
    return Verdict((), late)


def behind_voters(quorum: QuorumView, ids: Iterable[int], question: Question) -> Iterator[GateFinding]:
    """Return a finding for each voter that a gate did not count."""
    for node_id in sorted(ids):
        if node_id in question.unavailable:
            yield GateFinding("voter_behind", f"voter {node_id} is unavailable")
            continue
        late = behind_ms(quorum, quorum.voters[node_id])
        words = "has not been seen by the leader" if late is None else f"is {late} ms behind the leader"
        yield GateFinding("voter_behind", f"voter {node_id} {words}")


def progress_gate(question: Question) -> Verdict:
    """Do not disturb a target that is recovering on its own."""
    reasons = []
    for target in question.targets:
        behind = question.now.get(target.node_id, Behind())
        if target.recovering:
            reasons.append(GateFinding("recovering", f"node {target.node_id} is recovering its logs"))
        elif behind.is_behind and behind.shrinks(question.earlier.get(target.node_id)):
            reasons.append(GateFinding("catching_up", f"node {target.node_id} is catching up: {behind.words()}"))
    return Verdict(tuple(reasons))
