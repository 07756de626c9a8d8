# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Explain why a role cannot run in a user's own play."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any

from ..module_utils._inventory.variable_table import MODEL_VARIABLES

COLLECTION = "kraftops.kafka."
VALIDATE = f"Put `- ansible.builtin.import_playbook: {COLLECTION}validate` before this play."


def find_refusals(variables: Mapping[str, Any], groups: list[str], playbook: str, unless: str) -> list[str]:
    """Return all reasons, as sentences; the arguments are those of the module role_check."""
    role, host = variables["ansible_role_name"].removeprefix(COLLECTION), variables["inventory_hostname"]
    if playbook:
        callers = variables.get("ansible_parent_role_names") or ()
        if variables.get(unless) or any(name.startswith(COLLECTION) for name in callers):
            return []
        return [f"The role {role} is part of a playbook and cannot run on its own. Run {COLLECTION}{playbook}."]
    if not set(groups) & set(variables["group_names"]):
        return [
            f"{host}: the role {role} is for hosts of the group {' or '.join(groups)}. Add the host to the group or drop it from the play."
        ]
    if "__kafka_model" not in variables:
        return [f"The role {role} needs a validated inventory. {VALIDATE}"]
    return [
        f"{host}: {name} is set by the play, but other roles and hosts read it from the inventory. Set it in the inventory, or with -e."
        for name in _find_play_settings(variables)
    ]


def _find_play_settings(variables: Mapping[str, Any]) -> Iterator[str]:
    """Yield the variables of the model that this play overrides. With an overridden port, Prometheus would scrape the wrong one."""
    known = {**variables["__kafka_defaults"], **variables["hostvars"].raw_get(variables["inventory_hostname"])}
    for name in sorted(variables.keys() & MODEL_VARIABLES.keys() - {"ansible_host"}):
        if name not in known or not (variables[name] is known[name] or variables[name] == known[name]):
            yield name
