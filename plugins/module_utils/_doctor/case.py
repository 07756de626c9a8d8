# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Everything that was read about one cluster, as the rules see it."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, fields, replace
from functools import cached_property
from itertools import chain
from typing import Any, Optional

from .._base.monitoring_tls import FOLDER as MONITORING_FOLDER
from .._canary.result import Probe
from .._config.voter_addresses import Move, find_moves
from .._connect.layout import FOLDER as CONNECT_FOLDER
from .._logs.recent import GAVE_UP
from .._model.connect import ConnectGroup, Worker
from .._model.model import Model, Node
from .._model.results import HostResults, RunResults
from .._model.service import Service
from .._monitoring.consumer_policies import Policy, find_policy, list_policies
from .._monitoring.lag_filters import Filters
from .._preflight.access import cause_of, join_answers
from .._preflight.services import MONITORING
from .._results.directories import Manifest
from .._results.doctor import (
    NodeAnswer,
    NodeMetrics,
    ProcessSymptoms,
    Scrapes,
    Symptoms,
    Unit,
)
from .._results.health import QuorumSummary
from .._results.host_report import HostReport
from .._results.logs import RecentLogs
from .._results.rejections import Rejections
from .._results.services import ProcessEnd
from .._results.starts import OfflineInfoResult
from .._results.stored_logs import ReplicaInfoResult
from .._results.task import TaskResult
from .._results.usage import Requests, Usage
from .ask_hosts import KAFKA, Route, list_routes
from .case_state import State, read_state
from .judge_positions import Pace

CANARY_SECONDS = 300


@dataclass(frozen=True)
class Limits:
    """The thresholds that the doctor shares with the alerts, under their names."""

    certificate_days: float = 30
    gc_time: float = 0.1
    lag_growing_messages: float = 1000
    log_dir_free: float = 0.2
    log_dir_inodes: float = 0.1
    open_files: float = 0.8
    rebalances: float = 60
    retention_headroom: float = 0.1
    scrape_limit_used: float = 0.8
    skew: float = 0.3
    skew_least: float = 20
    throttle_ms: float = 100
    lag_ignored: float = 10
    connect_probe_age_seconds: float = 180
    mirror_lag_seconds: float = 300
    mirror_retention_used: float = 0.5
    scale: float = 1
    """prometheus_time_scale, the factor for all durations."""


def choose_limits(thresholds: Mapping[str, Any], scale: float = 1) -> Limits:
    """Return the limits with the user's thresholds for alerts."""
    given = {**{item.name: thresholds.get(item.name) for item in fields(Limits)}, "scale": scale}
    return Limits(**{name: value for name, value in given.items() if isinstance(value, (int, float))})


