# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The variables and the advice for a cluster that is taken over with `kafka_security: found`."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import chain
from typing import Optional

from .._base.endpoint import AS_CONTROLLER
from .._base.identity import FOUND_FOLDER
from .._base.mechanisms import PLAIN, SCRAM, WITH_PASSWORD
from .._base.text import shorten_names
from .._config import jaas
from .._config.found import AUTHORIZER, JAAS_FILE, is_open
from .._config.links import read_links
from .._config.listener import Listener
from .found_node import FoundNode


def list_options(node: FoundNode) -> list[str]:
    """Return the JVM options of a node, with the copy of its JAAS file in place of the original."""
    options: list[str] = node.process["jvm_options"]
    if not node.keeps_security:
        return options
    others = [option for option in options if not option.startswith(jaas.FILE_OPTION)]
    return others + ([jaas.FILE_OPTION + JAAS_FILE] if node.security["jaas_file"] else [])


def describe_exporter(node: FoundNode) -> dict[str, str | int]:
    """Return the variables that switch the lag exporter on, if a listener lets it in without any login."""
    listener = _find_open_listener(node)
    return (
        {"kafka_external_protocol": listener.protocol, "kafka_external_port": listener.bound.port} if listener else {}
    )


def _find_open_listener(node: FoundNode) -> Optional[Listener]:
    if node.properties.get(AUTHORIZER) and not is_open(node.properties):
        return None
    return next((listener for listener in node.for_brokers if listener.protocol == "PLAINTEXT"), None)


def describe_kept(nodes: Sequence[FoundNode]) -> Iterator[str]:
    """Yield what a takeover keeps; nothing for a cluster that gets the collection's own listeners."""
    if not nodes[0].keeps_security:
        return
    hosts: dict[str, list[str]] = {}
    for node in nodes:
        for listener in node.listeners:
            logins = f" with {' and '.join(listener.mechanisms)}" if listener.mechanisms else ""
            text = f"listener {listener.name} on port {listener.bound.port}: {listener.protocol}{logins}"
            hosts.setdefault(text, []).append(node.host)
    yield from (f"{shorten_names(names)}: {text}" for text, names in hosts.items())
    if any(node.properties.get(AUTHORIZER) for node in nodes):
        yield "the authorizer, its super users, and all ACLs"
    if any(node.security["stores"] or node.security["jaas"] for node in nodes):
        yield f"all stores and passwords; each host gets copies of its own in {FOUND_FOLDER}"


def ask_about_security(nodes: Sequence[FoundNode]) -> Iterator[str]:
    """Yield what the operator of such a cluster has to do, or should know."""
    if not nodes[0].keeps_security:
        return
    if any(node.security["stores"] for node in nodes):
        yield f"certificates: after the takeover, Kafka reads the copies in {FOUND_FOLDER}. Point whatever renews them to that folder."
    broker = next((node for node in nodes if node.is_broker), None)
    if broker and broker.for_brokers and not _find_open_listener(broker):
        listener = broker.for_brokers[-1]
        settings = [f"kafka_external_protocol: {listener.protocol}", f"kafka_external_port: {listener.bound.port}"]
        settings += [f"kafka_external_mechanism: {name}" for name in listener.mechanisms if name in WITH_PASSWORD][:1]
        yield f"lag exporter: stays off until it has a login of its own. Set {', '.join(settings)} and the login (docs/adopt.md)."
    listeners = chain.from_iterable(node.listeners for node in nodes)
    clear = {item.name for item in listeners if PLAIN in item.mechanisms and not item.has_tls}
    if clear:
        yield f"{', '.join(sorted(clear))}: passwords cross the network unencrypted. The takeover does not change that."
    link = read_links(nodes[0].properties, nodes[0].is_broker).get(AS_CONTROLLER)
    if link and link.mechanism in SCRAM and sum(node.is_controller for node in nodes) > 1:
        why = "controllers that log in to each other with SCRAM elect no leader after they have all stopped"
        yield f"{link.listener}: {why}, as in a power failure. Before the takeover, let them use PLAIN or certificates (docs/adopt.md)."
