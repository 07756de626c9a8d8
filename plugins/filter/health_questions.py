# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Deprecated filter: the options of the module cluster_health."""

from __future__ import annotations

DOCUMENTATION = r"""
name: health_questions
short_description: (Deprecated) Compute the options of cluster_health
version_added: 0.1.0
author: The kraftops.kafka maintainers (@kraftops)
deprecated:
  removed_in: 2.0.0
  why: The module that takes its result is deprecated.
  alternative: Use P(kraftops.kafka.cluster_nodes#filter).
description:
  - Returns the nodes of one cluster as M(kraftops.kafka.cluster_health) takes them.
positional: cluster
options:
  _input: {description: The cluster model., type: dict, required: true}
  cluster: {description: The cluster's name., type: str, required: true}
  targets: {description: Names of the nodes to restart., type: list, elements: str, default: []}
  unavailable:
    description: Names of nodes that are down, unreachable or in maintenance.
    type: list
    elements: str
    default: []
"""

EXAMPLES = r"""
- name: Show the options for a restart of broker-2
  ansible.builtin.debug:
    msg: "{{ kafka_model | kraftops.kafka.health_questions('orders', targets=['broker-2']) }}"
"""

RETURN = r"""
_value:
  description: The options C(brokers), C(controllers), C(targets) and C(unavailable).
  type: dict
"""

from typing import Any

from ..module_utils._base.untag import untag_value
from ..module_utils._model.model import from_plain
from ..plugin_utils._deprecated_calls import warn_deprecated


def health_questions(model: Any, cluster: Any, targets: Any = (), unavailable: Any = ()) -> dict[str, Any]:
    """Return the options; see DOCUMENTATION."""
    warn_deprecated("kraftops.kafka.health_questions", "kraftops.kafka.cluster_nodes")
    parsed, name = from_plain(model), str(untag_value(cluster))
    nodes = {node.name: node for node in parsed.nodes_of(name)}
    asked, absent = ([nodes[host] for host in untag_value(hosts) if host in nodes] for hosts in (targets, unavailable))
    return {
        "brokers": [{"node_id": node.node_id, "address": node.broker} for node in parsed.brokers_of(name)],
        "controllers": [{"node_id": node.node_id, "address": node.controller} for node in parsed.controllers_of(name)],
        "targets": [{"node_id": node.node_id, "roles": list(node.roles)} for node in asked],
        "unavailable": [node.node_id for node in absent],
    }


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"health_questions": health_questions}
