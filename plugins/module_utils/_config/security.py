# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The properties of a secured node: certificates for each listener, logins of clients, and the authorizer.

Nodes and the collection's tools are super users by the subject of their certificate. No node has a password.
"""

from __future__ import annotations

from .._base.identity import ADMIN, NODE, NODE_FILE, TRUST_FILE, format_principal
from .._model.model import Cluster, Node
from .listeners import CLIENT_TLS, CONTROLLER_TLS, ENCRYPTED, INTERNAL, PLAINTEXT, find_named, find_protocols

# How long (ms) a client's login is valid. After a change of its password, a connected client is cut off after this time (KIP-368).
LOGIN_MS = 3_600_000
AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer"
ANONYMOUS = "ANONYMOUS"
SCRAM_LOGIN = "org.apache.kafka.common.security.scram.ScramLoginModule required;"


def find_super_users(cluster: Cluster) -> list[str]:
    """Return who may do everything: the subjects of the certificates of nodes and administrators, and those that the inventory adds."""
    requested = [format_principal(name, cluster.name) for name in (NODE, ADMIN)]
    return list(dict.fromkeys([*requested, *cluster.super_users]))


def security_properties(cluster: Cluster, node: Node) -> dict[str, str]:
    """Return the properties that secure a node; none for one without TLS.

    Each key has a listener's prefix, because Kafka reloads certificates only for a listener. The prefix also applies to connections that
    the node opens, so brokers need that of the controllers' listener too.
    """
    if node.step == PLAINTEXT:
        return {}
    super_users = find_super_users(cluster)
    if node.step != ENCRYPTED:
        # Who connects without TLS is anonymous, and may do everything as before, until those listeners close.
        super_users.append(ANONYMOUS)
    owned = {
        "allow.everyone.if.no.acl.found": "false",
        "authorizer.class.name": AUTHORIZER,
        "super.users": ";".join(f"User:{name}" for name in super_users),
    }
    named, protocols = find_named(node), find_protocols(cluster, node)
    for listener in (CONTROLLER_TLS, INTERNAL, CLIENT_TLS, *named) if node.is_broker else (CONTROLLER_TLS,):
        has_logins = protocols[listener] == "SASL_SSL"
        prefix = f"listener.name.{listener.lower()}."
        owned |= {
            f"{prefix}ssl.client.auth": "none" if has_logins else "required",
            f"{prefix}ssl.keystore.location": NODE_FILE,
            f"{prefix}ssl.keystore.type": "PEM",
            f"{prefix}ssl.truststore.location": TRUST_FILE,
            f"{prefix}ssl.truststore.type": "PEM",
        }
        if has_logins:
            owned |= {
                f"{prefix}connections.max.reauth.ms": str(LOGIN_MS),
                f"{prefix}sasl.enabled.mechanisms": "SCRAM-SHA-512",
                f"{prefix}scram-sha-512.sasl.jaas.config": SCRAM_LOGIN,
            }
    return owned
