# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the brokers of batches that have not come far enough."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _unfinished_hosts
short_description: List the brokers that have begun their turn in a batch, but have not reached a state
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - A host that has become unreachable runs no C(rescue), so it is found only by the state in which it has stayed.
positional: hostvars, state
options:
  _input: {description: Names of hosts., type: list, elements: str, required: true}
  hostvars: {description: The variables of all hosts; C(__kafka_progress) of each is read., type: dict, required: true}
  state: {description: The state that they should have., type: str, choices: [ready, done], required: true}
"""

EXAMPLES = r"""
- name: Show the brokers whose turn has failed
  ansible.builtin.debug:
    msg: "{{ __kafka_turns.together | kraftops.kafka.unfinished_hosts(hostvars, 'done') }}"
"""

RETURN = r"""
_value:
  description: The hosts.
  type: list
  elements: str
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results


def unfinished_hosts(hosts: Any, hostvars: Any, state: str) -> list[str]:
    """Return the hosts; see DOCUMENTATION."""
    results = read_results(hostvars, hosts)
    return [host for host, result in results.items() if result.progress.get("state", state) != state]


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_unfinished_hosts": unfinished_hosts}
