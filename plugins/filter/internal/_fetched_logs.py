# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the hosts whose logs were fetched."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _fetched_logs
short_description: List the hosts whose logs were fetched, and the reasons for the others
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description: Collects the results of M(kraftops.kafka.kafka_log_fetch), registered as C(__kafka_logs_fetched) on each host.
options:
  _input: {description: The variables of all hosts., type: dict, required: true}
  hosts: {description: The hosts that were asked., type: list, elements: str, required: true}
positional: hosts
"""

EXAMPLES = r"""
- name: Show who is missing
  ansible.builtin.debug:
    msg: "{{ (hostvars | kraftops.kafka.fetched_logs(ansible_play_hosts_all)).missing }}"
"""

RETURN = r"""
_value:
  description: C(fetched), the result by host, and C(missing), the reason by host.
  type: dict
"""

from typing import Any, TypedDict

from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._results.logs import LogFetchResult


class FetchedLogs(TypedDict):
    """What each host has sent, or why it has not."""

    fetched: dict[str, LogFetchResult]
    missing: dict[str, str]


def fetched_logs(hostvars: Any, hosts: Any) -> FetchedLogs:
    """Sort the results; see DOCUMENTATION."""
    fetched, missing = {}, {}
    for name, results in read_results(hostvars, hosts).items():
        result = results.logs_fetched
        if "files" in result:
            fetched[name] = LogFetchResult(
                bytes=result["bytes"], files=result["files"], cut=result["cut"], unreadable=result["unreadable"]
            )
        elif result.get("unreachable"):
            missing[name] = "host unreachable"
        else:
            missing[name] = str(result.get("msg") or "not asked")
    return {"fetched": fetched, "missing": missing}


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_fetched_logs": fetched_logs}
