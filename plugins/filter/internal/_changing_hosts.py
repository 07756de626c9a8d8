# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the hosts of a run that changes or restarts running nodes."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _changing_hosts
short_description: Return the hosts if the plan changes or restarts running nodes
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Returns all hosts if the plan of the run contains a change or a restart, else none, so that Ansible skips the play as a whole.
positional: hostvars
options:
  _input: {description: The hosts that take part in the run., type: list, elements: str, required: true}
  hostvars: {description: "The variables of all hosts, with the plan.", type: dict, required: true}
"""

EXAMPLES = r"""
- name: Apply live changes
  hosts: "{{ groups['kafka_checked'] | kraftops.kafka.changing_hosts(hostvars) }}"
"""

RETURN = r"""
_value: {description: "The hosts, in their order.", type: list, elements: str}
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import find_decision, read_results


def changing_hosts(hosts: Any, hostvars: Any) -> list[str]:
    """Return the hosts; see DOCUMENTATION."""
    results = read_results(hostvars, hosts)
    turns = find_decision(results, "turns")
    changes = find_decision(results, "plan").get("changed") or turns.get("first") or turns.get("last")
    return list(results) if changes else []


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_changing_hosts": changing_hosts}
