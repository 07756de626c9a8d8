# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: what the doctor reads about partitions that wait for stopped brokers."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _doctor_copies
short_description: Choose what the doctor reads about partitions that wait for stopped brokers
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description: Asks nothing about a cluster in which all brokers run, or every partition has a leader.
positional: hostvars, hosts
options:
  _input: {description: The cluster model., type: dict, required: true}
  hostvars: {description: The variables of all hosts., type: dict, required: true}
  hosts: {description: The hosts that were asked., type: list, elements: str, required: true}
"""

EXAMPLES = r"""
- name: Choose what to read
  ansible.builtin.set_fact:
    __kafka_copy_questions: "{{ __kafka_model | kraftops.kafka.doctor_copies(hostvars, ansible_play_hosts_all) }}"
"""

RETURN = r"""
_value:
  description:
    - C(partitions) has the options of M(kraftops.kafka.kafka_offline_info) by host.
    - Once that has answered, C(copies) has those of M(kraftops.kafka.kafka_replica_info).
  type: dict
"""

from typing import Any, TypedDict

from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.ask_copies import (
    CopiesQuestion,
    PartitionsQuestion,
    ask_copies,
    ask_partitions,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.case import Limits, open_cases
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results


class QuestionsByHost(TypedDict):
    """The filter's result."""

    partitions: dict[str, PartitionsQuestion]
    copies: dict[str, CopiesQuestion]


def doctor_copies(model: Any, hostvars: Any, hosts: Any) -> QuestionsByHost:
    """Return the questions; see DOCUMENTATION."""
    cases = open_cases(from_plain(model), read_results(hostvars, hosts), Limits(), 0)
    questions: QuestionsByHost = {"partitions": {}, "copies": {}}
    for case in cases:
        questions["partitions"].update(ask_partitions(case))
        questions["copies"].update(ask_copies(case))
    return questions


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_doctor_copies": doctor_copies}
