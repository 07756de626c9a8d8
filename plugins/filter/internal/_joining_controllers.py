# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the controllers that are not in the quorum yet."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _joining_controllers
short_description: Return the controllers that still have to join the quorum
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Compares the inventory with the voters of each running cluster, as M(kraftops.kafka.kafka_cluster_info) has reported them.
  - The controllers of a new cluster are voters from the start.
positional: hostvars
options:
  _input: {description: The hosts that take part in the run., type: list, elements: str, required: true}
  hostvars: {description: "The variables of all hosts, with the cluster model.", type: dict, required: true}
"""

EXAMPLES = r"""
- name: Join the quorum
  hosts: "{{ groups['kafka_checked'] | kraftops.kafka.joining_controllers(hostvars) }}"
"""

RETURN = r"""
_value: {description: "The hosts, in their order.", type: list, elements: str}
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import find_decision, read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.membership import find_joining


def joining_controllers(hosts: Any, hostvars: Any) -> list[str]:
    """Return the hosts; see DOCUMENTATION."""
    results = read_results(hostvars, untag_value(hosts))
    model = find_decision(results, "model")
    return find_joining(from_plain(model), results) if model else []


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_joining_controllers": joining_controllers}
