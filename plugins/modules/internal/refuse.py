#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin refuse, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: refuse
short_description: Fail, and print the commands that lead out
version_added: 0.2.0
description:
  - Prints each next step. If it is a playbook, prints its whole command on one line, with the inventories of this run and its options for
    vaults, logins and files of variables.
  - Variables that were typed after C(-e) may be secrets, so only their names are printed. Confirmations are the exception, and so
    are the options of one run, such as C(kafka_roll_max_nodes).
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  msg: {description: Why the run ends., type: str, default: ""}
  next_steps:
    description:
      - Each has a C(text) that names the work by hand or a condition, and optionally a C(playbook) with C(variables), a C(limit)
        and C(tags).
      - The playbook C(again) is this run, with its confirmations, options, limit and tags. With C(instead), another playbook keeps
        these too.
      - The limit C(all) drops the limit of this run, and the tags C(all) drop its tags.
    type: list
    elements: dict
    default: []
  fail: {description: Set to V(false) in a run that only shows something or has done its part., type: bool, default: true}
  again: {description: "The playbook that C(again) stands for, if that is not the one of this run.", type: str, default: ""}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Stop, because a disk is empty
  kraftops.kafka.refuse:
    msg: broker-3 has an empty disk. Nothing was changed.
    next_steps:
      - {text: If the disk was replaced, playbook: replace, variables: {kafka_replace: broker-3}}
"""

RETURN = r"""
last_lines: {description: The steps as text., returned: if P(kraftops.kafka.short#callback) prints them at the end of the run, type: str}
"""
