# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the nodes that a run was started for, but would skip."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _skipped_nodes
short_description: Find the nodes that a run was started for, but would skip
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - A run skips nodes that are in maintenance, masked or removed. That is an error if its limit singles such a node out of its cluster.
positional: hostvars, hosts
options:
  _input: {description: The cluster model., type: dict, required: true}
  hostvars: {description: "The variables of all hosts, after the preflight.", type: dict, required: true}
  hosts: {description: The hosts of the run., type: list, elements: str, required: true}
  limit: {description: The limit of the run., type: str, default: ""}
  leaving: {description: The nodes that the run removes or uninstalls., type: list, elements: str, default: []}
  renews: {description: "Whether the run renews certificates, and so skips stopped nodes with TLS.", type: bool, default: false}
"""

EXAMPLES = r"""
- name: Show the nodes that would be skipped
  kraftops.kafka.show_text:
    lines: "{{ (__kafka_model | kraftops.kafka.skipped_nodes(hostvars, ansible_play_hosts_all, limit='broker-3')).lines }}"
"""

RETURN = r"""
_value:
  description: C(lines), one for each such node, and C(next_steps) for M(kraftops.kafka.refuse).
  type: dict
"""

from typing import Any, TypedDict

from ansible_collections.kraftops.kafka.plugins.module_utils._base.confirmations import split_items
from ansible_collections.kraftops.kafka.plugins.module_utils._base.next_step import list_steps
from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import find_decision, read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.resume import find_stopped
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.named_nodes import (
    STOPPED,
    find_named,
    refuse_skipped,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._results.next_steps import PlainNextStep


class SkippedNodes(TypedDict):
    """The refusals, and their ways out."""

    lines: list[str]
    next_steps: list[PlainNextStep]


def skipped_nodes(
    model: Any, hostvars: Any, hosts: Any, limit: Any = "", leaving: Any = (), renews: Any = False
) -> SkippedNodes:
    """Return the refusals; see DOCUMENTATION."""
    typed, results = from_plain(model), read_results(hostvars, hosts)
    nodes = [host for host in typed.nodes if host in results]
    skipped = dict(find_decision(results, "preflight").get("left_alone", {}))
    if renews:
        secured = [host for host in nodes if typed.clusters[typed.nodes[host].cluster].secured]
        skipped.update(dict.fromkeys(find_stopped(results, secured), STOPPED))
    named = [*find_named(typed, nodes, str(untag_value(limit)), skipped), *split_items(untag_value(leaving))]
    refusals = refuse_skipped(named, skipped)
    return {
        "lines": [f"{refusal.reason}." for refusal in refusals],
        "next_steps": list_steps(refusal.step for refusal in refusals),
    }


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_skipped_nodes": skipped_nodes}
