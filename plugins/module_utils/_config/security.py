# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The properties of a secured node: certificates for each listener, logins of clients, and the authorizer.

Nodes and the collection's tools are super users by the subject of their certificate. No node has a password.
"""

from __future__ import annotations

from collections.abc import Mapping

from .._base.identity import ADMIN, NODE, NODE_FILE, TRUST_FILE, format_principal
from .._base.mechanisms import LOGIN_MODULES, OAUTH, PLAIN
from .._model.model import Cluster, Node
from .._model.settings import OAuthSettings
from . import jaas, oauth
from .found import add_provider
from .listener import CONTROLLER_TLS, Listener, find_setting, format_prefix
from .listeners import ENCRYPTED, PLAINTEXT, list_listeners

# How long (ms) a login is valid by default. After a change of its password, a connected client is cut off after this time (KIP-368).
LIFETIME, LOGIN_MS = "connections.max.reauth.ms", 3_600_000
AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer"
ANONYMOUS = "ANONYMOUS"


def find_super_users(cluster: Cluster) -> list[str]:
    """Return who may do everything: the subjects of the certificates of nodes and administrators, and those that the inventory adds."""
    requested = [] if cluster.is_found else [format_principal(name, cluster.name) for name in (NODE, ADMIN)]
    return list(dict.fromkeys([*requested, *cluster.super_users]))


def security_properties(cluster: Cluster, node: Node) -> dict[str, str]:
    """Return the properties that secure a node; none for one without TLS.

    Each key has a listener's prefix, because Kafka reloads certificates only for a listener. The prefix also applies to connections that
    the node opens, so brokers need that of the controllers' listener too.
    """
    if cluster.is_found:
        return add_provider(node.properties) | oauth.add_validators(node.found_properties, cluster.version)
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
    secured = [listener for listener in list_listeners(cluster, node) if listener.has_tls]
    owned |= _secure_listener(CONTROLLER_TLS, NODE_FILE, has_logins=False)
    for listener in secured:
        owned |= _secure_listener(listener.name, listener.certificate, listener.has_logins)
        owned |= _allow_logins(cluster, node, listener) if listener.has_logins else {}
    return owned


def _secure_listener(name: str, certificate: str, has_logins: bool) -> dict[str, str]:
    own = {
        "ssl.client.auth": "none" if has_logins else "required",
        "ssl.keystore.location": certificate,
        "ssl.keystore.type": "PEM",
        "ssl.truststore.location": TRUST_FILE,
        "ssl.truststore.type": "PEM",
    }
    return {format_prefix(name) + key: value for key, value in own.items()}


def _allow_logins(cluster: Cluster, node: Node, listener: Listener) -> dict[str, str]:
    prefix = format_prefix(listener.name)
    owned = {f"{prefix}sasl.enabled.mechanisms": ",".join(listener.mechanisms)}
    if find_setting(node.properties, LIFETIME, listener.name) is None:
        owned[prefix + LIFETIME] = str(LOGIN_MS)
    for mechanism in listener.mechanisms:
        key = format_prefix(listener.name, mechanism) + jaas.PROPERTY
        owned[key] = node.plain_logins.get(key) or jaas.format_entry(LOGIN_MODULES[mechanism], {})
    if OAUTH in listener.mechanisms and (settings := find_oauth(cluster, node, listener.name)):
        owned |= oauth.build_properties(listener.name, settings, cluster.version)
    return owned


def find_oauth(cluster: Cluster, node: Node, listener: str) -> OAuthSettings:
    """Return the settings of OAUTHBEARER for a listener: its own, or those of the cluster."""
    return node.listeners.get(listener, {}).get("oauth") or cluster.oauth


def format_plain_logins(passwords: Mapping[str, str]) -> str:
    """Return the JAAS property with which a listener accepts these users with the mechanism PLAIN."""
    return jaas.format_entry(LOGIN_MODULES[PLAIN], {f"user_{name}": passwords[name] for name in sorted(passwords)})
