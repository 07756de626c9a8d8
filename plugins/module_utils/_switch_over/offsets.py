# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide where each consumer group continues on the target. All partitions have the target's names."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import NamedTuple, Optional

from .._admin.mirror_node import Group
from .._admin.moves import Name


@dataclass
class Survey:
    """The target's copies and the groups of both sides. If the source is lost, only the first three fields are filled."""

    starts: dict[Name, int]
    ends: dict[Name, int]
    target_groups: dict[str, Group]
    source_groups: dict[str, Group] = field(default_factory=dict)
    limits: dict[str, dict[Name, Optional[int]]] = field(default_factory=dict)
    """By group, an offset at or before the copy of its first unread message; None where it has read everything."""
    written: set[Name] = field(default_factory=set)
    """The partitions whose last message is not from the source."""


class Placement(NamedTuple):
    """The offsets of one group, and whether it may read messages again from there."""

    offsets: dict[Name, int]
    repeats: bool


def list_active(groups: dict[str, Group]) -> list[str]:
    """Return the groups that have members."""
    return sorted(name for name, group in groups.items() if group.state not in ("Empty", "Dead"))


def place_groups(survey: Survey, is_lost: bool) -> dict[str, Placement]:
    """Return an offset for every partition of each group's topics, because a consumer without one starts at the end by default."""
    placements = {}
    for name in sorted(survey.target_groups if is_lost else survey.limits):
        translated = survey.target_groups[name].offsets if name in survey.target_groups else {}
        limits = translated if is_lost else survey.limits[name]
        topics, offsets, repeats = {topic for topic, _number in limits}, {}, False
        for partition in (partition for partition in survey.ends if partition[0] in topics):
            start, end = survey.starts[partition], survey.ends[partition]
            limit, offset = limits.get(partition, start), translated.get(partition, start)
            if limit is None and partition not in survey.written:
                offsets[partition] = end
                continue
            # MirrorMaker never lowers an offset on the target, so the translation of a rewound group is too far ahead.
            offset = offset if limit is None else min(offset, limit)
            offsets[partition] = offset if start <= offset <= end else start
            repeats = repeats or start < end
        if offsets:
            placements[name] = Placement(offsets, repeats)
    return placements
