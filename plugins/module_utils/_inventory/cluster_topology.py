# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Build the model of all clusters from the groups and variables of an inventory."""

from __future__ import annotations

import json
import re
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import fields
from functools import partial
from itertools import chain
from typing import Any

from .._base.endpoint import ANY_IPV4, ANY_IPV6, Endpoint
from .._base.identity import MONITOR, format_principal
from .._base.problems import Findings, list_hosts
from .._base.untag import untag_value
from .._base.values import heap_bytes
from .._base.versions import AVOID
from .._config.endpoints import set_client_protocols, set_steps
from .._config.listener import read_ports
from .._config.listeners import PORTS, find_client_protocol, target_step
from .._config.synonyms import head_of
from .._host.java_options import select_options
from .._model.external import ExternalNode
from .._model.model import UNKNOWN_ID, WHOLE_RACK, Cluster, Model, MonitoringNode, Node
from .._model.settings import ConsumerPolicy
from . import cluster_conflicts, cluster_external, cluster_found, host_firewall, host_system, monitoring_consumers
from .components import (
    BROKERS,
    COMPONENTS,
    CONNECT,
    CONNECT_ENTRIES,
    CONTROLLERS,
    EXTERNAL,
    FOUND_LISTENERS,
    KAFKA,
    Settings,
    find_services,
    select_workers,
)
from .host_plugins import place_plugins
from .monitoring_exporter_ports import VARIABLE as EXPORTER_PORT
from .monitoring_exporter_ports import number_clusters
from .monitoring_tls import check_jmx_proxy, read_monitoring_tls
from .variable_reader import HostReader
from .variable_sharing import SharedValues

# Must be the same on all nodes of a cluster.
CLUSTER_WIDE = (
    "kafka_version",
    "kafka_security",
    "kafka_replication_factor",
    "kafka_min_insync_replicas",
    "kafka_quorum_sizes",
    "kafka_placement_policy",
    "kafka_listener_names",
    "kafka_quorum_voters",
    "kafka_tls_mode",
    "kafka_tls_dir",
    "kafka_tls_days",
    "kafka_super_users",
    "kafka_monitor_principal",
    "kafka_canary_enabled",
    "kafka_sasl_mechanisms",
    "kafka_oauth",
    "kafka_roll_batch_size",
    "kafka_disk_brake",
)
_COMPONENT_GROUPS = [component.groups for component in COMPONENTS]
GROUPS = tuple(dict.fromkeys(chain((KAFKA, CONTROLLERS, BROKERS), *_COMPONENT_GROUPS)))
JAVA_OPTIONS, ONLY_IPV4 = "kafka_java_options", "-Djava.net.preferIPv4Stack=true"
Readers = dict[str, HostReader]


