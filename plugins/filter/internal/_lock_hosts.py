# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the hosts that hold the locks for the clusters of a run."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _lock_hosts
short_description: List the hosts that hold the locks for the clusters of a run
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Returns the declared controllers of each cluster with a node or worker in the run, even if they do not answer or are outside its limit.
  - A run without any node or worker, such as one limited to monitoring hosts, affects all clusters.
positional: hosts
options:
  _input: {description: The cluster model., type: dict, required: true}
  hosts: {description: The hosts of the run., type: list, elements: str, required: true}
  answered:
    description: Deprecated. The nodes that answer, by name or before O(hosts). With it, the filter returns only such nodes.
    type: list
    elements: str
"""

EXAMPLES = r"""
- name: Lock | Show the hosts
  ansible.builtin.debug:
    msg: "{{ __kafka_model | kraftops.kafka.lock_hosts(ansible_play_hosts_all) }}"
"""

RETURN = r"""
_value:
  description: Names of hosts, in the same order for every run.
  type: list
  elements: str
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.plugin_utils._deprecated_calls import accept_answered


def lock_hosts(model: Any, hosts: Any) -> list[str]:
    """Return the hosts; see DOCUMENTATION."""
    known, run = untag_value(model), {str(host) for host in untag_value(hosts)}
    clusters, nodes = known["clusters"], run & set(known["nodes"])
    of_workers = {worker["cluster"] for host, worker in known.get("workers", {}).items() if host in run}
    return [
        str(host)
        for name in sorted(clusters)
        if not (nodes or of_workers) or name in of_workers or nodes & set(clusters[name]["nodes"])
        for host in clusters[name]["controllers"]
    ]


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_lock_hosts": accept_answered(lock_hosts)}
