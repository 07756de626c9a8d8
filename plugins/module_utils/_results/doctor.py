# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the doctor asks the hosts, and what they answer. Any part of the symptoms may be empty."""

from __future__ import annotations

from typing import Any, Optional, TypedDict

from .connect_probe import ProbeRecord
from .health import QuorumSummary
from .lock import Lock
from .logs import GcPauses, RecentLogs
from .process_info import JavaUpdate
from .rejections import Rejections
from .services import ProcessEnd, ServiceState
from .stored_logs import LogRecovery, MetadataLog
from .task import TaskResult
from .usage import PathUsage, Requests, Usage


class Unit(ServiceState):
    """A service, with its last failure if no person has started or stopped it since."""

    end: Optional[ProcessEnd]


class DiskSpace(TypedDict):
    """A file system; `size` and `free` are in bytes."""

    mountpoint: str
    size: int
    free: int
    inodes: int
    free_inodes: int


class KernelTrouble(TypedDict, total=False):
    """The kernel's complaints with their times, and how many processes its OOM killer has killed."""

    messages: list[tuple[float, str]]
    kills: int


class CertificateExpiry(TypedDict):
    """When a certificate `ends`, or its `flaw`. It is the one that Kafka has `loaded`, or the one in the file."""

    path: str
    flaw: str
    ends: float
    loaded: bool


class ProcessSymptoms(TypedDict, total=False):
    """Kafka's process, the changes that are `pending` a restart, and the cluster's lock."""

    uptime: Optional[int]
    suspended: bool
    files: int
    file_limit: int
    recovery: Optional[LogRecovery]
    pending: list[str]
    java_update: Optional[JavaUpdate]
    lock: Optional[Lock]


class NodeAnswer(TypedDict, total=False):
    """What a node says on its own host, or the `error` of the request."""

    error: str
    verbose: dict[str, str]
    quorum: Optional[QuorumSummary]
    astray: str
    """Why the node does not follow the active controller; empty if it does."""


class DelayedClient(TypedDict):
    """A client that a quota delays. `rights` has pattern type and name of the groups that its user may join."""

    quota: str
    user: str
    client: str
    ms: float
    rights: list[tuple[str, str]]


class NodeMetrics(TypedDict, total=False):
    """The JMX exporter's figures; `held` counts the throttled connections of each quota."""

    delayed: list[DelayedClient]
    held: dict[str, int]
    dead_cleaners: Optional[int]
    uncleanable: dict[str, int]
    requests: Requests
    # The share of the watch in which the JVM kept health checks waiting.
    stalled: float
    # Why there was no second scrape, and so no `requests`.
    unwatched: str


class Scrapes(TypedDict, total=False):
    """How the scrapes go, or the `error` of Prometheus. Each target has the fields of a Scrape."""

    error: str
    targets: list[dict[str, Any]]
    gaps: list[dict[str, str]]
    polls: list[dict[str, str]]


class CanaryRound(TypedDict):
    """The latest round of a canary. Each probe has the fields of a Probe."""

    cluster: str
    time: float
    probes: list[dict[str, Any]]


class ConnectStatus(TypedDict):
    """The state of a connector or task, its `worker` as host:port, and the innermost `cause` of its failure."""

    name: str
    state: str
    worker: str
    cause: str


class ConnectorAnswer(TypedDict):
    """A connector without its config."""

    status: ConnectStatus
    tasks: list[ConnectStatus]
    switched_over: bool


class WorkerAnswer(TypedDict):
    """What a Connect worker says on its own host, or the `error` of the request."""

    error: str
    connectors: dict[str, ConnectorAnswer]
    probe: ProbeRecord


class WorkerMetrics(TypedDict):
    """Two scrapes of a worker, `seconds` apart. `skipped` has each connector's total, and its increase."""

    seconds: float
    rebalancing: bool
    rebalances: int
    skipped: dict[str, tuple[int, int]]


class Symptoms(TypedDict, total=False):
    """The parts that were read on a host; `unread` says why others are missing."""

    time: float
    unread: dict[str, str]
    units: dict[str, Unit]
    disks: dict[str, DiskSpace]
    topic_sizes: dict[str, dict[str, int]]
    kernel: KernelTrouble
    connections: dict[str, str]
    certificates: list[CertificateExpiry]
    canaries: dict[str, CanaryRound]
    scrapes: Scrapes
    process: ProcessSymptoms
    answer: NodeAnswer
    logs: RecentLogs
    last_words: str
    metrics: NodeMetrics
    pauses: GcPauses
    rejections: Rejections
    metadata_log: MetadataLog
    usage: Optional[Usage]
    paths: dict[str, PathUsage]
    worker: WorkerAnswer
    worker_metrics: WorkerMetrics


class SymptomInfoResult(TaskResult, total=False):
    """The result of kafka_symptom_info."""

    symptoms: Symptoms


class StateInfoResult(TaskResult, total=False):
    """The result of kafka_state_info: a State as JSON, or the `reason` why no broker has answered."""

    state: str
    reason: str


class BundleFetchResult(TaskResult, total=False):
    """The result of kafka_bundle_fetch. Its action plugin removes `data`."""

    gaps: list[str]
    data: str


class NodeQuestions(TypedDict, total=False):
    """Where the doctor finds a host's node. Earlier releases did not have the keys after `log_dir`."""

    node_id: int
    role: str
    broker: str
    controller: str
    log_dir: str
    address: str
    jmx_port: int
    metadata_log_dir: str
    log_dirs: list[str]
    peers: dict[str, str]
    """A listener of each other node."""


class WorkerQuestions(TypedDict):
    """Where the doctor finds the metrics of a host's Connect worker."""

    address: str
    jmx_port: int


class CertificateToCheck(TypedDict):
    """A certificate, the file with its authorities, and the name that it must have."""

    path: str
    trust: str
    host: str


class HostQuestions(TypedDict, total=False):
    """What the doctor reads on a host: the result of the filter doctor_questions."""

    units: list[str]
    canaries: list[str]
    pauses: list[int]
    directories: list[str]
    targets: list[str]
    certificates: list[CertificateToCheck]
    secrets: list[str]
    metrics: dict[str, int]
    node: Optional[NodeQuestions]
    worker: WorkerQuestions


class ReadOptions(HostQuestions, total=False):
    """The questions with the other options of a module; `seconds` is how long an event counts as recent."""

    seconds: int
    timeout: int
    watch: float
    """The seconds between two readings; 0 for one reading only."""
    network_speed: dict[str, float]
    prometheus_url: str
    sample_limit: int
