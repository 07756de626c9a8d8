# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: compare live log levels with the declared ones."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _log_drift
short_description: Compare live log levels with the declared ones
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description: Builds one report from what the module M(kraftops.kafka.kafka_log_levels) returned on each node in check mode.
positional: hostvars, hosts
options:
  _input: {description: The cluster model., type: dict, required: true}
  hostvars: {description: The variables of all hosts., type: dict, required: true}
  hosts: {description: The nodes that were asked., type: list, elements: str, required: true}
"""

EXAMPLES = r"""
- name: Show nodes that were left at TRACE
  kraftops.kafka.show_text:
    lines: "{{ (__kafka_model | kraftops.kafka.log_drift(hostvars, ansible_play_hosts_all)).lines }}"
"""

RETURN = r"""
_value:
  description: C(lines) for people, and C(nodes), the state of each node by name.
  type: dict
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._logging import report
from ansible_collections.kraftops.kafka.plugins.module_utils._logging.drift_report import (
    DriftReport,
    build_drift_report,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results


def log_drift(model: Any, hostvars: Any, hosts: Any) -> DriftReport:
    """Build the report; see DOCUMENTATION."""
    results = report.find_reads(read_results(hostvars, hosts))
    return build_drift_report(from_plain(model), results)


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_log_drift": log_drift}
