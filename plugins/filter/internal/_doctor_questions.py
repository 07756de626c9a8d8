# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: what the doctor reads on a host."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _doctor_questions
short_description: Compute what the doctor reads on a host
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description: Derives units, directories, certificates and the ports of other hosts from the cluster model.
positional: host
options:
  _input: {description: The cluster model., type: dict, required: true}
  host: {description: The host's inventory name., type: str, required: true}
"""

EXAMPLES = r"""
- name: Show which ports a host must reach
  ansible.builtin.debug:
    msg: "{{ (__kafka_model | kraftops.kafka.doctor_questions('broker-1')).targets }}"
"""

RETURN = r"""
_value:
  description: The option C(questions) of M(kraftops.kafka.kafka_symptom_info) and M(kraftops.kafka.kafka_bundle_fetch).
  type: dict
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.ask_hosts import list_questions
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._results.doctor import HostQuestions


def doctor_questions(model: Any, host: str) -> HostQuestions:
    """Return the questions; see DOCUMENTATION."""
    return list_questions(from_plain(model), str(host))


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_doctor_questions": doctor_questions}
