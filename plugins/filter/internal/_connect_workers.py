# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the workers of Kafka Connect."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _connect_workers
short_description: Return the hosts on which the collection runs Kafka Connect
version_added: 0.3.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Returns the hosts of the group C(kafka_connect), without those that another tool manages.
positional: hostvars
options:
  _input: {description: The groups of the inventory., type: dict, required: true}
  hostvars: {description: The variables of all hosts., type: dict, required: true}
"""

EXAMPLES = r"""
- name: Set up the workers
  hosts: "{{ groups | kraftops.kafka.connect_workers(hostvars) }}"
"""

RETURN = r"""
_value: {description: The workers., type: list, elements: str}
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.components import select_workers


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_connect_workers": select_workers}
