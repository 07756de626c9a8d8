# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: what the components of a host have installed."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _installed_items
short_description: List the units, files and programs of the components of a host
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Reads the same steps with which the components are set up and compared. So nothing is forgotten, and nothing else is listed.
positional: kept
options:
  _input: {description: "By name, the C(steps) of each component.", type: dict, required: true}
  kept: {description: The names of components to leave out., type: list, elements: str, default: []}
"""

EXAMPLES = r"""
- name: Show what would be removed
  kraftops.kafka.show_text:
    lines: "{{ (lookup('kraftops.kafka.component_steps', 'mtail') | kraftops.kafka.installed_items).files }}"
"""

RETURN = r"""
_value: {description: "C(units), C(files), and C(programs), the folders of programs.", type: dict}
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.uninstall import find_installed


def installed_items(components: Any, kept: Any = ()) -> dict[str, list[str]]:
    """List them; see DOCUMENTATION."""
    names = [name for name in components if name not in untag_value(kept)]
    return find_installed({name: {"steps": untag_value(components[name]["steps"], templated=False)} for name in names})


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_installed_items": installed_items}