def build_model(groups: Any, hostvars: Mapping[str, Any], defaults: Any) -> tuple[Model, Findings, Readers]:
    """Return the model, as complete as possible, its problems, and the readers of all hosts."""
    findings, defaults = Findings(), untag_value(defaults)
    members = {name: [str(host) for host in untag_value(groups.get(name) or [])] for name in GROUPS}
    members[CONNECT] = select_workers(members, hostvars)
    _check_groups(members, findings)
    hosts: dict[str, None] = {}
    for group in GROUPS:
        if group != KAFKA:
            hosts.update(dict.fromkeys(members[group]))
    shared = SharedValues()
    readers = {host: HostReader(host, hostvars[host], defaults, findings, shared) for host in hosts}
    nodes = _nodes(readers, members)
    _check_ip_stack(readers, nodes, findings)
    monitoring = {host: _monitoring_node(readers[host]) for host in sorted(members["monitoring"])}
    _numeric_racks(readers, nodes, findings)
    _padded_ids(readers, nodes, findings)
    clusters, numbered = _clusters(nodes, readers, members, findings)
    external_nodes = {
        host: cluster_external.read_node(readers[host]) for host in members[EXTERNAL] if host not in nodes
    }
    agree = partial(_agreed, readers=readers, findings=findings)
    external_clusters = cluster_external.read_clusters(external_nodes, readers, list(monitoring), agree)
    addresses = _addresses(clusters, nodes, members, readers)
    exporters = cluster_found.read_exporters(clusters, nodes, readers, agree, findings)
    with_exporter = {name: item for name, item in clusters.items() if not item.is_found or name in exporters}
    services = find_services(
        members, {**external_clusters, **with_exporter}, addresses, _settings(readers, nodes, external_nodes)
    )
    tls = read_monitoring_tls(readers, findings)
    for host in (*nodes, *external_nodes):
        check_jmx_proxy(readers[host], findings)
    existing = _existing_alertmanagers(readers)
    model = _connect(
        Model(
            clusters,
            nodes,
            sorted(monitoring),
            monitoring,
            existing or _own_alertmanagers(monitoring, "https" if tls else "http"),
            services,
            monitoring_tls=tls,
            alertmanager_tls=bool(tls) and not existing,
            lag_exporter_local=bool(tls) and _is_lag_exporter_local(monitoring, readers),
            external_clusters=external_clusters,
            external_nodes=external_nodes,
            found_exporters=exporters,
            numbered_exporters=numbered,
            firewalls=_read_declared(readers, host_firewall.VARIABLES),
            systems=_read_declared(readers, host_system.VARIABLES),
            consumer_policies=_read_policies(
                [*nodes.values(), *external_nodes.values()], list(monitoring), readers, findings
            ),
        )
    )
    if members[CONNECT] or any(any(map(reader.has, CONNECT_ENTRIES)) for reader in readers.values()):
        # Here, so that an inventory without Connect does not load it.
        from .connect_model import add_connect

        model = add_connect(model, members[CONNECT], readers, findings)
    cluster_external.check_clusters(model, readers, findings)
    cluster_found.check_clusters(model, readers, findings)
    cluster_conflicts.find_conflicts(model, findings)
    return model, findings, readers


def _read_policies(
    nodes: Sequence[Node | ExternalNode], monitors: list[str], readers: Readers, findings: Findings
) -> dict[str, list[ConsumerPolicy]]:
    """Return the consumer policies of the clusters that have any: those of their nodes, then those of the monitoring hosts."""
    variable = monitoring_consumers.VARIABLE
    common: list[ConsumerPolicy] = []
    for host in monitors:
        common += readers[host].get(variable)
    by_cluster = {}
    for name in sorted({node.cluster for node in nodes}):
        declaring = [node for node in nodes if node.cluster == name and readers[node.name].has(variable)]
        listed = [*(_agreed(variable, declaring, readers, findings) if declaring else []), *common]
        by_cluster[name] = [policy for number, policy in enumerate(listed) if policy not in listed[:number]]
    return {name: policies for name, policies in by_cluster.items() if policies}


def _read_declared(readers: Readers, variables: Mapping[str, str]) -> dict[str, Any]:
    """Return the values of the variables that are set, by host and key. Hosts that set none are left out."""
    declared = {}
    for host, reader in readers.items():
        values = {key: reader.get(name) for key, name in variables.items() if reader.has(name)}
        if values:
            declared[host] = values
    return declared


def _connect(model: Model) -> Model:
    """Return the model with the addresses that the clusters have once their security matches the inventory."""
    targets = {name: target_step(cluster) for name, cluster in model.clusters.items()}
    steps = {name: targets[node.cluster] for name, node in model.nodes.items()}
    model = set_client_protocols(model, {name: find_client_protocol(item) for name, item in model.clusters.items()})
    return set_steps(model, steps, [name for name, step in targets.items() if step])


def _addresses(
    clusters: dict[str, Cluster], nodes: dict[str, Node], members: dict[str, list[str]], readers: Readers
) -> dict[str, str]:
    """Return the address of every host that runs anything, cluster by cluster, then the others by name."""
    addresses = {}
    for cluster in clusters.values():
        for host in cluster.nodes:
            addresses[host] = nodes[host].address
    for host in sorted(chain.from_iterable(members.values())):
        if host in readers and host not in nodes:
            addresses[host] = readers[host].address()
    return addresses


