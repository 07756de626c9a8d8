#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Write the JMX exporter rules and verify that the running agent loaded them."""

from __future__ import annotations

DOCUMENTATION = r"""
module: jmx_rules
short_description: Write the JMX exporter rules and verify that the running agent loaded them
version_added: 0.1.0
description:
  - Checks the rules before writing them, because an invalid file makes the agent stop the JVM at its next start.
  - Writes the file atomically, owned by root and readable by everyone. The agent reloads it at the next scrape, without a restart.
  - If an agent that was started with this file answers, the module scrapes it until it reports the reload. If the reload fails or
    does not happen, the module restores the old file and fails.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes.diff]
options:
  path: {description: The rules file., type: path, required: true}
  content: {description: The text of the file., type: str, required: true}
  rules:
    description: The same text, parsed, so that the host needs no YAML library.
    type: dict
    required: true
  agent_url: {description: The metrics address of the agent on this host., type: str, required: true}
  timeout: {description: Seconds that the agent may take to load the rules., type: int, default: 30}
  mode: {description: Permissions of the file., type: str, default: "0644"}
  owner: {description: Owner of the file., type: str, default: root}
  group: {description: Group of the file., type: str, default: root}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Configure | Write the JMX rules
  vars:
    __text: "{{ lookup('ansible.builtin.template', 'kafka.yml.j2') }}"
  kraftops.kafka.jmx_rules:
    path: /etc/kafka/jmx_exporter.yml
    content: "{{ __text }}"
    rules: "{{ __text | from_yaml }}"
    agent_url: http://127.0.0.1:9404/metrics
"""

RETURN = r"""
proof:
  description: The evidence that the agent uses the rules.
  returned: always
  type: str
  sample: the agent reloaded the rules
"""

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._steps.jmx_rules import ARGUMENTS, write_rules
from ...module_utils._steps.step import finish_step


def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec=ARGUMENTS, supports_check_mode=True)
    finish_step(module, write_rules)


if __name__ == "__main__":
    main()
