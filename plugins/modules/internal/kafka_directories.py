#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Carry out a change of a node's directories."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_directories
short_description: Bring a Kafka node's directories in line with its server.properties
version_added: 0.2.0
description:
  - Deletes no message. An interrupted call is finished by the next one.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  stage:
    description:
      - V(stopped) is for the time before a start. It moves the metadata log, with its directory id, to C(metadata.log.dir).
      - V(started) is for the time after it. It drops the directories that the node no longer uses from the manifest, and deletes Kafka's
        own files in those that have no replica.
    type: str
    required: true
    choices: [stopped, started]
  emptied: {description: "With V(stopped), fail if one of these directories has a replica.", type: list, elements: path, default: []}
  unclean:
    description: With V(stopped), remove the mark of a clean shutdown, so that Kafka does not count on the broker's copies.
    type: bool
    default: false
  config: {description: The node's C(server.properties)., type: path, default: /etc/kafka/server.properties}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Move the metadata log to its new directory
  kraftops.kafka.kafka_directories:
    stage: stopped
"""

RETURN = r"""
moved_from: {description: Where the metadata log was; empty if it was not moved., returned: with O(stage=stopped), type: str}
forgotten: {description: The directories that have left the manifest., returned: with O(stage=started), type: list, elements: str}
"""

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._host.storage import CONFIG
from ...module_utils._steps.kafka_directories import forget_former, prepare_start
from ...module_utils._steps.step import finish_step


def main() -> None:
    """Run the module."""
    options = {
        "stage": {"type": "str", "required": True, "choices": ["stopped", "started"]},
        "emptied": {"type": "list", "elements": "path", "default": []},
        "unclean": {"type": "bool", "default": False},
        "config": {"type": "path", "default": CONFIG},
    }
    module = AnsibleModule(argument_spec=options, supports_check_mode=True)
    finish_step(module, prepare_start if module.params["stage"] == "stopped" else forget_former)


if __name__ == "__main__":
    main()
