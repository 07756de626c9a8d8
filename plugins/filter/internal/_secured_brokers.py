# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: one broker of each secured cluster."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _secured_brokers
short_description: Return one broker of each cluster with TLS
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Returns the hosts of a play that changes something in a secured cluster through any of its brokers.
positional: hostvars
options:
  _input:
    description: The hosts that take part in the run.
    type: list
    elements: str
    required: true
  hostvars: {description: "The variables of all hosts, with the cluster model.", type: dict, required: true}
"""

EXAMPLES = r"""
- name: Manage users
  hosts: "{{ groups['kafka_checked'] | kraftops.kafka.secured_brokers(hostvars) }}"
"""

RETURN = r"""
_value:
  description: The first broker of each secured cluster that takes part in the run.
  type: list
  elements: str
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import find_decision, read_results


def secured_brokers(hosts: Any, hostvars: Any) -> list[str]:
    """Return the hosts; see DOCUMENTATION."""
    present = [str(host) for host in untag_value(hosts)]
    model = find_decision(read_results(hostvars, present), "model")
    clusters = from_plain(model).clusters.values() if model else ()
    found = (
        next((name for name in cluster.brokers if name in present), "") for cluster in clusters if cluster.has_users
    )
    return [name for name in found if name]


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_secured_brokers": secured_brokers}
