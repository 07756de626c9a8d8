# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Who needs a certificate in a secured cluster: each node, and the lag exporter."""

from __future__ import annotations

from dataclasses import dataclass

from .._base.identity import MONITOR, NODE, NODE_FILE, TRUST_FILE
from .._model.model import Cluster, Model, Node
from .listeners import list_declared, target_step
from .security import find_super_users

EXPORTER = "kafka_exporter"
EXPORTER_FOLDER = "/etc/kafka_exporter"


@dataclass(frozen=True)
class CertificateOwner:
    """One certificate: where its files are, and what must be in it."""

    host: str
    cluster: str
    mode: str
    """kafka_tls_mode."""
    folder: str
    """On the control node, with the certificate and, by mode, its request or its key."""
    file: str
    """The name of these files without extension: the host's, or kafka_exporter."""
    path: str
    """On the host, with key and certificate."""
    trust: str
    """On the host, with the authorities that it trusts."""
    name: str
    """The common name to request."""
    names: tuple[str, ...]
    """Names and addresses of the host; others connect to the first."""
    principals: tuple[str, ...]
    """Subjects that Kafka accepts for this owner."""


def find_owners(model: Model) -> list[CertificateOwner]:
    """Return all owners, cluster by cluster, nodes first."""
    owners: list[CertificateOwner] = []
    for cluster in model.clusters.values():
        owners += _find_in_cluster(model, cluster)
    return owners


def _find_in_cluster(model: Model, cluster: Cluster) -> list[CertificateOwner]:
    if not target_step(cluster):
        return []
    common = {"cluster": cluster.name, "mode": cluster.tls_mode, "folder": cluster.tls_dir}
    accepted = tuple(find_super_users(cluster))
    nodes = [
        CertificateOwner(
            host=node.name,
            file=node.name,
            path=NODE_FILE,
            trust=TRUST_FILE,
            name=NODE,
            names=tuple(node.tls_names),
            principals=accepted,
            **common,
        )
        for node in model.nodes_of(cluster.name)
    ]
    exporters = [
        CertificateOwner(
            host=monitor,
            file=EXPORTER,
            path=f"{EXPORTER_FOLDER}/{cluster.name}.pem",
            trust=f"{EXPORTER_FOLDER}/{cluster.name}-trust.pem",
            name=MONITOR,
            names=(model.monitoring_nodes[monitor].address,),
            principals=(cluster.monitor_principal,),
            **common,
        )
        for monitor in model.monitoring[:1]
    ]
    return nodes + exporters


def list_own_certificates(cluster: Cluster, node: Node) -> list[dict[str, str]]:
    """Return each certificate of a single listener: its `path` on the host, its files on the control node, and the `name` to cover."""
    declared = ((listener, node.listeners[listener.name]) for listener in list_declared(node))
    return [
        {
            "path": listener.certificate,
            "certificate": item["certificate"],
            "key": item.get("key") or item["certificate"],
            "name": listener.advertised.host,
        }
        for listener, item in declared
        if item.get("certificate") and (target_step(cluster) or node.step)
    ]
