# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What firewalld and ufw have in common: zones with rules in order. Pure functions say what they let in, and where a rule belongs."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from ipaddress import IPv4Network, IPv6Network, ip_network
from typing import Any, NamedTuple, Union

Network = Union[IPv4Network, IPv6Network]
Routes = Sequence[Sequence[str]]
"""Pairs of a network and the interface that leads there."""
# The zones of firewalld that are made for sources to keep out.
BLOCKLISTS = ("block", "drop")
# Seconds that one call of ufw or firewall-cmd may take.
TIMEOUT = 300
LAST_PORT = 65535
# A rich rule of firewalld has no comment, so this marks ours. The administrator's rules come first, unless they have a higher number.
PRIORITY = 19092


class Entry(NamedTuple):
    """One rule of the collection: it lets a network reach a port."""

    zone: str
    port: int
    protocol: str
    source: str


@dataclass(frozen=True)
class Rule:
    """Anybody's rule for incoming connections; an empty text matches all."""

    allows: bool
    first: int = 1
    last: int = LAST_PORT
    protocol: str = ""
    source: str = ""
    negated: bool = False
    interface: str = ""
    destination: str = ""
    own: bool = False
    priority: int = 0
    """In firewalld, where the lowest comes first."""

    def covers(self, port: int, protocol: str) -> bool:
        """Return whether it is about a port."""
        return self.first <= port <= self.last and self.protocol in ("", protocol)

    def decides(self, source: Network, interfaces: Iterable[str]) -> bool:
        """Return whether it applies to all of a network. One for some of the host's addresses gets the benefit of the doubt."""
        if (self.interface and self.interface not in interfaces) or (self.destination and not self.allows):
            return False
        if not self.source:
            return True
        named = ip_network(self.source)
        return named.version == source.version and (
            not named.overlaps(source) if self.negated else is_around(named, source)
        )


@dataclass(frozen=True)
class Zone:
    """The rules for some sources or interfaces. The first one that applies counts."""

    name: str
    policy: str
    """If none applies: accept, default or drop. The last two both refuse, but the administrator has chosen the last."""
    rules: list[Rule]
    sources: list[str] = field(default_factory=list)
    interfaces: list[str] = field(default_factory=list)
    has_sets: bool = False
    """Whether it also has sources that are not networks, such as ipsets."""


@dataclass(frozen=True)
class Firewall:
    """A running firewall. ufw has one zone."""

    name: str
    zones: list[Zone]
    default_zone: str = ""
    ipv6: bool = True
    replaces: bool = False
    """Whether a new rule replaces anybody's rule for the same port and source."""


def read_firewall(plain: Mapping[str, Any]) -> Firewall:
    """Return a firewall that a host has reported."""
    zones = [Zone(**{**zone, "rules": [Rule(**rule) for rule in zone["rules"]]}) for zone in plain["zones"]]
    return Firewall(**{**plain, "zones": zones})


def parse_network(text: str) -> str:
    """Return an address or network in the one spelling that is compared, or an empty string for anything else."""
    try:
        return str(ip_network(text, strict=False))
    except ValueError:
        return ""


def show_network(text: str) -> str:
    """Return a network, and a single address without its length."""
    network = ip_network(text)
    return str(network.network_address if network.num_addresses == 1 else network)


def is_around(outer: Network, inner: Network) -> bool:
    """Return whether all of one network is in another."""
    return inner.network_address in outer and inner.broadcast_address in outer


def find_interfaces(routes: Routes, source: Network) -> set[str]:
    """Return the interfaces on which a network's packets arrive: those that lead to it, or to a part of it."""
    known = [(ip_network(network), interface) for network, interface in routes]
    around = [(network.prefixlen, interface) for network, interface in known if is_around(network, source)]
    best = max((length for length, _interface in around), default=0)
    inside = {interface for network, interface in known if is_around(source, network)}
    return inside | {interface for length, interface in around if length == best}


def find_zones(firewall: Firewall, routes: Routes, source: Network) -> list[Zone]:
    """Return the zones that judge a network: the one that has it as a source, or else those of its interfaces."""
    if bound := [zone for zone in firewall.zones if any(is_around(ip_network(item), source) for item in zone.sources)]:
        return bound
    names = {
        next((zone.name for zone in firewall.zones if interface in zone.interfaces), firewall.default_zone)
        for interface in find_interfaces(routes, source)
    }
    return [zone for zone in firewall.zones if zone.name in (names or {firewall.default_zone})]


def is_open(firewall: Firewall, routes: Routes, port: int, protocol: str, source: str) -> bool:
    """Return whether a network can reach a port."""
    network = ip_network(source)
    interfaces = find_interfaces(routes, network)

    def lets_in(zone: Zone) -> bool:
        applying = (rule for rule in zone.rules if rule.covers(port, protocol) and rule.decides(network, interfaces))
        return next((rule.allows for rule in applying), zone.policy == "accept")

    return all(map(lets_in, find_zones(firewall, routes, network)))


def place_rule(firewall: Firewall, routes: Routes, port: int, protocol: str, source: str) -> list[Entry]:
    """Return the rules that let a network reach a port. None is placed where it would undo what the administrator has decided."""
    network = ip_network(source)
    if network.version == 6 and not firewall.ipv6:
        return []
    judging = [
        zone
        for zone in find_zones(firewall, routes, network)
        if not (zone.name in BLOCKLISTS and any(is_around(ip_network(item), network) for item in zone.sources))
    ]
    # Zones that take a part of the network, or may.
    partial = [
        zone
        for zone in firewall.zones
        if zone.policy == "default"
        and (zone.has_sets or any(is_around(network, ip_network(item)) for item in zone.sources))
    ]

    def is_taken(zone: Zone) -> bool:
        return firewall.replaces and any(
            not (rule.own or rule.interface or rule.destination)
            and (rule.first, rule.last, rule.protocol, rule.source) == (port, port, protocol, source)
            for rule in zone.rules
        )

    return list(
        dict.fromkeys(Entry(zone.name, port, protocol, source) for zone in judging + partial if not is_taken(zone))
    )


def list_own(firewall: Firewall) -> set[Entry]:
    """Return the rules of the collection."""
    own: set[Entry] = set()
    for zone in firewall.zones:
        own.update(Entry(zone.name, rule.first, rule.protocol, rule.source) for rule in zone.rules if rule.own)
    return own


def with_own(firewall: Firewall, entries: Iterable[Entry]) -> Firewall:
    """Return the firewall as it is with these rules of the collection and no others. They come after all rules up to their priority."""
    listed = list(entries)

    def rewrite(zone: Zone) -> Zone:
        own = [
            Rule(True, item.port, item.port, item.protocol, item.source, own=True, priority=PRIORITY)
            for item in listed
            if item.zone == zone.name
        ]
        rules = [rule for rule in zone.rules if not rule.own] + own
        return replace(zone, rules=sorted(rules, key=lambda rule: rule.priority))

    return replace(firewall, zones=[rewrite(zone) for zone in firewall.zones])
