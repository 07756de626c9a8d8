#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Write facts about a Kafka host as metrics for node_exporter's textfile collector."""

from __future__ import annotations

DOCUMENTATION = r"""
module: host_metrics
short_description: Write facts about a Kafka host as metrics for node_exporter
version_added: 0.1.0
description:
  - Writes the mount of each log directory (C(kafka_log_dir_info)), to join disk metrics with Kafka's, and the speed of network devices
    (C(kafka_host_network_speed_bytes)) that the inventory declares.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes.diff]
options:
  path: {description: The file; its folder must exist., type: path, required: true}
  log_dirs: {description: Kafka's directories; they need not exist yet., type: list, elements: path, default: []}
  network_speed:
    description: Speed of network devices in Mbit/s, by device name.
    type: dict
    default: {}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Configure | Write metrics about Kafka's directories
  kraftops.kafka.host_metrics:
    path: /var/lib/node_exporter/textfile/kafka.prom
    log_dirs: [/var/lib/kafka/data]
    network_speed: {eth0: 10000}
"""

RETURN = r"""
mounts:
  description: The mount point of each directory.
  returned: always
  type: dict
  sample: {/var/lib/kafka/data: /var/lib/kafka}
"""

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._steps.host_metrics import ARGUMENTS, write_metrics
from ...module_utils._steps.step import finish_step


def main() -> None:
    """Run the module."""
    module = AnsibleModule(argument_spec=ARGUMENTS, supports_check_mode=True)
    finish_step(module, write_metrics)


if __name__ == "__main__":
    main()
