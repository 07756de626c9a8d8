# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Bring the replicas and bytes of every broker close to their fair shares while moving few bytes.

The broker with the largest deviation goes first, paired with the broker that deviates most in the other direction. Each step
improves the cluster, so the search ends; what no step can improve remains, and shows in the measures.
"""

from __future__ import annotations

from collections.abc import Iterator
from itertools import islice
from typing import NamedTuple, Optional

from .assignment import BYTES, COUNT, EPSILON, MEASURES, Assignment

# How many partitions of one broker near the wanted size are tried before the next partner.
LOOKED_AT = 40
SWAPPED = 12
PASSES = 3


class Transfer(NamedTuple):
    """Replicas that move from one broker to another, and those that move back in exchange."""

    source: int
    target: int
    there: tuple[int, ...]
    back: tuple[int, ...] = ()


def even_out(assignment: Assignment) -> None:
    """Take steps until every load is in its band, or no step helps."""
    for _pass in range(PASSES):
        if not _level_once(assignment):
            return


def _level_once(assignment: Assignment) -> bool:
    """Take steps until none is left; return whether there was any."""
    stuck: set[tuple[int, int]] = set()
    taken = False
    while True:
        worst = _worst(assignment, stuck)
        if worst is None:
            return taken
        transfer = _find_transfer(assignment, *worst)
        if transfer is None:
            stuck.add(worst)
            continue
        for number in transfer.there:
            assignment.put(number, transfer.source, transfer.target)
        for number in transfer.back:
            assignment.put(number, transfer.target, transfer.source)
        taken = True


def _worst(assignment: Assignment, stuck: set[tuple[int, int]]) -> Optional[tuple[int, int]]:
    """Return the measure and the broker with the largest deviation from its band."""
    deviations = []
    for measure in MEASURES:
        for broker, takes in enumerate(assignment.takes):
            if not takes or (measure, broker) in stuck:
                continue
            deviation = assignment.off(measure, broker, assignment.load[measure][broker])
            if deviation > EPSILON:
                deviations.append((-deviation, measure, broker))
    return min(deviations)[1:] if deviations else None


def _find_transfer(assignment: Assignment, measure: int, broker: int) -> Optional[Transfer]:
    """Return a step that brings a broker closer to its band without a net loss elsewhere."""
    partners = list(_partners(assignment, measure, broker))
    for source, target in partners:
        transfer = _move(assignment, source, target)
        if transfer is not None:
            return transfer
    exchange = _swap if measure == BYTES else _two_for_one
    for source, target in partners:
        transfer = exchange(assignment, source, target)
        if transfer is not None:
            return transfer
    return None


def _partners(assignment: Assignment, measure: int, broker: int) -> Iterator[tuple[int, int]]:
    """Yield (source, target) with every other broker, best match first."""
    over = assignment.direction(measure, broker)
    others = [other for other, takes in enumerate(assignment.takes) if takes and other != broker]
    others.sort(key=lambda other: (over * assignment.load[measure][other] / assignment.share[measure][other], other))
    for other in others:
        yield (broker, other) if over > 0 else (other, broker)


def _need(assignment: Assignment, measure: int, source: int, target: int) -> float:
    """Return how much should move between two brokers: the surplus of one, or the deficit of the other."""
    over = assignment.load[measure][source] - assignment.high[measure][source]
    under = assignment.low[measure][target] - assignment.load[measure][target]
    return max(over, under, 0.0)


def _size(assignment: Assignment, source: int, target: int) -> tuple[float, float]:
    """Return the replica size that suits both measures best, and the largest acceptable one."""
    pieces, size = _need(assignment, COUNT, source, target), _need(assignment, BYTES, source, target)
    most = max(
        min(
            assignment.high[BYTES][target] - assignment.load[BYTES][target],
            assignment.load[BYTES][source] - assignment.low[BYTES][source],
        ),
        size,
    )
    # Both off: sizes that fix both at the same pace. Only the number off: the smallest. Only the bytes off: the largest.
    return (size / pieces if pieces >= 1 else size), most


def _move(assignment: Assignment, source: int, target: int) -> Optional[Transfer]:
    """Return a replica to move; one that already moves costs nothing extra, so it is tried first."""
    size, most = _size(assignment, source, target)
    for numbers in (assignment.guests[source], assignment.held[source]):
        for number in assignment.near(numbers, size, most, LOOKED_AT):
            helps = assignment.gain(source, target, 1, assignment.sizes[number]) > EPSILON
            if helps and assignment.fits(number, source, target):
                return Transfer(source, target, (number,))
    return None


def _swap(assignment: Assignment, source: int, target: int) -> Optional[Transfer]:
    """Return a larger replica to exchange for a smaller one, when only the bytes are off."""
    size = _need(assignment, BYTES, source, target)
    if not size:
        return None
    larger = assignment.near(assignment.held[source], size, assignment.sizes[-1], LOOKED_AT)
    for number in (candidate for candidate in larger if assignment.fits(candidate, source, target)):
        wanted = max(assignment.sizes[number] - size, 0.0)
        for back in islice(
            assignment.near(assignment.held[target], wanted, assignment.sizes[number], SWAPPED), SWAPPED
        ):
            helps = assignment.gain(source, target, 0, assignment.sizes[number] - assignment.sizes[back]) > EPSILON
            if helps and assignment.fits(back, target, source):
                return Transfer(source, target, (number,), (back,))
    return None


def _two_for_one(assignment: Assignment, source: int, target: int) -> Optional[Transfer]:
    """Return two small replicas to exchange for one as large as both, when only the number is off."""
    small = islice((number for number in assignment.held[source] if assignment.fits(number, source, target)), SWAPPED)
    for pair in zip(small, small):
        size = assignment.sizes[pair[0]] + assignment.sizes[pair[1]]
        for back in assignment.near(assignment.held[target], size, assignment.sizes[-1], SWAPPED):
            helps = assignment.gain(source, target, 1, size - assignment.sizes[back]) > EPSILON
            if helps and assignment.fits(back, target, source):
                return Transfer(source, target, pair, (back,))
    return None
