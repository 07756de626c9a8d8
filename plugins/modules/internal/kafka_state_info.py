#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Report every partition and consumer group of a cluster."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_state_info
short_description: Report every partition and consumer group of a Kafka cluster
version_added: 0.2.0
description:
  - Asks one of the first three available brokers for the partitions, and then every broker for its disks, throttles, offsets and groups.
  - Without a quorum, returns what a broker last knew. Changes nothing, and does not fail if no broker answers.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes, kraftops.kafka.connection.nodes]
options:
  positions:
    description:
      - Whether to measure how far each group is behind, and to find open transactions.
      - The past commits of groups whose messages wait are read from C(__consumer_offsets), and they are watched for up to 12 s.
    type: bool
    default: true
  pauses:
    description: The pauses in seconds that policies allow, to tell which messages have waited for longer.
    type: list
    elements: int
    default: []
  time_scale:
    description: Factor for these and all other durations of the alerts.
    type: float
    default: 1
  timeout:
    description: Seconds that one answer may take while its broker answers other requests. A silent broker is given up after 8 s.
    type: int
    default: 60
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Read the cluster
  kraftops.kafka.kafka_state_info:
    nodes:
      - {name: broker-1, node_id: 11, broker: "SSL://broker-1:9096"}
"""

RETURN = r"""
state: {description: The cluster as JSON text; empty if no broker answered., returned: always, type: str}
reason: {description: Why no broker answered; empty if one did., returned: always, type: str}
"""

from ...module_utils._admin.module import NODES, KafkaModule, Options
from ...module_utils._admin.node import AdminError, LibraryError
from ...module_utils._doctor.case_state import write_state
from ...module_utils._doctor.judge_positions import Pace
from ...module_utils._doctor.read_cluster import read_cluster
from ...module_utils._doctor.read_connection import LONGEST_SECONDS
from ...module_utils._results.doctor import StateInfoResult
from ...module_utils._rolling.collect import NoViewError

# Without a quorum, each costs the time limit of a request.
MOST_ASKED = 3


def read_state(module: KafkaModule) -> StateInfoResult:
    """Ask the available brokers, or else the others."""
    brokers = module.read_listeners("broker")
    available = [node["node_id"] for node in module.params["nodes"] if node["broker"] and node["available"]]
    endpoints = {node_id: brokers[node_id] for node_id in (available or list(brokers))[:MOST_ASKED]}
    pace = Pace(module.params["time_scale"], tuple(module.params["pauses"])) if module.params["positions"] else None
    try:
        return {
            "changed": False,
            "state": write_state(read_cluster(endpoints, pace, module.params["timeout"])),
            "reason": "",
        }
    except (AdminError, LibraryError, NoViewError) as problem:
        return {"changed": False, "state": "", "reason": str(problem)}


def main() -> None:
    """Run the module."""
    options: Options = {
        "positions": {"type": "bool", "default": True},
        "pauses": {"type": "list", "elements": "int", "default": []},
        "time_scale": {"type": "float", "default": 1},
        "timeout": {"type": "int", "default": LONGEST_SECONDS},
    }
    KafkaModule({**NODES, **options}).run_action(read_state)


if __name__ == "__main__":
    main()
