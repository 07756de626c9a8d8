# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""How a node of a found cluster connects to brokers and to controllers. The collection's tools connect in the same way."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from .._base.endpoint import AS_BROKER, AS_CONTROLLER
from .._base.mechanisms import KERBEROS
from .._base.problems import list_hosts
from .listener import BETWEEN_BROKERS, OF_CONTROLLERS, find_protocol, name_broker_listener, name_controller_listeners

MECHANISM_KEYS = {
    AS_BROKER: "sasl.mechanism.inter.broker.protocol",
    AS_CONTROLLER: "sasl.mechanism.controller.protocol",
}


@dataclass(frozen=True)
class Link:
    """The connections to the nodes of one role."""

    role: str
    listener: str
    protocol: str
    mechanism: str
    """Empty without SASL."""

    @property
    def has_tls(self) -> bool:
        """Whether connections are encrypted."""
        return self.protocol.endswith("SSL")

    def __str__(self) -> str:
        """Describe it, for example `INTERNAL (SASL_SSL, PLAIN)`."""
        return f"{self.listener} ({', '.join(filter(None, (self.protocol, self.mechanism)))})"


def read_links(properties: Mapping[str, str], is_broker: bool) -> dict[str, Link]:
    """Return the links of a node by the role that they lead to. A dedicated controller does not connect to brokers."""
    names = {AS_BROKER: name_broker_listener(properties)} if is_broker else {}
    names |= dict(zip([AS_CONTROLLER], name_controller_listeners(properties)))
    links = {}
    for role, name in names.items():
        protocol, mechanism = find_protocol(properties, name), properties.get(MECHANISM_KEYS[role], KERBEROS).strip()
        links[role] = Link(role, name.upper(), protocol, mechanism if protocol.startswith("SASL") else "")
    return links


def find_disagreements(links: Mapping[str, Mapping[str, Link]]) -> Iterator[tuple[str, str]]:
    """Yield the property and the reason for each role that the nodes connect to in different ways; `links` are by host."""
    for role, key in ((AS_BROKER, BETWEEN_BROKERS), (AS_CONTROLLER, OF_CONTROLLERS)):
        hosts: dict[str, list[str]] = {}
        for host, own in links.items():
            if role in own:
                hosts.setdefault(f"{own[role].listener} ({own[role].protocol})", []).append(host)
        if len(hosts) > 1:
            listed = "; ".join(f"{link} on {list_hosts(names)}" for link, names in hosts.items())
            yield key, f"the nodes connect to {role}s through different listeners: {listed}"
