#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Remove the registrations of nodes that have left their cluster."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_registration
short_description: Remove the registrations of nodes that have left a Kafka cluster
version_added: 0.1.0
description:
  - A registration outlives its node. As long as an old one exists, no feature of a new release can be finalized.
  - Refuses to unregister a broker that runs or still has replicas; Kafka itself would not.
  - Kafka can unregister controllers only from metadata.version 33 (Kafka 4.4) on. Before that, RV(remaining) lists them.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes, kraftops.kafka.connection.nodes]
options:
  brokers: {description: Ids of the stopped brokers., type: list, elements: int, default: []}
  controllers: {description: Ids of the stopped controllers., type: list, elements: int, default: []}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Remove | Unregister the broker
  kraftops.kafka.kafka_registration:
    nodes: "{{ __kafka_cluster_nodes }}"
    brokers: [14]
"""

RETURN = r"""
remaining: {description: Ids of controllers that stay registered., returned: always, type: list, elements: int}
"""


from typing import TypedDict

from ...module_utils._admin.module import NODES, KafkaModule
from ...module_utils._admin.node import first_current
from ...module_utils._admin.registration import UNREGISTERS_CONTROLLERS, RegistrationNode
from ...module_utils._base.versions import METADATA
from ...module_utils._base.waiting import Wait
from ...module_utils._guard.actions import Known, Unregister
from ...module_utils._guard.known import read_known
from ...module_utils._guard.verdict import require_safe

IDS = {"type": "list", "elements": "int", "default": []}
# A broker that ends without a controlled shutdown is fenced after broker.session.timeout.ms (9 s).
FENCE_SECONDS = 20


class RegistrationResult(TypedDict):
    """The module's result."""

    changed: bool
    remaining: list[int]


def unregister_nodes(module: KafkaModule) -> RegistrationResult:
    """Remove the registrations."""
    brokers, controllers = module.params["brokers"], module.params["controllers"]
    endpoints = [endpoint for node_id, endpoint in module.read_listeners("broker").items() if node_id not in brokers]
    with first_current(RegistrationNode, endpoints) as node:
        can_forget = node.features().get(METADATA, 0) >= UNREGISTERS_CONTROLLERS
        remaining = [] if can_forget else controllers
        if module.check_mode:
            return {"changed": bool(brokers or controllers), "remaining": remaining}
        names = {item["node_id"]: item["name"] for item in module.params["nodes"]}
        require_safe(Unregister(frozenset(brokers)), wait_until_fenced(node, brokers, names))
        done = [node.unregister_broker(node_id) for node_id in brokers]
        done += [node.unregister_controller(node_id) for node_id in controllers if can_forget]
    return {"changed": any(done), "remaining": remaining}


def wait_until_fenced(node: RegistrationNode, brokers: list[int], names: dict[int, str]) -> Known:
    """Return what the cluster knows once it has noticed that the brokers are stopped, or should have."""
    Wait(FENCE_SECONDS, pause=1).poll(lambda: node.metadata().brokers.keys().isdisjoint(brokers))
    return read_known(node, names)


def main() -> None:
    """Run the module."""
    KafkaModule({**NODES, "brokers": IDS, "controllers": IDS}).run_action(unregister_nodes)


if __name__ == "__main__":
    main()
