# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Moves that are required regardless of load: off drained brokers, to the requested replication factor, out of crowded racks."""

from __future__ import annotations

from typing import Optional

from .assignment import Bench


def _after(bench: Bench, number: int, source: Optional[int], target: int) -> list[int]:
    kept = [broker for broker in bench.replicas[number] if broker != source]
    return [*kept, target]


def best_target(bench: Bench, number: int, source: Optional[int]) -> Optional[int]:
    """Return the best broker for a replica: by rack spread, then the emptiest."""
    held = bench.replicas[number]
    options = [
        (bench.faults(number, _after(bench, number, source, target)), bench.fullness(target), target)
        for target, takes in enumerate(bench.takes)
        if takes and target not in held and bench.has_room(number, target)
    ]
    return min(options)[2] if options else None


def drain_brokers(bench: Bench) -> list[str]:
    """Move everything off the drained brokers, largest first; return the partitions that fit nowhere else."""
    left = []
    for source in [broker for broker, drained in enumerate(bench.drained) if drained]:
        for number in reversed(bench.held[source][:]):
            excluded = bench.wishes.leaves(bench.partitions[number].topic)
            target = None if excluded else best_target(bench, number, source)
            if target is None:
                left.append(bench.partitions[number].name)
            else:
                bench.put(number, source, target)
    return left


def set_replicas(bench: Bench) -> list[str]:
    """Give partitions the requested number of replicas; return those for which no broker is left."""
    left = []
    for number, placed in enumerate(bench.partitions):
        wanted = bench.wishes.count_replicas(placed)
        while len(bench.replicas[number]) > wanted:
            bench.remove(number, worst_replica(bench, number))
        while len(bench.replicas[number]) < wanted:
            target = best_target(bench, number, None)
            if target is None:
                left.append(placed.name)
                break
            bench.add(number, target)
    return left


def worst_replica(bench: Bench, number: int) -> int:
    """Return the most dispensable replica: one that is not in sync, else one that crowds a rack, else the one on the fullest broker.

    The first one stays if it is in sync.
    """
    replicas = bench.replicas[number]
    behind = [broker for broker in replicas if bench.ids[broker] in bench.partitions[number].behind]
    options = [
        (bench.faults(number, [replica for replica in replicas if replica != broker]), -bench.fullness(broker), broker)
        for broker in behind or replicas[1:]
    ]
    return min(options)[2]


def spread_racks(bench: Bench) -> list[str]:
    """Restore the rack spread; return the partitions for which that is not possible."""
    left = []
    for number in reversed(range(len(bench.partitions))):
        faults = bench.faults(number, bench.replicas[number])
        while faults and not bench.wishes.leaves(bench.partitions[number].topic):
            found = _out_of_the_crowd(bench, number, faults)
            if found is None:
                left.append(bench.partitions[number].name)
                break
            bench.put(number, *found)
            faults = bench.faults(number, bench.replicas[number])
    return left


def _out_of_the_crowd(bench: Bench, number: int, faults: int) -> Optional[tuple[int, int]]:
    """Return the move that makes the racks of a partition less crowded, as (source, target)."""
    replicas = bench.replicas[number]
    racks = [bench.rack[broker] for broker in replicas]
    options = []
    for source in replicas[1:] if bench.stays[number] else replicas:
        if not bench.takes[source] or racks.count(bench.rack[source]) == 1:
            continue
        target = best_target(bench, number, source)
        if target is not None:
            left = bench.faults(number, _after(bench, number, source, target))
            options.append((left, -bench.fullness(source), source, target))
    if not options or min(options)[0] >= faults:
        return None
    return min(options)[2:]
