# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the last lines of a run."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _run_outcome
short_description: Say what a run did, and after a first start how to use the cluster
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Returns one line for each cluster and monitoring host of the run.
  - After a first start, adds which failures the cluster survives, its bootstrap servers, protocol, CA files, users and topics,
    the addresses of Grafana and Prometheus, and the next command.
positional: hostvars, report
options:
  _input: {description: The cluster model., type: dict, required: true}
  hostvars: {description: The variables of all hosts., type: dict, required: true}
  report: {description: The C(document) of P(kraftops.kafka.run_report#filter)., type: dict, required: true}
"""

EXAMPLES = r"""
- name: Show the outcome
  kraftops.kafka.show_text:
    lines: "{{ __kafka_model | kraftops.kafka.run_outcome(hostvars, __kafka_run_report.document) }}"
"""

RETURN = r"""
_value: {description: Lines for people., type: list, elements: str}
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._run.closing import describe_run


def run_outcome(model: Any, hostvars: Any, report: Any) -> list[str]:
    """Return the lines; see DOCUMENTATION."""
    typed = from_plain(model)
    results = read_results(hostvars, [*typed.nodes, *typed.monitoring, *typed.workers])
    return describe_run(typed, untag_value(report, templated=False), results)


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_run_outcome": run_outcome}
