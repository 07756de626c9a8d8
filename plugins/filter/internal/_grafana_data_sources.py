# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter plugin: grafana_data_sources."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.data_sources import name_file, write_source

DOCUMENTATION = r"""
name: _grafana_data_sources
short_description: The provisioning files of data sources
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Each data source gets its own file, which only root and one group can read, and of which no diff shows a line.
  - Grafana gets every text as it is written, also one with a dollar sign.
positional: folder, group
options:
  _input:
    description: Valid data sources, in the form of Grafana's provisioning.
    type: list
    elements: dict
    required: true
  folder: {description: The folder on the host., type: str, required: true}
  group: {description: The group that may read the files., type: str, required: true}
"""

EXAMPLES = r"""
- name: Write the data sources
  kraftops.kafka.config_files:
    files: "{{ grafana_datasources | kraftops.kafka.grafana_data_sources('/etc/grafana/provisioning/datasources', 'grafana') }}"
"""

RETURN = r"""
_value:
  description: The files, as M(kraftops.kafka.config_files) takes them.
  type: list
  elements: dict
"""


def grafana_data_sources(entries: Any, folder: str, group: str) -> list[dict[str, Any]]:
    """Return the files; see DOCUMENTATION."""
    private = {"group": str(group), "mode": "0640", "sensitive": True}
    return [
        {"path": f"{folder}/{name_file(entry)}", "content": write_source(entry), **private}
        for entry in untag_value(entries)
    ]


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filter by name."""
        return {"_grafana_data_sources": grafana_data_sources}
