#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Report the state of the Kafka process on a host."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_node_info
short_description: Report the state of the Kafka process on a host
version_added: 0.1.0
description:
  - Reads the state of the unit, the version and uptime of the running process, and its disk usage.
  - Sends no requests to Kafka and changes nothing.
extends_documentation_fragment: [kraftops.kafka.audience.public, kraftops.kafka.attributes]
options:
  directories: {description: Kafka's data directories on this host., type: list, elements: path, default: []}
  log_dir: {description: The directory of Kafka's own logs., type: path, required: true}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Read this node
  kraftops.kafka.kafka_node_info:
    directories: [/var/lib/kafka/data]
    log_dir: /var/log/kafka
"""

RETURN = r"""
status:
  description: What was read.
  returned: always
  type: dict
  contains:
    state: {description: "State of the unit in systemd, such as C(active running) or C(failed failed).", type: str}
    masked: {description: Whether the unit is masked., type: bool}
    held:
      description: C(stopped), or C(controller) if the node may run as a controller meanwhile.
      returned: if a run holds the broker back
      type: str
    restarts: {description: How often systemd has restarted the process automatically., type: int}
    pid: {description: "The process, 0 if there is none.", type: int}
    version: {description: "The version of the running process, empty if unknown.", type: str}
    java_update: {description: The versions C(running) and C(installed)., returned: if Java was replaced, type: dict, version_added: 0.4.0}
    uptime_seconds: {description: "Uptime of the process, null if there is none.", type: int}
    disks: {description: "C(path) of each directory, with C(total_bytes) and C(free_bytes) of its file system.", type: list}
    log_bytes: {description: The size of Kafka's own logs., type: int}
    recovery:
      description:
        - Progress of the log recovery after an unclean stop, from the node's log, with C(logs), C(recovered), C(directories),
          C(seconds) and whether it is still C(recovering); null after a clean stop, and without a process.
      type: dict
    lock: {description: "The run that holds the lock of the cluster, and the C(age_seconds) of the lock, or null.", type: dict}
"""

from ansible.module_utils.basic import AnsibleModule

from ..module_utils._results.node_status import NodeInfoResult
from ..module_utils._run.node_status import read_status
from ..module_utils._steps.step import report_errors


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "directories": {"type": "list", "elements": "path", "default": []},
            "log_dir": {"type": "path", "required": True},
        },
        supports_check_mode=True,
    )
    with report_errors(module):
        status = read_status(module.params["directories"], module.params["log_dir"])
    result: NodeInfoResult = {"changed": False, "status": status}
    module.exit_json(**result)


if __name__ == "__main__":
    main()
