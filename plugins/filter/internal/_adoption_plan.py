# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: describe a running cluster of another installation as an inventory."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _adoption_plan
short_description: Describe a running cluster as an inventory of this collection
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Turns the results of M(kraftops.kafka.kafka_installation_info) into variables of this collection, and compares what they lead to with
    what the nodes have.
  - Contacts no host and writes nothing.
positional: hostvars, folder
options:
  _input: {description: The hosts that were asked., type: list, elements: str, required: true}
  hostvars: {description: The variables of all hosts., type: dict, required: true}
  folder: {description: The folder of the new inventory. The cluster gets its name., type: str, default: ""}
"""

EXAMPLES = r"""
- name: Adoption | Show what would change
  kraftops.kafka.show_text:
    lines: "{{ (ansible_play_hosts_all | kraftops.kafka.adoption_plan(hostvars, 'inventories/orders')).lines }}"
"""

RETURN = r"""
_value:
  description:
    - C(problems), everything that prevents an adoption, as lines.
    - C(lines), what would change and what a person must answer; C(files), the data of each file of the inventory by its path.
  type: dict
"""

import os
from collections.abc import Mapping
from dataclasses import asdict
from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._adoption.plan import plan_adoption
from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.check import inventory_check
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._results.inventory import InventoryCheck
from ansible_collections.kraftops.kafka.plugins.plugin_utils._artifact_components import components
from ansible_collections.kraftops.kafka.plugins.plugin_utils._role_specs import read_role_defaults, read_role_specs

# Without a folder, nothing is written.
UNNAMED = "kafka"


def check_inventory(groups: Mapping[str, list[str]], variables: Mapping[str, Any]) -> InventoryCheck:
    """Check an inventory as validate.yml does."""
    return inventory_check(groups, variables, read_role_defaults(), read_role_specs(), components)


def adoption_plan(hosts: Any, hostvars: Any, folder: Any = "") -> dict[str, Any]:
    """Return the plan; see DOCUMENTATION."""
    results = read_results(hostvars, hosts)
    answers = {host: result.installations for host, result in results.items()}
    connections = {host: result.connection for host, result in results.items()}
    name = os.path.basename(str(untag_value(folder)).rstrip("/")) or UNNAMED
    return asdict(plan_adoption(name, answers, connections, check_inventory))


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_adoption_plan": adoption_plan}
