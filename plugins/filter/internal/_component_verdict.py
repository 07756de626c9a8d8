# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: check a host for single components."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _component_verdict
short_description: Check a host before single components are set up on it
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - For a role in a play of the user's own, and for the hosts of the group C(kafka_external).
  - Checks the system, and the ports and users of the components. Compares an external node's process with the inventory.
positional: hostvars, host, roles
options:
  _input: {description: The cluster model., type: dict, required: true}
  hostvars: {description: "The variables of all hosts, with what was read from this one.", type: dict, required: true}
  host: {description: The host that was asked., type: str, required: true}
  roles: {description: The roles that will run on it., type: list, elements: str, required: true}
"""

EXAMPLES = r"""
- name: Show why node_exporter cannot be set up
  kraftops.kafka.show_text:
    lines: "{{ (__kafka_model | kraftops.kafka.component_verdict(hostvars, inventory_hostname, ['node_exporter'])).problems }}"
"""

RETURN = r"""
_value:
  description: C(problems) and C(warnings), as lines for people.
  type: dict
"""

from dataclasses import asdict
from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.problems import count_acknowledged, format_finding
from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.components import check_components


def component_verdict(model: Any, hostvars: Any, host: str, roles: Any) -> dict[str, list[str]]:
    """Return the findings; see DOCUMENTATION."""
    [(name, results)] = read_results(hostvars, [host]).items()
    typed = from_plain(model)
    problems, advice = check_components(typed, name, untag_value(roles), results)
    warnings, acknowledged = typed.sift_warnings(advice)
    return {
        "problems": [format_finding(asdict(problem)) for problem in problems],
        "warnings": [format_finding(warning) for warning in warnings] + count_acknowledged(acknowledged),
    }


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_component_verdict": component_verdict}
