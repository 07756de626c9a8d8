# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The listeners of a node, computed here because merging mappings in YAML loses one on combined nodes.

A running cluster moves between plaintext and TLS in steps, because a node can use only listeners that all its peers already have. Nodes at
neighbouring steps work together, so each step is one rolling restart. Kafka's documentation has one step less: it skips PREFERRED for
controllers, and with Kafka 4.3 that loses the quorum.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace
from functools import partial
from typing import Optional

from .._base.endpoint import Endpoint
from .._base.identity import NODE_FILE, name_listener_file
from .._base.mechanisms import SCRAM_512
from .._model.model import Cluster, Model, Node
from .._results.stored_logs import VoterEndpoint
from .listener import (
    ADVERTISED,
    BETWEEN_BROKERS,
    BOUND,
    BROKERS,
    CLIENT,
    CLIENT_TLS,
    CLIENTS,
    CONTROLLER,
    CONTROLLER_TLS,
    CONTROLLERS,
    INTERNAL,
    OF_CONTROLLERS,
    PROTOCOL_MAP,
    Listener,
    find_protocol,
    read_listeners,
)

# How far a node is on the way: only plaintext; TLS as well, but unused; nodes and tools use TLS, clients may use both; only TLS.
PLAINTEXT, PREPARED, PREFERRED, ENCRYPTED = STEPS = range(4)

# How nodes find the voters: a list in each file (kraft.version 0), or their record in the metadata log.
STATIC, DYNAMIC = "controller.quorum.voters", "controller.quorum.bootstrap.servers"
# A listener's protocol cannot change while it is in use, so those with TLS have other names and ports.
PROTOCOLS = {
    CLIENT: "PLAINTEXT",
    CLIENT_TLS: "SASL_SSL",
    INTERNAL: "SSL",
    CONTROLLER: "PLAINTEXT",
    CONTROLLER_TLS: "SSL",
}
# That of CLIENT_TLS depends on kafka_security.
CLIENT_PROTOCOLS = {"tls+scram": "SASL_SSL", "tls": "SSL"}
# The variable with the port of each listener, by role.
PORTS = {
    "broker": {CLIENT: "kafka_port", CLIENT_TLS: "kafka_tls_port", INTERNAL: "kafka_internal_port"},
    "controller": {CONTROLLER: "kafka_controller_port", CONTROLLER_TLS: "kafka_controller_tls_port"},
}
WITH_TLS = frozenset((CLIENT_TLS, INTERNAL, CONTROLLER_TLS))
AUDIENCES = {INTERNAL: BROKERS, CONTROLLER: CONTROLLERS, CONTROLLER_TLS: CONTROLLERS}
NAMING = (BOUND, ADVERTISED, PROTOCOL_MAP, OF_CONTROLLERS, BETWEEN_BROKERS)

# By step: what brokers open, which of it they use among themselves, and what controllers open. All nodes use the first of the latter.
OPENED_BY_BROKERS = ((CLIENT,), (CLIENT, CLIENT_TLS, INTERNAL), (CLIENT, CLIENT_TLS, INTERNAL), (CLIENT_TLS, INTERNAL))
USED_BY_BROKERS = (CLIENT, CLIENT, INTERNAL, INTERNAL)
OPENED_BY_CONTROLLERS = ((CONTROLLER,), (CONTROLLER, CONTROLLER_TLS), (CONTROLLER_TLS, CONTROLLER), (CONTROLLER_TLS,))


def target_step(cluster: Cluster) -> int:
    """Return the step that the inventory asks for. A found cluster has none of the collection's listeners with TLS."""
    return ENCRYPTED if cluster.security in CLIENT_PROTOCOLS else PLAINTEXT


def find_client_protocol(cluster: Cluster, loaded: Iterable[Mapping[str, str]] = ()) -> str:
    """Return the protocol of CLIENT_TLS: the one in the `loaded` properties of its nodes, or else the one that the inventory asks for."""
    found = (find_protocol(properties, CLIENT_TLS) for properties in loaded)
    wanted = CLIENT_PROTOCOLS.get(cluster.security, PROTOCOLS[CLIENT_TLS])
    return next((protocol for protocol in found if protocol in CLIENT_PROTOCOLS.values()), wanted)


def list_listeners(cluster: Cluster, node: Node) -> list[Listener]:
    """Return the listeners that a node opens, each with the address that it advertises."""
    if cluster.is_found:
        return [_add_address(listener, node) for listener in read_listeners(node.found_properties)]
    brokers = OPENED_BY_BROKERS[node.step] if node.is_broker else ()
    controllers = OPENED_BY_CONTROLLERS[node.step] if node.is_controller else ()
    return [
        *(_make_preset(cluster, node, name) for name in brokers),
        # These always use TLS, so a plaintext node does not have them.
        *(list_declared(node) if node.step != PLAINTEXT else ()),
        *(_make_preset(cluster, node, name) for name in controllers),
    ]


def list_for_clients(cluster: Cluster, broker: Node) -> list[Listener]:
    """Return the listeners on which clients can log in once the cluster is secured, the main one first."""
    if cluster.is_found:
        return [listener for listener in list_listeners(cluster, broker) if listener.audience == CLIENTS]
    return [_make_preset(cluster, broker, CLIENT_TLS), *list_declared(broker)] if broker.is_broker else []


