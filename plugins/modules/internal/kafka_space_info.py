#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read what takes the space of a node's disks, or wait for space."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_space_info
short_description: Read the space on a Kafka node's disks
version_added: 0.4.0
description:
  - Reads the node's directories, so it needs no running Kafka.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  address: {description: "The node's endpoint; that of the broker if it has both roles.", type: str, required: true}
  directories: {description: Kafka's directories., type: list, elements: path, required: true}
  metadata_log_dir: {description: A controller's metadata directory; empty on other nodes., type: str, default: ""}
  share:
    description: Wait until this share of each file system is free beside a reserve of O(reserve), and fail if it is not.
    type: float
  reserve: {description: The value of C(kafka_disk_reserve)., type: str, default: "0"}
  stall_timeout: {description: Seconds without progress after which to stop waiting., type: int, default: 0}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Space | Read the disks
  kraftops.kafka.kafka_space_info:
    address: SSL://broker-1:9096
    directories: [/var/lib/kafka/data]
"""

RETURN = r"""
filesystems:
  description: The file systems of the formatted C(directories), with C(total_bytes), C(free_bytes) and C(reserve_bytes).
  returned: success
  type: list
  elements: dict
reserve: {description: "O(reserve) in bytes; null for V(auto).", returned: success, type: int}
topics: {description: The bytes that each topic takes., returned: success, type: dict}
answers: {description: Whether Kafka answers., returned: success, type: bool}
recorded: {description: "The C(topics) in the metadata log and its C(end), or an C(error).", returned: on a controller, type: dict}
"""

from ...module_utils._admin.module import ADDRESS, KafkaModule
from ...module_utils._admin.node import AdminError, AdminNode
from ...module_utils._base.units import format_size
from ...module_utils._base.waiting import Wait
from ...module_utils._host.recorded_resources import read_resources
from ...module_utils._host.topic_sizes import read_topic_sizes
from ...module_utils._results.space import SpaceInfoResult
from ...module_utils._space.reserve import choose_size, count_missing, parse_reserve, read_filesystems


def is_answering(module: KafkaModule) -> bool:
    """Return whether the node answers. A broker does so only after it has registered with the quorum."""
    try:
        with AdminNode(module.read_address()) as node:
            node.applied()
    except AdminError:
        return False
    return True


def wait_for_room(module: KafkaModule) -> None:
    """Wait until every file system has room; fail with what is missing if that makes no progress."""
    params = module.params
    wanted, wait = parse_reserve(params["reserve"]), Wait(stall=params["stall_timeout"], pause=1)
    for _attempt in wait:
        missing = {}
        for space in read_filesystems(params["directories"]):
            if count := count_missing(space, choose_size(wanted, space), params["share"]):
                missing[space["directories"][0]] = count
        if not missing:
            return
        wait.note_remaining(sum(missing.values()))
    module.fail_json(msg="; ".join(f"{path} needs {format_size(count)} more" for path, count in missing.items()))


def read_space(module: KafkaModule) -> SpaceInfoResult:
    """Read the disks, after the wait if there is one."""
    if module.params["share"] is not None:
        wait_for_room(module)
    result: SpaceInfoResult = {
        "changed": False,
        "filesystems": read_filesystems(module.params["directories"]),
        "reserve": parse_reserve(module.params["reserve"]),
        "topics": read_topic_sizes(module.params["directories"]),
        "answers": is_answering(module),
    }
    if module.params["metadata_log_dir"]:
        recorded = read_resources(module.params["metadata_log_dir"])
        result["recorded"] = {"end": recorded["end"], "topics": recorded["topics"]} if "end" in recorded else recorded
    return result


def main() -> None:
    """Run the module."""
    options = {
        **ADDRESS,
        "directories": {"type": "list", "elements": "path", "required": True},
        "metadata_log_dir": {"type": "str", "default": ""},
        "share": {"type": "float"},
        "reserve": {"type": "str", "default": "0"},
        "stall_timeout": {"type": "int", "default": 0},
    }
    KafkaModule(options).run_action(read_space)


if __name__ == "__main__":
    main()
