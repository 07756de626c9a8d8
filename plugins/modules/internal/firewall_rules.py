#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keep the collection's own rules in firewalld and ufw."""

from __future__ import annotations

DOCUMENTATION = r"""
module: firewall_rules
short_description: Open ports to some sources in a running firewalld or ufw
version_added: 0.2.0
description:
  - Makes the collection's own rules those of O(ports). They are rich rules with the priority 19092 in firewalld, both in force and
    permanent, and rules with the comment C(kraftops.kafka) in ufw. Other rules are left unchanged. They come first, except for rich
    rules with a higher priority number.
  - Does nothing where neither runs. Never starts a firewall, and never reloads firewalld.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes.diff]
options:
  ports:
    description: All ports that the collection has on this host.
    type: list
    elements: dict
    default: []
    suboptions:
      port: {description: The port., type: int, required: true}
      protocol: {description: Its protocol., type: str, choices: [tcp, udp], default: tcp}
      sources:
        description:
          - Names, addresses and networks that may reach it.
          - While this host cannot resolve one of the names, no rule for a single address is removed.
        type: list
        elements: str
        default: []
  users:
    description: The users of the collection's services. A port that is not in O(ports) keeps its rules while one of them listens on it.
    type: list
    elements: str
    default: []
  open: {description: Add the missing rules., type: bool, default: true}
  close: {description: Remove the rules that are not wanted., type: bool, default: true}
  needs_successors:
    description: Remove no rule of a port that lacks a wanted one, and warn instead. For runs that add no rule.
    type: bool
    default: false
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Open the port of the controller to its peers
  kraftops.kafka.firewall_rules:
    ports: [{port: 9095, sources: [controller-2, controller-3]}]
"""

RETURN = r"""
actions: {description: "What was opened and closed, for people.", returned: always, type: list, elements: str}
held: {description: "What is closed, or will be when no service listens on it.", returned: always, type: list, elements: str}
"""

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._steps.firewall_rules import ARGUMENTS, settle_rules
from ...module_utils._steps.step import finish_step


def main() -> None:
    """Run the module."""
    finish_step(AnsibleModule(argument_spec=ARGUMENTS, supports_check_mode=True), settle_rules)


if __name__ == "__main__":
    main()
