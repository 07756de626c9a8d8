# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tell the confirmations of this run from those that were left in the inventory."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any


def read_inventory(variables: Mapping[str, Any], host: str) -> dict[str, Any]:
    """Return the variables that a host has from the inventory alone, not yet templated.

    `hostvars` also has those of the command line and of set_fact, which last one run. No public interface tells them apart.
    """
    hostvars = variables["hostvars"]
    manager = hostvars._variable_manager
    for_one_run = {*manager.extra_vars, *manager._nonpersistent_fact_cache.get(host, ())}
    return {name: value for name, value in hostvars.raw_get(host).items() if name not in for_one_run}


def is_from_inventory(variables: Mapping[str, Any], name: str, value: Any, template: Any) -> bool:
    """Return whether a task has this value of a variable from the inventory, and not from its play."""
    if "inventory_hostname" not in variables:
        return False
    declared = read_inventory(variables, variables["inventory_hostname"])
    return name in declared and bool(template(declared[name]) == value)
