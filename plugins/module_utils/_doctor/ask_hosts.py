# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Derive from the model what the doctor reads on each host."""

from __future__ import annotations

from typing import NamedTuple

from .._base.endpoint import Endpoint
from .._base.identity import NODE_FILE, TRUST_FILE
from .._base.secrets import reference_of
from .._config.listener import CLIENT_TLS
from .._config.listeners import PLAINTEXT
from .._connect import layout
from .._model.model import Model, Node
from .._monitoring.consumer_policies import list_policies
from .._results.doctor import (
    CertificateToCheck,
    HostQuestions,
)

KAFKA, CONNECT = "kafka", "kafka_connect"
CONTROLLER, BROKER, CLIENTS, METRICS = "controller", "broker", "client", "metrics"


class Route(NamedTuple):
    """A port of another host that a host should reach."""

    host: str
    address: str
    port: int
    kind: str

    @property
    def target(self) -> str:
        """As host:port."""
        return str(Endpoint(self.address, self.port))


def list_routes(model: Model, host: str) -> list[Route]:
    """Return the ports that a host must reach: nodes connect to controllers, brokers to each other, and Prometheus to its targets."""
    routes = []
    if node := model.nodes.get(host):
        for other in model.nodes_of(node.cluster):
            routes += _list_ports(other, to_brokers=node.is_broker) if other.name != host else []
    if host in model.monitoring_nodes and model.monitoring_nodes[host].prometheus_install:
        for name in model.nodes:
            for service in model.services[name]:
                if service.scraped and name != host:
                    routes.append(Route(name, service.address, next(iter(service.ports.values())), METRICS))
    return routes


def _list_ports(node: Node, to_brokers: bool) -> list[Route]:
    kinds = {Endpoint.parse(node.controller): CONTROLLER} if node.controller else {}
    if node.broker and to_brokers:
        kinds |= {Endpoint(node.address, node.ports[CLIENT_TLS]): CLIENTS} if node.step != PLAINTEXT else {}
        kinds[Endpoint.parse(node.broker)] = BROKER
    places = {(endpoint.host, endpoint.port): kind for endpoint, kind in kinds.items()}
    return [Route(node.name, host, port, kind) for (host, port), kind in places.items()]


def list_questions(model: Model, host: str) -> HostQuestions:
    """Return the option `questions` of kafka_symptom_info."""
    node, services = model.nodes.get(host), [service for service in model.services[host] if service.installed]
    directories = [node.metadata_log_dir, *node.log_dirs, node.app_log_dir] if node else []
    for service in services:
        directories += service.directories.values()
    certificates: list[CertificateToCheck] = []
    if node and node.step != PLAINTEXT:
        certificates.append({"path": NODE_FILE, "trust": TRUST_FILE, "host": node.address})
    if (tls := model.monitoring_tls) and any(service.tls for service in services):
        certificates.append({"path": tls.certificate, "trust": tls.trust, "host": services[0].address})
    canaries = [name for name, cluster in model.clusters.items() if cluster.canary and model.monitoring[:1] == [host]]
    questions: HostQuestions = {
        "units": [*dict.fromkeys(service.unit for service in services), *(f"kafka_canary-{name}" for name in canaries)],
        "canaries": canaries,
        "pauses": sorted({policy.max_pause for policy in list_policies(model, node.cluster)} - {0}) if node else [],
        "directories": list(dict.fromkeys([*directories, "/"])),
        "targets": [route.target for route in list_routes(model, host)],
        "certificates": certificates,
        "secrets": [key for key, value in node.properties.items() if reference_of(value)] if node else [],
        "metrics": {service.component: next(iter(service.ports.values())) for service in services if service.exporter},
        "node": {
            "node_id": node.node_id,
            "role": node.role,
            "broker": node.broker,
            "controller": node.controller,
            "address": node.address,
            "jmx_port": node.jmx_exporter_port,
            "log_dir": node.app_log_dir,
            "metadata_log_dir": node.metadata_log_dir,
            "log_dirs": list(node.log_dirs),
            "peers": {
                peer.name: peer.controller or peer.broker for peer in model.nodes_of(node.cluster) if peer.name != host
            },
        }
        if node
        else None,
    }
    if worker := model.workers.get(host):
        questions["worker"] = {"address": worker.address, "jmx_port": worker.jmx_port}
        questions["directories"].append(layout.LOGS)
        questions["metrics"][CONNECT] = worker.jmx_port
        certificates.append({"path": layout.CERTIFICATE_FILE, "trust": layout.TRUST_FILE, "host": worker.address})
    return questions
