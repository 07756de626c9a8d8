# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the brokers whose PLAIN passwords differ from the inventory."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _stale_logins
short_description: Tell whether a running broker has other PLAIN passwords than the inventory
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - A broker reads the passwords of the mechanism PLAIN only when it starts. Only digests are compared.
positional: loaded
options:
  _input: {description: The C(plain_logins) of a node in the cluster model., type: dict, required: true}
  loaded: {description: The properties that M(kraftops.kafka.kafka_process_info) reports as loaded., type: dict, required: true}
"""

EXAMPLES = r"""
- name: Show the properties that differ
  ansible.builtin.debug:
    msg: "{{ __kafka_node.plain_logins | kraftops.kafka.stale_logins(__kafka_loaded.state.properties) }}"
"""

RETURN = r"""
_value: {description: The JAAS properties that differ., type: list, elements: str}
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._access.loaded_logins import find_stale_passwords
from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value


def stale_logins(declared: Any, loaded: Any) -> list[str]:
    """Return the properties that differ; see DOCUMENTATION."""
    return find_stale_passwords(untag_value(declared), untag_value(loaded))


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_stale_logins": stale_logins}
