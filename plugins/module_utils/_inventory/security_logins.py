# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check that the mechanisms of the listeners fit the rest of the inventory, and refer to the passwords that PLAIN needs in a file."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from .._access.declared import list_passwords
from .._base.mechanisms import OAUTH, PLAIN, SCRAM_512
from .._base.problems import Findings
from .._base.secrets import Reference, digest_secret
from .._config import jaas
from .._config.listener import CLIENT_TLS, format_prefix
from .._config.listeners import list_declared, list_for_clients, target_step
from .._config.security import find_oauth, format_plain_logins
from .._model.model import Cluster, Model, Node
from .security_listeners import OAUTH_EXAMPLE
from .security_relations import check_security
from .variable_reader import HostReader

MECHANISMS, SETTINGS, LISTENERS, USERS = "kafka_sasl_mechanisms", "kafka_oauth", "kafka_listeners", "kafka_users"
# Why the mechanisms of the main listener cannot apply, by the value of kafka_security, and what to do.
WITHOUT_SASL = {
    "plaintext": (
        "logins need TLS, or passwords and tokens would cross the network unencrypted",
        "Set kafka_security: tls+scram",
    ),
    "tls": (
        "clients of the main listener log in with certificates",
        f"Add a listener with these mechanisms to {LISTENERS}",
    ),
    "found": ("a found cluster keeps its own listeners", "Change sasl.enabled.mechanisms in its properties"),
}


def check_logins(model: Model, readers: Mapping[str, HostReader], findings: Findings) -> None:
    """Report mechanisms and security properties that cannot work as declared."""
    for cluster in model.clusters.values():
        if cluster.security in WITHOUT_SASL and cluster.mechanisms != [SCRAM_512]:
            why, fix = WITHOUT_SASL[cluster.security]
            why = f"cannot be used with kafka_security: {cluster.security}, because {why}"
            findings.problem((cluster.name, MECHANISMS), cluster.mechanisms, why, f"{fix}, or remove the variable")
        brokers = model.brokers_of(cluster.name)
        for broker in brokers if not cluster.is_found else ():
            _check_broker(cluster, broker, readers[broker.name], findings)
        _check_agreement(brokers, findings)
        check_security(model, cluster, findings)


def _check_broker(cluster: Cluster, broker: Node, reader: HostReader, findings: Findings) -> None:
    listeners = list_for_clients(cluster, broker)
    for listener in listeners:
        is_main = listener.name == CLIENT_TLS
        where = broker.name, MECHANISMS if is_main else f"{LISTENERS}[{listener.name.lower()}]"
        has_settings = find_oauth(cluster, broker, listener.name) or SETTINGS in reader.refused
        if OAUTH in listener.mechanisms and not has_settings:
            why = f"{OAUTH} needs the issuer, the audience and the keys of the tokens"
            findings.problem(where, None, why, f"Set {SETTINGS}: {OAUTH_EXAMPLE}")
        if OAUTH not in listener.mechanisms and broker.listeners.get(listener.name, {}).get("oauth"):
            findings.problem(where, None, f"has oauth, but not the mechanism {OAUTH}", "Add it to mechanisms")
        if PLAIN in listener.mechanisms and not is_main and not target_step(cluster):
            why, fix = WITHOUT_SASL["plaintext"]
            findings.problem(where, None, f"cannot use {PLAIN} with kafka_security: plaintext, because {why}", fix)
    if cluster.oauth and not any(OAUTH in listener.mechanisms for listener in listeners):
        why = f"has no effect, because no listener has the mechanism {OAUTH}"
        fix = f"Add it to {MECHANISMS}, or to an entry of {LISTENERS}"
        findings.warning("no_effect", (broker.name, SETTINGS), None, why, fix)


def _check_agreement(brokers: list[Node], findings: Findings) -> None:
    """Report a listener that accepts other logins on some brokers, because a client connects to all brokers in the same way."""
    first: dict[str, tuple[str, set[str]]] = {}
    for broker in brokers:
        for listener in list_declared(broker):
            host, mechanisms = first.setdefault(listener.name, (broker.name, set(listener.mechanisms)))
            if mechanisms != set(listener.mechanisms):
                why = f"accepts other logins than on {host}, so a client could use only some of the brokers"
                where = broker.name, f"{LISTENERS}[{listener.name.lower()}]"
                findings.problem(where, None, why, "Give it the same protocol and mechanisms on all brokers")


def with_plain_logins(model: Model, readers: Mapping[str, HostReader]) -> Model:
    """Return the model with a reference to the passwords in kafka_users for each listener with the mechanism PLAIN."""
    nodes = dict(model.nodes)
    for host, node in model.nodes.items():
        cluster = model.clusters[node.cluster]
        names = [item.name for item in list_for_clients(cluster, node) if PLAIN in item.mechanisms]
        if names and not cluster.is_found:
            keys = (format_prefix(name, PLAIN) + jaas.PROPERTY for name in names)
            value = format_plain_logins(list_passwords(readers[host].given(USERS)))
            references = {key: Reference(USERS, key, host, digest_secret(key, value)).as_text() for key in keys}
            nodes[host] = replace(node, plain_logins=references)
    return replace(model, nodes=nodes)