def _settings(readers: Readers, nodes: dict[str, Node], external_nodes: dict[str, ExternalNode]) -> Settings:
    def read(host: str, variable: str) -> Any:
        if variable == FOUND_LISTENERS:
            return {name: {"port": port} for name, port in read_ports(nodes[host].found_properties).items()}
        if variable == "mtail_enabled" and host in external_nodes:
            return bool(external_nodes[host].log_files)
        return readers[host].get(variable)

    return read


def _check_groups(members: dict[str, list[str]], findings: Findings) -> None:
    in_kafka, with_role = set(members["kafka"]), {*members["kafka_controllers"], *members["kafka_brokers"]}
    if not in_kafka and not with_role and not members[EXTERNAL]:
        fix = "Add hosts to kafka_controllers and kafka_brokers, both children of kafka"
        findings.problem(("", "groups"), None, "no hosts in group kafka", fix)
    for host in (host for host in members[EXTERNAL] if host in in_kafka | with_role):
        why = f"in both {EXTERNAL}, where Kafka is only monitored, and kafka, where the collection installs and restarts Kafka"
        findings.problem((host, "groups"), None, why, f"Keep it in only one group; {EXTERNAL} is not a child of kafka")
    for host in members["kafka"]:
        if host not in with_role and host not in members[EXTERNAL]:
            why = "in group kafka, but neither in kafka_controllers nor in kafka_brokers"
            fix = "Add it to one of them, or to both for a combined node"
            if host in members[CONNECT]:
                fix = f"Take it out of kafka: {CONNECT} is not a child of that group"
            findings.problem((host, "groups"), None, why, fix)
    for host in dict.fromkeys([*members["kafka_controllers"], *members["kafka_brokers"]]):
        if host not in in_kafka:
            why = "in kafka_controllers or kafka_brokers, but not in group kafka"
            findings.problem((host, "groups"), None, why, "Make both groups children of kafka")


def _nodes(readers: Readers, members: dict[str, list[str]]) -> dict[str, Node]:
    roles: dict[str, list[str]] = {}
    for role, group in (("broker", "kafka_brokers"), ("controller", "kafka_controllers")):
        for host in members[group]:
            roles.setdefault(host, []).append(role)
    ordered = [*members["kafka_controllers"], *members["kafka_brokers"]]
    nodes = {
        host: cluster_found.complete_node(_node(readers[host], roles[host]), readers[host])
        for host in dict.fromkeys(ordered)
    }
    named = {node.cluster for node in nodes.values() if node.cluster}
    # A node without a cluster name belongs to the only cluster, if there is just one, so that the quorum check includes it.
    only = named.pop() if len(named) == 1 else ""
    return {host: _in_cluster(node, only) for host, node in nodes.items()}


def _check_ip_stack(readers: Readers, nodes: dict[str, Node], findings: Findings) -> None:
    """Report the JVM option that disables IPv6 in a cluster with IPv6 addresses (Java's networking properties)."""
    ipv6_clusters = {node.cluster for node in nodes.values() if ":" in node.address}
    for host, node in nodes.items():
        options = readers[host].given(JAVA_OPTIONS)
        if node.cluster in ipv6_clusters and isinstance(options, list) and ONLY_IPV4 in options:
            why = f"{ONLY_IPV4} disables IPv6, but the cluster has IPv6 addresses"
            findings.problem((host, JAVA_OPTIONS), options, why, "Remove that option, or use IPv4 addresses")


def _numeric_racks(readers: Readers, nodes: dict[str, Node], findings: Findings) -> None:
    """Warn about racks that YAML parsed as numbers: 1 and 01 become the same, and 010 becomes 8."""
    hosts: dict[str, list[str]] = {}
    for name, node in nodes.items():
        if node.rack and isinstance(readers[name].given("kafka_rack"), int):
            hosts.setdefault(node.rack, []).append(name)
    for rack, where in hosts.items():
        why = "YAML parses it as a number: 1 and 01 become the same, and 010 becomes 8"
        fix = "Quote rack names, or start them with a letter"
        findings.warning("numeric_rack", (list_hosts(where), "kafka_rack"), rack, why, fix)


