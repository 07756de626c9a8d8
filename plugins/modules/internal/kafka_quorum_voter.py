#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Take a controller into the metadata quorum, or out of it."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_quorum_voter
short_description: Add a controller to the metadata quorum, or remove it
version_added: 0.1.0
description:
  - Waits until a new controller has caught up before it becomes a voter. No other node restarts.
  - Refuses to remove a voter if too few of the others keep up; Kafka itself would not.
  - Needs a dynamic quorum (C(kraft.version) 1), as all clusters have that this collection has created.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes, kraftops.kafka.connection.nodes]
options:
  node_id: {description: The controller's id., type: int, required: true}
  state: {description: Whether the controller must be a voter., type: str, choices: [present, absent], default: present}
  metadata_log_dir:
    description: The directory of its metadata log. Required for O(state=present), which must run on the controller itself.
    type: path
  listeners:
    description: C(name), C(host) and C(port) of each of its listeners for the quorum. Required for O(state=present).
    type: list
    elements: dict
  replace: {description: Take the place of the voter with the same id and another disk., type: bool, default: false}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Join | Make this controller a voter
  kraftops.kafka.kafka_quorum_voter:
    nodes: "{{ __kafka_cluster_nodes }}"
    node_id: 4
    metadata_log_dir: /var/lib/kafka/metadata
    listeners: [{name: CONTROLLER_TLS, host: controller-4, port: 9095}]
"""

RETURN = r"""
# Only the common values.
"""


from ...module_utils._admin.module import NODES, KafkaModule
from ...module_utils._admin.voters import find_active
from ...module_utils._guard.actions import RemoveVoters
from ...module_utils._guard.verdict import judge_action
from ...module_utils._host.storage import meta_properties
from ...module_utils._results.task import TaskResult
from ...module_utils._rolling.quorum_members import (
    DONE,
    Candidate,
    choose_step,
    count_voters,
    join_quorum,
    leave_quorum,
)

OPTIONS = {
    **NODES,
    "node_id": {"type": "int", "required": True},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "metadata_log_dir": {"type": "path"},
    "listeners": {"type": "list", "elements": "dict"},
    "replace": {"type": "bool", "default": False},
}


def change_membership(module: KafkaModule) -> TaskResult:
    """Add or remove the controller."""
    controllers, node_id = list(module.read_listeners("controller").values()), module.params["node_id"]
    if module.params["state"] == "absent":
        if module.check_mode:
            with find_active(controllers) as node:
                members = node.membership()
            is_voter = any(voter.node_id == node_id for voter in members.voters)
            refusals = judge_action(RemoveVoters(frozenset({node_id})), count_voters(members)) if is_voter else []
            return {"changed": is_voter, "msg": ". ".join(map(str, refusals))}
        return {"changed": leave_quorum(controllers, node_id)}
    meta = meta_properties(module.params["metadata_log_dir"])
    if meta is None:  # not formatted yet, in check mode
        return {"changed": True}
    listeners = {item["name"]: (str(item["host"]), int(item["port"])) for item in module.params["listeners"]}
    candidate = Candidate(node_id, meta["directory_id"], listeners, module.params["replace"])
    if module.check_mode:
        with find_active(controllers) as node:
            return {"changed": choose_step(node.membership(), candidate) != DONE}
    return {"changed": join_quorum(controllers, candidate)}


def main() -> None:
    """Run the module."""
    KafkaModule(OPTIONS, required_if=[("state", "present", ["metadata_log_dir", "listeners"])]).run_action(
        change_membership
    )


if __name__ == "__main__":
    main()
