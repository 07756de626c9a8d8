# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""How each Kafka property can be changed: live for the whole cluster, live for one node, or with a restart.

property_table.py lists what Kafka accepts as a dynamic value (`DynamicBrokerConfig` of each minor version's jars). Kafka accepts
more than it applies, so these are excluded:

- keys of listeners (`listeners`, `ssl.*`, `sasl.*`, `principal.builder.class` …) without a prefix are accepted and stored,
  but an existing listener keeps its own; the ten of `DYNAMIC_SECURITY_CONFIGS` are rejected without a prefix;
- `config.providers` (4.2) resolves references only in dynamic values; those in the file are resolved at start;
- a dedicated controller applies only those of `DynamicBrokerConfig.addReconfigurables(ControllerServer)` and of the socket
  server, and reads two more from the metadata log. `num.network.threads` is among them: measured on 3.9.2 and 4.3.1.

Everything else needs a restart.
"""

from __future__ import annotations

import re
from functools import cache
from typing import Optional

from .._base.versions import minor_of
from .property_types import CLUSTER_WIDE, PER_BROKER, definitions_of, find_definition
from .property_types import NODE as TABLE_NODE

CLUSTER, NODE = "cluster", "node"
LISTENER_KEY = re.compile(r"listener\.name\.[^.]*\.(.*)")

# Accepted for the whole cluster but not applied to a running process.
NOT_APPLIED = frozenset(("config.providers",))
# The only property that names classes and can be changed live.
REPORTERS = "metric.reporters"
# Accepted per node and applied by a running process.
APPLIED_PER_NODE = frozenset(("cordoned.log.dirs",))

# Not managed: reassignments and log moves set them temporarily (KIP-73, KIP-113).
THROTTLES = frozenset(
    (
        "leader.replication.throttled.rate",
        "follower.replication.throttled.rate",
        "replica.alter.log.dirs.io.max.bytes.per.second",
    )
)

# What a dedicated controller applies live: its request handlers (ControllerDynamicThreadPool), its socket server
# (SocketServer, DataPlaneAcceptor), its metric reporters, and what the active one reads from the metadata log to
# elect leaders (ConfigurationControlManager.getTopicConfig).
ON_CONTROLLERS = frozenset(
    (
        "num.io.threads",
        "num.network.threads",
        "max.connections",
        "max.connections.per.ip",
        "max.connections.per.ip.overrides",
        "max.connection.creation.rate",
        "metric.reporters",
        "min.insync.replicas",
        "unclean.leader.election.enable",
    )
)
# Before 4.3, Kafka rejects a controller's own dynamic properties: its id is not that of a registered broker (KAFKA-18928).
NODE_SCOPE_ON_CONTROLLERS = (4, 3)

# Prefixed with `listener.name.<name>.`: SslConfigs.RECONFIGURABLE_CONFIGS, SocketServer.LISTENER_RECONFIGURABLE_CONFIGS,
# DataPlaneAcceptor.ListenerReconfigurableConfigs. Everything else of an existing listener needs a restart.
_LISTENER_SECURITY = """
ssl.key.password ssl.keystore.certificate.chain ssl.keystore.key ssl.keystore.location ssl.keystore.password
ssl.keystore.type ssl.truststore.certificates ssl.truststore.location ssl.truststore.password ssl.truststore.type
"""
LISTENER_LIVE = frozenset(
    (*_LISTENER_SECURITY.split(), "max.connections", "max.connection.creation.rate", "num.network.threads")
)

# DynamicThreadPool, DataPlaneAcceptor, LogCleaner and DynamicRemoteLogConfig reject less than half and more than double the current size.
THREAD_POOLS = frozenset(
    (
        "background.threads",
        "log.cleaner.threads",
        "num.io.threads",
        "num.network.threads",
        "num.recovery.threads.per.data.dir",
        "num.replica.fetchers",
        "remote.log.manager.copier.thread.pool.size",
        "remote.log.manager.expiration.thread.pool.size",
        "remote.log.manager.follower.thread.pool.size",
        "remote.log.reader.threads",
    )
)

# A change makes the controller forget which replicas are eligible leaders (KIP-966). While that feature is on, the
# cluster-wide value cannot be removed, and a node's own is rejected.
CLEARS_ELR = frozenset(("min.insync.replicas",))


@cache
def cluster_wide(version: str) -> frozenset[str]:
    """Return the keys that a broker of this version applies live and that may be set for the whole cluster."""
    return (
        frozenset(name for name in definitions_of(TABLE_NODE) if _change(name, version) == CLUSTER_WIDE) - NOT_APPLIED
    )


def find_scope(key: str, version: str) -> Optional[str]:
    """Return the widest scope at which a broker of this version applies a key live, or None if it needs a restart."""
    if key in cluster_wide(version):
        return CLUSTER
    if key in APPLIED_PER_NODE and _change(key, version) == PER_BROKER:
        return NODE
    match = LISTENER_KEY.fullmatch(key)
    return NODE if match and match.group(1) in LISTENER_LIVE else None


def _change(name: str, version: str) -> str:
    found = find_definition(name, version)
    return found.change if found else ""


def controllers_use(key: str) -> bool:
    """Return whether a dedicated controller applies a dynamic value of a key."""
    return key in ON_CONTROLLERS or LISTENER_KEY.fullmatch(key) is not None


def ignored_by(key: str, role: str, version: str) -> bool:
    """Return whether a dedicated controller ignores a key, so that it has no effect in its file."""
    if role != "controller" or controllers_use(key):
        return False
    return find_scope(key, version) is not None


def node_scope_works(role: str, version: str) -> bool:
    """Return whether a node can have its own dynamic properties."""
    return role != "controller" or minor_of(version) >= NODE_SCOPE_ON_CONTROLLERS


def is_thread_pool(key: str) -> bool:
    """Return whether a key is the size of a thread pool, including that of a single listener."""
    match = LISTENER_KEY.fullmatch(key)
    return (match.group(1) if match else key) in THREAD_POOLS


def beyond_one_step(old: int, new: int) -> bool:
    """Return whether Kafka would refuse to resize a thread pool from old to new while it runs."""
    return new < old // 2 or new > old * 2