def _padded_ids(readers: Readers, nodes: dict[str, Node], findings: Findings) -> None:
    """Reject zero-padded ids: YAML leaves 08 and 09 as strings, but reads 010 as 8 and 011 as 9."""
    given = {name: readers[name].written("kafka_node_id") for name in nodes}
    padded = [name for name, value in given.items() if isinstance(value, str) and re.fullmatch("0[0-9]+", value)]
    if padded and any(isinstance(value, int) and value > 7 for value in given.values()):
        why = f"id with a leading zero ({list_hosts(padded)}): YAML reads 010 as 8"
        findings.problem(("", "kafka_node_id"), given[padded[0]], why, "Write all ids without leading zeros")


def _in_cluster(node: Node, only: str) -> Node:
    return node if node.cluster or not only else Node(**{**vars(node), "cluster": only})


def _node(reader: HostReader, roles: list[str]) -> Node:
    heap = reader.get("kafka_heap")
    metadata_log_dir, rack = reader.get("kafka_metadata_log_dir"), reader.get("kafka_rack")
    return Node(
        name=reader.host,
        cluster=reader.get("kafka_cluster_name"),
        node_id=reader.get("kafka_node_id"),
        rack=rack,
        roles=roles,
        role="combined" if len(roles) > 1 else roles[0],
        address=reader.address(),
        ports=_read_role_ports(reader, roles),
        listeners=reader.get("kafka_listeners") if "broker" in roles else {},
        jmx_exporter_port=reader.get("jmx_exporter_port"),
        log_dirs=reader.get("kafka_log_dirs") if "broker" in roles else [],
        metadata_log_dir=metadata_log_dir,
        app_log_dir=reader.get("kafka_app_log_dir"),
        heap=heap,
        heap_bytes=heap_bytes(heap),
        properties=_properties(reader, roles),
        log_levels=_log_levels(reader, roles),
        log_file_size=reader.get("kafka_log_file_size"),
        log_file_count=reader.get("kafka_log_file_count"),
        log_filesystem_share=reader.get("kafka_log_filesystem_share"),
        log_sizes_declared=reader.has("kafka_log_file_size") or reader.has("kafka_log_file_count"),
        log_json=reader.get("kafka_log_json"),
        maintenance=reader.get("kafka_maintenance"),
        jmx_exporter_profile=reader.get("jmx_exporter_profile"),
        kafka_uid=reader.get("host_kafka_uid"),
        kafka_gid=reader.get("host_kafka_gid"),
        install_java=reader.get("host_install_java"),
        tls_names=_find_names(reader),
        has_own_address=reader.has("kafka_address"),
        keep_kafka_user=reader.get("host_keep_kafka_user"),
        plugins=place_plugins(reader.get("kafka_plugins"), roles, reader.get("kafka_program_dir")),
        program_dir=reader.get("kafka_program_dir"),
        plugin_dirs=reader.get("kafka_plugin_dirs"),
        java_options={name: select_options(reader.get(name)) for name in ("kafka_gc_options", JAVA_OPTIONS)},
        network_sysctl=_read_network_sysctl(reader),
        heap_declared=reader.has("kafka_heap"),
        tuning=reader.get("kafka_tuning"),
    )


def _read_network_sysctl(reader: HostReader) -> dict[str, str]:
    settings = {name.replace("/", "."): str(value) for name, value in reader.get("host_sysctl").items()}
    return {name: value for name, value in settings.items() if name.startswith("net.core.")}


def _read_role_ports(reader: HostReader, roles: list[str]) -> dict[str, int]:
    ports = {}
    for role in roles:
        for listener, variable in PORTS[role].items():
            ports[listener] = reader.get(variable)
    return ports


def _find_names(reader: HostReader) -> list[str]:
    """Return the names and addresses that a node's certificate must cover; its own address first."""
    named = (item["address"] for item in reader.get("kafka_listeners").values() if not item.get("certificate"))
    return list(dict.fromkeys(filter(None, [reader.address(), *named, *reader.get("kafka_tls_names")])))


