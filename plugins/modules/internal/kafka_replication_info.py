#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Report the topics that have few replicas, and their min.insync.replicas."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_replication_info
short_description: Report the topics that a higher min.insync.replicas would affect
version_added: 0.2.0
description:
  - Lists the topics that have a partition with at most O(replicas) replicas. Changes nothing.
  - A partition that is being moved counts with its replicas before or after the move, whichever are fewer.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes, kraftops.kafka.connection.bootstrap]
options:
  replicas: {description: Partitions with more replicas are left out., type: int, required: true}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Read the topics that could not spare a replica with a minimum of 2
  kraftops.kafka.kafka_replication_info:
    bootstrap: [broker-1:9092]
    replicas: 2
"""

RETURN = r"""
topics:
  description: By topic, the most C(replicas) of these partitions, its effective C(min_isr), and whether that is the topic's C(own).
  returned: success
  type: dict
brokers: {description: The ids of the brokers that serve., returned: success, type: list, elements: int}
"""


from ...module_utils._admin.module import BOOTSTRAP, KafkaModule
from ...module_utils._admin.moves import MovesNode
from ...module_utils._admin.node import first_current
from ...module_utils._admin.topics import MIN_ISR
from ...module_utils._results.health import ReplicationInfoResult, TopicReplication


def read_replication(module: KafkaModule) -> ReplicationInfoResult:
    """Ask a broker for all partitions, and for the minimum of the topics with few replicas."""
    counts: dict[str, int] = {}
    with first_current(MovesNode, module.read_bootstrap()) as node:
        metadata, moving = node.metadata(), node.moving()
        for partition in metadata.partitions:
            move = moving.get((partition.topic, partition.number))
            count = min(len(move.before), len(move.after)) if move else len(partition.replicas)
            if count <= module.params["replicas"]:
                counts[partition.topic] = max(count, counts.get(partition.topic, 0))
        configs = node.topic_configs(counts, [MIN_ISR])
    topics: dict[str, TopicReplication] = {
        name: {"replicas": counts[name], "min_isr": int(config[MIN_ISR].value or 1), "own": config[MIN_ISR].own}
        for name, config in configs.items()
    }
    return {"changed": False, "topics": topics, "brokers": sorted(metadata.brokers)}


def main() -> None:
    """Run the module."""
    KafkaModule({**BOOTSTRAP, "replicas": {"type": "int", "required": True}}).run_action(read_replication)


if __name__ == "__main__":
    main()
