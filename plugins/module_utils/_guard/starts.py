# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Judge the start of a broker by the copies of its partitions.

The rules follow Kafka's elections (PartitionChangeBuilder). A partition without a leader waits for its last in-sync replica or, with
eligible leader replicas, for one of those and in the end for its last known leader. No election looks at a disk, and the followers
then cut their logs to that of the leader.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from enum import Enum, auto
from typing import NamedTuple, Optional

from .._admin.topics import Partition
from .._base.canary import TOPIC as CANARY
from .actions import Copies, Copy, Known, Start
from .ranking import find_copies, find_cut, is_short, rank_copies


class Kind(Enum):
    """Why a broker must not start, for one partition."""

    COUNTED = auto()
    """Kafka has not noticed yet that it is stopped."""
    BETTER_SERVES = auto()
    """It would lead, and a running broker has a better copy."""
    BETTER_STOPPED = auto()
    """It would lead, and a broker that does not serve has a better copy."""
    LEFT = auto()
    """The best copy is in a directory that has left kafka_log_dirs."""
    UNREAD = auto()
    """It would lead with a damaged copy, and the hosts of the others were not read."""
    GONE = auto()
    """No broker has a copy."""
    CUT = auto()
    """The copy with the newest messages has lost old segments, which other copies still have."""
    WAITS = auto()
    """It has no copy, and the partition waits for another broker. It would lead only if the topic allows unclean elections."""
    LETS_LEAD = auto()
    """Kafka would stop waiting for it, and elect a running broker with a short copy."""


class Loss(NamedTuple):
    """What a start would do to a partition; `others` are the brokers that the kind speaks of."""

    kind: Kind
    partition: Copies
    others: frozenset[int] = frozenset()


def select_exposed(known: Known, broker: int, runs: bool) -> list[Copies]:
    """Return the partitions whose copies have to be compared before a broker starts or restarts.

    A stopped broker that is still in an in-sync replica set could be the last one in it. The metadata log does not say whether a leader
    still has its copy, so there every replica may be the best. The canary's messages matter to no one.
    """
    is_unsure = known.is_recorded and not runs
    return [
        item
        for item in known.partitions or ()
        if item.topic != CANARY
        and broker in item.replicas
        and (
            is_unsure
            or item.leader < 0
            or item.isr == (broker,)
            or broker in item.elr
            or (broker in item.isr and not runs)
        )
    ]


def is_noticed(known: Known, stopped: Collection[int]) -> bool:
    """Return whether the active controller has fenced these brokers, so that it is settled for whom each partition waits."""
    led = (item for item in known.partitions or () if item.leader >= 0)
    return known.partitions is not None and not known.unfenced.union(*(item.isr for item in led)).intersection(stopped)


def must_fetch_again(partition: Partition, broker: int, start: int, leader_start: int) -> bool:
    """Return whether a stopped broker has to set aside its copy, which begins at `start`, and fetch the leader's.

    Kafka never fetches what lies before a follower's end, and counts it as in sync. When it leads one day, the others delete their
    older messages.
    """
    return partition.leader >= 0 and broker not in partition.isr and leader_start < start


def must_start_unclean(action: Start, known: Known) -> bool:
    """Return whether the broker must lose its mark of a clean shutdown, with which Kafka would keep a short copy eligible."""
    eligible = (item for item in select_exposed(known, action.broker, action.runs) if action.broker in item.elr)
    return any(_is_damaged(action, item) for item in eligible)


def _is_damaged(action: Start, partition: Copies) -> bool:
    """Return whether the broker's copy is short. One that it leads now cannot be, although the others were read a moment later."""
    own = find_copies(partition, action.disks).get(action.broker)
    leads = action.runs and partition.leader == action.broker and own is not None and not own.left_in and not own.is_cut
    return not leads and is_short(partition, action.broker, action.disks)


def find_losses(action: Start, known: Known) -> list[Loss]:
    """Return what speaks against the start; nothing if it is safe."""
    is_unclean = not (action.runs or action.disks[action.broker].is_clean) or must_start_unclean(action, known)
    found: list[Loss] = []
    for partition in select_exposed(known, action.broker, action.runs):
        if loss := _judge_copy(action, known, partition):
            found.append(loss)
        elif is_unclean:
            found += _find_follower_losses(action, known, partition)
    return found


def _judge_copy(action: Start, known: Known, partition: Copies) -> Optional[Loss]:
    broker = action.broker
    if not _is_damaged(action, partition):
        return _judge_whole(action, known, partition)
    if partition.leader < 0 or known.is_recorded or (action.runs and partition.leader == broker):
        return _judge_short(action, known, partition)
    is_counted = broker in partition.isr or (broker in known.unfenced and broker in partition.elr)
    return Loss(Kind.COUNTED, partition) if is_counted and not action.runs else None


