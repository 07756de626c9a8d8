#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin show_text, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: show_text
short_description: Print lines as a block of text
version_added: 0.1.0
description:
  - Prints lines verbatim, once, in every result format of the default callback; M(ansible.builtin.debug) shows a list as JSON or YAML.
  - Wraps lines of more than 100 characters between words, with an indent.
  - Prints in check mode too, and never reports a change, because it does not touch the hosts.
  - With C(display_skipped_hosts=false), Ansible prints the name of a task only after its result, so the text appears above the task's name.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  lines: {description: "The lines, in order, or a text that is one line. An empty list prints nothing.", type: raw, required: true}
  title: {description: A heading above the lines., type: str, default: ""}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Status | Show
  kraftops.kafka.show_text:
    lines: "{{ (__kafka_model | kraftops.kafka.cluster_status(hostvars, ansible_play_hosts_all)).lines }}"
  run_once: true
"""

RETURN = r""" # """
