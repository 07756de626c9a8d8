# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the mirror of a switch-over, and its hosts."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _switch_over_scope
short_description: Choose the mirror of a switch-over, and its hosts
version_added: 0.3.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description: [Refuses a name that does not match exactly one mirror and a limit that excludes its hosts.]
positional: mirror, hosts
options:
  _input: {description: The cluster model., type: dict, required: true}
  mirror: {description: The value of C(kafka_switch_over_mirror)., type: str, required: true}
  hosts: {description: The hosts of the run., type: list, elements: str, required: true}
"""

EXAMPLES = r"""
- name: Show the scope
  ansible.builtin.debug:
    msg: "{{ __kafka_model | kraftops.kafka.switch_over_scope('old', ansible_play_hosts_all) }}"
"""

RETURN = r"""
_value: {description: "The mirror with its clusters and hosts, or the C(msg) and C(next_steps) of a refusal.", type: dict}
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._results.switch_over import SwitchScope
from ansible_collections.kraftops.kafka.plugins.module_utils._switch_over.scope import find_scope


def switch_over_scope(model: Any, mirror: Any, hosts: Any) -> SwitchScope:
    """Return the scope; see DOCUMENTATION."""
    return find_scope(from_plain(model), str(mirror), untag_value(hosts))


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_switch_over_scope": switch_over_scope}
