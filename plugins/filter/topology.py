# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Deprecated filter: the model of an inventory."""

from __future__ import annotations

DOCUMENTATION = r"""
name: topology
short_description: (Deprecated) Build the model of all Kafka clusters of an inventory
version_added: 0.1.0
author: The kraftops.kafka maintainers (@kraftops)
deprecated:
  removed_in: 2.0.0
  why: Its successor returns the same, and checks more.
  alternative: Use P(kraftops.kafka.inventory_check#filter).
description:
  - Does not fail on an invalid inventory; the problems are in the result.
positional: hostvars, defaults
options:
  _input: {description: The variable C(groups)., type: dict, required: true}
  hostvars: {description: The variable C(hostvars)., type: dict, required: true}
  defaults: {description: Defaults that replace those of the roles., type: dict, required: true}
"""

EXAMPLES = r"""
- name: Show the clusters
  ansible.builtin.debug:
    msg: "{{ (groups | kraftops.kafka.topology(hostvars, {})).model.clusters | list }}"
"""

RETURN = r"""
_value:
  description: A dict of C(model), C(problems) and C(warnings).
  type: dict
"""

from typing import Any

from ..module_utils._base.untag import untag_value
from ..module_utils._deprecated.model import with_old_keys
from ..module_utils._inventory.cluster_topology import build_model
from ..module_utils._inventory.secret_references import with_references
from ..module_utils._model.model import to_plain
from ..plugin_utils._deprecated_calls import warn_deprecated
from ..plugin_utils._role_specs import read_role_defaults


def topology(groups: Any, hostvars: Any, defaults: Any) -> dict[str, Any]:
    """Return the model, the problems and the warnings."""
    warn_deprecated("kraftops.kafka.topology", "kraftops.kafka.inventory_check")
    model, findings, _readers = build_model(groups, hostvars, {**read_role_defaults(), **untag_value(defaults)})
    return {"model": with_old_keys(to_plain(with_references(model, hostvars))), **findings.plain()}


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"topology": topology}
