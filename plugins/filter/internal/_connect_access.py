# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: list the topics, users and ACLs of Kafka Connect."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _connect_access
short_description: List the topics, users and ACLs of Kafka Connect
version_added: 0.3.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - The result is secret if O(passwords) are given.
positional: cluster, passwords
options:
  _input: {description: The cluster model., type: dict, required: true}
  cluster: {description: The name of a cluster., type: str, required: true}
  passwords: {description: The passwords by user., type: dict, default: {}}
"""

EXAMPLES = r"""
- name: List the topics, users and ACLs of Kafka Connect
  ansible.builtin.debug:
    msg: "{{ __kafka_model | kraftops.kafka.connect_access('orders') }}"
"""

RETURN = r"""
_value:
  description:
    - C(needed) has by cluster what this cluster's workers need.
    - C(clients) are all workers that connect to this cluster, and C(kept) is what they have in it.
  type: dict
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.access import describe_access, list_kept_access
from ansible_collections.kraftops.kafka.plugins.module_utils._model.connect_clients import find_client_workers
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain


def connect_access(model: Any, cluster: str, passwords: Any = None) -> dict[str, object]:
    """Return the lists; see DOCUMENTATION."""
    typed, name = from_plain(model), str(cluster)
    needed = describe_access(typed, name, untag_value(passwords or {})) if name in typed.connect else []
    return {
        "needed": {access["cluster"]: access for access in needed},
        "kept": list_kept_access(typed, name),
        "clients": list(find_client_workers(typed, name)),
    }


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_connect_access": connect_access}
