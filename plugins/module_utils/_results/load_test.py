# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The options, jobs and measurements of a load test. Rates are in bytes per second."""

from __future__ import annotations

from typing import Optional, TypedDict

from .next_steps import PlainNextStep
from .task import TaskResult


class LoadOptions(TypedDict):
    """The role's variables on one host. Before ansible-core 2.19, a template turns numbers into text."""

    seconds: str
    max_bytes: str
    message_bytes: str
    producers: str
    confirmed: bool


class Survey(TypedDict):
    """What a broker reports before the test. `token` is random, for the names of the topics."""

    token: str
    faults: list[str]
    free_bytes: dict[str, int]
    write_rate: float
    read_rate: float
    busy_topics: list[str]


class LoadJob(TypedDict):
    """What one broker's host does. `topic` is the beginning of the names, and `bytes` is the bound for one round."""

    topic: str
    replicas: list[int]
    broker_ids: list[int]
    min_isr: int
    version: str
    directories: list[str]
    reserve_bytes: int
    bytes: int
    seconds: int
    message_bytes: int
    producers: int


class LoadPlan(TypedDict):
    """The job of each broker's host, or the reasons against the test."""

    jobs: dict[str, LoadJob]
    lines: list[str]
    refusals: list[str]
    next_steps: list[PlainNextStep]


class Limit(TypedDict):
    """What held a broker back."""

    resource: str
    text: str


class _Measurement(TypedDict):
    rate: float
    allowed_rate: float
    mean_ms: float
    worst_ms: float
    producer_cores: float
    producer_thread: float
    shortages: list[Limit]
    utilisation: dict[str, float]


class Measurement(_Measurement, total=False):
    """One round on one broker. The producers' CPU is in cores: of all their threads, and of the busiest one."""

    flush_ratio: float
    """The time that the disks needed after the round to store its messages, divided by the time of writing."""


class FlushTime(TypedDict):
    """How long the disk of a metadata log takes to make a small write durable."""

    median_ms: float
    worst_ms: float


class LoadTestResult(TaskResult, total=False):
    """The result of a step of kafka_load_test. `stopped` is why a round has ended early."""

    survey: Survey
    flush: FlushTime
    rounds: dict[str, Measurement]
    stopped: str
    removed: list[str]
    diff: dict[str, str]


class BrokerFigures(TypedDict):
    """One broker in the report."""

    bytes_per_second: float
    alone_bytes_per_second: float
    mean_latency_ms: float
    worst_latency_ms: float
    limit: Limit
    alone_limit: Limit
    utilisation: dict[str, float]


class Headroom(TypedDict):
    """The share of the capacity that today's writes use: with all brokers, and after the loss of `worst_loss`."""

    bytes_per_second: float
    share: float
    worst_loss: str
    share_after_loss: Optional[float]
    below_half: bool


class ClusterFigures(TypedDict):
    """One cluster in the report."""

    message_bytes: int
    replicas: int
    bytes_per_second: float
    is_lower_bound: bool
    mean_latency_ms: float
    worst_latency_ms: float
    limit: Limit
    slow_brokers: list[str]
    brokers: dict[str, BrokerFigures]
    flush: dict[str, FlushTime]
    traffic: Headroom


class LoadReport(TypedDict):
    """The outcome of a run."""

    clusters: dict[str, ClusterFigures]
    lines: list[str]
    failures: list[str]
