# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Deprecated filter: the listeners of a node."""

from __future__ import annotations

DOCUMENTATION = r"""
name: listeners
short_description: (Deprecated) Compute the listeners of one node
version_added: 0.1.0
author: The kraftops.kafka maintainers (@kraftops)
deprecated:
  removed_in: 2.0.0
  why: Its successor returns the same values under Kafka's names.
  alternative: Use P(kraftops.kafka.server_properties#filter).
description:
  - Returns the properties that name the listeners of a node.
positional: host
options:
  _input: {description: The cluster model., type: dict, required: true}
  host: {description: The inventory name of a Kafka host., type: str, required: true}
"""

EXAMPLES = r"""
- name: Show the addresses of a node
  ansible.builtin.debug:
    msg: "{{ (kafka_model | kraftops.kafka.listeners('broker-1')).advertised_listeners }}"
"""

RETURN = r"""
_value:
  description: The strings C(listeners), C(advertised_listeners), C(protocol_map), C(controller_listener_names) and
    C(inter_broker_listener_name), and C(problems) and C(warnings).
  type: dict
"""

from typing import Any

from ..module_utils._config.listeners import build_listeners
from ..module_utils._model.find_node import model_and_host
from ..plugin_utils._deprecated_calls import warn_deprecated

PROPERTIES = {
    "listeners": "listeners",
    "advertised_listeners": "advertised.listeners",
    "protocol_map": "listener.security.protocol.map",
    "controller_listener_names": "controller.listener.names",
    "inter_broker_listener_name": "inter.broker.listener.name",
}


def listeners(model: Any, host: Any) -> dict[str, Any]:
    """Return the listeners of one node."""
    warn_deprecated("kraftops.kafka.listeners", "kraftops.kafka.server_properties")
    parsed, node, findings = model_and_host(model, host)
    found = build_listeners(parsed, node) if node else {}
    return {**{name: found.get(key, "") for name, key in PROPERTIES.items()}, **findings.plain()}


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"listeners": listeners}