def _properties(reader: HostReader, roles: list[str]) -> dict[str, str]:
    version = reader.get("kafka_version")
    merged = reader.properties("kafka_properties", version)
    for_role = {role: reader.properties(f"kafka_{role}_properties", version) for role in roles}
    _check_both(reader, for_role, "properties")
    of_roles: dict[str, str] = {}
    for properties in for_role.values():
        of_roles.update(properties)
    for nearer in (of_roles, reader.properties("kafka_host_properties", version)):
        # If a role sets log.retention.hours, drop the log.retention.ms that is set for all nodes, because Kafka would prefer it.
        replaced = {head_of(key) for key in nearer}
        merged = {key: value for key, value in merged.items() if head_of(key) not in replaced} | nearer
    return merged


def _log_levels(reader: HostReader, roles: list[str]) -> dict[str, str]:
    merged = reader.levels("kafka_log_levels")
    for_role = {role: reader.levels(f"kafka_log_levels_{role}s") for role in roles}
    _check_both(reader, for_role, "log_levels")
    for levels in for_role.values():
        merged.update(levels)
    return {**merged, **reader.levels("kafka_log_levels_host")}


def _check_both(reader: HostReader, for_role: dict[str, dict[str, str]], what: str) -> None:
    """Report conflicts between the two roles of a combined node, since both apply there."""
    if len(for_role) < 2:
        return
    broker, controller = for_role["broker"], for_role["controller"]
    for key in sorted(broker.keys() & controller.keys()):
        if broker[key] != controller[key]:
            name = {"properties": "kafka_controller_properties", "log_levels": "kafka_log_levels_controllers"}[what]
            reader.disagree(f"{name}[{key}]", controller[key], broker[key])


def _monitoring_node(reader: HostReader) -> MonitoringNode:
    names_of = [field.name for field in fields(MonitoringNode) if field.name not in ("name", "address")]
    return MonitoringNode(reader.host, reader.address(), **{name: reader.get(name) for name in names_of})


def _existing_alertmanagers(readers: Readers) -> list[str]:
    """Return the addresses that the inventory sets."""
    urls: list[str] = []
    for reader in readers.values():
        urls += reader.get("alertmanager_urls")
    return list(dict.fromkeys(urls))


def _own_alertmanagers(monitoring: dict[str, MonitoringNode], scheme: str) -> list[str]:
    """Return the addresses of the installed Alertmanagers."""
    installed = [monitor for monitor in monitoring.values() if monitor.alertmanager_install]
    return [f"{scheme}://{Endpoint(monitor.address, monitor.alertmanager_port)}" for monitor in installed]


def _is_lag_exporter_local(monitoring: dict[str, MonitoringNode], readers: Readers) -> bool:
    """Return whether the lag exporters can be bound to the loopback address: the only Prometheus is on the same host."""
    return len(monitoring) == 1 and all(
        monitor.prometheus_install and readers[host].get("kafka_exporter_bind_address") in ("", ANY_IPV4, ANY_IPV6)
        for host, monitor in monitoring.items()
    )


def _clusters(
    nodes: dict[str, Node], readers: Readers, members: dict[str, list[str]], findings: Findings
) -> tuple[dict[str, Cluster], list[str]]:
    nodes_by_cluster = {
        name: sorted((node for node in nodes.values() if node.cluster == name), key=_by_id)
        for name in sorted({node.cluster for node in nodes.values()})
    }
    ports, numbered = _exporter_ports(nodes_by_cluster, readers, sorted(members["monitoring"]), findings)
    return {name: _cluster(own, readers, ports[name], findings) for name, own in nodes_by_cluster.items()}, numbered


def _exporter_ports(
    clusters: dict[str, list[Node]], readers: Readers, monitors: list[str], findings: Findings
) -> tuple[dict[str, int], list[str]]:
    """Return each cluster's exporter port, and the clusters whose port was assigned by counting up from the monitoring host's value."""
    base_reader = readers[monitors[0]] if monitors else next(iter(readers.values()), None)
    base = base_reader.get(EXPORTER_PORT) if base_reader else 0
    declared = {}
    for name, nodes in clusters.items():
        declaring = [node for node in nodes if readers[node.name].has(EXPORTER_PORT)]
        if declaring:
            declared[name] = _agreed(EXPORTER_PORT, declaring, readers, findings)
    inherited = [
        name for name, port in declared.items() if port == base and base_reader and base_reader.has(EXPORTER_PORT)
    ]
    if len(inherited) > 1:  # set for the group all, which names the first port
        declared = {name: port for name, port in declared.items() if name not in inherited}
    without_port = [name for name in clusters if name not in declared]
    if len(without_port) < 2 or not monitors:
        return {**number_clusters(without_port, base, ()), **declared}, []
    ports = number_clusters(without_port, base, set(declared.values()))
    why = f"not set for clusters {list_hosts(without_port)}: each cluster keeps its current port on {monitors[0]}"
    fix = f"A new cluster gets the first free port from {base}. To choose a port, set this variable for the hosts of the cluster"
    findings.warning("exporter_port_not_set", ("", EXPORTER_PORT), None, why, fix)
    return {**ports, **declared}, without_port


