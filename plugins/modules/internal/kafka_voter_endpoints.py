#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Record the endpoints of controllers in the quorum."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_voter_endpoints
short_description: Record the endpoints of controllers in the quorum
version_added: 0.1.0
description:
  - All nodes find the controllers by a record in the metadata log, with the listeners of each.
  - A controller updates its own record after a restart, but Kafka 3.9 and 4.0 may not do so for minutes.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes, kraftops.kafka.connection.nodes]
options:
  voters:
    description: The controllers with the listeners that they have now.
    type: list
    elements: dict
    required: true
    suboptions:
      node_id: {description: The controller's id., type: int, required: true}
      listeners:
        description: C(name), C(host) and C(port) of each listener.
        type: list
        elements: dict
        required: true
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Change | Publish the endpoints of the controllers
  kraftops.kafka.kafka_voter_endpoints:
    nodes: "{{ __kafka_cluster_nodes }}"
    voters: "{{ __kafka_preflight.security.voters.orders }}"
"""

RETURN = r"""
recorded: {description: The ids of the controllers whose record was incomplete., returned: always, type: list}
"""

from typing import Any

from ...module_utils._admin.module import NODES, KafkaModule
from ...module_utils._admin.node import CONTROLLERS
from ...module_utils._admin.voters import find_active

VOTERS = {
    "type": "list",
    "elements": "dict",
    "required": True,
    "options": {
        "node_id": {"type": "int", "required": True},
        "listeners": {"type": "list", "elements": "dict", "required": True},
    },
}


def record_endpoints(module: KafkaModule) -> dict[str, Any]:
    """Add the endpoints that the quorum's record lacks."""
    wanted = {
        voter["node_id"]: {item["name"]: (str(item["host"]), int(item["port"])) for item in voter["listeners"]}
        for voter in module.params["voters"]
    }
    with find_active(module.read_listeners("controller").values()) as node:
        quorum, cluster_id = node.quorum(), node.cluster(CONTROLLERS).cluster_id
        incomplete = [
            node_id
            for node_id, listeners in wanted.items()
            if not listeners.keys() <= quorum.listeners.get(node_id, {}).keys()
        ]
        for node_id in [] if module.check_mode else incomplete:
            node.record_listeners(cluster_id, quorum, node_id, wanted[node_id])
    return {"changed": bool(incomplete), "recorded": incomplete}


def main() -> None:
    """Run the module."""
    KafkaModule({**NODES, "voters": VOTERS}).run_action(record_endpoints)


if __name__ == "__main__":
    main()
