# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The canary's way to each cluster, which follows the listeners from plaintext to TLS and back."""

from __future__ import annotations

from .._base.canary import USER
from .._base.endpoint import Endpoint
from .._base.mechanisms import SCRAM
from .._canary.settings import Broker, Settings
from .._model.model import Cluster, Model
from .certificate_owners import EXPORTER_FOLDER
from .listener import CLIENT, CLIENT_TLS


def find_settings(model: Model) -> list[Settings]:
    """Return the settings for each cluster that has a canary."""
    return [_find_way(model, cluster) for cluster in model.clusters.values() if cluster.canary]


def _find_way(model: Model, cluster: Cluster) -> Settings:
    listener = CLIENT_TLS if cluster.secured else CLIENT
    brokers = [
        Broker(node.node_id, node.name, str(Endpoint(node.address, node.ports[listener])))
        for node in model.brokers_of(cluster.name)
    ]
    if not cluster.secured:
        return Settings(cluster.name, brokers)
    # The files of the lag exporter on the same host, which follow every renewal and every change of the authority.
    files = f"{EXPORTER_FOLDER}/{cluster.name}"
    if cluster.client_protocol == "SSL":
        return Settings(cluster.name, brokers, f"{files}-trust.pem", certificate=f"{files}.pem")
    mechanism = next((name for name in SCRAM if name in cluster.mechanisms), SCRAM[0])
    return Settings(cluster.name, brokers, f"{files}-trust.pem", user=USER, mechanism=mechanism)
