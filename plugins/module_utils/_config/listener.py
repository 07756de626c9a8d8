# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""One listener of a node, and how Kafka reads listeners from its properties."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Optional

from .._base.endpoint import ANY_IPV4, ANY_IPV6, Endpoint
from .._base.mechanisms import KERBEROS
from .property_types import split_list

BOUND, ADVERTISED, PROTOCOL_MAP = "listeners", "advertised.listeners", "listener.security.protocol.map"
OF_CONTROLLERS, BETWEEN_BROKERS = "controller.listener.names", "inter.broker.listener.name"
BROKERS_PROTOCOL, KEY_STORE = "security.inter.broker.protocol", "ssl.keystore.location"
ENABLED = "sasl.enabled.mechanisms"
# Kafka's default of `listeners`.
DEFAULT_LISTENERS = "PLAINTEXT://:9092"
PROTOCOLS = ("PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL")
EVERYWHERE = ("", ANY_IPV4, ANY_IPV6)
# Who connects to a listener. Brokers may also use one that is for clients.
CLIENTS, BROKERS, CONTROLLERS = "clients", "brokers", "controllers"

# The names of the collection's own listeners.
CLIENT, CONTROLLER = "CLIENT", "CONTROLLER"
# For clients; for brokers and the collection's tools; and for all who talk to controllers.
CLIENT_TLS, INTERNAL, CONTROLLER_TLS = "CLIENT_TLS", "INTERNAL", "CONTROLLER_TLS"


@dataclass(frozen=True)
class Listener:
    """A listener that a node opens."""

    name: str
    protocol: str
    bound: Endpoint
    """Its host is empty if the listener is bound to every address."""
    advertised: Endpoint
    """Its host is empty if Kafka advertises the name of the machine."""
    mechanisms: tuple[str, ...] = ()
    certificate: str = ""
    """The path of its key store on the host."""
    audience: str = CLIENTS

    @property
    def has_tls(self) -> bool:
        """Whether connections are encrypted."""
        return self.protocol.endswith("SSL")

    @property
    def has_logins(self) -> bool:
        """Whether clients log in with SASL."""
        return self.protocol.startswith("SASL")


def format_prefix(listener: str, mechanism: str = "") -> str:
    """Return the prefix of the properties of a listener, or of one of its mechanisms."""
    return "".join(f"{part.lower()}." for part in ("listener.name", listener, mechanism) if part)


def find_setting(properties: Mapping[str, str], key: str, listener: str, mechanism: str = "") -> Optional[str]:
    """Return the value that applies to a listener: that of its mechanism, its own, or the one for all listeners."""
    prefixes = (format_prefix(listener, mechanism), format_prefix(listener), "")
    return next((properties[prefix + key].strip() for prefix in prefixes if prefix + key in properties), None)


def name_controller_listeners(properties: Mapping[str, str]) -> list[str]:
    """Return the listeners of the controllers. A node connects to the first one."""
    return split_list(properties.get(OF_CONTROLLERS, ""))


def name_broker_listener(properties: Mapping[str, str]) -> str:
    """Return the listener that brokers use among themselves."""
    return (properties.get(BETWEEN_BROKERS) or properties.get(BROKERS_PROTOCOL) or "PLAINTEXT").strip()


def find_protocol(properties: Mapping[str, str], listener: str) -> str:
    """Return the protocol of a listener. By default, one that is named after a protocol uses that protocol, and others use plaintext."""
    pairs = (item.upper().partition(":") for item in split_list(properties.get(PROTOCOL_MAP, "")))
    protocols = {**{name: name for name in PROTOCOLS}, **{name.strip(): value.strip() for name, _colon, value in pairs}}
    return protocols.get(listener.upper(), "PLAINTEXT")


def read_listeners(properties: Mapping[str, str]) -> list[Listener]:
    """Return the listeners that a node with these properties opens."""
    advertised = {name.upper(): endpoint for name, endpoint in _parse_endpoints(properties.get(ADVERTISED, ""))}
    of_controllers = {name.upper() for name in name_controller_listeners(properties)}
    found = []
    for name, bound in _parse_endpoints(properties.get(BOUND) or DEFAULT_LISTENERS):
        protocol, mechanisms = find_protocol(properties, name), find_setting(properties, ENABLED, name)
        found.append(
            Listener(
                name,
                protocol,
                bound,
                advertised.get(name.upper(), bound),
                tuple(split_list(mechanisms or KERBEROS)) if protocol.startswith("SASL") else (),
                (find_setting(properties, KEY_STORE, name) or "") if protocol.endswith("SSL") else "",
                CONTROLLERS if name.upper() in of_controllers else CLIENTS,
            )
        )
    return found


def read_ports(properties: Mapping[str, str]) -> dict[str, int]:
    """Return the port of each listener by its name; none for a node that has no properties yet."""
    return {item.name: item.bound.port for item in read_listeners(properties)} if BOUND in properties else {}


def _parse_endpoints(text: str) -> Iterator[tuple[str, Endpoint]]:
    """Yield the names and addresses in a property such as `CLIENT://:9092,CONTROLLER://[::1]:9093`."""
    for item in split_list(text):
        name, _slashes, place = item.partition("://")
        try:
            endpoint = Endpoint.parse(place)
        except ValueError:
            continue  # Kafka would not start with it, so the file has changed since the start, which is reported elsewhere
        yield name, Endpoint("", endpoint.port) if endpoint.host in EVERYWHERE else endpoint
