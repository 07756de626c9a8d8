# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: why no firewall rule of a node may be removed."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _firewall_obstacle
short_description: Say why no firewall rule of a node may be removed
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - A node that is missing in the inventory, but still part of its cluster, must not be cut off.
positional: host, summary, leaving
options:
  _input: {description: The cluster model., type: dict, required: true}
  host: {description: The host's inventory name., type: str, required: true}
  summary: {description: What M(kraftops.kafka.kafka_cluster_info) reports of its cluster., type: dict, required: true}
  leaving: {description: The nodes that leave their cluster in this run., type: list, elements: str, default: []}
"""

EXAMPLES = r"""
- name: Show why the rules stay
  ansible.builtin.debug:
    msg: "{{ __kafka_model | kraftops.kafka.firewall_obstacle('broker-1', __kafka_health.summary) }}"
"""

RETURN = r"""
_value: {description: The reason with what to do; empty if there is none., type: str}
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._firewall.openings import explain_strangers
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain


def firewall_obstacle(model: Any, host: str, summary: Any, leaving: Any = ()) -> str:
    """Return the reason; see DOCUMENTATION."""
    return explain_strangers(from_plain(model), str(host), untag_value(summary), untag_value(leaving))


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_firewall_obstacle": firewall_obstacle}
