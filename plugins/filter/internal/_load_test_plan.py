# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the plan of a load test."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _load_test_plan
short_description: Plan a load test
version_added: 0.3.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description: Uses the results of M(kraftops.kafka.kafka_load_test) in this run.
positional: hostvars, hosts
options:
  _input: {description: The cluster model., type: dict, required: true}
  hostvars: {description: The variables of all hosts., type: dict, required: true}
  hosts: {description: The hosts of the play., type: list, elements: str, required: true}
"""

EXAMPLES = r"""
- name: Plan a load test
  ansible.builtin.set_fact:
    __kafka_load_plan: "{{ __kafka_model | kraftops.kafka.load_test_plan(hostvars, ansible_play_hosts_all) }}"
"""

RETURN = r"""
_value:
  description: The C(jobs) by host and C(lines) about them, or C(refusals) with their C(next_steps).
  type: dict
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._load_test.plan import plan_test
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._results.load_test import LoadPlan


def load_test_plan(model: Any, hostvars: Any, hosts: Any) -> LoadPlan:
    """Return the plan; see DOCUMENTATION."""
    return plan_test(from_plain(model), read_results(hostvars, hosts))


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_load_test_plan": load_test_plan}
