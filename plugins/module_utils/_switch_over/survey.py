# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read the groups and topics of both sides for a switch-over. Runs on a worker's host; the functions raise AdminError."""

from __future__ import annotations

import json
from collections.abc import Collection, Iterator, Mapping
from typing import NamedTuple

from .._admin.mirror_node import Group
from .._admin.moves import Name
from .._admin.node import AdminError
from .._base.text import shorten_names
from .._connect.audit import Audit
from .._connect.mirror_checks import compare_history
from .._connect.mirror_config import MOVED, matches_pattern
from .offsets import Copy, Placement, Position, place_group

# MirrorMaker translates neither.
OTHER_GROUPS = ("share", "streams")
NO_GROUP = Group("Dead", {})


class Groups(NamedTuple):
    """The mirror's groups on each side, and where they continue. Those that are `unchecked` come with the reason."""

    source: dict[str, Group]
    target: dict[str, Group]
    placements: dict[str, Placement]
    unchecked: dict[str, str]


class Locations:
    """The target's offsets for those of the source. A step hands them on as text, so that nothing is searched while writes pause."""

    def __init__(self, text: str) -> None:
        """Read what `encode` has returned; it may be empty."""
        self._known: dict[str, int] = json.loads(text or "{}")

    def encode(self) -> str:
        """Return all that was found."""
        return json.dumps(self._known)

    def find(self, audit: Audit, offsets: Mapping[Name, int]) -> dict[Name, int]:
        """Return the target's offsets, except in partitions that cannot be compared."""
        keys, found = {}, {}
        for name, offset in offsets.items():
            # These two change when a copy is damaged or begins anew.
            keys[name] = (
                f"{name} {offset} {audit.ledger.partitions[name].stale} {audit.target.bounds[audit.copies[name]].start}"
            )
            if keys[name] in self._known:
                found[name] = self._known[keys[name]]
        for name, target in audit.locate({name: offsets[name] for name in offsets.keys() - found.keys()}).items():
            found[name] = target
            if offsets[name] <= audit.ledger.partitions[name].source:
                self._known[keys[name]] = target
        return found


def read_groups(audit: Audit, locations: Locations) -> Groups:
    """Find each group's first unread messages on the target."""
    groups = Groups({}, audit.target.client.read_groups(audit.mirror.matches_group), {}, {})
    if not audit.source_error:
        groups.source.update(audit.source.client.read_groups(audit.mirror.matches_group))
        groups.unchecked.update(_find_unchecked(audit, groups))
    audit.distrust_damaged()
    # A group that only the target has belongs to the target, unless the source cannot tell.
    for name in sorted(groups.target if audit.source_error else {*groups.source, *groups.unchecked}):
        original, translated = groups.source.get(name, NO_GROUP), groups.target.get(name, NO_GROUP).offsets
        read = [audit.copies[own] for own in original.offsets if own in audit.copies]
        topics = {topic for topic, _number in (read if name in groups.source else translated)}
        copies = {}
        for own, copy in audit.copies.items():
            if copy[0] in topics and copy in audit.target.bounds:
                copies[copy] = Copy(*audit.target.bounds[copy][:2], audit.ledger.partitions[own])
        if copies:
            found = _find_positions(audit, locations, original, topics) if name in groups.source else {}
            metadata = {audit.copies[own]: text for own, text in original.metadata.items() if own in audit.copies}
            groups.placements[name] = place_group(copies, found, translated, metadata)
    return groups


def _find_unchecked(audit: Audit, groups: Groups) -> Iterator[tuple[str, str]]:
    source, copies = audit.source.client, set(audit.copies.values())
    for kind in OTHER_GROUPS:
        for name in filter(audit.mirror.matches_group, source.list_groups(kind)):
            yield name, f"a mirror cannot move a {kind} group, so set its offsets on the target yourself"
    # Brokers silently leave out the groups whose coordinator is down.
    for name, group in groups.target.items():
        try:
            if name not in groups.source and copies & group.offsets.keys():
                source.find_coordinator(name)
        except AdminError as error:
            yield name, f"its offsets cannot be read on the source: {error}"


def _find_positions(audit: Audit, locations: Locations, group: Group, topics: Collection[str]) -> dict[Name, Position]:
    offsets, positions = {}, {}
    for name in filter(audit.is_compared, audit.partitions):
        if audit.copies[name][0] in topics:
            start, _end, latest = audit.source.bounds[name]
            # An offset outside the log proves nothing about what was read.
            offsets[name] = group.offsets[name] if start <= group.offsets.get(name, -1) <= latest else start
    for name, target in locations.find(audit, offsets).items():
        # The target may still have what the source deleted before the group read it.
        is_overtaken = group.offsets.get(name, offsets[name]) < offsets[name]
        positions[audit.copies[name]] = Position(offsets[name], 0 if is_overtaken else target)
    return positions


def compare_topics(audit: Audit) -> Iterator[str]:
    """Yield how the copies differ from the source's topics."""
    source, target = audit.source.client, audit.target.client
    copies = {
        name[0]: copy[0] for name, copy in audit.copies.items() if name[0] in source.topics and copy[0] in target.topics
    }
    kept = target.read_configs(copies.values())
    for topic, config in source.read_configs(copies).items():
        yield from (f"{copies[topic]} keeps less ({key})" for key in compare_history(config, kept[copies[topic]]))
        if target.topics[copies[topic]] > source.topics[topic]:
            yield f"{copies[topic]} has more partitions"


def list_left_out(audit: Audit, groups: Groups) -> Iterator[str]:
    """Yield what the operator may expect to move, although it will not."""
    mirror, topics = audit.mirror, {topic for topic, _number in audit.partitions}
    for what, patterns, names in (
        ("topics", mirror.topics, topics),
        ("groups", mirror.groups, {*groups.source, *groups.unchecked}),
    ):
        if unmatched := [pattern for pattern in patterns if not any(matches_pattern(pattern, name) for name in names)]:
            yield f"The source has no {what} for {shorten_names(unmatched)}, or does not show them to the mirror's user."
    others = audit.source.client.read_groups(mirror.omits_group)
    if readers := sorted(name for name, group in others.items() if group.offsets.keys() & audit.copies.keys()):
        yield f"These groups read mirrored topics, but are not among the mirror's groups and do not move: {shorten_names(readers)}."
    if MOVED in mirror.config:
        yield f"These groups already work on the target, and keep their offsets: {shorten_names(audit.ledger.moved)}."
