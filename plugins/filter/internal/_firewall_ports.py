# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the ports of a host, and who may reach each."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _firewall_ports
short_description: Compute the options of M(kraftops.kafka.firewall_rules) for a host
version_added: 0.2.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Takes the ports from the listeners and services of the host, and their sources from the inventory.
positional: host, leaving
options:
  _input: {description: The cluster model., type: dict, required: true}
  host: {description: The host's inventory name., type: str, required: true}
  leaving: {description: The nodes that leave their cluster in this run., type: list, elements: str, default: []}
  without_worker: {description: Whether this run uninstalls the Connect worker of the host., type: bool, default: false}
"""

EXAMPLES = r"""
- name: Show who may reach the ports of a broker
  ansible.builtin.debug:
    msg: "{{ (__kafka_model | kraftops.kafka.firewall_ports('broker-1')).ports }}"
"""

RETURN = r"""
_value: {description: C(ports) and C(users)., type: dict}
"""

from typing import TYPE_CHECKING, Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._firewall.openings import (
    drop_worker,
    find_openings,
    list_services,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain

if TYPE_CHECKING:
    from ansible_collections.kraftops.kafka.plugins.module_utils._steps.firewall_rules import WantedPorts


def firewall_ports(model: Any, host: str, leaving: Any = (), without_worker: bool = False) -> WantedPorts:
    """Return the options; see DOCUMENTATION."""
    typed = drop_worker(from_plain(model), str(host)) if without_worker else from_plain(model)
    where = (typed, str(host), untag_value(leaving))
    return {
        "ports": [
            {"port": item.port, "protocol": item.protocol, "sources": item.sources} for item in find_openings(*where)
        ],
        "users": sorted({service.user for service in list_services(*where)}),
    }


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_firewall_ports": firewall_ports}
