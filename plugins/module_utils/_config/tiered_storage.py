# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The properties that tiered storage needs besides the declared ones.

Kafka keeps the metadata of remote segments in a topic, and uses it through an ordinary client. It gives that client no certificate, and
an address that the broker's certificate may not cover.
"""

from __future__ import annotations

import re
from collections.abc import Mapping

from .._base.endpoint import Endpoint
from .._base.identity import NODE_FILE, TRUST_FILE
from .._model.model import Model, Node
from .listener import INTERNAL
from .listeners import USED_BY_BROKERS

ENABLED = "remote.log.storage.system.enable"
STORAGE_CLASS, STORAGE_PATH = "remote.log.storage.manager.class.name", "remote.log.storage.manager.class.path"
METADATA_CLASS, METADATA_PATH = "remote.log.metadata.manager.class.name", "remote.log.metadata.manager.class.path"
LISTENER = "remote.log.metadata.manager.listener.name"
STORAGE_PREFIX, METADATA_PREFIX = "remote.log.storage.manager.impl.prefix", "remote.log.metadata.manager.impl.prefix"
PREFIXES = {STORAGE_PREFIX: "rsm.config.", METADATA_PREFIX: "rlmm.config."}
CLIENT = "remote.log.metadata.common.client."
# Kafka's default for the topic __remote_log_metadata, whatever the cluster's is.
METADATA_REPLICAS = 3
_CONNECTS = re.compile(
    r"remote\.log\.metadata\.(common\.client|producer|consumer|admin)\.(ssl|sasl|security|bootstrap)\."
)


def is_enabled(node: Node) -> bool:
    """Return whether the inventory enables tiered storage on a node."""
    return has_switch(node.properties)


def has_switch(properties: Mapping[str, str]) -> bool:
    """Return whether these properties enable tiered storage."""
    return properties.get(ENABLED, "").strip().lower() == "true"


def find_prefix(properties: Mapping[str, str], key: str) -> str:
    """Return the prefix of the properties that Kafka passes to the storage plug-in, or to the metadata manager."""
    return properties.get(key) or PREFIXES[key]


def has_metadata_topic(properties: Mapping[str, str]) -> bool:
    """Return whether the metadata manager is Kafka's own."""
    name = properties.get(METADATA_CLASS)
    return not name or name.endswith(".TopicBasedRemoteLogMetadataManager")


def needs_connection(properties: Mapping[str, str]) -> bool:
    """Return whether there is a client for the metadata topic, and the inventory does not say how it connects."""
    prefix = find_prefix(properties, METADATA_PREFIX)
    own = (key.removeprefix(prefix) for key in properties if key.startswith(prefix))
    return has_metadata_topic(properties) and not any(map(_CONNECTS.match, own))


def tiered_properties(model: Model, node: Node) -> dict[str, str]:
    """Return the properties to add to a node's declared ones, which take precedence."""
    if not node.is_broker:
        # A controller rejects tiered topics unless it has the switch too.
        return {ENABLED: "true"} if any(map(is_enabled, model.brokers_of(node.cluster))) else {}
    if not is_enabled(node):
        return {}
    cluster, prefix = model.clusters[node.cluster], find_prefix(node.properties, METADATA_PREFIX)
    path = ":".join(f"{plugin['folder']}/*" for plugin in node.plugins if plugin["tiered_storage"])
    found = {STORAGE_PATH: path} if path else {}
    if has_metadata_topic(node.properties) and len(cluster.brokers) < METADATA_REPLICAS:
        found[f"{prefix}remote.log.metadata.topic.replication.factor"] = str(cluster.replication_factor)
    if needs_connection(node.properties) and not cluster.is_found:
        found |= {f"{prefix}{CLIENT}{key}": value for key, value in _connect(node).items()}
    return found


def _connect(node: Node) -> dict[str, str]:
    """Return the settings of a client that connects as the broker itself does, also on the way between plaintext and TLS."""
    listener = USED_BY_BROKERS[node.step]
    address = {"bootstrap.servers": str(Endpoint(node.address, node.ports[listener]))}
    if listener != INTERNAL:
        # Kafka itself does the same if the inventory names the listener.
        return (
            {}
            if node.properties.get(LISTENER, INTERNAL).upper() != INTERNAL
            else {**address, "security.protocol": "PLAINTEXT"}
        )
    return {
        **address,
        "security.protocol": "SSL",
        "ssl.keystore.location": NODE_FILE,
        "ssl.keystore.type": "PEM",
        "ssl.truststore.location": TRUST_FILE,
        "ssl.truststore.type": "PEM",
    }
