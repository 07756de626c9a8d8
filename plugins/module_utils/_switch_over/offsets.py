# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide where each consumer group continues on the target. All partitions have the target's names."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from .._admin.moves import Name
from .._connect.findings import FOREIGN
from .._connect.ledger import Progress


class Copy(NamedTuple):
    """A partition of the target."""

    start: int
    end: int
    progress: Progress


class Position(NamedTuple):
    """A group's offset on the source, and the offset on the target from which it gets all later messages."""

    source: int
    target: int


class Placement(NamedTuple):
    """The offsets of one group with their metadata, and whether it may read messages again from there."""

    offsets: dict[Name, int]
    metadata: Mapping[Name, str]
    repeats: bool


def place_group(
    copies: Mapping[Name, Copy],
    found: Mapping[Name, Position],
    translated: Mapping[Name, int],
    metadata: Mapping[Name, str],
) -> Placement:
    """Return an offset for each of `copies`, because a consumer without one starts at the end by default.

    MirrorMaker's translation counts only where nothing was `found`. It never moves back, so it is wrong for a group that was rewound.
    """
    offsets, repeats = {}, False
    for name, (start, end, known) in copies.items():
        progress = known if known.source >= 0 else Progress(target=end)
        offset = found[name].target if name in found else translated.get(name, start)
        if name not in found and not progress.stale < offset <= end:
            offset = start
        foreign = [finding for finding in progress.findings if finding.kind == FOREIGN]
        unread = [finding.first for finding in foreign if not finding.is_accepted]
        offset = offsets[name] = max(min(offset, progress.target, end, *unread), start)
        if name in found:
            others = sum(finding.last + 1 - max(finding.first, offset) for finding in foreign if finding.last >= offset)
            repeats = repeats or progress.target - offset - others > max(progress.source - found[name].source, 0)
        else:
            repeats = repeats or offset < end
    return Placement(offsets, metadata, repeats)
