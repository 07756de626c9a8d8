#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Report how far a node's copy of the metadata log reaches."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_metadata_info
short_description: Report a node's copy of the metadata log
version_added: 0.1.0
description:
  - Reads the files of the log, whether Kafka runs or not, and asks the node's controller who leads the quorum. Changes nothing.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  directory: {description: The node's C(metadata.log.dir)., type: path, required: true}
  controller:
    description: The node's own controller listener, as C(host:port); empty for a pure broker.
    type: str
    default: ""
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Recovery | Read the copy of the metadata log
  kraftops.kafka.kafka_metadata_info:
    directory: /var/lib/kafka/metadata
    controller: controller-1:9093
"""

RETURN = r"""
log:
  description:
    - C(epoch) and C(offset) of its end, C(state_epoch), the last epoch in which the node has taken part, and the C(voters) that it names,
      with C(node_id), C(directory_id) and C(endpoints). Null if there is no log.
  returned: always
  type: dict
leader_id:
  description: The active controller, if it is this one and a majority follows it; else -1.
  returned: always
  type: int
"""

from typing import Optional

from ...module_utils._admin.module import KafkaModule
from ...module_utils._admin.node import AdminError, AdminNode, LibraryError
from ...module_utils._base.endpoint import Endpoint
from ...module_utils._host.metadata_log import read_metadata_log
from ...module_utils._results.node_status import MetadataInfoResult

NONE = -1


def find_leader(controller: Optional[Endpoint]) -> int:
    """Return the active controller if it is this one: no other answers."""
    if controller is None:
        return NONE
    try:
        with AdminNode(controller) as node:
            quorum = node.quorum()
    except (AdminError, LibraryError):
        return NONE
    return quorum.leader_id if quorum.is_followed() else NONE


def read_copy(module: KafkaModule) -> MetadataInfoResult:
    """Read the files, and ask the controller."""
    try:
        log = read_metadata_log(module.params["directory"])
    except OSError as problem:
        module.fail_json(msg=f"Cannot read the metadata log: {problem}")
    return {"changed": False, "log": log, "leader_id": find_leader(module.read_endpoint("controller"))}


def main() -> None:
    """Run the module."""
    KafkaModule(
        {"directory": {"type": "path", "required": True}, "controller": {"type": "str", "default": ""}}
    ).run_action(read_copy)


if __name__ == "__main__":
    main()
