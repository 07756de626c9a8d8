# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Where tools and clients reach nodes, which changes on the way from plaintext to TLS."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace

from .._base.endpoint import AS_BROKER, AS_CONTROLLER, PLAINTEXT, SSL, Endpoint, Security
from .._base.identity import NODE_FILE
from .._base.mechanisms import SCRAM, SCRAM_512
from .._model.model import Cluster, Model, Node
from .._model.settings import LocalLogin
from .links import read_links
from .listener import CLIENT, CLIENT_TLS, CONTROLLER, CONTROLLER_TLS, INTERNAL, Listener
from .listeners import list_for_clients, list_listeners
from .property_types import split_list


def set_steps(model: Model, steps: Mapping[str, int], secured: Collection[str]) -> Model:
    """Return the model with the step of each node, and with addresses for it; in the clusters in `secured`, tools connect with TLS."""
    nodes = {
        name: _set_step(model.clusters[node.cluster], node, steps[name], node.cluster in secured)
        for name, node in model.nodes.items()
    }
    clusters = {
        name: _set_addresses(cluster, [nodes[node] for node in cluster.nodes], name in secured)
        for name, cluster in model.clusters.items()
    }
    return replace(model, nodes=nodes, clusters=clusters)


def set_client_protocols(model: Model, protocols: Mapping[str, str]) -> Model:
    """Return the model with the protocol of each cluster's listener CLIENT_TLS."""
    clusters = {name: replace(cluster, client_protocol=protocols[name]) for name, cluster in model.clusters.items()}
    return replace(model, clusters=clusters)


def _set_step(cluster: Cluster, node: Node, step: int, secured: bool) -> Node:
    logins = _list_local_logins(cluster, node) if secured or cluster.is_found else []
    if cluster.is_found:
        urls = _find_link_urls(cluster, node)
        return replace(node, broker=urls.get(AS_BROKER, ""), controller=urls.get(AS_CONTROLLER, ""), logins=logins)
    security = SSL if secured else PLAINTEXT
    urls = {name: Endpoint(node.address, port, security).url for name, port in node.ports.items()}
    broker, controller = (INTERNAL, CONTROLLER_TLS) if secured else (CLIENT, CONTROLLER)
    return replace(node, step=step, broker=urls.get(broker, ""), controller=urls.get(controller, ""), logins=logins)


def _find_link_urls(cluster: Cluster, node: Node) -> dict[str, str]:
    """Return where the other nodes of a found cluster reach a node, by its role."""
    places = {listener.name.upper(): listener.advertised for listener in list_listeners(cluster, node)}
    voters = dict(voter.split("@") for voter in split_list(cluster.quorum_voters))
    urls = {}
    for role, link in read_links(node.found_properties, node.is_broker).items():
        if role in node.roles and link.listener in places:
            is_listed = role == AS_CONTROLLER and str(node.node_id) in voters
            endpoint = Endpoint.parse(voters[str(node.node_id)]) if is_listed else places[link.listener]
            urls[role] = replace(endpoint, security=Security(link.protocol, role)).url
    return urls


def _is_login_server(cluster: Cluster, listener: Listener) -> bool:
    """Return whether every node can try a password on a listener, at the broker's address and with the cluster's CA."""
    is_ordinary = not cluster.is_found and not listener.bound.host and listener.certificate == NODE_FILE
    return is_ordinary and SCRAM_512 in listener.mechanisms


def _list_login_servers(cluster: Cluster, brokers: list[Node]) -> list[str]:
    """Return the address of each broker's first listener on which every node can try a password."""
    servers = []
    for broker in brokers:
        if usable := [item for item in list_for_clients(cluster, broker) if _is_login_server(cluster, item)]:
            servers.append(str(Endpoint(broker.address, usable[0].bound.port)))
    return servers


def _list_local_logins(cluster: Cluster, node: Node) -> list[LocalLogin]:
    listeners = list_for_clients(cluster, node)
    covered = {SCRAM_512} if any(_is_login_server(cluster, listener) for listener in listeners) else set()
    logins: list[LocalLogin] = []
    for mechanism in SCRAM:
        listener = next((item for item in listeners if mechanism in item.mechanisms), None)
        if listener and mechanism not in covered:
            logins.append(
                {"mechanism": mechanism, "address": str(listener.bound.seen_locally()), "tls": listener.has_tls}
            )
    return logins


def _set_addresses(cluster: Cluster, nodes: list[Node], secured: bool) -> Cluster:
    brokers = [node for node in nodes if node.broker]
    for_tools = [str(Endpoint.parse(broker.broker)) for broker in brokers]
    return replace(
        cluster,
        secured=secured,
        has_users=secured or cluster.is_found,
        bootstrap=[broker.broker for broker in brokers],
        controller_bootstrap=[node.controller for node in nodes if node.controller],
        bootstrap_servers=for_tools,
        client_servers=[str(Endpoint(node.address, node.ports[CLIENT_TLS])) for node in brokers]
        if secured
        else for_tools,
        login_servers=_list_login_servers(cluster, brokers) if secured else [],
    )
