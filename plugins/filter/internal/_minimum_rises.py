# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: whether a run raises the min.insync.replicas of a cluster."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _minimum_rises
short_description: Find out whether a run raises min.insync.replicas
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Compares the inventory with what P(kraftops.kafka.kafka_plan#role) has read from the nodes.
  - Only a higher value needs a look at the topics.
positional: hostvars, cluster
options:
  _input: {description: The cluster model., type: dict, required: true}
  hostvars: {description: The variables of all hosts., type: dict, required: true}
  cluster: {description: The name of the cluster., type: str, required: true}
"""

EXAMPLES = r"""
- name: Read the topics that a higher minimum would affect
  kraftops.kafka.kafka_replication_info:
    bootstrap: [broker-1:9092]
    replicas: 2
  when: __kafka_model | kraftops.kafka.minimum_rises(hostvars, 'orders')
"""

RETURN = r"""
_value:
  description: Whether the inventory's value is higher than the one that the cluster has.
  type: bool
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.spare_replicas import find_lower_minimum


def minimum_rises(model: Any, hostvars: Any, cluster: Any) -> bool:
    """Return whether the value rises; see DOCUMENTATION."""
    found = from_plain(model).clusters[str(cluster)]
    return find_lower_minimum(found, read_results(hostvars, found.nodes)) is not None


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_minimum_rises": minimum_rises}
