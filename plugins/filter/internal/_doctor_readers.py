# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the host that reads each cluster for the doctor."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _doctor_readers
short_description: Choose the host that reads each cluster for the doctor
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description: Prefers a broker that follows the active controller, by the results of M(kraftops.kafka.kafka_symptom_info).
positional: hostvars, hosts
options:
  _input: {description: The cluster model., type: dict, required: true}
  hostvars: {description: The variables of all hosts., type: dict, required: true}
  hosts: {description: The hosts that were asked., type: list, elements: str, required: true}
"""

EXAMPLES = r"""
- name: Choose the readers
  ansible.builtin.set_fact:
    __kafka_readers: "{{ __kafka_model | kraftops.kafka.doctor_readers(hostvars, ansible_play_hosts_all) }}"
"""

RETURN = r"""
_value:
  description: At most one host of each cluster, with the brokers that it should not ask.
  type: dict
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.case import Limits, choose_readers, open_cases
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results


def doctor_readers(model: Any, hostvars: Any, hosts: Any) -> dict[str, list[str]]:
    """Return the readers; see DOCUMENTATION."""
    return choose_readers(open_cases(from_plain(model), read_results(hostvars, hosts), Limits(), 0))


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_doctor_readers": doctor_readers}
