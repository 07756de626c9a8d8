# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the nodes of a cluster with their listeners."""

from __future__ import annotations

DOCUMENTATION = r"""
name: cluster_nodes
short_description: List the nodes of a cluster with their listeners
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.public]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Returns the value for the option C(nodes) of M(kraftops.kafka.kafka_cluster_info) and M(kraftops.kafka.kafka_restart_gate).
positional: cluster
options:
  _input: {description: The fact C(kafka_model)., type: dict, required: true}
  cluster: {description: The cluster's name., type: str, required: true}
  unavailable:
    description: Names of nodes that are down, unreachable or in maintenance.
    type: list
    elements: str
    default: []
"""

EXAMPLES = r"""
# The playbook kraftops.kafka.validate sets kafka_model.
- name: Read the cluster, but ask broker-3 last
  kraftops.kafka.kafka_cluster_info:
    nodes: "{{ kafka_model | kraftops.kafka.cluster_nodes('orders', unavailable=['broker-3']) }}"
"""

RETURN = r"""
_value:
  description: Each node's C(name), C(node_id), C(available), and its listeners C(broker) and C(controller). A missing listener is empty.
  type: list
  elements: dict
"""

from typing import Any

from ..module_utils._base.untag import untag_value
from ..module_utils._model.model import from_plain
from ..module_utils._results.preflight import GuardedNode


def cluster_nodes(model: Any, cluster: Any, unavailable: Any = ()) -> list[GuardedNode]:
    """Return the nodes; see DOCUMENTATION."""
    absent = set(untag_value(unavailable))
    return [
        {
            "name": node.name,
            "node_id": node.node_id,
            "broker": node.broker,
            "controller": node.controller,
            "available": node.name not in absent,
        }
        for node in from_plain(model).nodes_of(str(untag_value(cluster)))
    ]


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"cluster_nodes": cluster_nodes}
