# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which ports of a host must be open, and to whom."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from dataclasses import dataclass, replace
from typing import Final

from .._config.listener import BROKERS, CONTROLLERS
from .._config.listeners import list_listeners
from .._model.connect_clients import find_client_workers
from .._model.model import Model
from .._model.service import Service
from .._model.settings import FirewallSettings
from .._results.health import ClusterSummary

ROLE = "kafka_firewall"
CONNECT = "kafka_connect"
CLIENTS: Final = "clients"
VIEWERS: Final = "viewers"
SCRAPERS: Final = "scrapers"
NODES: Final = "nodes"


@dataclass(frozen=True)
class Opening:
    """A port and those who connect to it: `hosts` of the inventory by their addresses, and declared `networks`."""

    port: int
    protocol: str
    hosts: list[str]
    networks: list[str]
    public: str = ""
    """For a port that only serves applications or people: the key under which the inventory declares their networks."""
    declared: bool = False
    """Whether the inventory declares any such network."""

    @property
    def sources(self) -> list[str]:
        """All addresses and networks that connect."""
        return list(dict.fromkeys([*self.hosts, *self.networks]))


def is_managed(model: Model, host: str) -> bool:
    """Return whether the inventory asks for the ports of a host to be opened."""
    return bool(model.firewalls.get(host, {}).get("enabled"))


def list_services(model: Model, host: str, leaving: Collection[str] = ()) -> list[Service]:
    """Return the services that the collection runs on a host. A node that is removed keeps those of a monitoring host and of a worker."""
    services = [service for service in model.services[host] if service.installed]
    if host not in leaving:
        return services
    staying = [service for service in services if service.on_monitoring or service.component == CONNECT]
    return staying if host in model.monitoring or host in model.workers else []


def drop_worker(model: Model, host: str) -> Model:
    """Return the model from which the openings of a host follow once its worker is uninstalled."""
    is_shared = host in model.nodes or host in model.monitoring
    services = [service for service in model.services[host] if is_shared and service.component != CONNECT]
    workers = {name: worker for name, worker in model.workers.items() if name != host}
    return replace(model, workers=workers, services={**model.services, host: services})


def find_openings(model: Model, host: str, leaving: Collection[str] = ()) -> list[Opening]:
    """Return the openings of a host, once the `leaving` nodes are gone."""
    declared = model.firewalls.get(host, {})
    monitors = [model.monitoring_nodes[name].address for name in model.monitoring if name != host]
    found = list(_open_listeners(model, host, leaving)) if host in model.nodes and host not in leaving else []
    for service in list_services(model, host, leaving):
        if service.component == CONNECT:
            worker = model.workers[host]
            peers = [model.workers[name].address for name in model.connect[worker.cluster].workers if name != host]
            found.append(Opening(worker.port, "tcp", peers, declared.get(NODES, [])))
            found.append(Opening(worker.jmx_port, "tcp", monitors, declared.get(SCRAPERS, [])))
        elif service.component != "kafka" and service.open_ports:
            local = bool(service.cluster) and model.lag_exporter_local
            found += _open_service(service, monitors, declared, service.scraped and not local)
    return found


def _open_listeners(model: Model, host: str, leaving: Collection[str]) -> Iterator[Opening]:
    node, declared = model.nodes[host], model.firewalls.get(host, {})
    peers = [
        other.address for other in model.nodes_of(node.cluster) if other.name != host and other.name not in leaving
    ]
    # The lag exporter and the canary run on the first monitoring host.
    readers = [model.monitoring_nodes[name].address for name in model.monitoring[:1] if name != host]
    inside, clients = declared.get(NODES, []), declared.get(CLIENTS, [])
    used = find_client_workers(model, node.cluster)
    workers = {model.workers[name].address: ports for name, ports in used.items() if name != host}
    for listener in list_listeners(model.clusters[node.cluster], node):
        port = listener.bound.port
        if listener.audience == CONTROLLERS:
            yield Opening(port, "tcp", peers, inside)
        elif listener.audience == BROKERS:
            # A found cluster may serve its clients on the brokers' listener.
            users = [address for address, ports in workers.items() if port in ports]
            yield Opening(port, "tcp", peers + readers + users, inside)
        else:
            yield Opening(port, "tcp", [*peers, *readers, *workers], inside + clients, CLIENTS, bool(clients))


def _open_service(
    service: Service, monitors: list[str], declared: FirewallSettings, scraped: bool
) -> Iterator[Opening]:
    first, *for_peers = service.open_ports
    networks = declared.get(SCRAPERS, []) if scraped else []
    networks = networks + (declared.get(VIEWERS, []) if service.pages else [])
    public = VIEWERS if service.pages and not service.job else ""
    yield Opening(first, "tcp", monitors if scraped else [], networks, public, bool(networks))
    for port in for_peers:
        yield Opening(port, "tcp", monitors, [])
        yield Opening(port, "udp", monitors, [])


def list_sources(model: Model, host: str) -> list[str]:
    """Return all addresses and networks that connect to a host."""
    sources = []
    for opening in find_openings(model, host):
        sources += opening.sources
    return list(dict.fromkeys(sources))


def explain_strangers(model: Model, host: str, summary: ClusterSummary, leaving: Collection[str] = ()) -> str:
    """Return why no rule of a node may be removed, given the summary of its cluster; or an empty string.

    A node that was only deleted from the inventory would be cut off while it still has replicas or a vote.
    """
    if not summary:
        return "the cluster did not answer, so it is unknown which nodes it has. Run again when it runs"
    known = {node.node_id for node in model.nodes_of(model.nodes[host].cluster) if node.name not in leaving}
    members = {broker["node_id"] for broker in summary["brokers"]}
    members |= {voter["node_id"] for voter in (summary["quorum"] or {}).get("voters", ())}
    strangers = ",".join(map(str, sorted(members - known)))
    advice = f"Put it back into the inventory, or run kraftops.kafka.remove with kafka_remove={strangers}"
    return f"the cluster still has node {strangers}, which would be cut off. {advice}" if strangers else ""
