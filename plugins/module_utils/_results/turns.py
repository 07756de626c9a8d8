# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The turns of a rolling restart, and what the tasks of a turn register."""

from __future__ import annotations

from typing import TypedDict, Union

from .next_steps import PlainNextStep
from .task import TaskResult


class FormedBatch(TypedDict):
    """A Batch as kafka_restart_batches returns it."""

    hosts: list[str]
    rack: str
    why: str
    partitions: int
    unavailable: int
    link_now: float
    link_predicted: float


class BatchesResult(TaskResult, total=False):
    """The result of kafka_restart_batches."""

    batches: list[FormedBatch]


class PlannedBatch(FormedBatch):
    """A batch among the turns of a run."""

    cluster: str


class BatchChoice(TypedDict):
    """The nodes of a cluster that go alone, each with the reason, and the brokers that may share a turn."""

    cluster: str
    size: Union[int, str]
    singles: dict[str, str]
    candidates: list[str]


class RollTurns(TypedDict, total=False):
    """The result of the filters roll_turns and with_batches; empty before the plan is made."""

    first: list[str]
    last: list[str]
    pending: list[str]
    may_defer: list[str]
    choices: list[BatchChoice]
    batches: list[PlannedBatch]
    together: list[str]
    lines: list[str]


class BatchProgress(TypedDict, total=False):
    """How far a broker has come in the turn of its batch: begun, ready, failed or done."""

    state: str


class DrainResult(TaskResult, total=False):
    """One step of kafka_directory_drain. After a failure, the result of the whole task has `next_steps` too."""

    sizes: dict[str, int]
    left: dict[str, int]
    healthy: list[str]
    emptied: list[str]
    still_moving: str
    paused: bool
    stall_timeout: float
    next_steps: list[PlainNextStep]


class StartInfoResult(TaskResult, total=False):
    """The result of kafka_start_info."""

    problems: list[str]


class RestartResult(TaskResult, total=False):
    """The result of kafka_restart."""

    seconds: float
    ended: float
    new_process: bool


class RebootResult(TaskResult, total=False):
    """The result of Ansible's module reboot."""

    elapsed: int


class LeaderElectionResult(TaskResult, total=False):
    """The result of kafka_leader_election."""

    partitions: int
    failed_partitions: dict[str, str]
