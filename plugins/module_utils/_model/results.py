# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The results that the tasks of a run register on each host.

The only place that reads `hostvars` after the inventory is validated. Tasks and Python share the names below; a test compares them
with the tasks.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, Generic, TypeVar

from .._base.untag import untag_value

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

    check = Registered[dict[str, Any]]()
    # Preflight and plan: what the host and its process report.
    report = Registered[dict[str, Any]]()
    other_reports = Registered[dict[str, Any]]()
    monitoring_report = Registered[dict[str, Any]]()
    components_report = Registered[dict[str, Any]]()
    requested = Registered[dict[str, Any]]()
    loaded = Registered[dict[str, Any]]()
    compared = Registered[dict[str, Any]]()
    compared_again = Registered[dict[str, Any]]()
    data = Registered[dict[str, Any]]()
    health = Registered[dict[str, Any]]()
    guard = Registered[dict[str, Any]]()
    # The starts of brokers.
    exposed = Registered[dict[str, Any]]()
    recorded = Registered[dict[str, Any]]()
    copies = Registered[dict[str, Any]]()
    starts = Registered[dict[str, Any]]()
    hold = Registered[dict[str, Any]]()
    features = Registered[dict[str, Any]]()
    clients = Registered[dict[str, Any]]()
    replication = Registered[dict[str, Any]]()
    # Decisions, the same on all hosts.
    preflight = Registered[dict[str, Any]]()
    plan = Registered[dict[str, Any]]()
    turns = Registered[dict[str, Any]]()
    # Set-up and live changes.
    exporters_started = Registered[dict[str, Any]]()
    configured = Registered[dict[str, Any]]()
    started = Registered[dict[str, Any]]()
    ready = Registered[dict[str, Any]]()
    live_claimed = Registered[dict[str, Any]]()
    live_set = Registered[dict[str, Any]]()
    live_noted = Registered[dict[str, Any]]()
    live_written = Registered[dict[str, Any]]()
    users_done = Registered[dict[str, Any]]()
    users_loaded = Registered[dict[str, Any]]()
    topics_created = Registered[dict[str, Any]]()
    # A node's turn.
    progress = Registered[dict[str, Any]]()
    drained = Registered[dict[str, Any]]()
    gate_before = Registered[dict[str, Any]]()
    start_files = Registered[dict[str, Any]]()
    turn = Registered[dict[str, Any]]()
    restart = Registered[dict[str, Any]]()
    rebooted = Registered[dict[str, Any]]()
    turn_ready = Registered[dict[str, Any]]()
    gate_after = Registered[dict[str, Any]]()
    leaders = Registered[dict[str, Any]]()
    turn_failed = Registered[dict[str, Any]]()
    # Recovery of the quorum, and of partitions.
    metadata = Registered[dict[str, Any]]()
    offline = Registered[dict[str, Any]]()
    replicas = Registered[dict[str, Any]]()
    # Adoption of a running cluster.
    installations = Registered[dict[str, Any]]()
    # Log levels, logs and status.
    levels_read = Registered[dict[str, Any]]()
    levels = Registered[dict[str, Any]]()
    levels_verified = Registered[dict[str, Any]]()
    logs_fetched = Registered[dict[str, Any]]()
    status_node = Registered[dict[str, Any]]()
    status_cluster = Registered[dict[str, Any]]()
    status_waiting = Registered[dict[str, Any]]()
    # The doctor, and what-if.
    symptoms = Registered[dict[str, Any]]()
    state = Registered[dict[str, Any]]()
    waiting = Registered[dict[str, Any]]()
    waiting_copies = Registered[dict[str, Any]]()
    bundle = Registered[dict[str, Any]]()

    def __init__(self, variables: Mapping[str, Any]) -> None:
        """Remember where to look; nothing is copied yet."""
        self._variables = variables
        self._read: dict[str, dict[str, Any]] = {}

    def read(self, name: str) -> Any:
        """Return the result of a name, as plain data."""
        if name not in self._read:
            result = self._variables.get(PREFIX + name) or {}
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
    def status(self) -> dict[str, Any]:
        """What kafka_node_info has returned, or the preflight in its place; without `status` if the host has not answered."""
        return self.status_node or self.read_part("report", "node") or {}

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


def find_health(results: RunResults, hosts: Iterable[str]) -> dict[str, Any]:
    """Return what one of these hosts was told about its cluster; empty if none was, as before the first start."""
    asked = (results[host].health for host in hosts if host in results)
    return next((health for health in asked if health.get("summary")), {})


def find_decision(results: RunResults, name: str) -> dict[str, Any]:
    """Return a decision of the run, which is the same on every host that has it; empty before it is made."""
    return next((found for host in results.values() if (found := host.read(name))), {})