@dataclass(frozen=True)
class Host:
    """One host of the inventory. What could not be read is empty."""

    name: str
    node: Optional[Node]
    services: list[Service]
    routes: list[Route]
    asked: bool = True
    report: Optional[HostReport] = None
    """The result of host_info."""
    symptoms: Symptoms = field(default_factory=Symptoms)
    """The result of kafka_symptom_info."""
    failed: Mapping[str, Any] = field(default_factory=dict)
    """Ansible's result for the first of those two modules that did not run."""
    waiting: OfflineInfoResult = field(default_factory=OfflineInfoResult)
    """The result of kafka_offline_info."""
    copies: ReplicaInfoResult = field(default_factory=ReplicaInfoResult)
    """The result of kafka_replica_info."""
    worker: Optional[Worker] = None

    @property
    def is_silent(self) -> bool:
        """Whether it was asked, and no module ran on it."""
        return self.asked and not self.report and not self.symptoms

    @property
    def failure(self) -> str:
        """Why it was not read."""
        if "expected time frame" in self.errors or self.failed.get("timedout"):
            return "did not answer within kafka_doctor_timeout"
        return cause_of(self.failed).why

    @property
    def errors(self) -> str:
        """All that Ansible said about it."""
        return join_answers(self.failed.get("unread") or self.failed)

    @property
    def unit(self) -> Optional[Unit]:
        """Kafka's unit; None also while another installation runs the node."""
        if self.report and self.report.get("others"):
            return None
        return self.symptoms.get("units", {}).get(KAFKA)

    @property
    def last_end(self) -> Optional[ProcessEnd]:
        """How Kafka last failed; None if it has not since a person started or stopped it."""
        return self.unit.get("end") if self.unit else None

    @property
    def gave_up(self) -> bool:
        """Whether its broker last ended because it could not register with the quorum in time."""
        return GAVE_UP in self.symptoms.get("last_words", "")

    @property
    def manifest(self) -> Optional[Manifest]:
        """The manifest of its node."""
        return self.report.get("manifest") if self.report else None

    @property
    def runs(self) -> bool:
        """Whether Kafka has a process."""
        return bool(self.unit and self.unit.get("pid"))

    @property
    def held(self) -> str:
        """How its broker is held back, if it is. A node that runs nevertheless is only a controller."""
        return self.report.get("kafka_held", "") if self.report else ""

    @property
    def answers(self) -> bool:
        """Whether its node answers requests from its own host."""
        return "answer" in self.symptoms and not self.symptoms["answer"]["error"]

    @property
    def follows(self) -> bool:
        """Whether its node answers, and follows the active controller."""
        return self.answers and not self.symptoms["answer"]["astray"]

    @property
    def has_bad_certificate(self) -> bool:
        """Whether an invalid or expired certificate is enough to explain failed requests from this host."""
        return any(
            item["flaw"] or item["ends"] < self.symptoms["time"]
            for item in self.symptoms.get("certificates", [])
            if not item["path"].startswith((CONNECT_FOLDER, MONITORING_FOLDER))
        )

    @property
    def answer(self) -> NodeAnswer:
        """What its node has answered."""
        return self.symptoms.get("answer", {})

    @property
    def process(self) -> ProcessSymptoms:
        """The state of Kafka's process."""
        return self.symptoms.get("process", {})

    @property
    def logs(self) -> RecentLogs:
        """The recent events in Kafka's logs."""
        return self.symptoms.get("logs", {})

    @property
    def metrics(self) -> NodeMetrics:
        """The figures of its JMX exporter."""
        return self.symptoms.get("metrics", {})

    @property
    def requests(self) -> Optional[Requests]:
        """The work of its node while the doctor watched."""
        return self.metrics.get("requests")

    @property
    def usage(self) -> Optional[Usage]:
        """The use of its resources while the doctor watched."""
        return self.symptoms.get("usage")

    @property
    def rejections(self) -> Rejections:
        """The writes and connections that its node rejects."""
        return self.symptoms.get("rejections", {})

    @property
    def scrapes(self) -> Scrapes:
        """How the scrapes of its Prometheus go."""
        return self.symptoms.get("scrapes", {})

    def is_listening(self, port: int) -> bool:
        """Return whether a process is known to listen on a port."""
        listeners = self.report.get("listeners", []) if self.report else []
        return any(listener["port"] == port for listener in listeners)


@dataclass(frozen=True)
class Case:
    """One cluster; or the monitoring hosts, without any node."""

    name: str
    hosts: Mapping[str, Host]
    state: Optional[State] = None
    no_state: str = ""
    """Why no broker has described the cluster."""
    limits: Limits = Limits()
    seconds: int = 900
    """How long an event counts as recent."""
    others: Mapping[str, Host] = field(default_factory=dict)
    """All hosts of the inventory."""
    has_canary: bool = False
    policies: Sequence[Policy] = ()
    filters: Filters = field(default_factory=Filters)
    connect: Optional[ConnectGroup] = None
    is_plaintext: bool = False

    @property
    def workers(self) -> list[Host]:
        """The hosts of its Connect workers. One that is also a monitoring host is not among `hosts`."""
        return [self.others[name] for name in self.connect.workers] if self.connect else []

    @property
    def pace(self) -> Pace:
        """The durations of the alerts."""
        return Pace(self.limits.scale)

    def policy_of(self, group: str, topic: str = "") -> Policy:
        """Return what is declared about a group, in one topic or in all. What the lag exporter leaves out is ignored."""
        return find_policy(self.policies, group, topic) if self.filters.covers(group, topic) else Policy(ignore=True)

    @cached_property
    def canary(self) -> list[Probe]:
        """The probes of the canary's latest round, if that is recent."""
        for host in self.others.values():
            latest = host.symptoms.get("canaries", {}).get(self.name)
            if latest and host.symptoms["time"] - latest["time"] < CANARY_SECONDS:
                return [Probe(**probe) for probe in latest["probes"]]
        return []

    @cached_property
    def nodes(self) -> list[tuple[Host, Node]]:
        """Each host that has a node, paired with that node."""
        return [(host, host.node) for host in self.hosts.values() if host.node]

    @cached_property
    def quorums(self) -> list[QuorumSummary]:
        """Each view of a quorum whose leader has a majority."""
        views = [host.answer.get("quorum") for host in self.hosts.values()]
        return [view for view in [*views, self.state.quorum if self.state else None] if view]

    @cached_property
    def caught_up_voters(self) -> set[int]:
        """The ids of the voters that are caught up in any of those views."""
        voters = chain.from_iterable(view["voters"] for view in self.quorums)
        return {voter["node_id"] for voter in voters if voter["caught_up"]}

    @cached_property
    def moves(self) -> list[Move]:
        """The controllers that the metadata log has at other addresses, if that explains why there is no quorum."""
        logs = [log for host in self.hosts.values() if (log := host.symptoms.get("metadata_log"))]
        return [] if self.quorums else find_moves((node for _host, node in self.nodes), logs)

    @cached_property
    def lagging(self) -> frozenset[int]:
        """The brokers that are missing in some ISR."""
        if self.state is None:
            return frozenset()
        return frozenset(chain.from_iterable(map(self.state.find_missing, self.state.partitions)))

    def list_peers(self, host: Host) -> list[Host]:
        """Return the hosts to compare one with: the other brokers, or the other nodes that are only controllers."""
        is_broker = bool(host.node and host.node.is_broker)
        return [other for other, node in self.nodes if other is not host and node.is_broker == is_broker]

    def name_nodes(self, ids: Iterable[int]) -> tuple[str, ...]:
        """Return the inventory names of nodes."""
        names = {node.node_id: node.name for _host, node in self.nodes}
        return tuple(names.get(node_id, f"node {node_id}") for node_id in sorted(set(ids)))


