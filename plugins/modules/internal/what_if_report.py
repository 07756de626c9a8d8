#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin what_if_report, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: what_if_report
short_description: Show what the loss of hosts or racks would do
version_added: 0.2.0
description:
  - Answers from what M(kraftops.kafka.kafka_state_info) has read in this run. Without a question, tries every rack and host.
  - Fails if a cluster has no current metadata.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  model: {description: The cluster model., type: dict, required: true}
  lost_hosts: {description: "Nodes to take away; a list, or text with commas.", type: raw, default: []}
  lost_racks: {description: "Racks to take away, in the same form.", type: raw, default: []}
  path: {description: A file for the answers as JSON; empty for none., type: str, default: ""}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Show what the loss of hosts or racks would do
  kraftops.kafka.what_if_report:
    model: "{{ __kafka_model }}"
    lost_racks: [a]
"""

RETURN = r""" # """
