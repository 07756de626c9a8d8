# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the listeners of a controller for the quorum."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _controller_listeners
short_description: Return the listeners of a controller, as the quorum records them
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Returns the option C(listeners) of M(kraftops.kafka.kafka_quorum_voter).
positional: host
options:
  _input: {description: The cluster model., type: dict, required: true}
  host: {description: The controller's inventory name., type: str, required: true}
"""

EXAMPLES = r"""
- name: Show the listeners of a controller
  kraftops.kafka.show_text:
    lines: "{{ __kafka_model | kraftops.kafka.controller_listeners('controller-1') | map(attribute='name') }}"
"""

RETURN = r"""
_value: {description: "C(name), C(host) and C(port) of each listener.", type: list, elements: dict}
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._config.listeners import controller_endpoints
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._results.stored_logs import VoterEndpoint


def controller_listeners(model: Any, host: Any) -> list[VoterEndpoint]:
    """Return the listeners; see DOCUMENTATION."""
    typed = from_plain(model)
    node = typed.nodes[str(untag_value(host))]
    return controller_endpoints(typed.clusters[node.cluster], node)


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_controller_listeners": controller_listeners}
