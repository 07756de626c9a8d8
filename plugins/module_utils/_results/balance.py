# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the module kafka_partition_balance returns, and the batches that its action sends back to it."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TypedDict, Union

from .next_steps import PlainNextStep
from .task import TaskResult


class DiskLoad(TypedDict):
    """The replicas in a data directory, and the space of its file system."""

    path: str
    replicas: int
    bytes: int
    total: int
    usable: int


class Load(TypedDict):
    """What a broker or a rack holds, and its fair share of each measure."""

    replicas: int
    leaders: int
    bytes: int
    fair: dict[str, float]


class BrokerLoad(Load):
    """The load of a broker; `preferred` counts the partitions whose preferred leader it is."""

    broker: str
    id: int
    rack: str
    serves: bool
    preferred: int
    disks: list[DiskLoad]


class RackLoad(Load):
    """The load of all brokers in a rack."""

    rack: str
    brokers: int


class UnevenTopic(TypedDict):
    """A topic of which one broker leads more than its share."""

    topic: str
    partitions: int
    broker: str
    leaders: int
    fair: float


class PartitionFaults(TypedDict):
    """The partitions with too many replicas in one rack, with the wrong leader, or with none."""

    total: int
    off_racks: dict[str, dict[str, int]]
    not_preferred: list[str]
    leaderless: list[str]


class _Deviation(TypedDict):
    """The keys that every deviation has."""

    broker: str
    measure: str
    part: float
    fair: float


class Deviation(_Deviation, total=False):
    """A broker, or its directory `path`, whose part of a measure is outside the tolerance."""

    path: str


class Measures(TypedDict):
    """How even a cluster is."""

    brokers: list[BrokerLoad]
    racks: list[RackLoad]
    topics: list[UnevenTopic]
    partitions: PartitionFaults
    off: list[Deviation]
    worst: dict[str, float]
    total: dict[str, int]
    tolerance: float


class PlainMove(TypedDict):
    """A Move as JSON."""

    topic: str
    number: int
    before: Sequence[int]
    after: Sequence[int]
    bytes: int
    directories: dict[str, str]


class PlainDiskMove(TypedDict):
    """A DiskMove as JSON."""

    topic: str
    number: int
    broker: int
    source: str
    target: str
    bytes: int


class _Work(TypedDict):
    """What plans and batches share. An election is a topic and the number of a partition."""

    elections: list[list[Union[str, int]]]
    moves: list[PlainMove]
    disk_moves: list[PlainDiskMove]


class PlainBatch(_Work, total=False):
    """A Batch as JSON. It is `adopted` if an earlier run has started it."""

    adopted: bool


class BalancePlan(_Work):
    """A Plan as JSON."""

    reorders: list[PlainMove]
    bytes: int
    disk_bytes: int


class BalanceResult(TaskResult, total=False):
    """The result of one step of the module."""

    next_steps: list[PlainNextStep]
    # The step look.
    planned: bool
    lines: list[str]
    uneven: list[str]
    measures: dict[str, Measures]
    plan: BalancePlan
    leftovers: list[str]
    impossible: list[str]
    under_way: PlainBatch
    throttled: bool
    throttle: int
    rates: dict[str, int]
    traffic: list[str]
    # The steps begin, finish and cancel.
    refused: str
    problems: list[str]
    back: int
    paused: list[str]
    # The step watch.
    left: int
    copied: int
    came: int
    behind: list[str]
    away: list[str]
    network: dict[str, float]
