#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Report the partitions that have no leader."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_offline_info
short_description: Report the Kafka partitions that have no leader
version_added: 0.1.0
description:
  - Asks the first broker that has applied everything that the active controller has committed. Changes nothing.
  - Does not fail if no broker answers; RV(reason) has the reason.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes, kraftops.kafka.connection.bootstrap]
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Find the offline partitions
  kraftops.kafka.kafka_offline_info:
    bootstrap: ["SSL://broker-1:9096", "SSL://broker-2:9096"]
"""

RETURN = r"""
partitions:
  description: Each with C(topic), C(number), C(replicas), C(isr), C(elr), C(last_known) and C(min_isr).
  returned: always
  type: list
  elements: dict
names: {description: The names of their directories., returned: always, type: list, elements: str}
unfenced: {description: Ids of the brokers that serve., returned: always, type: list, elements: int}
cluster_id: {description: The id of the cluster; empty if no broker answered., returned: always, type: str}
reason: {description: Why no broker answered; empty if one did., returned: always, type: str}
"""

from typing import Any

from ..module_utils._admin.module import BOOTSTRAP, KafkaModule
from ..module_utils._admin.node import AdminError, LibraryError, first_current
from ..module_utils._admin.topics import BrokerNode
from ..module_utils._guard.actions import Known
from ..module_utils._guard.known import read_known


def read_offline(module: KafkaModule) -> dict[str, Any]:
    """Ask a broker."""
    try:
        with first_current(BrokerNode, module.read_bootstrap()) as node:
            known = read_known(node, {})
    except (AdminError, LibraryError) as problem:
        known = Known(reason=str(problem))
    offline = [partition for partition in known.partitions or () if partition.leader < 0]
    return {
        "changed": False,
        "partitions": [partition._asdict() for partition in offline],
        "names": [partition.name for partition in offline],
        "unfenced": sorted(known.unfenced),
        "cluster_id": known.cluster_id,
        "reason": known.reason,
    }


def main() -> None:
    """Run the module."""
    KafkaModule(BOOTSTRAP).run_action(read_offline)


if __name__ == "__main__":
    main()
