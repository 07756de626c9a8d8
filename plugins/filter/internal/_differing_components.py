# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the components that must be set up on a host."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _differing_components
short_description: Find the components of a host that differ from their desired state
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - A component that was not compared counts as differing, so that nothing is left out.
positional: compared
options:
  _input: {description: Names of components., type: list, elements: str, required: true}
  compared: {description: What M(kraftops.kafka.component_info) has reported of the host., type: dict, required: true}
"""

EXAMPLES = r"""
- name: Set up what differs
  kraftops.kafka.component:
    role: "{{ ['node_exporter', 'mtail'] | kraftops.kafka.differing_components(compared) }}"
"""

RETURN = r"""
_value: {description: "The components, in their order.", type: list, elements: str}
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._results.components import ComponentInfoResult


def differing_components(names: Any, compared: ComponentInfoResult) -> list[str]:
    """Return those that differ; see DOCUMENTATION."""
    components = compared.get("components", {})
    return [name for name in names if name not in components or components[name]["changed"]]


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_differing_components": differing_components}
