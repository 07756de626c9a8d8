# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the nodes that have reported their status, and those that are asked about their cluster."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _status_hosts
short_description: List the nodes that have reported their status, and choose one of each cluster
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - The first broker that has answered is asked about its cluster, or else the first controller.
positional: hostvars
options:
  _input: {description: Names of nodes., type: list, elements: str, required: true}
  hostvars: {description: The variables of all hosts., type: dict, required: true}
"""

EXAMPLES = r"""
- name: Show the nodes that are asked about their cluster
  ansible.builtin.debug:
    msg: "{{ (groups['kafka'] | kraftops.kafka.status_hosts(hostvars)).readers }}"
"""

RETURN = r"""
_value:
  description: The nodes that have C(answered), and the C(readers) among them.
  type: dict
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results


def status_hosts(hosts: Any, hostvars: Any) -> dict[str, list[str]]:
    """Return the hosts; see DOCUMENTATION."""
    results = read_results(hostvars, hosts)
    answered = [host for host, result in results.items() if "status" in result.status]
    clusters = results[answered[0]].read_part("model", "clusters").values() if answered else ()
    able = (
        [host for host in (*cluster["brokers"], *cluster["controllers"]) if host in answered] for cluster in clusters
    )
    return {"answered": answered, "readers": [found[0] for found in able if found]}


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_status_hosts": status_hosts}
