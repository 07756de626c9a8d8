#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Report how far a broker's copies of partitions reach."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_replica_info
short_description: Report how far the copies of partitions on a broker's disks reach
version_added: 0.1.0
description:
  - Reads the end of each segment of each copy, whether Kafka runs or not. Changes nothing.
  - Also looks into the directories that only the manifest still lists.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  directories: {description: The broker's C(log.dirs)., type: list, elements: path, required: true}
  partitions: {description: "Names of partitions, such as C(orders-0).", type: list, elements: str, required: true}
  cluster_id: {description: Skip directories of other clusters than this., type: str, required: true}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Read the end of a copy
  kraftops.kafka.kafka_replica_info:
    directories: [/var/lib/kafka/data]
    partitions: [orders-0]
    cluster_id: MkU3OEVBNTcwNTJENDM2Qk
"""

RETURN = r"""
ends:
  description:
    - By partition, the C(epoch) of the last message and the C(offset) after it. A copy that is missing or unreadable is left out.
    - C(start) is the offset from which no message is missing, and C(is_cut) whether segments before it were deleted by hand.
    - C(committed) is the last high watermark on disk. C(left_in) is the copy's directory if that is not in O(directories).
  returned: always
  type: dict
is_clean: {description: Whether all directories have the mark of a clean shutdown., returned: always, type: bool}
is_blank: {description: Whether a directory is not formatted for this cluster., returned: always, type: bool}
is_ready:
  description: Whether all directories are formatted, and are those with which Kafka would start.
  returned: always
  type: bool
"""


from ansible.module_utils.basic import AnsibleModule

from ...module_utils._host.replicas import read_replicas
from ...module_utils._results.stored_logs import ReplicaInfoResult
from ...module_utils._steps.step import finish_step


def read_ends(module: AnsibleModule) -> ReplicaInfoResult:
    """Read the copies in the directories of the cluster."""
    params = module.params
    return {"changed": False, **read_replicas(params["directories"], params["partitions"], params["cluster_id"])}


def main() -> None:
    """Run the module."""
    options = {
        "directories": {"type": "list", "elements": "path", "required": True},
        "partitions": {"type": "list", "elements": "str", "required": True},
        "cluster_id": {"type": "str", "required": True},
    }
    finish_step(AnsibleModule(argument_spec=options, supports_check_mode=True), read_ends)


if __name__ == "__main__":
    main()
