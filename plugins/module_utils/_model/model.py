# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The model of all clusters of an inventory: typed inside, plain data at the edges."""

from __future__ import annotations

import json
import re
from collections.abc import Iterable, Mapping
from dataclasses import asdict, dataclass, field
from functools import lru_cache
from typing import Any

from .._base.mechanisms import SCRAM_512
from .._base.problems import Advice, merge_findings
from .._base.program_dirs import USUAL
from .._results.host_report import DeclaredSystem
from .connect import ConnectGroup, Connection, Connector, Mirror, Worker
from .external import ExternalCluster, ExternalNode
from .service import Service
from .settings import (
    AUTO,
    FIT,
    ChosenValue,
    ConsumerPolicy,
    FirewallSettings,
    ListenerSettings,
    LocalLogin,
    OAuthSettings,
    Plugin,
    Replication,
)

UNKNOWN_ID = -1
# The value of kafka_security for a cluster that keeps the listeners and the security of another installation.
FOUND = "found"
# The value of kafka_roll_batch_size for as many brokers of a rack as possible.
WHOLE_RACK = "rack"


@dataclass(frozen=True)
class Node:
    """One host that runs Kafka."""

    name: str
    cluster: str
    node_id: int
    rack: str | None
    roles: list[str]
    role: str
    address: str
    ports: dict[str, int]
    """The port of each listener that the node may open, by the listener's name."""
    listeners: dict[str, ListenerSettings]
    """The entries of kafka_listeners by their name in Kafka; _config/listeners.py turns them into records."""
    jmx_exporter_port: int
    log_dirs: list[str]
    metadata_log_dir: str
    app_log_dir: str
    heap: str
    heap_bytes: int
    properties: dict[str, str]
    log_levels: dict[str, str]
    log_file_size: int
    log_file_count: int
    log_filesystem_share: float = 0.5
    log_sizes_declared: bool = True
    """Whether the inventory sets the size or the number of log files. If not, _logging/sizes.py fits the size to the host."""
    log_json: bool = False
    maintenance: bool = False
    jmx_exporter_profile: str = "small"
    kafka_uid: int = 0
    kafka_gid: int = 0
    keep_kafka_user: bool = False
    install_java: bool = True
    step: int = 0
    """How far the node is on the way from plaintext to TLS after this run; see _config/listeners.py."""
    broker: str = ""
    """Where brokers and our tools reach this broker, as modules take it (Endpoint.url); empty on a pure controller."""
    controller: str = ""
    """Where nodes and our tools reach this controller; empty on a pure broker."""
    tls_names: list[str] = field(default_factory=list)
    """Names and addresses in its certificate; its own address is the first."""
    has_own_address: bool = True
    """Whether `address` is its kafka_address, and not just the one by which Ansible reaches it."""
    logins: list[LocalLogin] = field(default_factory=list)
    """Where this broker's own host can try the SCRAM passwords that `login_servers` do not cover: `mechanism`, `address` and `tls`."""
    plain_logins: dict[str, str] = field(default_factory=dict)
    """The JAAS property of each listener with the mechanism PLAIN, with a reference in place of its value."""
    found_properties: dict[str, str] = field(default_factory=dict)
    """In a found cluster, those of its properties that are about listeners and security, without any secret."""
    jaas_file: str = ""
    """In a found cluster, the JAAS file that its JVM options name."""
    plugins: list[Plugin] = field(default_factory=list)
    """The entries of kafka_plugins, as _inventory/host_plugins.py completes them."""
    program_dir: str = USUAL
    plugin_dirs: list[str] = field(default_factory=list)
    java_options: dict[str, list[str]] = field(default_factory=dict)
    """By variable, the JVM options that the preflight tries. They include no property, and so no secret."""
    network_sysctl: dict[str, str] = field(default_factory=dict)
    """The entries of host_sysctl below net.core."""
    heap_declared: bool = True
    tuning: str = AUTO
    """Its kafka_tuning. Once the host is read, AUTO remains only on a node that was set up without the variable; see _tuning/tune.py."""
    chosen: list[ChosenValue] = field(default_factory=list)
    """The values that would fit its host, once that is read."""

    @property
    def tuned(self) -> list[ChosenValue]:
        """The chosen values that the node uses."""
        return self.chosen if self.tuning == FIT else []

    @property
    def is_broker(self) -> bool:
        """Whether the node holds partitions."""
        return "broker" in self.roles

    @property
    def is_controller(self) -> bool:
        """Whether the node votes in the quorum."""
        return "controller" in self.roles

    @property
    def reaches_brokers(self) -> bool:
        """Whether tools on its host can connect to brokers. A dedicated controller of a found cluster has no login for them."""
        return self.is_broker or not self.found_properties


