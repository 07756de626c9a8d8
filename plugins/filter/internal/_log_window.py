# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the time range of the requested logs."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _log_window
short_description: Compute the time range of the requested logs
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Times need a UTC offset (C(Z) or C(+02:00)), as in the logs, because the hosts may be in different time zones.
positional: now
options:
  _input:
    description: C(minutes), C(since) and C(until); the last two may be empty. Minutes are counted back from C(until), or from now.
    type: dict
    required: true
  now: {description: "The time now, in seconds since 1970.", type: float, required: true}
"""

EXAMPLES = r"""
- name: Show the range
  ansible.builtin.debug:
    msg: "{{ ({'minutes': 15, 'since': '', 'until': ''} | kraftops.kafka.log_window(now().timestamp())).text }}"
"""

RETURN = r"""
_value:
  description: C(since) and C(until) in seconds since 1970, the latter null for up to the newest event; C(text) for people; C(problems).
  type: dict
"""

from typing import Any, Optional, TypedDict

from ansible_collections.kraftops.kafka.plugins.module_utils._base.problems import Findings, format_finding
from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._logs.events import format_time, parse_time

FIX = "Write it like 2026-11-27T17:28:42Z or 2026-11-27T19:28+02:00"


class LogWindow(TypedDict):
    """A time range in seconds since 1970; without `until`, it ends now."""

    since: float
    until: Optional[float]
    text: str
    problems: list[str]


def log_window(asked: Any, now: Any) -> LogWindow:
    """Return the range; see DOCUMENTATION."""
    given, findings = untag_value(asked), Findings()
    times: dict[str, Optional[float]] = {}
    for name in ("since", "until"):
        text = str(given[name] or "")
        times[name] = parse_time(text) if text else None
        if text and times[name] is None:
            findings.problem(("", f"kafka_logs_{name}"), text, "must be a time with an offset from UTC", FIX)
    minutes = int(given["minutes"])
    if minutes < 1:
        findings.problem(("", "kafka_logs_minutes"), minutes, "must be at least 1", "Use a longer range, such as 15")
    until = times["until"]
    end = float(now) if until is None else until
    since = end - minutes * 60 if times["since"] is None else times["since"]
    if since >= end and not findings.problems:
        why = f"must be before the end of the range, {format_time(end)}"
        findings.problem(("", "kafka_logs_since"), given["since"], why, "Use an earlier time")
    ending = "now" if until is None else format_time(until)
    return {
        "since": since,
        "until": until,
        "text": f"{format_time(since)} to {ending}",
        "problems": [format_finding(problem) for problem in findings.plain()["problems"]],
    }


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_log_window": log_window}
