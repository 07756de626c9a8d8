# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide which copy leads a partition whose last in-sync copy is lost.

The best copy is the one with the highest epoch, and of these the longest: it has all that any other has acknowledged.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field, replace
from typing import NamedTuple, Optional

from .._base.next_step import AGAIN, NO_LIMIT, NextStep, Refusal
from .._base.text import count_things, shorten_names
from .._guard.actions import Copies, Copy, Disks, ElectUnclean, Known, find_holders, list_partitions
from .._guard.ranking import find_copies, find_cut, has_spare_copy, is_short, rank_copies
from .._guard.start_refusals import (
    CONFIRM,
    START,
    WITHOUT,
    advise_confirmation,
    advise_election,
    advise_return,
    advise_start,
    explain_cut,
)
from .._guard.verdict import START_NODES, judge_action

SHOWN = 20


class Choice(NamedTuple):
    """The copies of a partition, the best first; the broker that is to lead it, or else the one that has to come back."""

    partition: Copies
    copies: dict[int, Copy]
    leader: Optional[int] = None
    needed: Optional[int] = None
    cut: Optional[int] = None
    """The broker with the best copy, if that first has to get its old segments back."""


@dataclass(frozen=True)
class Election:
    """What a recovery would do. With problems, nothing is elected. `steps` lead on for the partitions that get no leader in this run."""

    lines: list[str]
    problems: list[str] = field(default_factory=list)
    leaders: dict[str, int] = field(default_factory=dict)
    steps: list[NextStep] = field(default_factory=list)


def choose_leader(
    partition: Copies, known: Known, disks: Mapping[int, Disks], given_up: Collection[int], lost: Collection[str]
) -> Choice:
    """Choose the best copy, unless a broker has only to be started: that loses nothing, and needs no unclean election.

    A broker that is `given_up` is not waited for if a serving copy is as good. Copies of the hosts and topics in `lost` do not count.
    """
    serving = known.serving(partition)
    found = {
        node: copy
        for node, copy in find_copies(partition, disks).items()
        if node in serving or node not in given_up or not {known.name(node), partition.topic}.intersection(lost)
    }
    ranks = rank_copies(partition, found)
    copies = {
        node: found[node] for node in sorted(found, key=lambda node: (ranks[node], node in serving), reverse=True)
    }
    awaited = (node for node in copies if node in partition.awaited - serving and node not in given_up)
    needed = next((node for node in awaited if not is_short(partition, node, disks)), None)
    best = next(iter(copies), None)
    if needed is None and best in find_cut(copies) and partition.topic not in lost and not copies[best].left_in:
        return Choice(partition, copies, cut=best)
    if needed is None and best in serving and not copies[best].left_in:
        return Choice(partition, copies, leader=best)
    return Choice(partition, copies, needed=best if needed is None else needed)


def plan_election(
    known: Known, disks: Mapping[int, Disks], given_up: Collection[int], lost: Collection[str] = ()
) -> Election:
    """Plan the elections of one cluster. Without brokers that the operator has `given_up`, only describe them."""
    if known.partitions is None:
        return Election([], [f"no broker answered ({known.reason})"], steps=[START_NODES])
    choices = [choose_leader(item, known, disks, given_up, lost) for item in known.partitions if item.leader < 0]
    if not choices:
        return Election(["every partition has a leader. There is nothing to recover"])
    elected = [choice for choice in choices if choice.leader is not None]
    leaders = {choice.partition.name: next(iter(choice.copies)) for choice in elected}
    others = list(_find_others(choices, known, given_up, disks))
    lines = [
        f"{count_things(len(choices), 'partition')} without a leader",
        *(_describe_choice(choice, known, disks) for choice in choices[:SHOWN]),
        *([f"and {len(choices) - SHOWN} more"] if len(choices) > SHOWN else []),
        *(refusal.reason for refusal in others),
        *_describe_loss(elected),
    ]
    problems = list(_find_unread(elected, known, disks))
    later = [refusal.step for refusal in others]
    if not given_up:
        absent = known.find_absent(choice.partition for choice in elected)
        return Election(
            [*lines, *map(str, problems)], steps=[advise_election(known, absent), *later] if absent else later
        )
    problems += judge_action(ElectUnclean(leaders, frozenset(given_up)), known)
    if problems:
        return Election(lines, [refusal.reason for refusal in problems], steps=[refusal.step for refusal in problems])
    return Election(lines, [], leaders, later)


