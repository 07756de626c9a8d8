# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The listeners of a node, computed here because merging mappings in YAML loses one on combined nodes.

A running cluster moves between plaintext and TLS in steps, because a node can use only listeners that all its peers already have. Nodes at
neighbouring steps work together, so each step is one rolling restart. Kafka's documentation has one step less: it skips PREFERRED for
controllers, and with Kafka 4.3 that loses the quorum.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from functools import partial
from typing import Any, Optional

from .._base.endpoint import Endpoint
from .._model.model import Cluster, Model, Node

# How far a node is on the way: only plaintext; TLS as well, but unused; nodes and tools use TLS, clients may use both; only TLS.
PLAINTEXT, PREPARED, PREFERRED, ENCRYPTED = STEPS = range(4)

CLIENT, CONTROLLER = "CLIENT", "CONTROLLER"
# For clients; for brokers and the collection's tools; and for all who talk to controllers.
CLIENT_TLS, INTERNAL, CONTROLLER_TLS = "CLIENT_TLS", "INTERNAL", "CONTROLLER_TLS"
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

# By step: what brokers open, which of it they use among themselves, and what controllers open. All nodes use the first of the latter.
OPENED_BY_BROKERS = ((CLIENT,), (CLIENT, CLIENT_TLS, INTERNAL), (CLIENT, CLIENT_TLS, INTERNAL), (CLIENT_TLS, INTERNAL))
BETWEEN_BROKERS = (CLIENT, CLIENT, INTERNAL, INTERNAL)
OPENED_BY_CONTROLLERS = ((CONTROLLER,), (CONTROLLER, CONTROLLER_TLS), (CONTROLLER_TLS, CONTROLLER), (CONTROLLER_TLS,))


def target_step(cluster: Cluster) -> int:
    """Return the step that the inventory asks for."""
    return PLAINTEXT if cluster.security == "plaintext" else ENCRYPTED


def find_client_protocol(cluster: Cluster, loaded: Iterable[Mapping[str, str]] = ()) -> str:
    """Return the protocol of CLIENT_TLS: the one in the `loaded` properties of its nodes, or else the one that the inventory asks for."""
    wanted = CLIENT_PROTOCOLS.get(cluster.security, PROTOCOLS[CLIENT_TLS])
    return next(filter(None, (parse_protocols(properties).get(CLIENT_TLS) for properties in loaded)), wanted)


def find_protocols(cluster: Cluster, node: Node) -> dict[str, str]:
    """Return the security protocol of each listener that a node may have."""
    named = {name: item["protocol"] for name, item in find_named(node).items()}
    return {**PROTOCOLS, CLIENT_TLS: cluster.client_protocol, **named}


def find_client_ports(cluster: Cluster, broker: Node, protocol: str) -> list[int]:
    """Return the ports on which a secured broker accepts clients with a protocol."""
    own = [broker.ports[CLIENT_TLS]] if cluster.client_protocol == protocol else []
    return own + [item["port"] for item in broker.listeners.values() if item["protocol"] == protocol]


def listener_ports(node: Node) -> dict[str, int]:
    """Return the port of each listener that a node opens."""
    brokers = OPENED_BY_BROKERS[node.step] if node.is_broker else ()
    controllers = OPENED_BY_CONTROLLERS[node.step] if node.is_controller else ()
    return {
        **{name: node.ports[name] for name in brokers},
        **{name: item["port"] for name, item in find_named(node).items()},
        **{name: node.ports[name] for name in controllers},
    }


def controller_endpoints(cluster: Cluster, node: Node) -> list[dict[str, Any]]:
    """Return the name, host and port of each listener of a controller, as the quorum records them."""
    names = OPENED_BY_CONTROLLERS[node.step]
    return [{"name": name_listener(cluster, name), "host": node.address, "port": node.ports[name]} for name in names]


def name_listener(cluster: Cluster, name: str) -> str:
    """Return the name of a listener in Kafka. Those without TLS have other ones in an adopted cluster, because its nodes know them."""
    return cluster.listener_names.get(name, name)


def find_named(node: Node) -> dict[str, dict[str, Any]]:
    """Return the listeners that the inventory adds for clients. They always use TLS, so a plaintext node does not have them."""
    return node.listeners if node.step != PLAINTEXT else {}


def find_advertised(node: Node, name: str) -> Endpoint:
    """Return where a node tells clients and other nodes to reach one of its listeners."""
    if name not in node.listeners:
        return Endpoint(node.address, node.ports[name])
    listener = node.listeners[name]
    return Endpoint(listener["address"] or node.address, listener.get("advertised_port", listener["port"]))


def build_listeners(model: Model, host: str) -> dict[str, str]:
    """Return the properties that name a node's listeners, and those of other nodes that it uses."""
    node = model.nodes[host]
    cluster = model.clusters[node.cluster]
    label = partial(name_listener, cluster)
    ports, named, more = listener_ports(node), OPENED_BY_CONTROLLERS[node.step], find_named(node)
    # A broker uses only the first one; a controller opens all that are named here.
    controllers = named if node.is_controller else named[:1]
    used = {*OPENED_BY_BROKERS[node.step], *named, *more}
    protocols = {name: protocol for name, protocol in find_protocols(cluster, node).items() if name in used}
    servers = [Endpoint(item.address, item.ports[named[0]]) for item in model.controllers_of(node.cluster)]
    found = {
        # Bound to every address of the host, because the exporters and tools on it use the loopback one.
        "listeners": ",".join(f"{label(name)}://{Endpoint('', port)}" for name, port in ports.items()),
        "advertised.listeners": ",".join(f"{label(name)}://{find_advertised(node, name)}" for name in ports),
        "listener.security.protocol.map": ",".join(f"{label(name)}:{protocol}" for name, protocol in protocols.items()),
        "controller.listener.names": ",".join(map(label, controllers)),
        # With the other one, the nodes of a static quorum would have no voters.
        **({STATIC: cluster.quorum_voters} if cluster.quorum_voters else {DYNAMIC: ",".join(map(str, servers))}),
    }
    return {**found, "inter.broker.listener.name": label(BETWEEN_BROKERS[node.step])} if node.is_broker else found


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


def parse_protocols(properties: Mapping[str, str]) -> dict[str, str]:
    """Return the security protocol of each listener that these properties name."""
    pairs = (item.strip().partition(":") for item in properties.get("listener.security.protocol.map", "").split(","))
    return {name: protocol for name, _colon, protocol in pairs if name}


def parse_ports(properties: Mapping[str, str], *, with_tls: bool) -> dict[str, int]:
    """Return the port of each listener with TLS, or without, that a node with these properties opens."""
    protocols = parse_protocols(properties)
    opened = (item.strip().partition("://") for item in properties.get("listeners", "").split(","))
    return {
        name: Endpoint.parse(address).port
        for name, _separator, address in opened
        if name and protocols.get(name, name).endswith("SSL") == with_tls
    }
