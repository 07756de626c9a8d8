#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin component, which carries out the steps of a role."""

from __future__ import annotations

DOCUMENTATION = r"""
module: component
short_description: Set a component up by the steps of its role
version_added: 0.2.0
description:
  - Carries out the role's C(steps.yml) in order, and stops at the first step that fails.
  - M(kraftops.kafka.component_info) compares a host with the same steps.
  - Hands missing packages, users and groups to Ansible's own modules, and leaves existing ones unchanged.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes.diff]
options:
  role: {description: "The role, or several in order, without the name of the collection.", type: list, elements: str, required: true}
  stage: {description: Only the steps of these stages., type: list, elements: str, default: []}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Set up mtail
  kraftops.kafka.component:
    role: mtail
"""

RETURN = r"""
changed_steps:
  description: The names of the steps that changed something.
  returned: always
  type: list
  elements: str
written:
  description: The files with changed text, as M(kraftops.kafka.config_files) returns them.
  returned: success
  type: list
  elements: dict
registered:
  description: What the steps with C(register) have found, by that name.
  returned: success
  type: dict
"""
