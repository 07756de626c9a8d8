# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The results that the tasks of a run register on each host.

The only place that reads `hostvars` after the inventory is validated. Tasks and Python share the names below; a test compares them
with the tasks.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, Generic, Literal, Optional, TypeVar, overload

from .._base.untag import skip_templates, untag_value
from .._results.certificate_requests import RequestLoop
from .._results.components import ComponentInfoResult, ComponentResult
from .._results.config_files import ConfigFilesResult
from .._results.connect_worker import WorkerResult
from .._results.doctor import BundleFetchResult, StateInfoResult, SymptomInfoResult
from .._results.gates import GateResult
from .._results.health import (
    ClientInfoLoop,
    ClusterInfoResult,
    FeatureInfoResult,
    ReplicationInfoResult,
    RetentionInfoResult,
)
from .._results.host_report import HostInfoResult, OtherReports
from .._results.installations import InstallationInfoResult
from .._results.inventory import InventoryCheck
from .._results.load_test import LoadOptions, LoadTestResult
from .._results.log_levels import LogLevelsResult
from .._results.logs import LogFetchResult
from .._results.node_status import MetadataInfoResult, NodeInfoResult, NodeReadyResult
from .._results.plan import ConfigsResult, RunPlan
from .._results.preflight import PreflightResult
from .._results.process_info import ProcessInfoResult
from .._results.space import SpaceInfoResult
from .._results.starts import GuardResult, HoldResult, OfflineInfoLoop, OfflineInfoResult, ReplicaInfoLoop, StartVerdict
from .._results.stored_logs import ReplicaInfoResult
from .._results.task import TaskResult
from .._results.topics import TopicsResult
from .._results.turns import (
    BatchProgress,
    DrainResult,
    LeaderElectionResult,
    RebootResult,
    RestartResult,
    RollTurns,
    StartInfoResult,
)
from .._results.users import UsersResult

Result = TypeVar("Result")
PREFIX = "__kafka_"
# How Ansible reaches a host, without passwords.
CONNECTION = (
    "ansible_host",
    "ansible_port",
    "ansible_user",
    "ansible_connection",
    "ansible_become_method",
    "ansible_python_interpreter",
    "ansible_ssh_common_args",
    "ansible_ssh_extra_args",
    "ansible_ssh_private_key_file",
)


class Registered(Generic[Result]):
    """A result that a task registers, or a fact that it sets, as `__kafka_<name>`. Empty on a host where the task did not run."""

    def __set_name__(self, owner: type, name: str) -> None:
        """Remember the name."""
        self._name = name

    def __get__(self, results: HostResults, owner: type) -> Result:
        """Copy the result on first access: some are large, and most callers need only two or three."""
        result: Result = results.read(self._name)
        return result