@dataclass(frozen=True)
class Cluster:
    """The nodes that share a kafka_cluster_name, and the settings that must be the same on all of them."""

    name: str
    version: str
    security: str
    """What the inventory asks for; the nodes may be on the way there."""
    replication_factor: int
    min_insync_replicas: int
    quorum_sizes: list[int]
    placement_policy: str
    controllers: list[str]
    brokers: list[str]
    nodes: list[str]
    kafka_exporter_port: int
    bootstrap: list[str] = field(default_factory=list)
    """Where our tools reach the brokers, as modules take it (Endpoint.url)."""
    controller_bootstrap: list[str] = field(default_factory=list)
    """The same for controllers."""
    bootstrap_servers: list[str] = field(default_factory=list)
    """The same as `bootstrap` for programs other than our modules: host:port."""
    client_servers: list[str] = field(default_factory=list)
    """Where clients reach the brokers: host:port."""
    login_servers: list[str] = field(default_factory=list)
    """Where our tools try the passwords of users: host:port; empty if no listener takes passwords."""
    tls_dir: str = ""
    """Folder of the certificate authority on the control node."""
    tls_mode: str = "own"
    """Who signs certificates: the cluster's own authority, or another one (csr, files)."""
    tls_days: int = 0
    """Lifetime of certificates."""
    super_users: list[str] = field(default_factory=list)
    """Declared super users, besides the subjects that we request."""
    monitor_principal: str = ""
    """The subject of the lag exporter's certificate."""
    secured: bool = False
    """Whether our tools connect with TLS, and clients can."""
    listener_names: dict[str, str] = field(default_factory=dict)
    """The names in Kafka of the listeners without TLS, where they are not those of this collection."""
    quorum_voters: str = ""
    """The voters of a static quorum, as Kafka takes them; empty if the quorum is dynamic."""
    client_protocol: str = "SASL_SSL"
    """Of the listener CLIENT_TLS: SASL_SSL if clients have passwords, SSL if they have certificates."""
    canary: bool = False
    """Whether the canary probes it, from the first monitoring host."""
    mechanisms: list[str] = field(default_factory=lambda: [SCRAM_512])
    """The SASL mechanisms of the listener CLIENT_TLS."""
    oauth: OAuthSettings = field(default_factory=OAuthSettings)
    """The settings of OAUTHBEARER for listeners that have none of their own."""
    has_users: bool = False
    """Whether users, ACLs and quotas are managed."""
    acl_default: str = "deny"
    """What applies to a resource without ACLs: deny or allow. It is empty if a found cluster has no authorizer."""
    batch_size: int | str = 1
    """How many brokers may restart together, or WHOLE_RACK."""
    disk_brake: float = 0
    """The share of a data disk from which on its broker holds the brake; 0 if brokers never do."""

    @property
    def is_found(self) -> bool:
        """Whether the cluster keeps the listeners and the security of another installation."""
        return self.security == FOUND


@dataclass(frozen=True)
class MonitoringNode:
    """A host that runs Prometheus, Alertmanager and Grafana, or has the files for existing ones."""

    name: str
    address: str
    prometheus_port: int
    grafana_port: int
    alertmanager_port: int
    alertmanager_cluster_port: int
    prometheus_install: bool
    alertmanager_install: bool
    grafana_install: bool = True
    prometheus_retention_size: str = ""
    prometheus_retention_time: str = ""
    prometheus_scrape_interval: str = ""


