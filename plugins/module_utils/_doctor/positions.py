# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Work out from offsets how far a consumer group is behind, in messages and in time."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from .state import Reading

MINUTE, DAY = 60, 86400
# The age of a message is known only as one of these: each costs one request to every leader.
AGES = (MINUTE, 15 * MINUTE, 60 * MINUTE, DAY)
# The part of its retention time after which a message counts as about to be deleted.
NEARLY = 0.9


class Marks(NamedTuple):
    """Offsets of one partition."""

    start: int
    end: int
    since: Mapping[int, int] = {}
    """For each of AGES, the first offset that is younger."""
    lasting: int = 0
    """The first offset that is not about to be deleted for its age."""


def sum_reading(group: str, topic: str, places: list[tuple[int, Marks]]) -> Reading:
    """Return a group's position in a topic; `places` are its committed offsets, each with the marks of its partition."""
    # A consumer that commits by hand stays one offset before the end, where the marker of a transaction is.
    behind = [(offset, marks) for offset, marks in places if marks.end - offset > 1]
    return Reading(
        group,
        topic,
        sum(max(marks.end - max(offset, marks.start), 0) for offset, marks in places),
        sum(max(marks.start - offset, 0) for offset, marks in behind),
        min((_find_headroom(offset, marks) for offset, marks in behind), default=1.0),
        max((age for offset, marks in behind for age, first in marks.since.items() if offset < first), default=0),
    )


def _find_headroom(offset: int, marks: Marks) -> float:
    if offset < marks.lasting:
        return 0.0
    # Until Kafka has deleted something, the oldest message is in no danger for being the oldest.
    return max(offset - marks.start, 0) / (marks.end - marks.start) if 0 < marks.start < marks.end else 1.0
