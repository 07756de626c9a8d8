#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin doctor_report, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: doctor_report
short_description: Show what is wrong with the clusters
version_added: 0.2.0
description:
  - Applies the rules of the doctor to what the run has read, prints the findings, and writes them as JSON, also in check mode.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  model: {description: The cluster model., type: dict, required: true}
  minutes: {description: How long an event counts as recent., type: int, default: 15}
  thresholds: {description: The thresholds of the alerts that differ from their defaults., type: dict, default: {}}
  time_scale: {description: Factor for all durations of the alerts., type: float, default: 1}
  filters:
    description: The lag exporter's C(group_filter), C(group_exclude), C(topic_filter) and C(topic_exclude). What it leaves out is ignored.
    type: dict
    default: {}
  runbook_url: {description: Where the runbooks are; empty for those in the installed collection., type: str, default: ""}
  path: {description: The JSON file. If it cannot be written the report says so., type: path, required: true}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Show what is wrong with the clusters
  kraftops.kafka.doctor_report:
    model: "{{ __kafka_model }}"
    runbook_url: docs/runbooks
    path: kafka-doctor.json
"""

RETURN = r"""
report: {description: The JSON document., returned: always, type: str}
problem: {description: The first problem and the number of all; empty without any., returned: always, type: str}
"""
