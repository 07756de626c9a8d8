# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the model with the listeners that the nodes have."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _current_model
short_description: Add the listeners that the nodes have to the cluster model
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - The model of the inventory assumes that clusters are as secure as C(kafka_security) says. A running cluster may not be there yet.
  - Returns the model with the addresses by which its nodes can be reached now, and with the listeners that they have after the run.
  - A node whose file system is too small for log files of the default size gets a size that fits.
positional: hostvars, secure
options:
  _input: {description: The cluster model., type: dict, required: true}
  hostvars: {description: The variables of all hosts., type: dict, required: true}
  secure:
    description: Whether this run takes the next step between plaintext and TLS.
    type: bool
    default: false
"""

EXAMPLES = r"""
- name: Use the listeners that the nodes have
  ansible.builtin.set_fact:
    __kafka_model: "{{ __kafka_model | kraftops.kafka.current_model(hostvars) }}"
"""

RETURN = r"""
_value:
  description: The model, of the same form.
  type: dict
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._config.endpoints import set_client_protocols, set_steps
from ansible_collections.kraftops.kafka.plugins.module_utils._logging.sizes import fit_log_sizes
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain, to_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.answers import (
    find_reports,
    gather_answers,
    select_reports,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.security import plan_course


def current_model(model: Any, hostvars: Any, secure: Any = False) -> dict[str, Any]:
    """Return the model; see DOCUMENTATION."""
    typed = from_plain(model)
    reports = find_reports(gather_answers(read_results(hostvars, typed.nodes))[0])
    typed = fit_log_sizes(typed, reports)
    courses = {
        name: plan_course(cluster, select_reports(reports, cluster.nodes), bool(untag_value(secure)))
        for name, cluster in typed.clusters.items()
    }
    steps = {host: step for course in courses.values() for host, step in course.after.items()}
    typed = set_client_protocols(typed, {name: course.client_protocol for name, course in courses.items()})
    return to_plain(set_steps(typed, steps, [name for name, course in courses.items() if course.secured]))


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_current_model": current_model}