class HostResults:
    """The results of one host."""

    check = Registered[InventoryCheck]()
    # Preflight and plan: what the host and its process report.
    report = Registered[HostInfoResult]()
    other_reports = Registered[OtherReports]()
    monitoring_report = Registered[HostInfoResult]()
    components_report = Registered[HostInfoResult]()
    requested = Registered[RequestLoop]()
    loaded = Registered[ProcessInfoResult]()
    compared = Registered[ComponentInfoResult]()
    compared_again = Registered[ComponentInfoResult]()
    data = Registered[RetentionInfoResult]()
    health = Registered[ClusterInfoResult]()
    guard = Registered[GuardResult]()
    # The starts of brokers.
    exposed = Registered[OfflineInfoResult]()
    recorded = Registered[OfflineInfoLoop]()
    copies = Registered[ReplicaInfoLoop]()
    starts = Registered[StartVerdict]()
    hold = Registered[HoldResult]()
    space = Registered[SpaceInfoResult]()
    features = Registered[FeatureInfoResult]()
    clients = Registered[ClientInfoLoop]()
    replication = Registered[ReplicationInfoResult]()
    # Decisions, the same on all hosts.
    preflight = Registered[PreflightResult]()
    plan = Registered[RunPlan]()
    turns = Registered[RollTurns]()
    # Set-up and live changes.
    exporters_started = Registered[ComponentResult]()
    configured = Registered[ComponentResult]()
    started = Registered[TaskResult]()
    ready = Registered[NodeReadyResult]()
    live_claimed = Registered[ConfigFilesResult]()
    live_set = Registered[ConfigsResult]()
    live_noted = Registered[ConfigFilesResult]()
    live_written = Registered[ConfigFilesResult]()
    users_done = Registered[UsersResult]()
    users_loaded = Registered[ProcessInfoResult]()
    topics_created = Registered[TopicsResult]()
    # A node's turn.
    progress = Registered[BatchProgress]()
    drained = Registered[DrainResult]()
    gate_before = Registered[GateResult]()
    start_files = Registered[StartInfoResult]()
    turn = Registered[ConfigFilesResult]()
    restart = Registered[RestartResult]()
    rebooted = Registered[RebootResult]()
    turn_ready = Registered[NodeReadyResult]()
    gate_after = Registered[GateResult]()
    leaders = Registered[LeaderElectionResult]()
    turn_failed = Registered[ConfigFilesResult]()
    # Recovery of the quorum, and of partitions.
    metadata = Registered[MetadataInfoResult]()
    offline = Registered[OfflineInfoResult]()
    replicas = Registered[ReplicaInfoResult]()
    # Adoption of a running cluster.
    installations = Registered[InstallationInfoResult]()
    # Log levels, logs and status.
    levels_read = Registered[LogLevelsResult]()
    levels = Registered[LogLevelsResult]()
    levels_verified = Registered[LogLevelsResult]()
    logs_fetched = Registered[LogFetchResult]()
    status_node = Registered[NodeInfoResult]()
    status_cluster = Registered[ClusterInfoResult]()
    status_waiting = Registered[dict[str, list[str]]]()
    # The workers of Kafka Connect.
    connect_compared = Registered[ComponentInfoResult]()
    connect_state = Registered[WorkerResult]()
    # The load test.
    load_options = Registered[LoadOptions]()
    load_cleaned = Registered[LoadTestResult]()
    load_survey = Registered[LoadTestResult]()
    load_flush = Registered[LoadTestResult]()
    load_started = Registered[LoadTestResult]()
    load_rounds = Registered[LoadTestResult]()
    # The doctor, and what-if.
    symptoms = Registered[SymptomInfoResult]()
    state = Registered[StateInfoResult]()
    waiting = Registered[OfflineInfoResult]()
    waiting_copies = Registered[ReplicaInfoResult]()
    bundle = Registered[BundleFetchResult]()

    def __init__(self, variables: Mapping[str, Any]) -> None:
        """Remember where to look; nothing is copied yet."""
        self._variables = variables
        self._read: dict[str, dict[str, Any]] = {}

    def read(self, name: str) -> Any:
        """Return the result of a name, as plain data."""
        if name not in self._read:
            result = skip_templates(self._variables.get(PREFIX + name) or {})
            # The result of an empty loop has this deprecated key, and Ansible warns whenever it is read.
            self._read[name] = untag_value({key: result[key] for key in result if key != "skipped_reason"})
        return self._read[name]

    def read_part(self, name: str, *keys: str) -> Any:
        """Return one value inside a large result without copying the rest; None if it is not there."""
        value = self._variables.get(PREFIX + name)
        for key in keys:
            value = value.get(key) if value else None
        return untag_value(value, templated=False)

    def read_variable(self, name: str) -> Any:
        """Return a variable of the inventory that is not in the model; None if it is not set."""
        return untag_value(self._variables.get(name))

    def failure(self, stage: str) -> str:
        """Return why a stage other than Kafka's failed on this host, in one line, or an empty string."""
        return " ".join(str(untag_value(self._variables.get(f"{PREFIX}{stage}_undone") or "")).split())

    @property
    def live(self) -> dict[str, Any]:
        """What the node has said about its live configs; empty if it was not asked."""
        return dict(self.loaded.get("live", {}))

    @property
    def status(self) -> NodeInfoResult:
        """What kafka_node_info has returned, or the preflight in its place; without `status` if the host has not answered."""
        if self.status_node:
            return self.status_node
        from_preflight: Optional[NodeInfoResult] = self.read_part("report", "node")
        return from_preflight or {}

    @property
    def version(self) -> str:
        """The version that the node runs, or would if it were started.

        Empty if unknown, and once this run has started the node with the declared one.
        """
        if self.turn_ready.get("cluster_id") or self.started.get("changed"):
            return ""
        return str(self.levels_read.get("version") or self.read_part("report", "report", "kafka_version") or "")

    @property
    def connection(self) -> dict[str, Any]:
        """The variables of the inventory with which Ansible reaches the host, without passwords."""
        return {name: untag_value(self._variables[name]) for name in CONNECTION if name in self._variables}

    @property
    def grafana(self) -> dict[str, Any]:
        """Where Grafana serves on this host: `protocol`, `port` and `root_url`. Empty unless this run has seen it run."""
        return dict(untag_value(self._variables.get("__grafana_served") or {}, templated=False))

    @property
    def inventories(self) -> list[str]:
        """The inventories of the run."""
        return [str(source) for source in self._variables.get("ansible_inventory_sources") or ()]

    @property
    def groups(self) -> list[str]:
        """The groups of the host, including those created by the run."""
        return [str(group) for group in self._variables.get("group_names") or ()]


RunResults = Mapping[str, HostResults]


def read_results(hostvars: Mapping[str, Any], hosts: Iterable[Any]) -> dict[str, HostResults]:
    """Return the results of each host that Ansible knows."""
    return {str(host): HostResults(hostvars[host]) for host in untag_value(hosts) if host in hostvars}


def find_health(results: RunResults, hosts: Iterable[str]) -> ClusterInfoResult:
    """Return what one of these hosts was told about its cluster; empty if none was, as before the first start."""
    for host in hosts:
        if host in results and results[host].health.get("summary"):
            return results[host].health
    return {}


@overload
def find_decision(results: RunResults, name: Literal["check"]) -> InventoryCheck: ...
@overload
def find_decision(results: RunResults, name: Literal["preflight"]) -> PreflightResult: ...
@overload
def find_decision(results: RunResults, name: Literal["plan"]) -> RunPlan: ...
@overload
def find_decision(results: RunResults, name: Literal["turns"]) -> RollTurns: ...
@overload
def find_decision(results: RunResults, name: Literal["model"]) -> dict[str, Any]: ...


def find_decision(results: RunResults, name: str) -> Mapping[str, object]:
    """Return a decision of the run, which is the same on every host that has it; empty before it is made."""
    return next((found for host in results.values() if (found := host.read(name))), {})
