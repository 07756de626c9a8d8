# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: put the first host with a running Kafka before the others."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _running_first
short_description: Put the first host with a running Kafka before the others
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Reads the result of M(kraftops.kafka.kafka_process_info), registered as C(__kafka_loaded) on each host, or that of
    M(kraftops.kafka.host_info) in C(__kafka_report). Hosts without a result count as not running.
  - Otherwise keeps the order of the hosts.
positional: hostvars, among
options:
  _input: {description: Names of hosts., type: list, elements: str, required: true}
  hostvars: {description: The variables of all hosts by name., type: dict, required: true}
  among: {description: Keep only these hosts; by default all., type: list, elements: str}
"""

EXAMPLES = r"""
- name: Plan | Show the node that is asked about the whole cluster
  ansible.builtin.debug:
    msg: "{{ groups['kafka_checked'] | kraftops.kafka.running_first(hostvars) | first }}"
"""

RETURN = r"""
_value:
  description: The hosts.
  type: list
  elements: str
"""

import gc
from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results

# The main process loads the filters before the first action plugin, so _preload.py comes too late for the first tasks.
gc.freeze()


def running_first(hosts: Any, hostvars: Any, among: Any = None) -> list[str]:
    """Return the hosts; see DOCUMENTATION."""
    kept = set(untag_value(hosts if among is None else among))
    names = [host for host in untag_value(hosts) if host in kept]
    # Every host asks this, so reading the variables of all hosts would take quadratic time.
    first = next((host for host in names if _is_running(host, hostvars)), None)
    return sorted(names, key=lambda host: host != first)


def _is_running(host: str, hostvars: Any) -> bool:
    return any(
        result.read_part("loaded", "state", "running") or result.read_part("report", "report", "kafka_active")
        for result in read_results(hostvars, [host]).values()
    )


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_running_first": running_first}
