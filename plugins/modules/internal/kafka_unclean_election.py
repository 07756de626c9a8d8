#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Let chosen replicas lead partitions that have no leader."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_unclean_election
short_description: Let chosen replicas lead Kafka partitions that have no leader
version_added: 0.1.0
description:
  - Loses the messages that the chosen replica does not have. P(kraftops.kafka.election_plan#filter) chooses the best one.
  - Refuses if a replica does not run and is not in O(without). Leaves partitions that have a leader unchanged.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes, kraftops.kafka.connection.bootstrap]
options:
  leaders: {description: "By partition, the id of the broker that is to lead it.", type: dict, required: true}
  without: {description: Ids of the brokers whose copies are given up., type: list, elements: int, required: true}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Let broker 12 lead, because broker 14 has lost its disk
  kraftops.kafka.kafka_unclean_election:
    bootstrap: ["SSL://broker-1:9096", "SSL://broker-2:9096"]
    leaders: {orders-0: 12}
    without: [14]
"""

RETURN = r"""
elected: {description: The partitions that have got a leader., returned: success, type: list, elements: str}
"""


from typing import TypedDict

from ...module_utils._admin.module import BOOTSTRAP, KafkaModule
from ...module_utils._admin.moves import MovesNode
from ...module_utils._admin.node import first_current
from ...module_utils._guard.actions import ElectUnclean
from ...module_utils._guard.known import read_known
from ...module_utils._guard.verdict import require_safe
from ...module_utils._recovery.elect import elect_replicas, find_offline


class UncleanElectionResult(TypedDict):
    """The module's result."""

    changed: bool
    elected: list[str]


def hold_elections(module: KafkaModule) -> UncleanElectionResult:
    """Elect the replicas; in check mode, only ask the guard."""
    leaders = {str(name): int(broker) for name, broker in module.params["leaders"].items()}
    action = ElectUnclean(leaders, frozenset(module.params["without"]))
    with first_current(MovesNode, module.read_bootstrap()) as node:
        known = read_known(node, {})
        if module.check_mode:
            require_safe(action, known)
        else:
            elect_replicas(node, action, known)
    elected = [partition.name for partition in find_offline(action, known)]
    return {"changed": bool(elected), "elected": elected}


def main() -> None:
    """Run the module."""
    options = {
        "leaders": {"type": "dict", "required": True},
        "without": {"type": "list", "elements": "int", "required": True},
    }
    KafkaModule({**BOOTSTRAP, **options}).run_action(hold_elections)


if __name__ == "__main__":
    main()