def _by_id(node: Node) -> tuple[bool, int, str]:
    return node.node_id == UNKNOWN_ID, node.node_id, node.name


def _cluster(nodes: list[Node], readers: Readers, exporter_port: int, findings: Findings) -> Cluster:
    name = nodes[0].cluster
    common = {variable: _agreed(variable, nodes, readers, findings) for variable in CLUSTER_WIDE}
    if common["kafka_version"] in AVOID:
        why, fix = AVOID[common["kafka_version"]]
        findings.warning("kafka_version", (name, "kafka_version"), common["kafka_version"], why, fix)
    controllers = [node for node in nodes if node.is_controller]
    brokers = [node for node in nodes if node.is_broker]
    if common["kafka_roll_batch_size"] == WHOLE_RACK and (unplaced := [node.name for node in brokers if not node.rack]):
        why, fix = f"brokers without a rack: {list_hosts(unplaced)}", "Set kafka_rack for them, or use a number"
        findings.problem((name, "kafka_roll_batch_size"), WHOLE_RACK, why, fix)
    cluster = Cluster(
        name=name,
        version=common["kafka_version"],
        security=common["kafka_security"],
        replication_factor=common["kafka_replication_factor"],
        min_insync_replicas=common["kafka_min_insync_replicas"],
        quorum_sizes=common["kafka_quorum_sizes"],
        placement_policy=common["kafka_placement_policy"],
        controllers=[node.name for node in controllers],
        brokers=[node.name for node in brokers],
        nodes=[node.name for node in [*controllers, *(broker for broker in brokers if not broker.is_controller)]],
        kafka_exporter_port=exporter_port,
        tls_dir=common["kafka_tls_dir"] or _find_folder(name, readers[nodes[0].name]),
        tls_mode=common["kafka_tls_mode"],
        tls_days=common["kafka_tls_days"],
        super_users=common["kafka_super_users"],
        monitor_principal=common["kafka_monitor_principal"] or format_principal(MONITOR, name),
        listener_names=common["kafka_listener_names"],
        quorum_voters=common["kafka_quorum_voters"],
        canary=common["kafka_canary_enabled"],
        mechanisms=common["kafka_sasl_mechanisms"],
        oauth=common["kafka_oauth"],
        batch_size=common["kafka_roll_batch_size"],
        disk_brake=common["kafka_disk_brake"],
    )
    return cluster_found.complete_cluster(cluster, nodes, readers)


def _find_folder(cluster: str, reader: HostReader) -> str:
    """Return the default folder of a certificate authority. It is hidden, because Ansible reads all other files there as inventories."""
    return f"{reader.given('inventory_dir') or '.'}/.kafka_tls/{cluster}"


def _agreed(variable: str, nodes: Sequence[Node | ExternalNode], readers: Readers, findings: Findings) -> Any:
    """Return the value that most nodes have; report if they differ."""
    hosts_by_value: dict[str, list[str]] = {}
    for node in nodes:
        hosts_by_value.setdefault(json.dumps(readers[node.name].get(variable)), []).append(node.name)
    if len(hosts_by_value) > 1:
        values = "; ".join(f"{json.loads(value)} on {list_hosts(hosts)}" for value, hosts in hosts_by_value.items())
        why = f"differs between nodes of cluster {nodes[0].cluster}: {values}"
        findings.problem(("", variable), None, why, "Set it once for the whole cluster")
    votes = Counter({value: len(hosts) for value, hosts in hosts_by_value.items()})
    return json.loads(votes.most_common(1)[0][0])
