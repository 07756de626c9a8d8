# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the components that a run sets up, by its tags."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _tagged_components
short_description: Select the components that a run sets up, by its tags
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - A run that is limited by C(--tags) or C(--skip-tags) compares and shows only what it would also change.
positional: run_tags, skip_tags
options:
  _input:
    description: An inventory group, for the components on its hosts. Or by name, the C(tags) and the C(steps) of each component.
    type: raw
    required: true
  run_tags: {description: The tags to run; C(all) and C(tagged) stand for every component., type: list, elements: str, required: true}
  skip_tags: {description: The tags to skip., type: list, elements: str, default: []}
"""

EXAMPLES = r"""
- name: Compare what this run sets up
  kraftops.kafka.component_info:
    roles: "{{ 'kafka' | kraftops.kafka.tagged_components(ansible_run_tags, ansible_skip_tags) }}"
"""

RETURN = r"""
_value: {description: "For a group, the roles in the order of a run. Otherwise the steps of the selected components, by name.", type: raw}
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.components import find_roles

EVERY = {"all", "tagged"}


def tagged_components(components: Any, run_tags: Any, skip_tags: Any = ()) -> list[str] | dict[str, Any]:
    """Select the components; see DOCUMENTATION. The steps of the others are not even templated."""
    wanted, skipped = set(run_tags), set(skip_tags)

    def is_selected(tags: Any) -> bool:
        return bool(wanted & EVERY or wanted.intersection(tags)) and not skipped.intersection([*tags, "tagged"])

    if isinstance(components, str):
        return [role for role, tags in find_roles(components).items() if is_selected(tags)]
    return {name: components[name]["steps"] for name in components if is_selected(components[name]["tags"])}


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_tagged_components": tagged_components}
