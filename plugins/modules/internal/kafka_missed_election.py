#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Repeat the elections that a broker with other directories has missed at its start."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_missed_election
short_description: Repeat the elections that a Kafka broker has missed at its start
version_added: 0.2.0
description:
  - The controller elects no replica that it has recorded in a directory which the broker no longer has. The broker reports the new
    directory only after its start, and no election follows that report.
  - Asks for a preferred election of each partition that has no leader and waits for this broker. That is no unclean election.
  - Only warns if a partition stays offline, because the directory that has it may have failed.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes, kraftops.kafka.connection.address]
options:
  node_id: {description: The broker that has just started., type: int, required: true}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Let broker 11 lead the partitions that wait for it
  kraftops.kafka.kafka_missed_election:
    address: SSL://broker-1:9096
    node_id: 11
"""

RETURN = r"""
elected: {description: The partitions that have got a leader., returned: success, type: list, elements: str}
offline: {description: The partitions that still wait for the broker., returned: success, type: list, elements: str}
"""


from typing import TypedDict

from ...module_utils._admin.module import ADDRESS, KafkaModule
from ...module_utils._admin.topics import BrokerNode
from ...module_utils._base.text import shorten_names
from ...module_utils._recovery.missed import read_missed, repeat_elections


class MissedElectionResult(TypedDict):
    """The module's result."""

    changed: bool
    elected: list[str]
    offline: list[str]


def hold_elections(module: KafkaModule) -> MissedElectionResult:
    """Ask for the elections; in check mode, only find the partitions."""
    broker = module.params["node_id"]
    with BrokerNode(module.read_address()) as node:
        missed = read_missed(node, broker)
        left = [] if module.check_mode else repeat_elections(node, broker, missed)
    offline = [item.name for item in left]
    elected = [item.name for item in missed if item.name not in offline]
    if offline:
        module.warn(
            f"Broker {broker} has started, but {shorten_names(offline)} still cannot be read or written. "
            "Run kraftops.kafka.doctor, which names the cause and the next step."
        )
    return {"changed": bool(elected), "elected": elected, "offline": offline}


def main() -> None:
    """Run the module."""
    KafkaModule({**ADDRESS, "node_id": {"type": "int", "required": True}}).run_action(hold_elections)


if __name__ == "__main__":
    main()
