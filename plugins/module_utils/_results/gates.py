# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the gates before and after a restart return."""

from __future__ import annotations

from typing import Optional, TypedDict

from .task import TaskResult


class GateText(TypedDict):
    """A reason why a gate stays closed, or a note."""

    code: str
    text: str


class Backlog(TypedDict):
    """How far behind a node is; records are None when unknown."""

    partitions: int
    records: Optional[int]
    voter_records: Optional[int]
    epoch: int


class GateResult(TaskResult, total=False):
    """The result of kafka_restart_gate."""

    allowed: bool
    reasons: list[GateText]
    reason_counts: dict[str, int]
    notes: list[GateText]
    behind: dict[str, Backlog]
    offline: int
    deadlocked: bool
    leader_id: int
    waited_seconds: float


class CanaryGateResult(TaskResult, total=False):
    """The result of kafka_canary_gate."""

    failing: list[int]
    notes: list[str]