def _judge_whole(action: Start, known: Known, partition: Copies) -> Optional[Loss]:
    """Judge a copy that is as good as all that were read. Its own files may still show that it has lost something."""
    own, unread = action.disks[action.broker].copies[partition.name], _find_unread(action, partition)
    is_hurt = own.is_cut or own.offset < own.committed
    if is_hurt and unread and _may_lead(partition, action.broker) and not _is_given_up(action, known, partition):
        return Loss(Kind.UNREAD, partition, unread)
    return None


def _judge_short(action: Start, known: Known, partition: Copies) -> Optional[Loss]:
    """Judge a short copy of a partition that no other broker leads."""
    is_given_up, unread = _is_given_up(action, known, partition), _find_unread(action, partition)
    serving = known.serving(partition) - {action.broker}
    copies = _select_counting(action, known, partition)
    ranks = rank_copies(partition, copies)
    best = max(ranks, key=lambda node: (ranks[node], node == action.broker, node in serving), default=None)
    if best is None and not unread:
        return None if is_given_up else Loss(Kind.GONE, partition)
    if best is not None and copies[best].left_in:
        return Loss(Kind.LEFT, partition, frozenset({best}))
    own = copies.get(action.broker)
    if own and own.left_in and best in find_cut(copies) and own.start < copies[best].start:
        # The start would forget the directory, and with it the old messages that the longest copy has lost.
        return Loss(Kind.LEFT, partition, frozenset({action.broker}))
    if not _may_lead(partition, action.broker):
        return _judge_waiting(action, known, partition)
    if best in find_cut(copies) and partition.topic not in action.confirmed:
        return Loss(Kind.CUT, partition, frozenset({best}))
    if best not in (None, action.broker):
        return Loss(Kind.BETTER_SERVES if best in serving else Kind.BETTER_STOPPED, partition, frozenset({best}))
    if unread & serving:
        return Loss(Kind.BETTER_SERVES, partition, unread & serving)
    return Loss(Kind.UNREAD, partition, unread) if unread and not is_given_up else None


def _select_counting(action: Start, known: Known, partition: Copies) -> dict[int, Copy]:
    """Return the copies that are not given up.

    One with messages always counts, unless it has left kafka_log_dirs and its topic is named. The name of the host is not enough for
    that: it may have been given for another partition.
    """
    copies = find_copies(partition, action.disks)
    if not _is_given_up(action, known, partition):
        return copies
    is_named = partition.topic in action.confirmed
    return {node: copy for node, copy in copies.items() if copy.offset and not (copy.left_in and is_named)}


def _judge_waiting(action: Start, known: Known, partition: Copies) -> Optional[Loss]:
    """Judge a short copy that only an unclean election would choose. It is held only if it is empty, and the start changes nothing else.

    A copy without its oldest segments counts as empty: it can be fetched again only if the partition has a leader at the start.
    """
    own, serving = action.disks[action.broker].copies.get(partition.name), known.serving(partition) - {action.broker}
    # A last known leader that runs waits for the eligible replicas, and so perhaps for this very start.
    awaited = partition.awaited - serving - {action.broker}
    is_empty = own is None or bool(own.left_in) or action.broker in find_cut(find_copies(partition, action.disks))
    if (
        is_empty
        and (awaited or not partition.awaited & serving)
        and (serving or not _is_given_up(action, known, partition))
    ):
        return Loss(Kind.WAITS, partition, awaited)
    return None


def _may_lead(partition: Copies, broker: int) -> bool:
    """Return whether Kafka could elect a broker that starts without the mark of a clean shutdown."""
    return broker in (*partition.isr, *partition.last_known)


def _is_given_up(action: Start, known: Known, partition: Copies) -> bool:
    return bool({known.name(action.broker), partition.topic} & action.confirmed)


def _find_unread(action: Start, partition: Copies) -> frozenset[int]:
    return frozenset(partition.replicas).difference(action.disks)


def _find_follower_losses(action: Start, known: Known, partition: Copies) -> Iterator[Loss]:
    """Yield the last known leader if it runs with a short copy: Kafka elects it once no eligible replica is left to wait for."""
    if partition.leader < 0 and action.broker in partition.elr:
        for node in known.serving(partition).intersection(partition.last_known, action.disks) - {action.broker}:
            if is_short(partition, node, action.disks):
                yield Loss(Kind.LETS_LEAD, partition, frozenset({node}))


def group_losses(losses: Iterable[Loss]) -> dict[Kind, list[Loss]]:
    """Return the losses by kind, in the order of the kinds."""
    listed = list(losses)
    return {kind: found for kind in Kind if (found := [loss for loss in listed if loss.kind == kind])}
