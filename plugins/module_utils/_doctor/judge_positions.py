# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Work out from offsets and past commits how far a consumer group is behind, and when it last moved."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import NamedTuple, Optional

from .._admin.commit_log import CommitLog
from .._admin.moves import Name
from .._monitoring.consumer_policies import USUAL_PAUSE
from .case_state import Position

MINUTE, DAY = 60, 86400
# As in the alerts, progress is counted in steps of this length.
STEP = 5 * MINUTE
# With short retention, a group that keeps up is at the oldest message too. It is in danger only if it is this far behind.
TRAILING = 2 * MINUTE
# The part of its retention time after which a message counts as about to be deleted.
NEARLY = 0.9


class Pace(NamedTuple):
    """The durations that matter for a cluster's groups."""

    scale: float = 1
    pauses: tuple[int, ...] = ()
    """Those that its policies declare, not scaled."""

    def scale_seconds(self, seconds: int) -> int:
        """Return a duration at this pace."""
        return max(round(seconds * self.scale), 1)

    @property
    def ages(self) -> list[int]:
        """The age of a message is known only as one of these: each costs one request to every leader."""
        return sorted(
            {self.scale_seconds(age) for age in (MINUTE, TRAILING, USUAL_PAUSE, 60 * MINUTE, DAY, *self.pauses)}
        )

    @property
    def memory(self) -> int:
        """For how many seconds past commits matter: a group counts as running for a day after its pause."""
        return self.scale_seconds(DAY + max(self.pauses, default=0))


class Marks(NamedTuple):
    """Offsets of one partition."""

    start: int
    end: int
    since: Mapping[int, int] = {}
    """For each age, the first offset that is younger."""
    lasting: int = 0
    """The first offset that is not about to be deleted for its age."""
    stable: Optional[int] = None
    """The first offset of an open transaction."""


class Progress(NamedTuple):
    """What the past commits of a group in a topic show."""

    idle: Mapping[int, int]
    """For each partition in which it has moved, the seconds since then."""
    known: int
    """For how many seconds its commits are known."""
    steps: Optional[int]
    """In how many steps of that time it has moved; None if some commits are missing."""


def place_offset(number: int, offset: int, marks: Marks, lag: Optional[int] = None) -> Position:
    """Return a group's position in a partition. A share group has its own `lag`, since it finishes messages in any order."""
    lag = max(marks.end - offset, 0) if lag is None else lag
    return Position(
        number,
        lag,
        min(max(marks.start - offset, 0), lag),
        _find_headroom(offset, marks),
        tuple(
            (age, min(first - max(offset, marks.start), lag))
            for age, first in marks.since.items()
            if first > max(offset, marks.start)
        ),
        marks.stable - offset if marks.stable is not None and offset <= marks.stable else None,
    )


def _find_headroom(offset: int, marks: Marks) -> float:
    if offset < marks.lasting:
        return 0.0
    # Until Kafka has deleted something, the oldest message is in no danger for being the oldest.
    return max(offset - marks.start, 0) / (marks.end - marks.start) if 0 < marks.start < marks.end else 1.0


def is_idle(idle: Optional[int], seconds: int) -> bool:
    """Return whether a group is not known to have moved within some seconds."""
    return idle is None or idle >= seconds


def sum_progress(
    log: CommitLog, pairs: Iterable[tuple[str, str]], now: int, step: int
) -> dict[tuple[str, str], Progress]:
    """Return the progress of each group in a topic. A consumer that is stuck commits the same offset again, which is none."""
    offsets: dict[tuple[str, Name], int] = {}
    moved: dict[tuple[str, str], dict[int, int]] = {}
    steps: dict[tuple[str, str], set[int]] = {}
    for group, name, offset, moment in log.commits:
        # Where the log is cut, the first commit may repeat one that was not read.
        if offsets.setdefault((group, name), offset if log.is_cut else -1) != offset:
            offsets[group, name] = offset
            seconds = max(now - moment, 0) // 1000
            moved.setdefault((group, name[0]), {})[name[1]] = seconds
            steps.setdefault((group, name[0]), set()).add(moment // (step * 1000))
    is_whole = not log.is_cut and not log.has_gaps
    known = (now - log.since) // 1000
    return {
        pair: Progress(moved.get(pair, {}), known, len(steps.get(pair, ())) if is_whole else None) for pair in pairs
    }
