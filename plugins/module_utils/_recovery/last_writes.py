# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Choose leaders if the copies differ only in their last writes, as after a power failure or on full disks.

Any broker may have lost its page cache, so nothing proves that the end of the longest copy was never acknowledged. That copy has to lead.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace

from .._guard.actions import Copies, Disks, Known, Start
from .._guard.ranking import find_copies, find_cut, rank_copies
from .._guard.starts import find_losses


def _is_whole(partition: Copies, disks: Mapping[int, Disks]) -> bool:
    copies = find_copies(partition, disks)
    has_left = any(copy.left_in for copy in copies.values())
    return len(copies) == len(partition.replicas) and not find_cut(copies) and not has_left


def are_whole(known: Known, disks: Mapping[int, Disks]) -> bool:
    """Return whether every replica was read, is in a listed directory, and has its old segments."""
    return all(_is_whole(partition, disks) for partition in known.partitions or ())


def drop_given_up(known: Known, disks: Mapping[int, Disks], confirmed: Collection[str]) -> Known:
    """Return the cluster without the damaged partitions of confirmed topics, whose folders may have been deleted to free space."""
    if known.partitions is None:
        return known
    kept = (item for item in known.partitions if item.topic not in confirmed or _is_whole(item, disks))
    return replace(known, partitions=tuple(kept))


def choose_leaders(known: Known, disks: Mapping[int, Disks], held: Collection[int]) -> dict[str, int]:
    """Return the broker with the best copy for each partition that keeps a broker held back, if that one serves or is held too."""
    if not set(held) <= set(disks) or not are_whole(known, disks):
        return {}
    endangered: set[Copies] = set()
    for broker in held:
        endangered.update(loss.partition for loss in find_losses(Start(broker, disks), known))
    leaders = {}
    for partition in endangered:
        ranks, serving = rank_copies(partition, find_copies(partition, disks)), known.serving(partition)
        best = [node for node in (*sorted(serving), *held) if ranks.get(node) == max(ranks.values())]
        # The metadata log does not say who serves, and Kafka could elect a replica that is not held.
        is_certain = not known.is_recorded or set(partition.replicas) <= set(held)
        if partition.leader < 0 and best and is_certain:
            leaders[partition.name] = best[0]
    return dict(sorted(leaders.items()))
