# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: scripts for Kafka's command line tools on one node."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _tools
short_description: Build scripts for Kafka's command line tools on one node
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description: Renders C(kafka-topics), C(kafka-configs) and the others as scripts that know the cluster's address and run java directly.
positional: host, java, sudo_folder
options:
  _input: {description: The cluster model., type: dict, required: true}
  host: {description: The node's inventory name., type: str, required: true}
  java: {description: The Java executable to run them with., type: str, required: true}
  sudo_folder: {description: A folder in the path of sudo that gets a script to call each tool; empty for none., type: str, default: ""}
"""

EXAMPLES = r"""
- name: Write the tools
  kraftops.kafka.config_files:
    files: "{{ (__kafka_model | kraftops.kafka.tools(inventory_hostname, '/usr/bin/java')).files }}"
"""

RETURN = r"""
_value:
  description:
    - C(files), each with C(path), C(content) and C(mode); C(problems) and C(warnings) are always empty.
    - C(stale), the path pattern of tools from other versions of the collection, and the text that identifies them.
  type: dict
"""

from typing import Any, TypedDict

from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._run.tool_connection import find_routes
from ansible_collections.kraftops.kafka.plugins.module_utils._run.tools import FOLDER, MARK, relay_files, tool_files


class ToolScripts(TypedDict):
    """The filter's result."""

    problems: list[str]
    warnings: list[str]
    files: list[dict[str, str]]
    stale: dict[str, str]


def tools(model: Any, host: str, java: str, sudo_folder: str = "") -> ToolScripts:
    """Return the tool scripts of one node; see DOCUMENTATION."""
    typed = from_plain(model)
    node = typed.nodes[str(host)]
    files = tool_files(node, typed.clusters[node.cluster], str(java), find_routes(typed, node))
    files += relay_files(str(sudo_folder), typed.clusters[node.cluster].version) if sudo_folder else []
    stale = {f"{folder}/kafka-*": MARK for folder in (FOLDER, sudo_folder) if folder}
    return {"problems": [], "warnings": [], "files": files, "stale": stale}


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_tools": tools}
