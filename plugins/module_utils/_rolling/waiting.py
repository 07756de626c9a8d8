# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Take samples of a cluster until a gate is open, or nothing moves any more."""

from __future__ import annotations

import time
from typing import NamedTuple, Optional

from .._base.waiting import Wait
from .._results.gates import Backlog, GateResult
from .collect import AFTER, BEFORE, NoViewError, Probe, Sample
from .gates import Behind, GateFinding, Verdict, is_deadlocked
from .summary import summarize_verdict

# Pause between two samples. A throttled replica, or one that fetches large batches, does not progress every second.
PAUSE_SECONDS = {BEFORE: 2.0, AFTER: 1.0}


class Look(NamedTuple):
    """One sample of the cluster with its verdict; `records_behind` is how many records the most current broker lacks."""

    sample: Optional[Sample]
    verdict: Verdict
    records_behind: Optional[int] = None


def take_look(probe: Probe, gate: str, earlier: Optional[Sample]) -> Look:
    """Take a sample and judge it; take a second one if two must be compared."""
    try:
        now = probe.sample()
        if earlier is None and probe.needs_another(gate, now):
            time.sleep(PAUSE_SECONDS[gate])
            earlier, now = now, probe.sample()
        return Look(now, probe.judge(gate, now, earlier))
    except NoViewError as problem:
        return Look(None, Verdict((GateFinding("no_view", str(problem)),)), problem.records)


def count_missing(look: Look) -> dict[str, int]:
    """Return what is still missing, as numbers that decrease with progress."""
    numbers = {f"reasons {code}": count for code, count in summarize_verdict(look.verdict)["reason_counts"].items()}
    numbers.update({"view records": look.records_behind} if look.records_behind is not None else {})
    for node_id, behind in look.sample.behind.items() if look.sample else []:
        values = {"partitions": behind.partitions, "records": behind.records, "voter_records": behind.voter_records}
        numbers.update({f"{node_id} {name}": value for name, value in values.items() if value is not None})
    return numbers


def wait_for_gate(probe: Probe, gate: str, stall_timeout: int) -> Look:
    """Take samples until the gate is open or there is no more progress."""
    earlier, wait = None, Wait(stall=stall_timeout, pause=PAUSE_SECONDS[gate])
    for _attempt in wait:
        look = take_look(probe, gate, earlier)
        if look.verdict.allowed:
            break
        earlier = look.sample
        for name, number in count_missing(look).items():
            wait.note_remaining(number, name)
    return look


def _describe_backlog(behind: Behind) -> Backlog:
    return {
        "partitions": behind.partitions,
        "records": behind.records,
        "voter_records": behind.voter_records,
        "epoch": behind.epoch,
    }


def describe_look(look: Look) -> GateResult:
    """Return the module's result for the last sample."""
    quorum = look.sample.snapshot.quorum if look.sample else None
    return {
        **summarize_verdict(look.verdict),
        "behind": {str(node_id): _describe_backlog(replica) for node_id, replica in look.sample.behind.items()}
        if look.sample
        else {},
        "offline": sum(partition.leader < 0 for partition in look.sample.snapshot.partitions) if look.sample else 0,
        "deadlocked": bool(look.sample and is_deadlocked(look.sample.snapshot, look.sample.behind, look.verdict)),
        "leader_id": quorum.leader_id if quorum else -1,
    }
