# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Moves that are required regardless of load: off drained brokers, to the requested replication factor, out of crowded racks."""

from __future__ import annotations

from typing import Optional

from .assignment import Assignment


def _after(assignment: Assignment, number: int, source: Optional[int], target: int) -> list[int]:
    kept = [broker for broker in assignment.replicas[number] if broker != source]
    return [*kept, target]


def best_target(assignment: Assignment, number: int, source: Optional[int]) -> Optional[int]:
    """Return the best broker for a replica: by rack spread, then the emptiest."""
    held = assignment.replicas[number]
    options = [
        (assignment.faults(number, _after(assignment, number, source, target)), assignment.fullness(target), target)
        for target, takes in enumerate(assignment.takes)
        if takes and target not in held and assignment.has_room(number, target)
    ]
    return min(options)[2] if options else None


def drain_brokers(assignment: Assignment) -> list[str]:
    """Move everything off the drained brokers, largest first; return the partitions that fit nowhere else."""
    left = []
    for source in [broker for broker, drained in enumerate(assignment.drained) if drained]:
        for number in reversed(assignment.held[source][:]):
            excluded = assignment.wishes.leaves(assignment.partitions[number].topic)
            target = None if excluded else best_target(assignment, number, source)
            if target is None:
                left.append(assignment.partitions[number].name)
            else:
                assignment.put(number, source, target)
    return left


def set_replicas(assignment: Assignment) -> list[str]:
    """Give partitions the requested number of replicas; return those for which no broker is left."""
    left = []
    for number, placed in enumerate(assignment.partitions):
        wanted = assignment.wishes.count_replicas(placed)
        while len(assignment.replicas[number]) > wanted:
            assignment.remove(number, worst_replica(assignment, number))
        while len(assignment.replicas[number]) < wanted:
            target = best_target(assignment, number, None)
            if target is None:
                left.append(placed.name)
                break
            assignment.add(number, target)
    return left


def worst_replica(assignment: Assignment, number: int) -> int:
    """Return the most dispensable replica: one that is not in sync, else one that crowds a rack, else the one on the fullest broker.

    The first one stays if it is in sync.
    """
    replicas = assignment.replicas[number]
    behind = [broker for broker in replicas if assignment.ids[broker] in assignment.partitions[number].behind]
    options = [
        (
            assignment.faults(number, [replica for replica in replicas if replica != broker]),
            -assignment.fullness(broker),
            broker,
        )
        for broker in behind or replicas[1:]
    ]
    return min(options)[2]


def spread_racks(assignment: Assignment) -> list[str]:
    """Restore the rack spread; return the partitions for which that is not possible."""
    left = []
    for number in reversed(range(len(assignment.partitions))):
        faults = assignment.faults(number, assignment.replicas[number])
        while faults and not assignment.wishes.leaves(assignment.partitions[number].topic):
            move = _out_of_the_crowd(assignment, number, faults)
            if move is None:
                left.append(assignment.partitions[number].name)
                break
            assignment.put(number, *move)
            faults = assignment.faults(number, assignment.replicas[number])
    return left


def _out_of_the_crowd(assignment: Assignment, number: int, faults: int) -> Optional[tuple[int, int]]:
    """Return the move that makes the racks of a partition less crowded, as (source, target)."""
    replicas = assignment.replicas[number]
    racks = [assignment.rack[broker] for broker in replicas]
    options = []
    for source in replicas[1:] if assignment.stays[number] else replicas:
        if not assignment.takes[source] or racks.count(assignment.rack[source]) == 1:
            continue
        target = best_target(assignment, number, source)
        if target is not None:
            left = assignment.faults(number, _after(assignment, number, source, target))
            options.append((left, -assignment.fullness(source), source, target))
    if not options or min(options)[0] >= faults:
        return None
    return min(options)[2:]