def open_cases(
    model: Model, results: RunResults, limits: Limits, seconds: int, filters: Optional[Filters] = None
) -> list[Case]:
    """Return a case for each cluster with a host in `results`, and one for the monitoring hosts."""
    hosts = {
        name: _describe_host(model, name, results.get(name))
        for name in [*model.nodes, *model.monitoring, *model.workers]
    }
    cases = []
    for name, members, connect in [
        *((name, cluster.nodes, model.connect.get(name)) for name, cluster in sorted(model.clusters.items())),
        (MONITORING, [host for host in model.monitoring if host not in model.nodes], None),
    ]:
        workers = connect.workers if connect else []
        if any(hosts[host].asked for host in [*members, *workers]):
            own = [*members, *(host for host in workers if host not in model.nodes and host not in model.monitoring)]
            state, why = find_state(results, members)
            has_canary = name in model.clusters and model.clusters[name].canary
            case = Case(name, {host: hosts[host] for host in own}, state, why, limits, seconds, hosts, has_canary)
            case = replace(case, policies=list_policies(model, name), filters=filters or Filters(), connect=connect)
            is_plaintext = name in model.clusters and model.clusters[name].security == "plaintext"
            cases.append(replace(case, is_plaintext=is_plaintext))
    return cases


def find_state(results: RunResults, hosts: Iterable[str]) -> tuple[Optional[State], str]:
    """Return the cluster as one of some hosts has read it, or why none has."""
    registered = [results[host].state for host in hosts if host in results]
    answers = [result for result in registered if result and not result.get("skipped")]
    if answers and answers[0].get("state"):
        return read_state(answers[0]["state"]), ""
    return None, (answers[0].get("reason") or cause_of(answers[0]).why) if answers else "no broker answers"


def _describe_host(model: Model, name: str, results: Optional[HostResults]) -> Host:
    services = [service for service in model.services[name] if service.installed]
    known = (name, model.nodes.get(name), services, list_routes(model, name))
    if results is None:
        return Host(*known, asked=False, worker=model.workers.get(name))
    failed: TaskResult = {}
    if name in model.nodes and "report" not in results.report:
        failed = results.report
    elif "symptoms" not in results.symptoms:
        failed = results.symptoms
    report, symptoms = results.report.get("report"), results.symptoms.get("symptoms", {})
    return Host(
        *known, True, report, symptoms, failed, results.waiting, results.waiting_copies, model.workers.get(name)
    )


def choose_readers(cases: Iterable[Case]) -> dict[str, list[str]]:
    """Return the host that reads each cluster, with the brokers that it should not ask."""
    readers = {}
    for case in cases:
        brokers = [host for host, node in case.nodes if node.is_broker]
        answering = [host for host in brokers if host.answers and not host.held]
        good = [host for host in answering if host.follows] or answering
        good = good or [
            host for host in brokers if host.report and host.report.get("kafka_active") and not host.symptoms
        ]
        # A broker that Ansible has not read may still answer another node.
        able = good or [
            host for host, _node in case.nodes if "answer" in host.symptoms and not host.has_bad_certificate
        ]
        hopeful = [host.name for host in good or [host for host in brokers if not host.symptoms]]
        if able and hopeful:
            readers[able[0].name] = [host.name for host in brokers if host.name not in hopeful]
    return readers
