# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide which brokers start now, and which have to wait.

The start of one broker can make that of another safe, because its partitions then have a leader. So brokers start in rounds, and a run
gives up only when a round can start none.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field

from .._base.next_step import Refusal
from .._guard.actions import Disks, Known, Start
from .._guard.start_refusals import CONFIRM, WITHOUT, advise_replacement, describe_losses
from .._guard.starts import Kind, Loss, find_losses, is_noticed, must_start_unclean
from .._guard.verdict import judge_action


@dataclass(frozen=True)
class Candidate:
    """A broker that is to start, or to restart if it `runs`."""

    runs: bool = False
    is_ready: bool = True
    """Whether its directories are formatted, or will be in this run."""


@dataclass(frozen=True)
class Round:
    """The brokers that start now, and why the others do not. Those in `unclean` must first lose their mark of a clean shutdown."""

    starting: list[int] = field(default_factory=list)
    unclean: list[int] = field(default_factory=list)
    refusals: list[Refusal] = field(default_factory=list)
    unfenced: list[int] = field(default_factory=list)
    """Brokers that wait for each other only because each could still lead. Once they are fenced, only one can."""


def plan_round(
    known: Known, disks: Mapping[int, Disks], candidates: Mapping[int, Candidate], confirmed: frozenset[str]
) -> Round:
    """Plan one round."""
    read = {**dict.fromkeys(candidates, Disks()), **disks}
    starts = {node: Start(node, read, confirmed, item.runs) for node, item in sorted(candidates.items())}
    refusals: list[Refusal] = []
    if known.partitions is None:
        for start in starts.values():
            refusals += judge_action(start, known)
        return Round(refusals=refusals)
    losses = {node: find_losses(start, known) for node, start in starts.items()}
    stopped = {node for node, item in candidates.items() if not item.runs}
    startable = [node for node in starts if node in stopped and candidates[node].is_ready]
    if all(losses[node] for node in startable):
        # Those that wait for each other would wait forever, and a broker that is not awaited does no harm.
        losses = {
            node: [loss for loss in found if not _waits_for(loss, stopped, Kind.WAITS)]
            for node, found in losses.items()
        }
    blocked = {node for node in stopped if losses[node] or not candidates[node].is_ready}
    # A broker that waits for another one needs no step of its own while any other step is open.
    own = {
        node: [loss for loss in found if not _waits_for(loss, blocked, Kind.BETTER_STOPPED)]
        for node, found in losses.items()
    }
    blank = [node for node in starts if not candidates[node].is_ready and not losses[node]]
    named = own if blank or any(own.values()) else losses
    for node, found in named.items():
        refusals += describe_losses(starts[node], known, found, blocked)
    # People take the first step, so those that give up the least come first.
    refusals.sort(key=lambda refusal: (CONFIRM in refusal.step.variables, WITHOUT in refusal.step.variables))
    if blank and not refusals:
        reason = f"{known.list_nodes(blank)} cannot start before its directories are set up"
        refusals.append(Refusal(reason, advise_replacement(known.join_nodes(blank))))
    unclean = [node for node, start in starts.items() if must_start_unclean(start, known)]
    is_circle = all(any(_waits_for(loss, blocked, Kind.BETTER_STOPPED) for loss in losses[node]) for node in startable)
    unfenced = [node for node in startable if is_circle and known.is_recorded and not is_noticed(known, [node])]
    return Round([node for node in startable if not losses[node]], unclean, refusals, unfenced)


def _waits_for(loss: Loss, brokers: set[int], kind: Kind) -> bool:
    return loss.kind == kind and bool(loss.others) and loss.others <= brokers
