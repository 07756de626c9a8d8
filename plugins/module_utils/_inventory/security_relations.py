# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check that the security properties of a cluster's nodes take effect, and let the nodes and the collection's tools connect."""

from __future__ import annotations

from itertools import combinations
from typing import Optional

from .._base.identity import NODE_FILE
from .._base.mechanisms import OAUTH
from .._base.problems import Findings, list_hosts
from .._config import handshake
from .._config.handshake import CONTEXT, KEY_TYPES, OF_TLS_13, OF_TOOLS, SUITES, TLS_13, VERSIONS, End
from .._config.listener import Listener, find_setting, format_prefix
from .._config.listeners import build_listeners, list_listeners
from .._config.property_types import base_name, newest_definition, whole_number
from .._config.security import LIFETIME
from .._model.model import Cluster, Model, Node
from .security_properties import BACKOFF, MAX_BACKOFF, OF_OAUTH, warn_checks_off


def check_security(model: Model, cluster: Cluster, findings: Findings) -> None:
    """Report the conflicts in one cluster. A found cluster already runs with its values, so only the plan checks changes to them."""
    if cluster.is_found:
        return
    nodes, is_reachable = model.nodes_of(cluster.name), True
    for node in nodes:
        listeners = [listener for listener in list_listeners(cluster, node) if listener.has_tls]
        for listener in listeners:
            is_reachable &= _check_suites(cluster, node, listener, findings)
            if OAUTH in listener.mechanisms:
                _check_backoff(node, listener, findings)
        for key, value in node.properties.items():
            # Without TLS, Kafka's own settings for it have no effect.
            if listeners or not base_name(key).startswith("ssl."):
                warn_checks_off((node.name, key), key, value, findings)
        if node.is_broker:
            _warn_unused(node, listeners, findings)
    if is_reachable and any(handshake.select_limits(node.properties) for node in nodes):
        _check_links(model, cluster, findings)


def _check_suites(cluster: Cluster, node: Node, listener: Listener, findings: Findings) -> bool:
    """Return whether the tools can connect to a listener. They connect to all of them, if only to read the certificate."""
    suites = handshake.read_suites(node.properties, listener.name)
    key_types = handshake.list_key_types(cluster) if listener.certificate == NODE_FILE else KEY_TYPES
    own = format_prefix(listener.name) + SUITES
    key = own if own in node.properties else SUITES
    where, value = (node.name, key), node.properties.get(key)
    for_12 = " and ".join(f"TLS_ECDHE_{key_type}_WITH_AES_256_GCM_SHA384" for key_type in key_types)
    keys = "both key types that a supplied certificate may have" if key_types == KEY_TYPES else "the nodes' ECDSA keys"
    if not handshake.can_agree(suites, OF_TOOLS, key_types):
        lacking = (
            f"that fits {keys} and that the collection's tools offer" if suites else f"for a version in {VERSIONS}"
        )
        only_13 = find_setting(node.properties, VERSIONS, listener.name) == TLS_13
        fix = f"Add {'TLS_AES_256_GCM_SHA384' if only_13 else for_12}"
        findings.problem(where, value, f"has no suite {lacking}, so connections would fail", fix)
        return False
    older = suites - OF_TLS_13
    if older and key_types != KEY_TYPES and not handshake.can_agree(older, older, key_types):
        why = f"none of its suites for TLS 1.2 fits {keys}, so only clients with TLS 1.3 can connect"
        findings.warning("only_tls_1_3", where, value, why, f"Add {for_12}")
    return True


def _check_links(model: Model, cluster: Cluster, findings: Findings) -> None:
    hosts: dict[End, list[str]] = {}
    for node in model.nodes_of(cluster.name):
        for end in handshake.list_ends(node.properties | build_listeners(model, node.name), node.is_broker):
            hosts.setdefault(end, []).append(node.name)
    for first, second in combinations(hosts, 2):
        if handshake.is_mismatch(first, second, handshake.list_key_types(cluster)):
            client, server = (first, second) if first.is_client else (second, first)
            names: set[str] = set()
            for host in hosts[first] + hosts[second]:
                names.update(handshake.select_limits(model.nodes[host].properties))
            why = (
                f"{list_hosts(hosts[client])} could not connect to the listener {server.listener} of {list_hosts(hosts[server])}, "
                "because they share no TLS version and cipher suite"
            )
            fix = "Set the same values for all nodes, in kafka_properties"
            fix += f", and remove {CONTEXT}" if CONTEXT in map(base_name, names) else ""
            findings.problem((cluster.name, ", ".join(sorted(names))), None, why, fix)


def _check_backoff(node: Node, listener: Listener, findings: Findings) -> None:
    first, longest = (_read_number(node, listener, name) for name in (BACKOFF, MAX_BACKOFF))
    if first is not None and longest is not None and first > longest:
        why = f"greater than {MAX_BACKOFF} ({longest}), so brokers could not load new keys of the issuer"
        findings.problem((node.name, BACKOFF), first, why, f"Lower it, or raise {MAX_BACKOFF}")


def _read_number(node: Node, listener: Listener, name: str) -> Optional[int]:
    known = newest_definition(name)
    return whole_number(find_setting(node.properties, name, listener.name, OAUTH) or (known.default if known else None))


def _warn_unused(broker: Node, listeners: list[Listener], findings: Findings) -> None:
    logins = []
    for listener in listeners:
        logins += [(listener.name, mechanism) for mechanism in listener.mechanisms]
    for key in broker.properties:
        name = base_name(key)
        if name in handshake.KEYS and not listeners:
            why = "has no effect with kafka_security: plaintext"
            findings.warning("no_effect", (broker.name, key), None, why, "Remove it")
        elif name == LIFETIME or name.startswith(OF_OAUTH):
            used = [
                format_prefix(listener, mechanism)
                for listener, mechanism in logins
                if name == LIFETIME or mechanism == OAUTH
            ]
            if not any(prefix.startswith(key.removesuffix(name)) for prefix in used):
                why = "has no effect, because it applies to no listener with such logins"
                fix = "Remove it, or enable the mechanism on the listener"
                findings.warning("no_effect", (broker.name, key), None, why, fix)
