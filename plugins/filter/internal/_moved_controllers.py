# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the controllers that other nodes look for at an old address."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _moved_controllers
short_description: Return the controllers with another address than the quorum has recorded
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Compares the inventory with the voters of each running cluster, as M(kraftops.kafka.kafka_cluster_info) has reported them.
  - Leaves out those that still have to restart with the new address.
positional: hostvars
options:
  _input: {description: The hosts that take part in the run., type: list, elements: str, required: true}
  hostvars: {description: "The variables of all hosts, with the cluster model.", type: dict, required: true}
"""

EXAMPLES = r"""
- name: Record the new addresses of controllers
  hosts: "{{ groups['kafka_checked'] | kraftops.kafka.moved_controllers(hostvars) }}"
"""

RETURN = r"""
_value: {description: "The hosts, in their order.", type: list, elements: str}
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import find_decision, read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.controller_addresses import find_arrived


def moved_controllers(hosts: Any, hostvars: Any) -> list[str]:
    """Return the hosts; see DOCUMENTATION."""
    results = read_results(hostvars, untag_value(hosts))
    plain = find_decision(results, "model")
    model = from_plain(plain) if plain else None
    return [host for name in model.clusters for host in find_arrived(model, name, results)] if model else []


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_moved_controllers": moved_controllers}
