#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Write a node's manifest, format its directories, and record its first start."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_storage
short_description: Record and format the storage of a Kafka node
version_added: 0.1.0
description:
  - Carries out the decision of P(kraftops.kafka.preflight#filter) for this node, one stage per call.
  - The stages are barriers for the first start. Every node records the cluster's identity before any node is formatted, and every
    controller is formatted before any is started.
  - Creates a missing directory before formatting it, and makes Kafka's user its owner (a new disk belongs to root).
  - Never formats a directory that contains a C(meta.properties). Before it formats one that replaces another, it asks the other nodes, as
    M(kraftops.kafka.kafka_data_guard) does.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes.diff]
options:
  stage:
    description:
      - V(recorded) writes the manifest as decided.
      - V(formatted) formats every directory, and records that in the manifest.
      - V(started) records in the manifest that the first start has begun.
      - V(removed) records in the manifest that the node has left its cluster. Later runs skip it.
      - V(erased) deletes what Kafka has created in the directories of a stopped node, and then the manifest. Skips directories that
        belong to another node.
    type: str
    required: true
    choices: [recorded, formatted, started, removed, erased]
  decision:
    description: This node's entry in the C(nodes) of the preflight's result.
    type: dict
    required: true
  java:
    description: The Java executable for C(kafka-storage). Required for O(stage=formatted).
    type: path
  class_path:
    description: Kafka's class path. Required for O(stage=formatted).
    type: str
  config:
    description: The node's C(server.properties). Required for O(stage=formatted).
    type: path
  user: {description: "The user that Kafka runs as, who owns the formatted directories.", type: str, default: kafka}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Storage | Write the manifest
  kraftops.kafka.kafka_storage:
    stage: recorded
    decision: "{{ __kafka_decision }}"
"""

RETURN = r"""
manifest:
  description: The manifest after the stage.
  returned: always
  type: dict
formatted:
  description: The directories that this call formatted.
  returned: always
  type: list
  elements: str
erased:
  description: The directories whose content this call deleted.
  returned: with O(stage=erased)
  type: list
  elements: str
kept:
  description: What stays in the directories, because it is not from this node.
  returned: with O(stage=erased)
  type: list
  elements: str
"""

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._steps.kafka_storage import ARGUMENTS, reach_stage
from ...module_utils._steps.step import finish_step


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec=ARGUMENTS,
        required_if=[("stage", "formatted", ["java", "class_path", "config"])],
        supports_check_mode=True,
    )
    finish_step(module, reach_stage)


if __name__ == "__main__":
    main()
