# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read the firewalls that run on this host, its routes, and the addresses of its peers."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import asdict
from ipaddress import IPv6Address, ip_network

from .._host.info import parse_kernel_address, read_text, resolve_name
from .._results.host_report import FirewallReport
from . import firewalld, ufw
from .rules import parse_network

KINDS = (firewalld, ufw)


def parse_routes(four: str, six: str) -> list[list[str]]:
    """Return network and interface of the routes in /proc/net/route and /proc/net/ipv6_route, without the loopback interface."""
    rows = [line.split() for line in four.splitlines()[1:]]
    routes = [(f"{parse_kernel_address(row[1])}/{parse_kernel_address(row[7])}", row[0]) for row in rows]
    routes += [
        (f"{IPv6Address(int(row[0], 16))}/{int(row[1], 16)}", row[9])
        for row in map(str.split, six.splitlines())
        if row[9:]
    ]
    return [
        [parse_network(network), interface]
        for network, interface in dict.fromkeys(routes)
        if interface not in ("lo", "*")
    ]


def read_routes() -> list[list[str]]:
    """Return the routes of this host."""
    return parse_routes(read_text("/proc/net/route"), read_text("/proc/net/ipv6_route"))


def resolve_sources(sources: Iterable[str]) -> dict[str, list[str]]:
    """Return the networks of each name, address or network. A name without any is empty; a loopback address is never a peer's."""
    found = {}
    for source in sources:
        addresses = [source] if parse_network(source) else resolve_name(source)["addresses"]
        networks = filter(None, (parse_network(address.partition("%")[0]) for address in addresses))
        found[source] = [network for network in networks if not ip_network(network).is_loopback]
    return found


def report_firewalls(sources: Iterable[str]) -> FirewallReport:
    """Return the firewalls that are `running`, with `routes` and `sources`; or the `error` of one. Nothing if none runs."""
    try:
        running = [asdict(kind.read_rules()) for kind in KINDS if kind.is_running()]
    except OSError as problem:
        return {"error": str(problem)}
    return {"running": running, "routes": read_routes(), "sources": resolve_sources(sources)} if running else {}
