# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compare the copies of a partition. The best one has the highest epoch, and of these it is the longest."""

from __future__ import annotations

from collections.abc import Mapping

from .actions import Copies, Copy, Disks

Rank = tuple[bool, int, int, bool, bool]


def find_copies(partition: Copies, disks: Mapping[int, Disks]) -> dict[int, Copy]:
    """Return the copies that were found, by broker."""
    read = (node for node in partition.replicas if node in disks)
    return {node: disks[node].copies[partition.name] for node in read if partition.name in disks[node].copies}


def find_cut(copies: Mapping[int, Copy]) -> set[int]:
    """Return the copies that have lost older messages which another copy still has."""
    oldest = min((copy.start for copy in copies.values() if copy.offset > copy.start), default=None)
    return {node for node, copy in copies.items() if copy.is_cut and oldest is not None and oldest < copy.start}


def has_spare_copy(partition: Copies, copies: Mapping[int, Copy]) -> bool:
    """Return whether every message that was acknowledged with acks=all was also written to one of the intact copies."""
    damaged = len(partition.replicas) - len(copies) + len(find_cut(copies))
    return damaged < min(partition.min_isr, len(partition.replicas))


def rank_copies(partition: Copies, copies: Mapping[int, Copy]) -> dict[int, Rank]:
    """Return a rank for each copy; the better one has the greater rank.

    A copy without its older segments comes last, unless it may be the only one with the newest acknowledged messages.
    """
    cut = find_cut(copies)
    reach = max((copy.offset for node, copy in copies.items() if node not in cut), default=0)
    # A power failure may have taken the end of the other copies too.
    is_spare = has_spare_copy(partition, copies) and all(copy.committed <= reach for copy in copies.values())
    return {
        # A leader notes its epoch even if no message follows, and its followers do not.
        node: (
            not (node in cut and is_spare),
            copy.epoch if copy.offset else -1,
            copy.offset,
            node not in cut,
            not copy.left_in,
        )
        for node, copy in copies.items()
    }


def is_short(partition: Copies, broker: int, disks: Mapping[int, Disks]) -> bool:
    """Return whether a broker's listed directories lack messages of a partition, if Kafka still counts on its copy.

    After a clean shutdown, such a copy has everything that was committed, unless its files were touched. What others have beyond that
    was never acknowledged with acks=all.
    """
    copies = find_copies(partition, disks)
    own = copies.get(broker)
    if own is None or own.left_in or broker in find_cut(copies):
        return True
    if disks[broker].is_clean and own.offset >= max(copy.committed for copy in copies.values()):
        return False
    ranks = rank_copies(partition, copies)
    return ranks[broker] < max(ranks.values())
