# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: what it takes to remove nodes from a cluster."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _removal_plan
short_description: Plan the removal of nodes from a cluster
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Checks whether the brokers that stay can hold all replicas, and whether the controllers that stay keep a majority.
  - Contacts no host; reads the results of M(kraftops.kafka.kafka_cluster_info).
positional: hostvars, hosts, nodes
options:
  _input: {description: The cluster model., type: dict, required: true}
  hostvars: {description: The variables of all hosts., type: dict, required: true}
  hosts: {description: The hosts that take part in the run., type: list, elements: str, required: true}
  nodes:
    description: Inventory names of the nodes; ids for those that are in no inventory. A list, or text with commas.
    type: raw
    required: true
"""

EXAMPLES = r"""
- name: Remove | Show the plan
  kraftops.kafka.show_text:
    lines: "{{ (__kafka_model | kraftops.kafka.removal_plan(hostvars, ansible_play_hosts, 'broker-4')).lines }}"
"""

RETURN = r"""
_value:
  description:
    - The C(cluster), C(lines) that explain each step, and C(problems), with which nothing may be changed.
    - C(next_steps), the ways out of the problems, for M(kraftops.kafka.refuse).
    - C(brokers), C(voters) and C(controllers) are the ids of those that leave, C(drain) those with replicas, C(hosts) the names of those
      that the run stops, and C(through) a host that stays.
    - C(cordon) and C(uncordon) are operations for M(kraftops.kafka.kafka_configs), between which the brokers get no new replicas;
      empty before Kafka 4.3.
    - C(undone) names the hosts that cannot be stopped, because they are down.
    - C(after) says what to do afterwards, and C(later) what to know if Kafka cannot forget the controllers yet.
  type: dict
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.confirmations import split_items
from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.removal import RemovalPlan, plan_removal


def removal_plan(model: Any, hostvars: Any, hosts: Any, nodes: Any) -> RemovalPlan:
    """Return the plan; see DOCUMENTATION."""
    wanted = list(dict.fromkeys(split_items(untag_value(nodes))))
    return plan_removal(from_plain(model), read_results(hostvars, hosts), wanted).as_dict()


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_removal_plan": removal_plan}
