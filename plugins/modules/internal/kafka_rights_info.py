#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find out whether the tools can work with the login of a node of a found cluster."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_rights_info
short_description: Find out whether the tools can work with the login of a node of a found cluster
version_added: 0.2.0
description:
  - Runs on the host of the node, and logs in as the node does, to the node itself and to a controller.
  - Reports a login that fails or lacks rights on the cluster, and dynamic values that would hide the listeners or stores in the file.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes, kraftops.kafka.connection.nodes]
options:
  node_id: {description: "The id of this host's node, one of O(nodes).", type: int, required: true}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Takeover | Try the node's login
  kraftops.kafka.kafka_rights_info:
    nodes: "{{ __kafka_cluster_nodes }}"
    node_id: 1
"""

RETURN = r"""
problems: {description: "Each problem with its host, property, reason and remedy.", returned: success, type: list, elements: str}
"""

from collections.abc import Iterator
from typing import Any

from ...module_utils._admin.found_login import read_logins
from ...module_utils._admin.login import LoginPort, try_login
from ...module_utils._admin.module import NODES, KafkaModule
from ...module_utils._admin.node import BROKERS, CONTROLLERS, AdminError
from ...module_utils._admin.rights import RightsNode
from ...module_utils._base.endpoint import AS_BROKER, AS_CONTROLLER, Endpoint
from ...module_utils._config.found import is_kept
from ...module_utils._config.links import MECHANISM_KEYS
from ...module_utils._config.synonyms import FROM_CLUSTER, FROM_NODE

KINDS = {AS_BROKER: BROKERS, AS_CONTROLLER: CONTROLLERS}


def check_node(endpoint: Endpoint, role: str, own_id: int | None) -> Iterator[str]:
    """Yield the problems with one listener; `own_id` is None if it belongs to another node. Raise AdminError if it does not answer."""
    with RightsNode(endpoint) as node:
        login = read_logins().get(role)
        if login and login.mechanism:
            port = LoginPort(endpoint, login.make_context() if login.trust else None, login.mechanism)
            if not try_login(port, login.user, login.password):
                yield f"{MECHANISM_KEYS[role]}: {endpoint} rejects the node's login as {login.user}. Correct the node's JAAS settings"
                return
        if missing := node.find_missing_rights(KINDS[role]):
            who = f"User:{login.user}" if login and login.user else "the user as which this node connects"
            yield (
                f"super.users: on the {role} {endpoint}, {who} may not {' or '.join(missing).replace('_', ' ')} the cluster, which the "
                "safety checks need. Add that user to super.users of all nodes, and restart them with their present service"
            )
        elif own_id is not None:
            dynamic = (
                key for key, entry in node.configs(str(own_id)).items() if entry["source"] in (FROM_NODE, FROM_CLUSTER)
            )
            for key in sorted(filter(is_kept, dynamic)):
                yield (
                    f"{key}: has a dynamic value, which would hide the one in the file. Write the value to the node's file, restart the "
                    "node with its present service, and then delete the dynamic value with kafka-configs"
                )


def find_problems(module: KafkaModule) -> dict[str, Any]:
    """Try the node's own listeners, and for a broker one controller."""
    node_id, problems = module.params["node_id"], []
    name = next(node["name"] for node in module.params["nodes"] if node["node_id"] == node_id)
    brokers, controllers = module.read_listeners(AS_BROKER), module.read_listeners(AS_CONTROLLER)
    targets = [(AS_BROKER, {node_id: brokers[node_id]})] if node_id in brokers else []
    targets.append((AS_CONTROLLER, {node_id: controllers[node_id]} if node_id in controllers else controllers))
    for role, candidates in targets:
        errors = []
        for other, endpoint in candidates.items():
            try:
                problems += list(check_node(endpoint, role, node_id if other == node_id else None))
                break
            except AdminError as problem:
                errors.append(str(problem))
        else:
            problems.append(
                f"listeners: {'; '.join(errors)}. Check that the node is healthy, and that its kafka_address is the right one"
            )
    return {"changed": False, "problems": [f"{name}: {problem}." for problem in dict.fromkeys(problems)]}


def main() -> None:
    """Run the module."""
    KafkaModule({**NODES, "node_id": {"type": "int", "required": True}}).run_action(find_problems)


if __name__ == "__main__":
    main()
