# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What is read before brokers start, and the guard's verdicts."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TypedDict

from .next_steps import PlainNextStep
from .stored_logs import ReplicaInfoResult
from .task import TaskResult


class PartitionCopies(TypedDict):
    """The guard's Copies as plain data. JSON turns its tuples into lists."""

    topic: str
    number: int
    leader: int
    replicas: Sequence[int]
    isr: Sequence[int]
    min_isr: int
    adding: Sequence[int]
    elr: Sequence[int]
    last_known: Sequence[int]
    offline: Sequence[int]
    is_moving: bool


class LogLocation(TypedDict):
    """Where a copy of the metadata log is."""

    host: str
    directory: str


class OfflineInfoResult(TaskResult, total=False):
    """The result of kafka_offline_info. It has `end` if it was read from the metadata log at `item`."""

    partitions: list[PartitionCopies]
    names: list[str]
    unfenced: list[int]
    holders: list[int]
    cluster_id: str
    reason: str
    end: list[int]
    item: LogLocation


class OfflineInfoLoop(TaskResult, total=False):
    """The results of kafka_offline_info for each copy of the metadata log."""

    results: list[OfflineInfoResult]


class BrokerDirectories(TypedDict):
    """The data directories to read on a host."""

    host: str
    directories: list[str]


class ReplicaInfoItem(ReplicaInfoResult, total=False):
    """The result of kafka_replica_info for the broker `item`."""

    item: BrokerDirectories


class ReplicaInfoLoop(TaskResult, total=False):
    """The results of kafka_replica_info for several brokers."""

    results: list[ReplicaInfoItem]


class FencingQuestion(TypedDict, total=False):
    """A host with a current metadata log, and the options of kafka_fencing; empty if no broker needs it."""

    host: str
    directory: str
    controllers: list[str]
    brokers: list[int]
    partitions: list[str]
    bootstrap: list[str]


class StartRefusal(TypedDict):
    """Why a broker must not start, and the way out."""

    reason: str
    step: PlainNextStep


class StartVerdict(TypedDict, total=False):
    """The verdict of the filter start_plan; empty if no broker starts."""

    starting: list[str]
    unclean: list[str]
    fencing: FencingQuestion
    leaders: dict[str, int]
    without: list[int]
    notes: list[str]
    tried: list[int]
    held: list[str]
    refusals: list[StartRefusal]
    lines: list[str]
    next_steps: list[PlainNextStep]


class GuardResult(TaskResult, total=False):
    """The result of kafka_data_guard, with one step for each refusal."""

    refusals: list[str]
    next_steps: list[PlainNextStep]


class HoldResult(TaskResult, total=False):
    """The result of kafka_hold."""

    held: bool
    diff: dict[str, str]
