#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Fail if nodes could lose data by starting empty, or by stopping for good."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_data_guard
short_description: Check that Kafka nodes can start empty, or stop for good, without losing data
version_added: 0.1.0
description:
  - Asks the other nodes about partitions and quorum, and fails with the partitions at risk and the way out. Changes nothing.
  - Also fails if no node answers. Waits up to 30 seconds for an election, and until Kafka has noticed that a broker is stopped.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes, kraftops.kafka.connection.nodes]
options:
  action: {description: "Whether the nodes start with empty disks, or stop for good.", type: str, choices: [format, stop], required: true}
  brokers: {description: Ids of the brokers., type: list, elements: int, default: []}
  controllers: {description: Ids of the controllers., type: list, elements: int, default: []}
  cluster_id: {description: The cluster to which their disks belong. The nodes that answer must belong to it too., type: str, default: ""}
  kept: {description: "For V(format), by the id of a broker the partitions that its other disks still have.", type: dict, default: {}}
  confirmed:
    description: For V(format), hosts and topics whose messages are given up if no running broker has a copy.
    type: list
    elements: str
    default: []
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Check that broker 14 has no replicas
  kraftops.kafka.kafka_data_guard:
    nodes:
      - {name: broker-1, node_id: 11, broker: "SSL://broker-1:9096"}
      - {name: broker-4, node_id: 14, broker: "SSL://broker-4:9096"}
    action: stop
    brokers: [14]
"""

RETURN = r"""
refusals: {description: Why the action could lose data; empty if it is safe., returned: always, type: list, elements: str}
next_steps: {description: "The way out of each, for M(kraftops.kafka.refuse).", returned: failure, type: list, elements: dict}
"""

from dataclasses import asdict

from ...module_utils._admin.module import NODES, KafkaModule
from ...module_utils._results.starts import GuardResult
from ...module_utils._rolling.ask_guard import ask_guard

IDS = {"type": "list", "elements": "int", "default": []}
OPTIONS = {
    **NODES,
    "action": {"type": "str", "choices": ["format", "stop"], "required": True},
    "brokers": IDS,
    "controllers": IDS,
    "cluster_id": {"type": "str", "default": ""},
    "kept": {"type": "dict", "default": {}},
    "confirmed": {"type": "list", "elements": "str", "default": []},
}


def check_action(module: KafkaModule) -> GuardResult:
    """Ask the guard."""
    for role in ("broker", "controller"):
        module.read_listeners(role)  # names the option if an address is invalid
    refusals = ask_guard(module.params)
    if refusals:
        texts, steps = [str(refusal) for refusal in refusals], [asdict(refusal.step) for refusal in refusals]
        module.fail_json(msg=f"{'. '.join(texts)}.", refusals=texts, next_steps=steps)
    return {"changed": False, "refusals": []}


def main() -> None:
    """Run the module."""
    KafkaModule(OPTIONS).run_action(check_action)


if __name__ == "__main__":
    main()
