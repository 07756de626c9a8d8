#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin role_check, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: role_check
short_description: Stop a role that a play of the user's own cannot run
version_added: 0.2.0
description:
  - The first task of a role. It checks nothing in the playbooks of this collection, and contacts no host.
  - A role for users fails on a host outside O(groups), if the inventory was not validated, and if the play sets a variable that others
    read from the inventory.
  - Any other role fails with the name of O(playbook), unless another role of this collection has called it.
options:
  groups: {description: The groups on whose hosts a role for users runs., type: list, elements: str, default: []}
  playbook: {description: The playbook to run in place of an internal role., type: str, default: ""}
  unless: {description: "A variable; if it has a value, an internal role runs in any play.", type: str, default: ""}
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Check the play
  kraftops.kafka.role_check:
    playbook: status
"""

RETURN = r""" # """
