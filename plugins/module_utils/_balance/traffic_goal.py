# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Relieve the brokers with the most traffic, by leaders before data, and pursue the goals by count where they do not undo that."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from itertools import chain, islice
from typing import TypeVar

from .assignment import EPSILON, Assignment
from .cluster import IGNORED_BYTES
from .distribution_goals import even_out
from .leaders import Leaders, even_leaders
from .topic_leaders import even_topics
from .traffic import CARRIED, list_absent
from .weighed import Change, WeighedAssignment

# The excess down to which a broker is relieved.
AIM = 0.05
# How many partitions of a broker a step tries, how many targets for each, and how many steps are continued.
LOOKED_AT, TARGETS, CONTINUED = 40, 4, 16
# How many partitions a step changes at most. The search for leaders goes further where data would have to move otherwise.
CHAIN, LONG_CHAIN = 2, 4
Item = TypeVar("Item")


def pursue_goals(assignment: WeighedAssignment, rounds: int) -> None:
    """Alternate between the goals by count and the traffic until neither changes anything."""
    assignment.weigh()
    for _round in range(rounds):
        before = assignment.save()
        even_out(assignment)
        if not _even_all_leaders(assignment):
            _even_quiet_leaders(assignment)
        if not list_absent(assignment.layout, assignment.wishes):
            _relieve(assignment, moves_data=False)
            _relieve(assignment, moves_data=True)
        if assignment.replicas == before:
            return


def count_leaders(assignment: Assignment) -> None:
    """Even out the number of leaders, in total and by topic."""
    leaders = Leaders(assignment)
    even_leaders(leaders)
    even_topics(leaders)


def _even_all_leaders(assignment: WeighedAssignment) -> bool:
    """Even out the leaders by count, unless that harms the traffic; return whether it was done."""
    margins = assignment.margins
    saved, strain = assignment.save(), assignment.strain(margins.ceiling)
    count_leaders(assignment)
    assignment.weigh()
    is_harmless = assignment.strain(margins.ceiling) <= margins.strain * strain
    if not is_harmless:
        assignment.restore(saved)
    return is_harmless


def _even_quiet_leaders(assignment: WeighedAssignment) -> None:
    stays = assignment.stays
    assignment.stays = [is_kept or is_busy for is_kept, is_busy in zip(stays, assignment.is_busy)]
    count_leaders(assignment)
    assignment.stays = stays
    assignment.weigh()


def _relieve(assignment: WeighedAssignment, moves_data: bool) -> None:
    """Take steps while they help; take all of them back if no overloaded broker gains enough."""
    margins, before = assignment.margins, _rank(assignment)
    if max(before, default=0.0) <= margins.trigger:
        return
    saved = assignment.save()
    stuck: set[int] = set()
    while True:
        over = [key for key in assignment.fair if key[1] not in stuck and assignment.excess(key) > AIM]
        if not over:
            break
        worst = max(over, key=assignment.excess)
        is_overloaded = assignment.excess(worst) > margins.trigger
        step = _find_step(assignment, worst[1], LONG_CHAIN if is_overloaded else CHAIN, moves_data=False)
        if not step and moves_data and is_overloaded:
            step = _find_step(assignment, worst[1], CHAIN, moves_data=True)
        if not step:
            stuck.add(worst[1])
        for number, replicas in step:
            assignment.change(number, replicas)
    pairs = zip(before, _rank(assignment))
    if not any(old > margins.trigger and old - new >= margins.gain * (1 + old) for old, new in pairs):
        assignment.restore(saved)


def _rank(assignment: WeighedAssignment) -> list[float]:
    """Return the excesses of each measure in order, so that handing an overload to another broker is no gain."""
    ranked = sorted((key[0], assignment.excess(key)) for key in assignment.fair)
    return [excess for _measure, excess in ranked]


def _find_step(assignment: WeighedAssignment, broker: int, length: int, moves_data: bool) -> list[Change]:
    """Return the change that helps most for its cost, or else a chain in which the busiest broker so far passes another partition on."""
    judge = partial(_judge_step, assignment)
    steps = [[change] for change in _list_changes(assignment, broker, moves_data)]
    steps.sort(key=judge, reverse=True)
    while steps and judge(steps[0]) <= EPSILON and len(steps[0]) < length:
        longer = []
        for step in _thin_out(steps, CONTINUED):
            changed = assignment.compare(step).items()
            excesses = [(assignment.excess(key, more), key[1]) for key, more in changed if more]
            # An exchange of partitions with equal rates changes no load.
            _excess, busiest = max(excesses, default=(0.0, broker))
            onward = _list_changes(assignment, busiest, moves_data, broker)
            longer += [[*step, change] for change in onward if change[0] not in dict(step)]
        steps = sorted(longer, key=judge, reverse=True)
    return steps[0] if steps and judge(steps[0]) > EPSILON else []


def _judge_step(assignment: WeighedAssignment, step: list[Change]) -> float:
    """Return by how much a step lowers the strain, divided by what it copies."""
    gain = 0.0
    for key, more in assignment.compare(step).items():
        if more:
            gain += max(assignment.excess(key) - AIM, 0.0) ** 2 - max(assignment.excess(key, more) - AIM, 0.0) ** 2
    copied = 0
    for number, replicas in step:
        # A replica that the plan copies anyway may go elsewhere for free.
        if assignment.original[number].intersection(assignment.replicas[number]).difference(replicas):
            copied += assignment.sizes[number]
    return gain / (1 + copied / IGNORED_BYTES)


def _list_changes(assignment: WeighedAssignment, broker: int, moves_data: bool, *also: int) -> Iterator[Change]:
    """Yield ways to take traffic off a broker. Replicas go to the brokers with the least traffic, or to one in `also`."""
    busy = [number for number in assignment.held[broker] if assignment.is_busy[number] and not assignment.stays[number]]
    busy.sort(key=lambda number: -assignment.rates[number])
    for number in _thin_out([number for number in busy if assignment.replicas[number][0] == broker], LOOKED_AT):
        for taker in assignment.replicas[number][1:]:
            if assignment.takes[taker] and assignment.ids[taker] not in assignment.partitions[number].behind:
                yield number, [taker, *(other for other in assignment.replicas[number] if other != taker)]
    if not moves_data:
        return
    targets = [other for other, takes in enumerate(assignment.takes) if takes and other not in also]
    targets.sort(key=lambda other: assignment.excess((CARRIED, other)))
    for number in _thin_out(busy, LOOKED_AT):
        # The ceiling is for the goals by count; the strain judges these moves.
        fitting = (other for other in chain(also, targets) if Assignment.fits(assignment, number, broker, other))
        for target in islice(fitting, TARGETS):
            yield assignment.replace(number, broker, target)


def _thin_out(ordered: list[Item], most: int) -> list[Item]:
    """Return the first items of a long list, and a selection of the others."""
    half = most // 2
    return ordered[:half] + ordered[half :: max(len(ordered) // half, 1)] if len(ordered) > most else ordered
