#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Documentation of the action plugin inventory_folder, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: inventory_folder
short_description: Write a new inventory on the control node
version_added: 0.1.0
description:
  - Writes a folder with YAML files. Either all of them appear, or none.
  - Never changes a folder that exists.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes.diff]
options:
  path: {description: The new folder on the control node., type: path, required: true}
  files: {description: The data of each file by its path in the folder., type: dict, required: true}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Adoption | Write the inventory
  kraftops.kafka.inventory_folder:
    path: inventories/orders
    files:
      hosts.yml: {kafka: {children: {kafka_brokers: {hosts: {broker-1: {kafka_node_id: 1}}}}}}
"""

RETURN = r""" # """
