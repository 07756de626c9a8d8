# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Lookup plugin: component_steps."""

from __future__ import annotations

DOCUMENTATION = r"""
name: component_steps
short_description: (Internal) The steps of components, for this host
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Reads the C(steps.yml) of each role, and contacts no host. A step that depends on C(register) sees no result.
options:
  _terms: {description: "Roles, without the name of the collection.", type: list, elements: str, required: true}
  stage: {description: "Only the steps of these stages. By default, all steps.", type: list, elements: str, default: []}
"""

EXAMPLES = r"""
- name: Show the files of mtail
  kraftops.kafka.show_text:
    lines: "{{ (lookup('kraftops.kafka.component_steps', 'mtail') | kraftops.kafka.installed_items).files }}"
"""

RETURN = r"""
_raw:
  description: One dict that has, by role, its C(steps).
  type: list
  elements: dict
"""

from typing import Any

from ansible.plugins.lookup import LookupBase

from ..plugin_utils._role_steps import RoleSteps


class LookupModule(LookupBase):
    """The lookup, as Ansible looks for it."""

    # Otherwise, from ansible-core 2.19 on, `undefined.key | default(...)` fails inside a lookup, although it works in the run.
    accept_lazy_markers = True

    def run(self, terms: list[Any], variables: Any = None, **options: Any) -> list[dict[str, Any]]:
        """Return the steps."""
        self.set_options(direct=options)
        stages = self.get_option("stage")
        roles = {str(role): RoleSteps(str(role), self._loader, self._templar, variables or {}) for role in terms}
        return [{role: {"steps": [step.as_question() for step in steps.read(stages)]} for role, steps in roles.items()}]
