# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: join an address and a port."""

from __future__ import annotations

DOCUMENTATION = r"""
name: endpoint
short_description: Join an address and a port
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.public]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - Returns C(host:port), with the brackets that an IPv6 address needs.
positional: port
options:
  _input:
    description: A name or an IP address without brackets. An empty string means all addresses of the host.
    type: str
    required: true
  port:
    description: The port. If it is V(0) or none, the result is an empty string.
    type: int
    required: true
  local:
    description:
      - Return the address at which a program can be reached from its own host. This is the loopback address if the program is bound to
        all addresses.
    type: bool
    default: false
"""

EXAMPLES = r"""
- name: Show http://127.0.0.1:9090, the local URL of a program that is bound to all addresses
  ansible.builtin.debug:
    msg: "http://{{ '0.0.0.0' | kraftops.kafka.endpoint(9090, local=true) }}"
"""

RETURN = r"""
_value:
  description: The endpoint, such as C(broker-1:9092) or C([fd00::11]:9092).
  type: str
"""

from collections.abc import Callable
from typing import Any

from ..module_utils._base.endpoint import Endpoint
from ..module_utils._base.untag import untag_value


def endpoint(address: Any, port: Any, local: bool = False) -> str:
    """Return the address and the port as one string."""
    number = int(untag_value(port) or 0)
    if not number:
        return ""
    found = Endpoint(str(untag_value(address)), number)
    return str(found.seen_locally() if local else found)


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Return the filter by name."""
        return {"endpoint": endpoint}
