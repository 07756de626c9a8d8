# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide whether the collection's own listeners can describe a node of another installation. If not, its cluster is kept as found."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from .found import AUTHORIZER
from .listener import (
    ADVERTISED,
    BOUND,
    CONTROLLERS,
    PROTOCOL_MAP,
    find_protocol,
    name_controller_listeners,
    read_listeners,
)

PLAINTEXT = "PLAINTEXT"
ADOPT_AGAIN = "Use the inventory that kraftops.kafka.adopt writes, which keeps this with kafka_security: found"


class Loss(NamedTuple):
    """A property that a takeover cannot keep, and what to do about it."""

    key: str
    value: str
    why: str
    fix: str = ADOPT_AGAIN


def find_losses(properties: Mapping[str, str]) -> Iterator[Loss]:
    """Yield the settings that a node would lose with kafka_security: plaintext."""
    listeners = read_listeners(properties)
    names = dict.fromkeys(
        name.upper() for name in (*(item.name for item in listeners), *name_controller_listeners(properties))
    )
    protocols = {name: find_protocol(properties, name) for name in names}
    secured = [f"{name}:{protocol}" for name, protocol in protocols.items() if protocol != PLAINTEXT]
    if secured:
        yield Loss(PROTOCOL_MAP, ",".join(secured), "a takeover would remove TLS and logins")
    if properties.get(AUTHORIZER):
        yield Loss(AUTHORIZER, properties[AUTHORIZER], "a takeover would switch all ACLs off")
    for role, is_controller in (("clients and brokers", False), ("controllers", True)):
        own = [listener.name for listener in listeners if (listener.audience == CONTROLLERS) == is_controller]
        if len(own) > 1:
            yield Loss(BOUND, ",".join(own), f"a takeover would keep only one listener for {role}")
    for listener in (item for item in listeners if item.advertised.port != item.bound.port):
        why = f"a takeover would advertise port {listener.bound.port}, to which the listener is bound"
        yield Loss(ADVERTISED, f"{listener.name}://{listener.advertised}", why)


def find_advertised_hosts(properties: Mapping[str, str], host_name: str, is_static: bool) -> dict[str, str]:
    """Return the host that each listener advertises, if it matters: the voters of a static quorum are found by their list.

    A broker's listener without an address advertises the `host_name` of its host.
    """
    found = {
        listener.name: listener.advertised.host or ("" if listener.audience == CONTROLLERS else host_name)
        for listener in read_listeners(properties)
        if not (is_static and listener.audience == CONTROLLERS)
    }
    return {name: host for name, host in found.items() if host}
