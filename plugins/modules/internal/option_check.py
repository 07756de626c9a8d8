#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin option_check, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: option_check
short_description: Check the options of a playbook that only reads
version_added: 0.2.0
description:
  - Fails with all problems at once, before any host is contacted.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  model: {description: The cluster model., type: dict, required: true}
  files: {description: "Files on the control node that must be writable, by variable. Empty ones are skipped.", type: dict, default: {}}
  lost_hosts: {description: "Nodes to take away; a list, or text with commas.", type: raw, default: []}
  lost_racks: {description: "Racks to take away, in the same form.", type: raw, default: []}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Check the options of a playbook that only reads
  kraftops.kafka.option_check:
    model: "{{ __kafka_model }}"
    files: {kafka_doctor_file: /tmp/doctor.json}
"""

RETURN = r""" # """