@dataclass(frozen=True)
class MonitoringTls:
    """How monitoring programs serve TLS and connect to each other: with one certificate for each host."""

    folder: str
    """On the control node, with the authority that signs the certificates."""
    certificate: str
    """On each host, with the private key."""
    trust: str
    """On each host, the authority's certificate."""
    web: str
    """On each host, the configuration for --web.config.file."""
    group: str
    """On each host, the users that may read the private key."""


@dataclass(frozen=True)
class Model:
    """The validated inventory, from which everything else is derived."""

    clusters: dict[str, Cluster]
    nodes: dict[str, Node]
    monitoring: list[str]
    monitoring_nodes: dict[str, MonitoringNode]
    alertmanagers: list[str]
    """Addresses of the Alertmanagers that receive alerts and silences; they share both with each other."""
    services: dict[str, list[Service]]
    """The services on each host, Kafka's hosts first."""
    missing_programs: dict[str, dict[str, list[dict[str, str]]]] = field(default_factory=dict)
    """Problems by host and architecture, for programs that are unavailable for it. They apply once the host reports its architecture."""
    monitoring_tls: MonitoringTls | None = None
    """None if monitoring programs have no TLS."""
    alertmanager_tls: bool = False
    """Whether the Alertmanagers use it: those that the collection installs."""
    lag_exporter_local: bool = False
    """Whether only Prometheus, on the same host, can reach the lag exporters, which have no TLS."""
    external_clusters: dict[str, ExternalCluster] = field(default_factory=dict)
    external_nodes: dict[str, ExternalNode] = field(default_factory=dict)
    numbered_exporters: list[str] = field(default_factory=list)
    """If several clusters set no port for their lag exporter, their names. A port on the monitoring host counts before the model's."""
    systems: dict[str, DeclaredSystem] = field(default_factory=dict)
    """By host, what the inventory adds to the table of systems; only for hosts where it adds something."""
    firewalls: dict[str, FirewallSettings] = field(default_factory=dict)
    """By host, whether its ports are to be opened (`enabled`), and the declared networks; only what the inventory sets."""
    consumer_policies: dict[str, list[ConsumerPolicy]] = field(default_factory=dict)
    """By cluster, the entries of kafka_consumer_policies; only for clusters that have any."""
    found_exporters: dict[str, ExternalCluster] = field(default_factory=dict)
    """How the lag exporter connects to each found cluster that has one."""
    declared_partitions: int = 0
    """The partitions in kafka_topics of all clusters together."""
    replications: dict[str, list[Replication]] = field(default_factory=dict)
    """By cluster, the topics whose replication differs from the cluster's."""
    workers: dict[str, Worker] = field(default_factory=dict)
    connect: dict[str, ConnectGroup] = field(default_factory=dict)
    """By cluster; only for clusters that have workers."""
    acknowledged: dict[str, list[str]] = field(default_factory=dict)
    """By the name of a warning, the hosts that have it in kafka_acknowledged_warnings."""
    clock_tolerance: int = 1
    """The seconds by which clocks may differ."""

    @property
    def monitored_clusters(self) -> dict[str, Cluster | ExternalCluster]:
        """The clusters that the collection runs, and those that it only monitors."""
        return {**self.clusters, **self.external_clusters}

    @property
    def monitored_nodes(self) -> dict[str, Node | ExternalNode]:
        """The nodes of all those."""
        return {**self.nodes, **self.external_nodes}

    def is_acknowledged(self, name: str, subject: str) -> bool:
        """Return whether a host has acknowledged its warning. For one about a cluster or the inventory, any of their hosts can."""
        hosts = self.acknowledged.get(name, [])
        if subject in self.services:
            return subject in hosts
        if subject in self.clusters:
            return any(host in hosts for host in self.clusters[subject].nodes)
        return bool(hosts)

    def sift_warnings(self, warnings: Iterable[Advice]) -> tuple[list[dict[str, str]], int]:
        """Return the warnings to print, merged, and the number of lines that the acknowledged ones would take."""
        shown: list[dict[str, str]] = []
        counted: list[dict[str, str]] = []
        for warning in warnings:
            (counted if self.is_acknowledged(warning.name, warning.host) else shown).append(asdict(warning))
        return merge_findings(shown), len(merge_findings(counted))

    def nodes_of(self, cluster: str) -> list[Node]:
        """Return a cluster's nodes, controllers first."""
        return [self.nodes[name] for name in self.clusters[cluster].nodes]

    def controllers_of(self, cluster: str) -> list[Node]:
        """Return a cluster's controllers by id."""
        return [self.nodes[name] for name in self.clusters[cluster].controllers]

    def brokers_of(self, cluster: str) -> list[Node]:
        """Return a cluster's brokers by id."""
        return [self.nodes[name] for name in self.clusters[cluster].brokers]


