# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check that mapping rules do not change the names under which nodes, tools and declared clients have their permissions."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from .._base.mapping_rules import RULES, map_subject
from .._base.problems import Findings
from .._base.subjects import is_subject
from .._config.listener import CLIENT_TLS, CONTROLLER_TLS, INTERNAL
from .._config.listeners import list_for_clients
from .._config.security import find_super_users
from .._model.model import Cluster, Node

FOR_CLIENTS = f"Set the rules only for a client listener, as in listener.name.{CLIENT_TLS.lower()}.{RULES}"


def check_own_names(cluster: Cluster, node: Node, findings: Findings) -> None:
    """Report rules that a node cannot load, or that would take permissions away from nodes, tools or the lag exporter."""
    own = {_find_key(node, listener) for listener in ((INTERNAL,) if node.is_broker else ()) + (CONTROLLER_TLS,)}
    for key, rules in node.properties.items():
        if key.endswith(RULES):
            try:
                map_subject(rules, "")
                why, fix = next(_find_losses(cluster, node, rules), "") if key in own else "", FOR_CLIENTS
            except ValueError as problem:
                # Java may accept rules that cannot be checked here, and the names of clients do not affect the nodes.
                is_harmless = key not in own and "cannot be checked" in str(problem)
                why, fix = "" if is_harmless else str(problem), f"Use RULE:pattern/name/ or DEFAULT. {FOR_CLIENTS}"
            if why:
                findings.problem((node.name, key), rules, why, fix)


def _find_losses(cluster: Cluster, node: Node, rules: str) -> Iterator[str]:
    super_users = find_super_users(cluster)
    wanted = dict.fromkeys(filter(is_subject, super_users), super_users)
    if node.is_broker and is_subject(cluster.monitor_principal):
        wanted.setdefault(cluster.monitor_principal, [cluster.monitor_principal, *super_users])
    for subject, names in wanted.items():
        name = map_subject(rules, subject)
        if name not in names:
            what = "refuse the login of" if name is None else f"give the name {name} to"
            yield f"Kafka would {what} {subject}, which would lose its rights"


def find_renamed(cluster: Cluster, broker: Node, subjects: Sequence[str]) -> dict[str, str]:
    """Return the subjects that every client listener maps to another name, each with that name."""
    keys = [_find_key(broker, item.name) for item in list_for_clients(cluster, broker) if item.protocol == "SSL"]
    if not keys or not all(key in broker.properties for key in keys):
        return {}
    try:
        names = {subject: [map_subject(broker.properties[key], subject) for key in keys] for subject in subjects}
    except ValueError:
        return {}
    return {subject: found[0] or "nothing" for subject, found in names.items() if subject not in found}


def _find_key(node: Node, listener: str) -> str:
    prefixed = f"listener.name.{listener.lower()}.{RULES}"
    return prefixed if prefixed in node.properties else RULES
