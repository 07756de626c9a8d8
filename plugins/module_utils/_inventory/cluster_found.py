# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read and check clusters with `kafka_security: found`, whose properties describe their listeners and security."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import Any

from .._base.endpoint import AS_BROKER, AS_CONTROLLER, Endpoint
from .._base.problems import Findings
from .._config import jaas
from .._config.found import AUTHORIZER, SUPER_USERS, is_open, select_kept, split_super_users
from .._config.found_limits import find_limits
from .._config.links import find_disagreements, read_links
from .._config.listener import BOUND, CLIENT, CONTROLLER, read_listeners
from .._config.listeners import list_for_clients
from .._model.external import ExternalCluster
from .._model.model import FOUND, Cluster, Model, Node
from .cluster_external import CONNECTION, PREFIX, check_connection
from .variable_reader import HostReader

Readers = Mapping[str, HostReader]
PROTOCOL, PORT = f"{PREFIX}protocol", f"{PREFIX}port"
AS_WRITTEN = "Use the properties that kraftops.kafka.adopt has written"
# Variables for the collection's own listeners, each with the property to change in its place.
NOT_USED = {"kafka_listeners": BOUND, "kafka_super_users": SUPER_USERS}


def complete_node(node: Node, reader: HostReader) -> Node:
    """Return a node with what follows from its properties, if it belongs to a found cluster."""
    if reader.get("kafka_security") != FOUND:
        return node
    kept, options = select_kept(node.properties), reader.given("kafka_java_options")
    ports = {listener.name.upper(): listener.advertised.port for listener in read_listeners(kept)}
    links = read_links(kept, node.is_broker)
    used = {role: ports.get(link.listener, 0) for role, link in links.items() if role in node.roles}
    names = {AS_BROKER: CLIENT, AS_CONTROLLER: CONTROLLER}
    return replace(
        node,
        listeners={},
        ports={names[role]: used.get(role, 0) for role in node.roles},
        found_properties=kept,
        jaas_file=jaas.find_file(map(str, options) if isinstance(options, list) else ()),
    )


def complete_cluster(cluster: Cluster, nodes: Sequence[Node], readers: Readers) -> Cluster:
    """Return a cluster with what follows from the properties of its nodes, if it is a found one."""
    if not cluster.is_found:
        return cluster
    first = next((node for node in nodes if node.is_broker), nodes[0])
    reader, properties = readers[first.name], first.found_properties
    default = "allow" if any(is_open(node.found_properties) for node in nodes) else "deny"
    return replace(
        cluster,
        acl_default=default if properties.get(AUTHORIZER) else "",
        super_users=split_super_users(properties),
        monitor_principal=reader.get("kafka_monitor_principal") or reader.get(f"{PREFIX}user"),
    )


def read_exporters(
    clusters: Mapping[str, Cluster],
    nodes: Mapping[str, Node],
    readers: Readers,
    agree: Callable[[str, list[Node]], Any],
    findings: Findings,
) -> dict[str, ExternalCluster]:
    """Return how the lag exporter connects to each found cluster for which the inventory names a protocol.

    The nodes' own logins never leave their hosts, so the exporter connects as it does to a cluster that is only monitored.
    """
    exporters = {}
    for name, cluster in clusters.items():
        brokers = [nodes[host] for host in cluster.brokers]
        if cluster.is_found and brokers and readers[brokers[0].name].has(PROTOCOL):
            servers = [_find_server(cluster, broker, readers[broker.name], findings) for broker in brokers]
            members = cluster.controllers, cluster.brokers, cluster.nodes
            login = {key: agree(PREFIX + key, brokers) for key in CONNECTION}
            exporters[name] = ExternalCluster(name, *members, cluster.kafka_exporter_port, servers, **login)
            check_connection(exporters[name], readers[brokers[0].name], findings)
    return exporters


def _find_server(cluster: Cluster, broker: Node, reader: HostReader, findings: Findings) -> str:
    """Return the advertised address of the listener that the lag exporter uses."""
    listeners, port, protocol = list_for_clients(cluster, broker), reader.get(PORT), reader.get(PROTOCOL)
    for listener in listeners:
        if protocol == listener.protocol and port in (listener.bound.port, listener.advertised.port):
            return str(listener.advertised)
    choices = " or ".join(f"{listener.bound.port} with {listener.protocol}" for listener in listeners)
    why = f"the broker has no listener for clients with this port and the protocol {protocol}"
    findings.problem((broker.name, PORT), port, why, f"Use {choices}")
    return str(Endpoint(broker.address, port))


def check_clusters(model: Model, readers: Readers, findings: Findings) -> None:
    """Report properties with which a node would not start or would not reach the others, and variables that have no effect."""
    for cluster in (cluster for cluster in model.clusters.values() if cluster.is_found):
        nodes = model.nodes_of(cluster.name)
        for node in nodes:
            _check_node(cluster, node, readers[node.name], findings)
        links = {node.name: read_links(node.found_properties, node.is_broker) for node in nodes}
        for key, why in find_disagreements(links):
            findings.problem((cluster.name, key), None, why, AS_WRITTEN)
        if model.monitoring and cluster.name not in model.found_exporters:
            why = "is not set, so the cluster has no lag exporter, and alerts about consumers cannot fire"
            fix = "Give the exporter a login (docs/adopt.md)"
            findings.warning("no_lag_exporter", (cluster.name, PROTOCOL), None, why, fix)


def _check_node(cluster: Cluster, node: Node, reader: HostReader, findings: Findings) -> None:
    for role in (role for role, url in ((AS_BROKER, node.broker), (AS_CONTROLLER, node.controller)) if not url):
        if role in node.roles:
            why = f"does not include the listener on which other nodes reach this {role}"
            findings.problem((node.name, BOUND), node.found_properties.get(BOUND), why, AS_WRITTEN)
    providers = {key: value for key, value in node.properties.items() if key.startswith("config.providers")}
    for loss in find_limits({**providers, **node.found_properties}, node.is_broker, cluster.version):
        findings.problem((node.name, loss.key), loss.value or None, loss.why, loss.fix)
    for variable, key in NOT_USED.items():
        if reader.get(variable):
            why = f"has no effect with kafka_security: {FOUND}"
            findings.problem((node.name, variable), None, why, f"Change the property {key} instead")
