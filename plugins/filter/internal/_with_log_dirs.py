# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the model with further data directories on one broker."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _with_log_dirs
short_description: Return the cluster model with other data directories for one broker
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - A broker whose replicas move to new directories restarts once with both the old and the new ones.
positional: host, directories
options:
  _input: {description: The cluster model., type: dict, required: true}
  host: {description: The broker., type: str, required: true}
  directories: {description: Its data directories., type: list, elements: str, required: true}
"""

EXAMPLES = r"""
- name: Disks | Keep the old directory for one restart
  ansible.builtin.set_fact:
    __kafka_model: "{{ __kafka_model | kraftops.kafka.with_log_dirs(inventory_hostname, ['/data/new', '/data/old']) }}"
"""

RETURN = r"""
_value: {description: The cluster model., type: dict}
"""

from dataclasses import replace
from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain, to_plain


def with_log_dirs(model: Any, host: Any, directories: Any) -> dict[str, Any]:
    """Return the changed model; see DOCUMENTATION."""
    parsed = from_plain(model)
    node = replace(parsed.nodes[str(host)], log_dirs=untag_value(directories))
    return to_plain(replace(parsed, nodes={**parsed.nodes, node.name: node}))


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_with_log_dirs": with_log_dirs}
