# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: what differs on hosts outside the plan of a cluster."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _component_lines
short_description: Show how the components of hosts differ from their desired state
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Reads what M(kraftops.kafka.component_info) has reported of each host. Hosts with the same differences share a line.
positional: hostvars
options:
  _input: {description: The hosts., type: list, elements: str, required: true}
  hostvars: {description: The variables of all hosts., type: dict, required: true}
  model: {description: "The cluster model. With it, the lines also say what memory and disk space Prometheus needs.", type: dict}
  workers: {description: Describe the hosts as workers of Kafka Connect., type: bool, default: false}
"""

EXAMPLES = r"""
- name: Show what differs on the monitoring hosts
  kraftops.kafka.show_text:
    lines: "{{ groups['monitoring'] | kraftops.kafka.component_lines(hostvars) }}"
"""

RETURN = r"""
_value: {description: Lines for people; empty if nothing differs., type: list, elements: str}
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.components import (
    compare_components,
    describe_worker,
    format_components,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.prometheus_size import describe_needs
from ansible_collections.kraftops.kafka.plugins.module_utils._steps.prometheus_usage import Usage


def component_lines(hosts: Any, hostvars: Any, model: Any = None, workers: Any = False) -> list[str]:
    """Return a line for each difference; see DOCUMENTATION."""
    results = read_results(hostvars, hosts)
    if workers:
        return [line for host, result in results.items() for line in describe_worker(host, result)]
    lines = format_components({host: compare_components(result) for host, result in results.items()})
    for host, result in results.items():
        usage = result.compared.get("components", {}).get("prometheus", {}).get("usage")
        if usage and model:
            lines += describe_needs(from_plain(model), host, Usage(**usage))
    return lines


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_component_lines": component_lines}
