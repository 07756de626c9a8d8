#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Set the SELinux types of directories."""

from __future__ import annotations

DOCUMENTATION = r"""
module: file_contexts
short_description: Give directories the SELinux types that a confined service needs
version_added: 0.2.0
description:
  - Adds a local rule for each directory and all that is in it with C(semanage), and applies it with C(restorecon).
  - A local rule for the same directory is left unchanged, unless it has the type in O(former_types).
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes.diff]
options:
  types: {description: The type of each directory., type: dict, required: true}
  former_types:
    description: For some directories, the type that an earlier version of the collection has set. A rule with that type is changed.
    type: dict
    default: {}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Let rsyslog read Kafka's logs
  kraftops.kafka.file_contexts:
    types: {/srv/kafka/logs: var_log_t}
"""

RETURN = r"""
actions: {description: "What was done, for people.", returned: always, type: list, elements: str}
"""

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._steps.file_contexts import ARGUMENTS, set_contexts
from ...module_utils._steps.step import finish_step


def main() -> None:
    """Run the module."""
    finish_step(AnsibleModule(argument_spec=ARGUMENTS, supports_check_mode=True), set_contexts)


if __name__ == "__main__":
    main()
