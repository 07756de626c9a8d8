# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read how far the groups of a cluster are behind, and whether they move. Runs on a node; changes nothing."""

from __future__ import annotations

import contextlib
import time
from collections.abc import Collection, Iterator, Mapping
from typing import NamedTuple, Optional

from .._admin.commit_log import CommitLogNode, find_group_partition
from .._admin.groups import SHARE, GroupsNode, Listed, Member, Share
from .._admin.moves import Name
from .._admin.node import AdminError
from .._base.waiting import Wait
from .case_state import Position, Reading
from .judge_positions import NEARLY, STEP, Marks, Pace, Progress, is_idle, place_offset, sum_progress

# Consumers commit every 5 s by default, so the watch spans two commits.
LONGEST_WATCH = 12.0
# Seconds of CPU time for parsing past commits. Waiting for a slow broker does not count.
HISTORY_CPU = 8.0

Pair = tuple[str, str]
Offsets = dict[str, dict[Name, Share]]
"""By group. For a group that commits offsets, `start` is its commit, and it has no lag of its own."""


class Activity(NamedTuple):
    """What a coordinator reports about those of its groups that are behind."""

    progress: dict[Pair, Progress]
    offsets: Offsets
    """At the end of the watch."""
    members: dict[str, list[Member]]


def read_offsets(node: GroupsNode, groups: Mapping[str, Listed]) -> Offsets:
    """Return the offsets of the groups for which Kafka reports any."""
    shares = [name for name, group in groups.items() if group.protocol == SHARE]
    found = {
        group: {name: Share(offset, None) for name, offset in offsets.items()}
        for group, offsets in node.read_commits(groups.keys() - shares).items()
    }
    with contextlib.suppress(AdminError):  # the state of share groups is on other brokers, which may be down
        for group, offsets in node.read_shares(shares).items():
            if all(share.lag is not None for share in offsets.values()):
                found[group] = offsets
    return found


def read_marks(
    node: GroupsNode, bounds: Mapping[Name, Marks], retention: Mapping[str, int], pace: Pace
) -> dict[Name, Marks]:
    """Add the offsets of each age to the marks of partitions that this broker leads."""
    now = int(time.time() * 1000)
    since = {age: node.find_offsets(dict.fromkeys(bounds, max(now - age * 1000, 0))) for age in pace.ages}
    limits = {name: retention.get(name[0], -1) for name in bounds}
    lasting = node.find_offsets({name: max(now - int(NEARLY * ms), 0) for name, ms in limits.items() if ms > 0})

    def find_first(found: Mapping[Name, int], name: Name) -> int:
        return bounds[name].end if found.get(name, 0) < 0 else found.get(name, 0)

    return {
        name: marks._replace(
            since={age: find_first(since[age], name) for age in pace.ages}, lasting=find_first(lasting, name)
        )
        for name, marks in bounds.items()
    }


def place_groups(offsets: Offsets, marks: Mapping[Name, Marks]) -> dict[Pair, list[Position]]:
    """Return for each group and topic the partitions in which it is behind."""
    places: dict[Pair, list[Position]] = {}
    for group, shares in offsets.items():
        for name, share in sorted(shares.items()):
            behind = places.setdefault((group, name[0]), [])
            if name in marks and (position := place_offset(name[1], share.start, marks[name], share.lag)).lag:
                behind.append(position)
    return places


def read_progress(
    node: CommitLogNode, pairs: Collection[Pair], partitions: int, pace: Pace, longest: int
) -> dict[Pair, Progress]:
    """Return what the past commits show, as far as they can be parsed in time. One partition may take `longest` seconds."""
    by_partition: dict[int, list[Pair]] = {}
    for pair in pairs:
        by_partition.setdefault(find_group_partition(pair[0], partitions), []).append(pair)
    found: dict[Pair, Progress] = {}
    cpu_limit, now = time.process_time() + HISTORY_CPU, int(time.time() * 1000)
    for number, asked in by_partition.items():
        # Without its history, a group is judged by the watch alone.
        if time.process_time() > cpu_limit:
            break
        deadline = time.monotonic() + longest
        with contextlib.suppress(AdminError):
            log = node.read_commit_log(number, {group for group, _topic in asked}, now - pace.memory * 1000, deadline)
            found.update(sum_progress(log, asked, now, pace.scale_seconds(STEP)))
    return found


def list_waiting(
    places: Mapping[Pair, list[Position]], progress: Mapping[Pair, Progress], pause: int
) -> list[tuple[str, Name]]:
    """Return the groups and partitions that seem to stand still. Old messages may have just been written, so only a watch tells."""
    waiting = []
    for (group, topic), behind in places.items():
        for position in behind:
            # One offset may be the marker of a transaction, which the group never commits.
            if position.find_wait(1) >= pause and is_idle(_find_idle(progress.get((group, topic)), position), pause):
                waiting.append((group, (topic, position.number)))
    return waiting


def watch_groups(
    node: GroupsNode,
    groups: Mapping[str, Listed],
    before: Offsets,
    waiting: Collection[tuple[str, Name]],
    wait: Wait,
) -> Offsets:
    """Return the offsets of groups once they have moved in all partitions in which they wait, or at the deadline."""
    return wait.poll(
        lambda: read_offsets(node, groups), lambda after: all(_has_moved(before, after, *place) for place in waiting)
    )


def _has_moved(before: Offsets, after: Offsets, group: str, name: Name) -> bool:
    return name in after.get(group, {}) and after[group][name].start != before[group][name].start


def sum_readings(places: Mapping[Pair, list[Position]], before: Offsets, activity: Activity) -> Iterator[Reading]:
    """Yield the position of each group in each topic, with what its history and the watch have shown."""
    moving = set()
    for group, shares in before.items():
        moving |= {(group, name) for name in shares if _has_moved(before, activity.offsets, group, name)}
    active = {(group, name[0]) for group, name in moving}
    for (group, topic), behind in sorted(places.items()):
        progress = activity.progress.get((group, topic))
        positions = tuple(
            position._replace(idle=0 if (group, (topic, position.number)) in moving else _find_idle(progress, position))
            for position in behind
        )
        idle = min(progress.idle.values(), default=None) if progress else None
        yield Reading(
            group,
            topic,
            positions,
            0 if (group, topic) in active else idle,
            progress.known if progress else 0,
            progress.steps if progress else None,
        )


def _find_idle(progress: Optional[Progress], position: Position) -> Optional[int]:
    return progress.idle.get(position.number) if progress else None
