# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read the clusters of the group kafka_external, which are only monitored."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

from .._base.endpoint import Endpoint
from .._base.problems import Findings, list_hosts
from .._model.external import ExternalCluster, ExternalNode
from .._model.model import Model
from .components import EXTERNAL
from .variable_reader import HostReader

PREFIX, PORT, PASSWORD = "kafka_external_", "kafka_exporter_port", "kafka_external_password"
# Must be the same on all brokers of a cluster.
CONNECTION = ("protocol", "mechanism", "user", "ca_file", "certificate_file")
Readers = Mapping[str, HostReader]
Agree = Callable[[str, list[ExternalNode]], Any]
"""A function that returns the value of a variable that must be the same on the given nodes."""


def read_node(reader: HostReader) -> ExternalNode:
    """Return the node of a host."""
    roles = reader.get("kafka_external_roles")
    return ExternalNode(
        name=reader.host,
        cluster=reader.get("kafka_cluster_name"),
        node_id=reader.get("kafka_node_id"),
        rack=reader.get("kafka_rack"),
        roles=roles,
        role="combined" if len(roles) > 1 else "".join(roles),
        address=reader.address(),
        data_dirs=reader.get("kafka_external_data_dirs"),
        log_files=reader.get("kafka_external_log_files") if reader.get("mtail_enabled") else [],
        log_group=reader.get("kafka_external_log_group"),
    )


def read_clusters(
    nodes: Mapping[str, ExternalNode], readers: Readers, monitors: list[str], agree: Agree
) -> dict[str, ExternalCluster]:
    """Return the clusters by name. If a cluster's hosts set no port for its lag exporter, the monitoring host's value is used."""
    clusters = {}
    for name in sorted({node.cluster for node in nodes.values()}):
        inside = [node for node in nodes.values() if node.cluster == name]
        brokers = [node for node in inside if "broker" in node.roles]
        with_port = [node for node in inside if readers[node.name].has(PORT)]
        clusters[name] = ExternalCluster(
            name=name,
            controllers=[node.name for node in inside if "controller" in node.roles],
            brokers=[node.name for node in brokers],
            nodes=[node.name for node in inside],
            kafka_exporter_port=agree(PORT, with_port) if with_port else readers[[*monitors, *nodes][0]].get(PORT),
            bootstrap_servers=[
                str(Endpoint(node.address, readers[node.name].get(f"{PREFIX}port"))) for node in brokers
            ],
            **{key: agree(PREFIX + key, brokers or inside) for key in CONNECTION},
        )
    return clusters


def check_clusters(model: Model, readers: Readers, findings: Findings) -> None:
    """Report settings that would make alerts wrong, or keep the lag exporter from connecting."""
    for name, cluster in model.external_clusters.items():
        hosts = list_hosts(cluster.nodes)
        if name and name in model.clusters:
            why = "also the name of a cluster in the group kafka"
            fix = f"Rename one of the clusters, or keep all hosts of the cluster either in kafka or in {EXTERNAL}"
            findings.problem((hosts, "kafka_cluster_name"), name, why, fix)
        elif name and all(model.external_nodes[host].roles for host in cluster.nodes):
            for role in (role for role in ("broker", "controller") if not getattr(cluster, f"{role}s")):
                fix = "List every node of the cluster; clusters that use ZooKeeper are not supported"
                findings.problem((hosts, f"{PREFIX}roles"), None, f"cluster {name} has no {role}", fix)
        if cluster.brokers:
            check_connection(cluster, readers[cluster.brokers[0]], findings)


def check_connection(cluster: ExternalCluster, reader: HostReader, findings: Findings) -> None:
    """Report what the lag exporter lacks for its protocol, and what it cannot use."""
    if f"{PREFIX}protocol" in reader.refused:
        return
    login = {f"{PREFIX}user": cluster.user, PASSWORD: reader.written(PASSWORD)}
    files = {f"{PREFIX}ca_file": cluster.ca_file, f"{PREFIX}certificate_file": cluster.certificate_file}
    has_login, has_tls = cluster.protocol.startswith("SASL"), cluster.protocol.endswith("SSL")
    for variable, value in {**login, **files}.items():
        is_given = value is not None and value != ""
        if has_login and variable in login and not is_given and variable not in reader.refused:
            why = f"missing, but the lag exporter must log in with {cluster.protocol}"
            findings.problem((reader.host, variable), None, why, "Set it for the cluster; keep the password in a vault")
        elif is_given and not (has_login if variable in login else has_tls):
            fix = f"Set {PREFIX}protocol to the listener's protocol, or remove the variable"
            findings.problem((reader.host, variable), None, f"not used with {cluster.protocol}", fix)
