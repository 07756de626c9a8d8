# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the IP address that a host tells its peers."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _advertised_address
short_description: Find the IP address that a host tells its peers
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Alertmanager accepts no name as its advertised address, and by itself finds only a private IPv4 address.
options:
  _input: {description: The name or address of the host., type: str, required: true}
  bound: {description: The address that the program is bound to., type: str, required: true}
  names: {description: What M(kraftops.kafka.host_info) reports as C(names) on that host., type: dict, required: true}
"""

EXAMPLES = r"""
- name: Show the address
  ansible.builtin.debug:
    msg: "{{ 'monitor-1' | kraftops.kafka.advertised_address('0.0.0.0', __kafka_monitoring_report.report.names) }}"
"""

RETURN = r"""
_value:
  description: The address; empty if the name resolves only to a loopback address on the host itself.
  type: str
"""

from ipaddress import ip_address
from typing import Any


def advertised_address(address: str, bound: str, names: Any) -> str:
    """Return the first address that other hosts can use; see DOCUMENTATION."""
    resolved = sorted(names.get(address, {}).get("addresses", []), key=lambda text: (":" in text, text))
    return next((str(text) for text in (address, bound, *resolved) if _is_usable(str(text))), "")


def _is_usable(text: str) -> bool:
    try:
        found = ip_address(text)
    except ValueError:
        return False
    return not (found.is_unspecified or found.is_loopback or found.is_link_local)


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_advertised_address": advertised_address}
