# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the address at which people open Grafana."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _grafana_address
short_description: Find the address at which people open Grafana
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Fills in the placeholders of Grafana's root URL, such as C(%(domain\)s).
  - Returns the address on the monitoring host if the root URL is empty, or if only Grafana can resolve it.
positional: root_url, server
options:
  _input: {description: The monitoring host in the model., type: dict, required: true}
  root_url: {description: The variable C(grafana_root_url)., type: str, required: true}
  server: {description: The section C(server) of C(grafana_settings)., type: dict, required: true}
"""

EXAMPLES = r"""
- name: Show the address
  ansible.builtin.debug:
    msg: "{{ __kafka_model.monitoring_nodes[inventory_hostname] | kraftops.kafka.grafana_address(grafana_root_url, {}) }}"
"""

RETURN = r"""
_value: {description: The address without a trailing slash., type: str}
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint
from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.web_addresses import resolve_root_url


def grafana_address(node: Any, root_url: Any, server: Any) -> str:
    """Return the address; see DOCUMENTATION."""
    own = Endpoint(str(node["address"]), int(node["grafana_port"]))
    return resolve_root_url(str(root_url), own, untag_value(server))


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_grafana_address": grafana_address}
