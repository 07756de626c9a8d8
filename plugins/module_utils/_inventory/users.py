# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check declared users and ACLs before any host is contacted."""

from __future__ import annotations

from collections.abc import Container, Mapping
from typing import Any

from .._access.declared import ABSENT, find_problems, is_subject
from .._base.problems import Findings
from .._config.listeners import find_client_ports, target_step
from .._model.model import Cluster, Model, Node
from .reader import HostReader

VARIABLES = USERS, ACLS, QUOTAS = "kafka_users", "kafka_acls", "kafka_quotas"


def check_users(
    model: Model, readers: Mapping[str, HostReader], refused: Container[tuple[str, str]], findings: Findings
) -> None:
    """Check the users of each node; values in `refused` are already reported."""
    for host, node in model.nodes.items():
        reader = readers[host]
        given = {name: reader.given(name) for name in VARIABLES if reader.has(name) and (host, name) not in refused}
        if any(given.values()) and not target_step(model.clusters[node.cluster]):
            why = "has no effect with kafka_security: plaintext, where everybody may do everything"
            findings.problem(
                (host, next(filter(given.get, given))), None, why, "Set kafka_security: tls+scram, or remove it"
            )
            continue
        if node.is_broker:
            _check_listeners(model.clusters[node.cluster], node, given.get(USERS) or {}, findings)
        for problem in find_problems(given.get(USERS) or {}, given.get(ACLS) or [], given.get(QUOTAS) or []):
            why, _point, fix = problem.partition(". ")
            variable = next((name for name in VARIABLES if why.startswith(name)), USERS)
            findings.problem((host, variable), None, why, fix)


def _check_listeners(cluster: Cluster, broker: Node, users: Mapping[str, Any], findings: Findings) -> None:
    """Check that a broker has a listener on which each kind of user can log in."""
    present = [
        str(name) for name, item in users.items() if not isinstance(item, Mapping) or item.get("state") != ABSENT
    ]
    for protocol, what, by_subject in (("SSL", "certificates", True), ("SASL_SSL", "passwords", False)):
        names = [name for name in present if is_subject(name) == by_subject]
        if names and not find_client_ports(cluster, broker, protocol):
            fix = f"Add one: kafka_listeners: {{partners: {{port: 9097, protocol: {protocol}}}}}"
            findings.problem((broker.name, USERS), None, f"{names[0]}: no listener accepts {what} of clients", fix)
