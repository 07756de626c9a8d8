# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: describe the result of changing log levels."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _log_levels_report
short_description: Describe the result of changing log levels
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description: Describes the results of M(kraftops.kafka.kafka_log_levels) on the nodes of a run.
positional: hostvars, hosts, options, check
options:
  _input: {description: The cluster model., type: dict, required: true}
  hostvars: {description: The variables of all hosts., type: dict, required: true}
  hosts: {description: The nodes of the run., type: list, elements: str, required: true}
  options:
    description: The options of the run, C(log_levels) of the filter P(kraftops.kafka.inventory_check#filter). The alias is deprecated.
    aliases: [wish]
    type: dict
    required: true
  check: {description: Whether the run is in check mode., type: bool, default: false}
"""

EXAMPLES = r"""
- name: Stop if a node refuses
  ansible.builtin.fail:
    msg: "{{ (__kafka_model | kraftops.kafka.log_levels_report(hostvars, ansible_play_hosts_all, __kafka_check.log_levels)).stopped }}"
"""

RETURN = r"""
_value:
  description: C(objections), the problems that prevent a run; C(stopped), why it stops at a step, if it does; C(skipped), lines about
    nodes that could not be asked; C(notes), these and other notes; C(lines), the summary at the end of a run; C(reached), the nodes
    whose hosts answered; C(next_steps) for M(kraftops.kafka.refuse), to set the levels that are missing.
  type: dict
"""

from typing import Any, TypedDict

from ansible_collections.kraftops.kafka.plugins.module_utils._base.next_step import list_steps
from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._logging import report
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.resume import advise_rest, find_stopped
from ansible_collections.kraftops.kafka.plugins.module_utils._results.next_steps import PlainNextStep
from ansible_collections.kraftops.kafka.plugins.plugin_utils._deprecated_calls import accept_wish


class LevelsReport(TypedDict):
    """The filter's result."""

    objections: list[str]
    stopped: str
    skipped: list[str]
    lines: list[str]
    notes: list[str]
    reached: list[str]
    next_steps: list[PlainNextStep]


def log_levels_report(model: Any, hostvars: Any, hosts: Any, options: Any, check: bool = False) -> LevelsReport:
    """Describe the results; see DOCUMENTATION."""
    typed, run = from_plain(model), untag_value(options)
    registered = read_results(hostvars, hosts)
    read, done = report.find_reads(registered), report.find_changes(registered)
    results = {name: result or read[name] for name, result in done.items()}
    stopped = find_stopped(registered, report.find_unanswered(results))
    failed = bool(report.find_unanswered(results) or report.find_refusals(results))
    return {
        "objections": report.list_objections(typed, read, run),
        "stopped": report.explain_stop(done),
        "skipped": report.list_skipped(results, run),
        "lines": report.summarize_run(typed, results, run, read, bool(check)),
        "notes": [*report.list_skipped(results, run), *report.list_notes(typed, results)],
        "reached": [name for name, result in read.items() if "answered" in result],
        "next_steps": list_steps(advise_rest([], stopped, failed)),
    }


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_log_levels_report": accept_wish(log_levels_report)}
