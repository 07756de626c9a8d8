# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The plan of a run. The filter cluster_plans documents the keys."""

from __future__ import annotations

from typing import Optional, TypedDict

from .next_steps import PlainNextStep
from .task import TaskResult

# "from" and "class" are keywords of Python.
PlannedDifference = TypedDict(
    "PlannedDifference",
    {
        "host": str,
        "hosts": list[str],
        "what": str,
        "from": str,
        "to": str,
        "class": str,
        "apply": str,
        "operation": str,
        "refused": bool,
        "unmanaged": bool,
        "reason": str,
        "bytes_beyond": Optional[int],
    },
)


class OperationTarget(TypedDict):
    """Which dynamic config an operation sets or deletes."""

    scope: str
    id: Optional[int]
    key: str
    operation: str


class PlannedOperation(OperationTarget, total=False):
    """An operation as kafka_configs takes it; a deletion needs no value."""

    value: Optional[str]


class PlannedRestart(TypedDict):
    """A node that restarts, the reason for its place in the order, and the reasons to restart."""

    host: str
    place: str
    reasons: list[str]


class PlannedPhase(TypedDict):
    """The work in one cluster."""

    differences: list[PlannedDifference]
    operations: list[PlannedOperation]
    restart: list[PlannedRestart]
    deferred: dict[str, list[str]]


class ClusterPlan(TypedDict, total=False):
    """The plan of one cluster. `phases` has one entry, and only a refused plan has `next_steps`."""

    cluster: str
    changed: bool
    refused: bool
    counts: dict[str, int]
    phases: list[PlannedPhase]
    lines: list[str]
    next_steps: list[PlainNextStep]
    components: dict[str, dict[str, list[str]]]


class StagedFile(TypedDict):
    """The properties that wait for a node's turn, and the values that its file keeps until then."""

    deferred: list[str]
    previous: dict[str, str]


class PlannedDisks(TypedDict):
    """A DiskChange for the tasks of a turn."""

    leaving: list[str]
    healthy: list[str]
    kept_meanwhile: list[str]
    blank: list[str]
    moves_metadata: bool


class RunPlan(TypedDict, total=False):
    """The result of the filter cluster_plans; empty before the plan is made."""

    clusters: dict[str, ClusterPlan]
    lines: list[str]
    changed: bool
    refused: bool
    next_steps: list[PlainNextStep]
    restart: list[str]
    held: list[str]
    disks: dict[str, PlannedDisks]
    claimed: dict[str, list[str]]
    dynamic_keys: dict[str, list[str]]
    until_restart: dict[str, list[str]]
    leaving_quorum: list[str]
    unregister: dict[str, list[int]]
    waiting: dict[str, list[str]]
    staged: dict[str, StagedFile]


LiveChange = TypedDict("LiveChange", {"resource": str, "key": str, "from": Optional[str], "to": Optional[str]})


class ConfigsResult(TaskResult, total=False):
    """The result of kafka_configs, which applies the operations of a plan."""

    changes: list[LiveChange]
    diff: dict[str, str]
    waited_seconds: float
    silent: dict[str, str]
    notes: list[str]
    foreign: list[dict[str, Optional[str]]]
