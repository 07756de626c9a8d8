# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the CAs that the collection creates for an inventory."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _own_authorities
short_description: List the CAs that the collection creates for an inventory
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - One for each secured cluster with C(kafka_tls_mode) V(own), one for the Connect workers of each cluster, and one for C(monitoring_tls).
options:
  _input: {description: The model of the inventory., type: dict, required: true}
"""

EXAMPLES = r"""
- name: Show their folders
  ansible.builtin.debug:
    msg: "{{ __kafka_model | kraftops.kafka.own_authorities | map(attribute='folder') }}"
"""

RETURN = r"""
_value:
  description: The C(folder), C(cluster) and C(days) of each, as M(kraftops.kafka.kafka_authority) takes them.
  type: list
  elements: dict
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.identity import DAYS
from ansible_collections.kraftops.kafka.plugins.module_utils._config.listeners import target_step
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._results.preflight import AuthorityOptions


def own_authorities(model: Any) -> list[AuthorityOptions]:
    """Return the CAs; see DOCUMENTATION."""
    typed = from_plain(model)
    own = [cluster for cluster in typed.clusters.values() if target_step(cluster) and cluster.tls_mode == "own"]
    authorities: list[AuthorityOptions] = [
        {"folder": cluster.tls_dir, "cluster": cluster.name, "days": cluster.tls_days} for cluster in own
    ]
    for group in typed.connect.values():
        authorities.append({"folder": typed.workers[group.workers[0]].authority, "cluster": "connect", "days": DAYS})
    if typed.monitoring_tls:
        authorities.append({"folder": typed.monitoring_tls.folder, "cluster": "monitoring", "days": DAYS})
    return authorities


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_own_authorities": own_authorities}
