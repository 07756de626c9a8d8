# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the clusters on one screen."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _cluster_status
short_description: Show clusters on one screen
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Combines the model with the results of M(kraftops.kafka.kafka_node_info) on each node and of M(kraftops.kafka.kafka_cluster_info).
  - Contacts no host.
positional: hostvars, hosts
options:
  _input: {description: The cluster model., type: dict, required: true}
  hostvars:
    description:
      - The variables of all hosts; C(__kafka_status_node), C(__kafka_status_cluster) and C(__kafka_status_waiting) of each are read.
    type: dict
    required: true
  hosts: {description: The hosts that were asked., type: list, elements: str, required: true}
  disk_bound: {description: Disks above this usage are listed., type: float, default: 0.85}
"""

EXAMPLES = r"""
- name: Status | Show
  kraftops.kafka.show_text:
    lines: "{{ (__kafka_model | kraftops.kafka.cluster_status(hostvars, ansible_play_hosts_all)).lines }}"
"""

RETURN = r"""
_value:
  description: C(lines), the screen, and C(silent), the names of the hosts that did not answer.
  type: dict
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._logging import config as _log_config
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import Model, from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import RunResults, read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._run import status as _status


def seen(model: Model, name: str, results: RunResults, bound: float) -> _status.Seen:
    """Collect the data of one cluster; `results` are those of the hosts that were asked."""
    nodes = model.nodes_of(name)
    own = {node.name: results[node.name] for node in nodes if node.name in results}
    answers = {host: result.status for host, result in own.items()}
    views = (result.status_cluster for result in own.values())
    health = [view for view in views if view and "skipped" not in view]
    return _status.Seen(
        cluster=model.clusters[name],
        nodes=nodes,
        health=health[0] if health else {},
        statuses={host: answer["status"] for host, answer in answers.items() if "status" in answer},
        silent=frozenset(host for host, answer in answers.items() if "status" not in answer),
        pending={host: result.status_waiting[host] for host, result in own.items() if host in result.status_waiting},
        log_bounds={node.name: sum(_log_config.compute_log_limits(node).values()) for node in nodes},
        disk_bound=bound,
    )


def cluster_status(model: Any, hostvars: Any, hosts: Any, disk_bound: Any = _status.DISK_BOUND) -> dict[str, list[str]]:
    """Return the screen; see DOCUMENTATION."""
    parsed = from_plain(model)
    results = read_results(hostvars, hosts)
    lines: list[str] = []
    silent: list[str] = []
    for name in sorted(parsed.clusters):
        cluster = seen(parsed, name, results, float(disk_bound))
        lines += _status.render_status(cluster)
        silent += cluster.silent
    return {"lines": lines, "silent": sorted(silent)}


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_cluster_status": cluster_status}
