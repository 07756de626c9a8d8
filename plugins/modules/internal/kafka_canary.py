#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Give the canary its topic, user and permissions in a cluster, or remove them."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_canary
short_description: Manage the topic, the user and the permissions of the canary
version_added: 0.2.0
description:
  - Keeps a partition of the topic C(__kraftops_canary) for each broker that serves, with that broker as its preferred leader.
  - Lets the canary write and read this topic, and commit for the group of the same name.
extends_documentation_fragment:
  [kraftops.kafka.audience.internal, kraftops.kafka.attributes.diff, kraftops.kafka.connection.bootstrap]
options:
  state:
    description: V(absent) deletes the topic, revokes the permissions, and locks the user out.
    type: str
    choices: [present, absent]
    default: present
  replication_factor: {description: Partitions with fewer replicas get more; none loses one., type: int, required: true}
  principal: {description: The canary's user or the subject of its certificate; empty in a cluster without TLS., type: str, default: ""}
  password: {description: "The user's password; if empty, it is left unchanged.", type: str, default: ""}
  clients: {description: "Where to try the password, as C(host:port).", type: list, elements: str, default: []}
  logins:
    description:
      - Listeners of the host that runs the module, one for each SCRAM mechanism that O(clients) do not cover. Passwords are set for
        these mechanisms too, and are tried on these listeners.
      - The certificate of such a listener is not verified, so use only addresses of that host.
    type: list
    elements: dict
    default: []
    suboptions:
      mechanism: {description: The mechanism., type: str, required: true, choices: [SCRAM-SHA-512, SCRAM-SHA-256]}
      address: {description: "The listener, as C(host:port).", type: str, required: true}
      tls: {description: Whether the listener uses TLS., type: bool, default: true}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Prepare a cluster without TLS for the canary
  kraftops.kafka.kafka_canary:
    bootstrap: [broker-1:9092]
    replication_factor: 3
"""

RETURN = r"""
lines:
  description: The changes, and the partitions that still have too few replicas.
  returned: success
  type: list
  elements: str
  sample: ["let broker 14 lead __kraftops_canary-3"]
"""

from dataclasses import replace
from typing import Any

from ...module_utils._access.apply import LOGINS, apply_access, find_login_ports, read_access
from ...module_utils._access.declared import ABSENT, PRESENT, Access, User, parse_access
from ...module_utils._access.plan import plan_access
from ...module_utils._admin.access import AccessNode
from ...module_utils._admin.module import BOOTSTRAP, KafkaModule
from ...module_utils._admin.moves import MovesNode
from ...module_utils._admin.node import first_current
from ...module_utils._base.canary import GROUP, TOPIC, USER
from ...module_utils._canary.topic import delete_topic, keep_topic


class CanaryNode(MovesNode, AccessNode):
    """One connection for the topic and for the user."""


def keep_access(module: KafkaModule, node: CanaryNode) -> list[str]:
    """Grant or revoke the canary's permissions, and return the changes. Other permissions of its principal stay."""
    principal, password, state = (module.params[name] for name in ("principal", "password", "state"))
    acls = parse_access({principal: {"produce": [TOPIC], "consume": {"topics": [TOPIC], "groups": [GROUP]}}}, []).acls
    users = (User(USER, password, state),) if principal == USER and (password or state == ABSENT) else ()
    declared = Access(users, acls if state == PRESENT else frozenset())
    ports = find_login_ports(module, node.endpoint)
    seen = read_access(node, declared, ports)
    plan = plan_access(declared, seen)
    if state == ABSENT:
        plan = replace(plan, revoke=tuple(sorted(acls & seen.acls)))
    if not module.check_mode:
        apply_access(node, plan, ports)
    return plan.lines


def keep_canary(module: KafkaModule) -> dict[str, Any]:
    """Bring the cluster to the requested state, and return the module's result."""
    with first_current(CanaryNode, module.read_bootstrap()) as node:
        lines = keep_access(module, node) if module.params["principal"] else []
        if module.params["state"] == PRESENT:
            changes, notes = keep_topic(node, module.params["replication_factor"], module.check_mode)
        else:
            changes, notes = delete_topic(node, module.check_mode), []
    lines += changes
    return {
        "changed": bool(lines),
        "lines": lines + notes,
        "diff": {"before": "", "after": "".join(f"{line}\n" for line in lines)},
    }


def main() -> None:
    """Run the module."""
    options = {
        **BOOTSTRAP,
        **LOGINS,
        "state": {"type": "str", "choices": [PRESENT, ABSENT], "default": PRESENT},
        "replication_factor": {"type": "int", "required": True},
        "principal": {"type": "str", "default": ""},
        "password": {"type": "str", "default": "", "no_log": True},
        "clients": {"type": "list", "elements": "str", "default": []},
    }
    KafkaModule(options).run_action(keep_canary)


if __name__ == "__main__":
    main()
