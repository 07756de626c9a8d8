# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the hosts on which a component must be set up."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _differing_hosts
short_description: Find the hosts on which a component differs from its desired state
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Reads what M(kraftops.kafka.component_info) has reported of each host, and for Kafka itself also the plan, which knows whether the node
    is running and healthy.
positional: hostvars, components
options:
  _input: {description: The hosts., type: list, elements: str, required: true}
  hostvars: {description: The variables of all hosts., type: dict, required: true}
  components: {description: "Names of components; one that differs is enough. Without names, any component.", type: str}
"""

EXAMPLES = r"""
- name: Prepare the hosts
  hosts: "{{ groups['kafka'] | kraftops.kafka.differing_hosts(hostvars, 'host') }}"
"""

RETURN = r"""
_value: {description: "The hosts, in their order.", type: list, elements: str}
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import (
    HostResults,
    find_decision,
    read_results,
)


def differing_hosts(hosts: Any, hostvars: Any, *components: str) -> list[str]:
    """Return the hosts on which any of the components differs; see DOCUMENTATION."""
    results = read_results(hostvars, hosts)
    plans = find_decision(results, "plan").get("clusters", {}).values()
    planned = {host: lines for plan in plans for host, lines in plan["components"].items()}
    return [
        host
        for host, result in results.items()
        if any(
            name in planned.get(host, {}) or _differs(result, name)
            for name in components or result.compared.get("components", ())
        )
    ]


def _differs(results: HostResults, component: str) -> bool:
    """Return whether a component differs; true for a host that was not compared, so that nothing is left out."""
    return results.read_part("compared", "components", component, "changed") is not False


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_differing_hosts": differing_hosts}
