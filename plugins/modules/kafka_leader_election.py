#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Return leadership of its preferred partitions to a broker."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_leader_election
short_description: Return leadership of its preferred partitions to a broker
version_added: 0.1.0
description:
  - After a restart, a broker leads no partitions until Kafka's automatic leader rebalance, which may take five minutes.
  - Elects this broker for every partition that has it as its first replica and in its ISR, but another broker as leader.
extends_documentation_fragment: [kraftops.kafka.audience.public, kraftops.kafka.attributes, kraftops.kafka.connection.address]
options:
  node_id: {description: The broker that gets its leaders back., type: int, required: true}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Give broker 11 its leaders back
  kraftops.kafka.kafka_leader_election:
    address: SSL://broker-1:9096
    node_id: 11
"""

RETURN = r"""
partitions: {description: How many partitions the broker leads again., returned: always, type: int}
failed_partitions:
  description: Partitions that kept their leader, with the reason.
  returned: always
  type: dict
"""


from ..module_utils._admin.module import ADDRESS, KafkaModule
from ..module_utils._admin.topics import BrokerNode
from ..module_utils._results.turns import LeaderElectionResult


def elect_leaders(module: KafkaModule) -> LeaderElectionResult:
    """Find the preferred partitions with another leader, and elect."""
    wanted = module.params["node_id"]
    with BrokerNode(module.read_address()) as node:
        partitions = [
            item
            for item in node.metadata().partitions
            if item.replicas and item.replicas[0] == wanted and item.leader != wanted and wanted in item.isr
        ]
        if module.check_mode or not partitions:
            return {"changed": bool(partitions), "partitions": len(partitions), "failed_partitions": {}}
        errors = {name: why for name, why in node.elect_preferred(partitions).items() if why}
    return {
        "changed": len(errors) < len(partitions),
        "partitions": len(partitions) - len(errors),
        "failed_partitions": errors,
    }


def main() -> None:
    """Run the module."""
    KafkaModule({**ADDRESS, "node_id": {"type": "int", "required": True}}).run_action(elect_leaders)


if __name__ == "__main__":
    main()
