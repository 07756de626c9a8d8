# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the summary of a plan."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _plan_summary
short_description: Summarize the live changes, restarts and refusals of a plan, and estimate its duration
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - A change shared by several nodes counts once, as in the plan.
  - Estimates the duration of turns from the report of an earlier run, and uses the average for nodes that it does not have. Without a
    report, only the limit O(start_timeout) is known.
positional: turns, report, start_timeout, left_alone
options:
  _input: {description: What P(kraftops.kafka.cluster_plans#filter) returns., type: dict, required: true}
  turns: {description: What P(kraftops.kafka.roll_turns#filter) returns., type: dict, required: true}
  report: {description: "The report of an earlier run as JSON; an invalid one is ignored.", type: str, default: ""}
  start_timeout: {description: Seconds that a node may take to start., type: int, required: true}
  left_alone: {description: Nodes that are skipped., type: list, elements: str, default: []}
"""

EXAMPLES = r"""
- name: Plan | Show
  kraftops.kafka.show_text:
    lines: "{{ __kafka_plan.lines + (__kafka_plan | kraftops.kafka.plan_summary(__kafka_turns, start_timeout=600)) }}"
"""

RETURN = r"""
_value:
  description: Lines for people; empty if the plan is empty.
  type: list
  elements: str
"""

import json
from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.summary import summary_lines, turn_seconds


def plan_summary(plan: Any, turns: Any, report: Any = "", start_timeout: Any = 0, left_alone: Any = ()) -> list[str]:
    """Summarize a plan; see DOCUMENTATION."""
    measured = turn_seconds(_read(untag_value(report, templated=False)))
    return summary_lines(
        untag_value(plan, templated=False),
        untag_value(turns),
        measured,
        int(start_timeout),
        [str(host) for host in untag_value(left_alone)],
    )


def _read(report: Any) -> dict[str, Any]:
    """Parse a report; return an empty one if it is invalid."""
    if isinstance(report, dict):  # ansible-core before 2.19 parses a variable whose text is JSON
        return report
    try:
        found = json.loads(report or "{}")
    except ValueError:
        return {}
    return found if isinstance(found, dict) else {}


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_plan_summary": plan_summary}