def _describe_choice(choice: Choice, known: Known, disks: Mapping[int, Disks]) -> str:
    copies = [f"{known.name(node)} {_describe_copy(copy)}" for node, copy in choice.copies.items()]
    others = (node for node in choice.partition.replicas if node not in choice.copies)
    missing = [f"{known.name(node)} {'has no copy' if node in disks else 'was not read'}" for node in others]
    best = f". The best is on {known.name(next(iter(choice.copies)))}" if copies else ""
    return f"{choice.partition.name}: {'; '.join([*copies, *missing])}{best}"


def _describe_copy(copy: Copy) -> str:
    cut = f", without the segments before offset {copy.start}" if copy.is_cut else ""
    return f"epoch {copy.epoch}, offset {copy.offset}{cut}{f', left in {copy.left_in}' if copy.left_in else ''}"


def _find_others(
    choices: list[Choice], known: Known, given_up: Collection[int], read: Collection[int]
) -> Iterator[Refusal]:
    """Yield the way for the partitions that get no leader here; `read` are the brokers whose disks were read."""
    for node in sorted({choice.cut for choice in choices if choice.cut is not None}):
        yield explain_cut(known, node, {choice.partition: choice.copies for choice in choices if choice.cut == node})
    waiting: dict[tuple[int, str], list[Copies]] = {}
    for partition, copies, _leader, needed, _cut in choices:
        if needed is not None:
            waiting.setdefault((needed, copies[needed].left_in), []).append(partition)
    for (node, path), partitions in sorted(waiting.items()):
        name = known.name(node)
        step = replace(advise_return(name, path), playbook=START, limit="") if path else advise_start(known, [node])
        yield Refusal(
            f"{name} still has its copy of {list_partitions(partitions)}, so no other replica is elected", step
        )
        if node in given_up:
            step = NextStep(
                "If Kafka cannot start with that disk, give up the messages that only it has", AGAIN, {CONFIRM: name}
            )
            yield Refusal(f"no running broker has all the messages that {name} has", step)
        else:
            step = NextStep(
                "If Kafka cannot start with that disk, elect leaders from the other copies",
                "recover_partitions",
                {WITHOUT: known.join_nodes({node, *given_up})},
            )
            yield Refusal(f"{name} is not in {WITHOUT}", step)
    gone = [choice.partition for choice in choices if not choice.copies]
    if gone:
        text = "Bring a disk back, or make its host reachable. Otherwise, kraftops.kafka.site says how to give the partitions up"
        holders = find_holders(gone)
        step = advise_confirmation(known.join_nodes(holders), START) if holders <= set(read) else NextStep(text, START)
        yield Refusal(f"no copy of {list_partitions(gone)} was found", step)


def _describe_loss(elected: list[Choice]) -> Iterator[str]:
    """Yield what may be lost. With acks=all, a message is on at least min.insync.replicas brokers."""
    exposed = [choice.partition.name for choice in elected if not has_spare_copy(choice.partition, choice.copies)]
    if exposed:
        yield f"{shorten_names(exposed, 3)}: messages after the best copy's offset are lost, even those acknowledged with acks=all"
    if len(exposed) < len(elected):
        yield (
            f"{count_things(len(elected) - len(exposed), 'partition')}: the best copy has every message acknowledged with acks=all, "
            "unless its host lost power before it had written them. Later ones, sent with acks=1 or 0, are lost"
        )


def _find_unread(elected: list[Choice], known: Known, disks: Mapping[int, Disks]) -> Iterator[Refusal]:
    serving: set[int] = set()
    for choice in elected:
        serving |= known.serving(choice.partition)
    if unread := serving - disks.keys():
        step = NextStep("Make the host reachable, and run again without --limit", AGAIN, limit=NO_LIMIT)
        yield Refusal(f"{known.list_nodes(unread)} may have a better copy, but its disks were not read", step)