def list_declared(node: Node) -> list[Listener]:
    """Return the listeners in kafka_listeners."""
    return [
        Listener(
            name,
            item["protocol"],
            Endpoint(item.get("bind_address", ""), item["port"]),
            Endpoint(item["address"] or node.address, item.get("advertised_port", item["port"])),
            tuple(item.get("mechanisms", [SCRAM_512])) if item["protocol"] == "SASL_SSL" else (),
            name_listener_file(name) if item.get("certificate") else NODE_FILE,
        )
        for name, item in node.listeners.items()
    ]


def _make_preset(cluster: Cluster, node: Node, name: str) -> Listener:
    """Return one of the collection's own listeners. They are bound to every address, because tools on the host use the loopback one."""
    protocol, port = _find_preset_protocol(cluster, name), node.ports[name]
    return Listener(
        name_listener(cluster, name),
        protocol,
        Endpoint("", port),
        Endpoint(node.address, port),
        tuple(cluster.mechanisms) if protocol == "SASL_SSL" else (),
        NODE_FILE if name in WITH_TLS else "",
        AUDIENCES.get(name, CLIENTS),
    )


def _find_preset_protocol(cluster: Cluster, name: str) -> str:
    return cluster.client_protocol if name == CLIENT_TLS else PROTOCOLS[name]


def _add_address(listener: Listener, node: Node) -> Listener:
    return replace(listener, advertised=replace(listener.advertised, host=listener.advertised.host or node.address))


def listener_ports(cluster: Cluster, node: Node) -> dict[str, int]:
    """Return the port of each listener that a node opens."""
    return {listener.name: listener.bound.port for listener in list_listeners(cluster, node)}


def controller_endpoints(cluster: Cluster, node: Node) -> list[VoterEndpoint]:
    """Return the name, host and port of each listener of a controller, as the quorum records them."""
    own = (listener for listener in list_listeners(cluster, node) if listener.audience == CONTROLLERS)
    return [{"name": item.name, "host": item.advertised.host, "port": item.advertised.port} for item in own]


def name_listener(cluster: Cluster, name: str) -> str:
    """Return the name of a listener in Kafka. Those without TLS have other ones in an adopted cluster, because its nodes know them."""
    return cluster.listener_names.get(name, name)


def build_listeners(model: Model, host: str) -> dict[str, str]:
    """Return the properties that name a node's listeners, and those of other nodes that it uses."""
    node = model.nodes[host]
    cluster = model.clusters[node.cluster]
    if cluster.is_found:
        servers = [Endpoint.parse(url) for url in cluster.controller_bootstrap]
        own = {key: value for key, value in node.found_properties.items() if key in NAMING}
    else:
        port_name = OPENED_BY_CONTROLLERS[node.step][0]
        servers = [Endpoint(item.address, item.ports[port_name]) for item in model.controllers_of(node.cluster)]
        own = _name_own_listeners(cluster, node)
    # With the other property, the nodes of a static quorum would have no voters.
    return own | ({STATIC: cluster.quorum_voters} if cluster.quorum_voters else {DYNAMIC: ",".join(map(str, servers))})


def _name_own_listeners(cluster: Cluster, node: Node) -> dict[str, str]:
    label, listeners = partial(name_listener, cluster), list_listeners(cluster, node)
    of_controllers = OPENED_BY_CONTROLLERS[node.step]
    used = [name for name in PROTOCOLS if name in (*OPENED_BY_BROKERS[node.step], *of_controllers)]
    protocols = {label(name): _find_preset_protocol(cluster, name) for name in used}
    protocols |= {listener.name: listener.protocol for listener in listeners}
    found = {
        BOUND: ",".join(f"{listener.name}://{listener.bound}" for listener in listeners),
        ADVERTISED: ",".join(f"{listener.name}://{listener.advertised}" for listener in listeners),
        PROTOCOL_MAP: ",".join(f"{name}:{protocol}" for name, protocol in protocols.items()),
        # A broker uses only the first one; a controller opens all that are named here.
        OF_CONTROLLERS: ",".join(map(label, of_controllers if node.is_controller else of_controllers[:1])),
    }
    return {**found, BETWEEN_BROKERS: label(USED_BY_BROKERS[node.step])} if node.is_broker else found


def find_step(properties: Mapping[str, str], names: Mapping[str, str]) -> Optional[int]:
    """Return the step of a node with these properties, or None if they are not those of this collection.

    `names` are the `listener_names` of its cluster.
    """
    own = {names.get(name, name): name for name in PROTOCOLS}
    labels = [item.partition("://")[0].strip() for item in properties.get("listeners", "").split(",")]
    opened = {own[label] for label in labels if label in own}
    if not opened:
        return None
    if not opened & WITH_TLS:
        return PLAINTEXT
    if opened <= WITH_TLS:
        return ENCRYPTED
    first = properties.get("controller.listener.names", "").split(",")[0]
    return PREPARED if own.get(first) == CONTROLLER else PREFERRED
