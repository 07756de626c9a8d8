# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Where tools and clients reach nodes, which changes on the way from plaintext to TLS."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace

from .._base.endpoint import PLAINTEXT, SSL, Endpoint
from .._model.model import Cluster, Model, Node
from .listeners import CLIENT, CLIENT_TLS, CONTROLLER, CONTROLLER_TLS, INTERNAL, find_client_ports


def set_steps(model: Model, steps: Mapping[str, int], secured: Collection[str]) -> Model:
    """Return the model with the step of each node, and with addresses for it; in the clusters in `secured`, tools connect with TLS."""
    nodes = {name: _set_step(node, steps[name], node.cluster in secured) for name, node in model.nodes.items()}
    clusters = {
        name: _set_addresses(cluster, [nodes[node] for node in cluster.nodes], name in secured)
        for name, cluster in model.clusters.items()
    }
    return replace(model, nodes=nodes, clusters=clusters)


def set_client_protocols(model: Model, protocols: Mapping[str, str]) -> Model:
    """Return the model with the protocol of each cluster's listener CLIENT_TLS."""
    clusters = {name: replace(cluster, client_protocol=protocols[name]) for name, cluster in model.clusters.items()}
    return replace(model, clusters=clusters)


def _set_step(node: Node, step: int, secured: bool) -> Node:
    security = SSL if secured else PLAINTEXT
    urls = {name: Endpoint(node.address, port, security).url for name, port in node.ports.items()}
    broker, controller = (INTERNAL, CONTROLLER_TLS) if secured else (CLIENT, CONTROLLER)
    return replace(node, step=step, broker=urls.get(broker, ""), controller=urls.get(controller, ""))


def _set_addresses(cluster: Cluster, nodes: list[Node], secured: bool) -> Cluster:
    for_tools, for_clients = (INTERNAL, CLIENT_TLS) if secured else (CLIENT, CLIENT)
    brokers = [node for node in nodes if node.is_broker]
    return replace(
        cluster,
        secured=secured,
        bootstrap=[broker.broker for broker in brokers],
        controller_bootstrap=[node.controller for node in nodes if node.is_controller],
        bootstrap_servers=[str(Endpoint(broker.address, broker.ports[for_tools])) for broker in brokers],
        client_servers=[str(Endpoint(broker.address, broker.ports[for_clients])) for broker in brokers],
        login_servers=[
            str(Endpoint(broker.address, port))
            for broker in brokers
            for port in find_client_ports(cluster, broker, "SASL_SSL")[:1]
            if secured
        ],
    )
