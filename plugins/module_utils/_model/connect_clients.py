# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which workers of Connect are clients of a cluster."""

from __future__ import annotations

from .._base.endpoint import Endpoint
from .connect import ABSENT
from .model import Model


def find_client_workers(model: Model, cluster: str) -> dict[str, set[int]]:
    """Return the cluster's own workers and those that mirror it, each with the ports of its bootstrap servers."""
    found: dict[str, set[int]] = {}
    for connect in model.connect.values():
        addresses = {node.address for node in model.brokers_of(cluster)}
        connections = [(connect.cluster, connect.connection)]
        connections += [(item.source_cluster, item.source) for item in connect.mirrors.values() if item.state != ABSENT]
        for name, connection in connections:
            # A found cluster is given as a connection, and not by its name.
            servers = map(Endpoint.parse, connection.servers)
            ports = {server.port for server in servers if name == cluster or server.host in addresses}
            for worker in connect.workers if ports else ():
                found.setdefault(worker, set()).update(ports)
    return found
