# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The report of a run."""

from __future__ import annotations

from typing import Optional, TypedDict

from .next_steps import PlainNextStep
from .plan import LiveChange
from .stored_logs import LogRecovery


class NodeReport(TypedDict):
    """What a run did to one node. A duration is None if that part of the turn did not run."""

    result: str
    why: list[str]
    changes: list[str]
    deferred: bool
    gate_seconds: Optional[float]
    gate_reasons: list[str]
    gate_notes: list[str]
    restart_seconds: Optional[float]
    ready_seconds: Optional[float]
    back_seconds: Optional[float]
    recovery: Optional[LogRecovery]
    leaders_moved: Optional[int]


class ClusterReport(TypedDict):
    """What a run did to one cluster."""

    planned: list[str]
    refused: bool
    restarted: list[str]
    pending: list[str]
    live: list[LiveChange]
    nodes: dict[str, NodeReport]


class RunRemarks(TypedDict):
    """What a run did not complete, and its notes."""

    undone: list[str]
    notes: list[str]


class ReportDocument(RunRemarks):
    """The content of kafka_report_file."""

    format: int
    check_mode: bool
    finished: bool
    clusters: dict[str, ClusterReport]


class RunReport(RunRemarks):
    """The result of the filter run_report."""

    lines: dict[str, str]
    screen: list[str]
    document: ReportDocument
    next_steps: list[PlainNextStep]
