# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: whether the limit of a run names a host."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _named_by
short_description: Tell whether a limit names a host
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - A group or a wildcard selects a host, but does not name it.
positional: limit
options:
  _input: {description: The name of the host in the inventory., type: str, required: true}
  limit: {description: The limit of the run., type: str, required: true}
"""

EXAMPLES = r"""
- name: Show whether the run was started for this host
  ansible.builtin.debug:
    msg: "{{ inventory_hostname | kraftops.kafka.named_by(ansible_limit | default('')) }}"
"""

RETURN = r"""
_value:
  description: Whether the limit contains the name of the host.
  type: bool
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.named_nodes import split_limit


def named_by(host: Any, limit: Any) -> bool:
    """Return the answer; see DOCUMENTATION."""
    return str(untag_value(host)) in split_limit(str(untag_value(limit)))


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_named_by": named_by}
