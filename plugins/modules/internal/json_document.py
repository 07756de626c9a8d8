#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin json_document, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: json_document
short_description: Write data as JSON on the control node
version_added: 0.1.0
description:
  - Writes a machine-readable document, such as a plan or a report, with sorted keys. Replaces the file atomically.
  - Writes in check mode too, and never reports a change, because it does not touch the hosts.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  path: {description: The file on the control node; its folder must exist., type: path, required: true}
  content: {description: The data., type: dict, required: true}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Plan file | Write the plan as JSON
  kraftops.kafka.json_document:
    path: /tmp/plan.json
    content: {format: 1}
"""

RETURN = r""" # """
