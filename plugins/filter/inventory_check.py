# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter plugin: inventory_check."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping
from typing import Any

from ..module_utils._base.secrets import use_key
from ..module_utils._inventory import check as _inventory_check
from ..module_utils._results.inventory import InventoryCheck
from ..plugin_utils._artifact_components import components
from ..plugin_utils._deprecated_calls import accept_defaults
from ..plugin_utils._role_specs import read_role_defaults, read_role_specs

DOCUMENTATION = r"""
name: inventory_check
short_description: Check a whole inventory without contacting a host
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.public]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Runs all checks on all hosts and clusters, and reports a finding only once if several hosts share it.
  - Does not fail on an invalid inventory; the problems are in the result.
positional: hostvars, defaults
options:
  _input:
    description: The variable C(groups).
    type: dict
    required: true
  hostvars:
    description: The variable C(hostvars).
    type: dict
    required: true
  digest_key:
    description: The key of the digests that replace secrets, as returned by P(kraftops.kafka.digest_key#lookup).
    type: str
  play_variables:
    description:
      - The names that P(kraftops.kafka.play_variables#lookup) returns.
      - Any variable of this collection among them is reported as a problem, because only host variables are read.
    type: list
    elements: str
    default: []
  short:
    version_added: 0.3.0
    description: Whether many findings of one kind share a line in C(lines) and C(findings).
    type: bool
    default: false
  defaults: {description: Deprecated. Values that override the role defaults. The filter reads those defaults itself., type: dict}
"""

EXAMPLES = r"""
- name: Check the inventory
  ansible.builtin.debug:
    msg: "{{ (groups | kraftops.kafka.inventory_check(hostvars)).lines }}"
"""

RETURN = r"""
_value:
  description:
    - C(model) is the model, with references in place of secret properties. C(log_levels) has the options for a change of log levels.
    - C(problems) and C(warnings) are the findings. C(answers) has sentences for each cluster, such as which failures it survives.
    - Each warning has a C(name). Those in C(kafka_acknowledged_warnings) are left out, and C(lines) counts them.
    - C(lines) has the findings and the answers as readable text, and C(findings) has the same lines without the answers.
    - C(defaults) has the defaults of all roles, for tasks that need a variable of another role.
  type: dict
"""


def inventory_check(
    groups: Mapping[str, list[str]],
    hostvars: Mapping[str, Any],
    digest_key: str = "",
    play_variables: Collection[str] = (),
    defaults: Mapping[str, Any] | None = None,
    short: bool = False,
) -> InventoryCheck:
    """Check an inventory; see DOCUMENTATION."""
    use_key(digest_key)
    defaults = {**read_role_defaults(), **(defaults or {})}
    checked = _inventory_check.inventory_check(
        groups, hostvars, defaults, read_role_specs(), components, play_variables, short
    )
    answers: set[str] = set()
    for lines in checked["answers"].values():
        answers.update(lines)
    return {**checked, "findings": [line for line in checked["lines"] if line not in answers], "defaults": defaults}


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filter by name."""
        return {"inventory_check": accept_defaults(inventory_check)}