# Only the strings of JSON can have these. Before 2.19, ansible-core would take them for templates in a fact.
_OPENING = re.compile(r"\{(?=[{%#])")
_ONLY_FOR_PYTHON = {
    "acknowledged",
    "clock_tolerance",
    "services",
    "systems",
    "firewalls",
    "consumer_policies",
    "declared_partitions",
    "replications",
    "missing_programs",
    "properties",
    "log_levels",
    "listeners",
    "ports",
    "found_properties",
    "java_options",
    "network_sysctl",
    "heap_declared",
    "tuning",
    "chosen",
    "oauth",
    "connect",
}


def to_plain(model: Model) -> dict[str, Any]:
    """Return the model as plain data: all of it in `text`, one JSON string for Python, and beside it what YAML uses.

    Ansible processes and copies every value again in each task, on each host, but a string is only one.
    """
    whole = asdict(model)
    plain = {name: value for name, value in whole.items() if name not in _ONLY_FOR_PYTHON}
    for kind in ("nodes", "clusters", "workers"):
        plain[kind] = {
            name: {key: fields[key] for key in fields.keys() - _ONLY_FOR_PYTHON} for name, fields in whole[kind].items()
        }
    return {**plain, "text": _OPENING.sub(r"\\u007b", json.dumps(whole))}


def from_plain(data: Mapping[str, Any]) -> Model:
    """Return the model that to_plain has written. Callers share it, and must not change its lists and dictionaries."""
    return _parse_model(str.__str__(data["text"]))


@lru_cache(maxsize=1)
def _parse_model(text: str) -> Model:
    """Parse once for all filters of a task: each host has many calls, and the text grows with the number of hosts."""
    tree = json.loads(text)
    tls = tree["monitoring_tls"]
    typed = {
        "clusters": {name: Cluster(**fields) for name, fields in tree["clusters"].items()},
        "nodes": {name: Node(**fields) for name, fields in tree["nodes"].items()},
        "monitoring_nodes": {name: MonitoringNode(**fields) for name, fields in tree["monitoring_nodes"].items()},
        "services": {host: [Service(**fields) for fields in listed] for host, listed in tree["services"].items()},
        "external_clusters": {name: ExternalCluster(**fields) for name, fields in tree["external_clusters"].items()},
        "found_exporters": {name: ExternalCluster(**fields) for name, fields in tree["found_exporters"].items()},
        "external_nodes": {name: ExternalNode(**fields) for name, fields in tree["external_nodes"].items()},
        "monitoring_tls": MonitoringTls(**tls) if tls else None,
        "workers": {name: Worker(**fields) for name, fields in tree["workers"].items()},
        "connect": {name: _parse_connect(fields) for name, fields in tree["connect"].items()},
    }
    return Model(**{**tree, **typed})


def _parse_connect(group: dict[str, Any]) -> ConnectGroup:
    mirrors = {}
    for name, fields in group["mirrors"].items():
        mirrors[name] = Mirror(**fields | {side: Connection(**fields[side]) for side in ("source", "target")})
    typed: dict[str, Any] = {
        "connection": Connection(**group["connection"]),
        "connectors": {name: Connector(**fields) for name, fields in group["connectors"].items()},
        "mirrors": mirrors,
    }
    return ConnectGroup(**group | typed)
