# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What is found out about mirrors."""

from __future__ import annotations

from typing import Optional, TypedDict

from .next_steps import PlainNextStep


class TopicLag(TypedDict):
    """What remains to be copied: at most so many `messages`, and the age of the oldest. Without a limit, the retention is None."""

    messages: int
    seconds: float
    retention_seconds: Optional[float]


class MirrorLag(TypedDict):
    """One measurement, with topics by their names on the source. With an `error`, it is incomplete: what is missing is unknown."""

    time: float
    error: str
    topics: dict[str, TopicLag]
    stale_groups: list[str]


class MirrorAudit(TypedDict):
    """One comparison of the copies: the number of open findings by kind, the first as `lines`, and why some is `unchecked`."""

    time: float
    counts: dict[str, int]
    lines: list[str]
    unchecked: str


class MirrorsChecked(TypedDict):
    """The result of kafka_mirror_info. `marks` are by connector, and the connectors in `held` must be left unchanged."""

    changed: bool
    marks: dict[str, dict[str, str]]
    held: list[str]
    incomplete: list[str]
    notes: list[str]
    problems: list[str]
    next_steps: list[PlainNextStep]


class CopiesCreated(TypedDict):
    """The result of kafka_mirror_topics."""

    changed: bool
    held: list[str]
    lines: list[str]
    problems: list[str]
    next_steps: list[PlainNextStep]
    diff: dict[str, str]


class LedgersReviewed(CopiesCreated):
    """The result of kafka_mirror_ledger."""

    marks: dict[str, dict[str, str]]
