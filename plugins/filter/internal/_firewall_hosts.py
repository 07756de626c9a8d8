# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the hosts whose firewall needs work."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _firewall_hosts
short_description: Find the hosts whose firewall rules differ from the inventory
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Reads what M(kraftops.kafka.component_info) has reported. Leaves out hosts whose firewall was not compared.
positional: hostvars, detail
options:
  _input: {description: The hosts., type: list, elements: str, required: true}
  hostvars: {description: The variables of all hosts., type: dict, required: true}
  detail: {description: "V(changed) for any difference, V(held) for rules to remove.", type: str, choices: [changed, held], required: true}
"""

EXAMPLES = r"""
- name: Close ports
  hosts: "{{ groups['kafka'] | kraftops.kafka.firewall_hosts(hostvars, 'held') }}"
"""

RETURN = r"""
_value: {description: "The hosts, in their order.", type: list, elements: str}
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._firewall.openings import ROLE
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results


def firewall_hosts(hosts: Any, hostvars: Any, detail: str) -> list[str]:
    """Return the hosts; see DOCUMENTATION."""
    path = ("components", ROLE, "steps", "firewall_rules", str(detail))
    return [host for host, results in read_results(hostvars, hosts).items() if results.read_part("compared", *path)]


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_firewall_hosts": firewall_hosts}
