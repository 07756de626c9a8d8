#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Report what may be wrong with a host."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_symptom_info
short_description: Report what may be wrong with a host
version_added: 0.2.0
description:
  - Reads how the units ended, the disks and certificates, which ports of other hosts answer, and what the node answers and logs.
  - Changes nothing. A part that cannot be read does not fail the others. Quoted text is returned without secrets.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  questions:
    description: What to read, from the filter P(kraftops.kafka.doctor_questions#filter).
    type: dict
    required: true
  minutes: {description: How far back logs are read., type: int, default: 15}
  timeout: {description: Seconds after which parts that are still being read are left out., type: int, required: true}
  watch: {description: Seconds between two readings of requests and resources; 0 to leave them out., type: int, default: 0}
  network_speed: {description: Mbit/s by network device in place of the reported speed., type: dict, default: {}}
  prometheus_url: {description: Where this host reaches its own Prometheus if it runs one., type: str, default: ""}
  sample_limit: {description: The most samples that Prometheus accepts in one scrape; 0 for no limit., type: int, default: 0}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Read this host
  kraftops.kafka.kafka_symptom_info:
    questions: "{{ __kafka_model | kraftops.kafka.doctor_questions(inventory_hostname) }}"
    timeout: 60
"""

RETURN = r"""
symptoms:
  description: >-
    C(units), C(disks), C(kernel), C(connections) and C(certificates); of a node also C(process), C(answer), C(logs) and C(last_words).
    C(topic_sizes) has the bytes of each topic on the node's disks that are short of space.
    While Kafka runs, C(metrics) has its quotas and its log cleaner, and C(pauses) its garbage collection of the last minute.
    With O(watch), C(usage) has the resources of its host, and C(paths) the packets to other nodes.
    A controller that knows no quorum adds C(metadata_log), with the voters in its copy.
    A host with Prometheus adds C(scrapes), with the last scrape of each node and lag exporter.
    A Connect worker adds C(worker), with the connectors and the results of its probe, and C(worker_metrics).
    C(unread) has the error for each part that is missing.
  returned: always
  type: dict
"""

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._doctor.read_host import read_host
from ...module_utils._results.doctor import ReadOptions, SymptomInfoResult


def main() -> None:
    """Run the module."""
    options = {
        "questions": {"type": "dict", "required": True},
        "minutes": {"type": "int", "default": 15},
        "timeout": {"type": "int", "required": True},
        "watch": {"type": "int", "default": 0},
        "network_speed": {"type": "dict", "default": {}},
        "prometheus_url": {"type": "str", "default": ""},
        "sample_limit": {"type": "int", "default": 0},
    }
    module = AnsibleModule(argument_spec=options, supports_check_mode=True)
    questions: ReadOptions = module.params["questions"]
    read_options: ReadOptions = {
        **questions,
        "seconds": 60 * module.params["minutes"],
        "timeout": module.params["timeout"] + module.params["watch"],
        "watch": module.params["watch"],
        "network_speed": module.params["network_speed"],
        "prometheus_url": module.params["prometheus_url"],
        "sample_limit": module.params["sample_limit"],
    }
    module.exit_json(**SymptomInfoResult(changed=False, symptoms=read_host(read_options)))


if __name__ == "__main__":
    main()
