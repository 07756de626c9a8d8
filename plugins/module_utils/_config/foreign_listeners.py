# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The listeners of a node that another installation runs, and which of their settings a takeover could not keep."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import NamedTuple

from .._base.endpoint import ANY_IPV4, ANY_IPV6, Endpoint
from .listeners import parse_protocols
from .property_types import split_list

PLAINTEXT = "PLAINTEXT"
# Kafka's default of listeners.
DEFAULT_LISTENERS = "PLAINTEXT://:9092"
EVERYWHERE = ("", ANY_IPV4, ANY_IPV6)
AUTHORIZER, PROTOCOLS, ADVERTISED = "authorizer.class.name", "listener.security.protocol.map", "advertised.listeners"
NEW_CLUSTER = "Such nodes cannot be taken over: set up a new cluster, and copy the topics with MirrorMaker"


@dataclass(frozen=True)
class Listener:
    """A listener; `host` is empty if it is bound to every address."""

    name: str
    host: str
    port: int


class Loss(NamedTuple):
    """What a takeover would lose, and what to do about it."""

    key: str
    value: str
    why: str
    fix: str


def read_bound(properties: Mapping[str, str]) -> list[Listener]:
    """Return the listeners that a node opens."""
    return _parse_listeners(properties.get("listeners") or DEFAULT_LISTENERS)


def read_advertised(properties: Mapping[str, str]) -> dict[str, Listener]:
    """Return where others reach each listener, by its name."""
    named = _parse_listeners(properties.get(ADVERTISED, ""))
    return {listener.name: listener for listener in (*read_bound(properties), *named)}


def find_losses(properties: Mapping[str, str]) -> Iterator[Loss]:
    """Yield the settings that no inventory can describe."""
    bound, advertised = read_bound(properties), read_advertised(properties)
    of_controllers = _name_controller_listeners(properties)
    # By default, a listener that is named after a protocol uses that protocol, and controller listeners use plaintext.
    protocols = {name: name for name in ("SSL", "SASL_PLAINTEXT", "SASL_SSL")}
    protocols |= {name.upper(): protocol.strip().upper() for name, protocol in parse_protocols(properties).items()}
    used = dict.fromkeys(name.upper() for name in (*advertised, *of_controllers))
    secured = [f"{name}:{protocols[name]}" for name in used if protocols.get(name, PLAINTEXT) != PLAINTEXT]
    if secured:
        yield Loss(PROTOCOLS, ",".join(secured), "a takeover would remove TLS and logins", NEW_CLUSTER)
    if properties.get(AUTHORIZER):
        yield Loss(AUTHORIZER, properties[AUTHORIZER], "a takeover would switch all ACLs off", NEW_CLUSTER)
    for role, is_controller in (("clients and brokers", False), ("controllers", True)):
        names = [listener.name for listener in bound if (listener.name in of_controllers) == is_controller]
        if len(names) > 1:
            why = f"a takeover keeps only one listener for {role}"
            yield Loss("listeners", ",".join(names), why, "First move all traffic to one listener, and close the rest")
    for listener in bound:
        outside = advertised[listener.name]
        if outside.port != listener.port:
            why = f"a takeover would advertise port {listener.port}, to which the listener is bound"
            yield Loss(
                ADVERTISED,
                f"{outside.name}://{Endpoint(outside.host, outside.port)}",
                why,
                "Bind and advertise the same port first",
            )


def _name_controller_listeners(properties: Mapping[str, str]) -> list[str]:
    return split_list(properties.get("controller.listener.names", ""))


def _parse_listeners(text: str) -> list[Listener]:
    """Return the listeners in a property such as `CLIENT://:9092,CONTROLLER://[::1]:9093`."""
    found = []
    for item in split_list(text):
        name, _slashes, place = item.partition("://")
        try:
            endpoint = Endpoint.parse(place)
        except ValueError:
            continue  # Kafka would not start with it, so the file has changed since; that is reported
        found.append(Listener(name, endpoint.host, endpoint.port))
    return found


def find_advertised_hosts(properties: Mapping[str, str], host_name: str, is_static: bool) -> dict[str, str]:
    """Return the host that each listener advertises, if it matters: the voters of a static quorum are found by their list.

    A broker's listener without an address advertises the `host_name` of its host.
    """
    of_controllers = _name_controller_listeners(properties)
    found = {
        name: listener.host if listener.host not in EVERYWHERE else "" if name in of_controllers else host_name
        for name, listener in read_advertised(properties).items()
        if not (is_static and name in of_controllers)
    }
    return {name: host for name, host in found.items() if host}
