# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read whether the collection opens ports in a host's firewall, and to which networks."""

from __future__ import annotations

from ipaddress import ip_network
from typing import Any

from .._base.values import BadValueError, parse_elements
from .._firewall.openings import CLIENTS, NODES, ROLE, SCRAPERS, VIEWERS

EXAMPLE = "Use a network such as 10.20.0.0/16, or an IP address"


def parse_network(value: Any) -> str:
    """Return a network in its canonical form. Refuse one with host bits set, which may be a typo that opens the port too widely."""
    try:
        network = ip_network(value.strip() if isinstance(value, str) and "%" not in value else "", strict=False)
    except ValueError as problem:
        raise BadValueError("not a network", EXAMPLE) from problem
    try:
        ip_network(value.strip())
    except ValueError as problem:
        raise BadValueError("a network with host bits set", f"Use {network}, or the address alone") from problem
    if network.is_loopback:
        raise BadValueError("a loopback address, which the firewall does not block", "Remove it")
    return str(network)


def parse_networks(value: Any) -> list[str]:
    """Return a list of networks."""
    return parse_elements(value, parse_network, "networks", '["10.20.0.0/16"]')


# The variables, by their key in the model.
VARIABLES = {key: f"{ROLE}_{key}" for key in ("enabled", CLIENTS, VIEWERS, SCRAPERS, NODES)}
