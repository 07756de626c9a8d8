# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The questions that a person must answer to complete the inventory of an adopted cluster."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence

from .._base.text import shorten_names
from .found_node import FoundNode
from .found_security import ask_about_security
from .java_options import find_heap, find_hidden
from .neighbors import ask_about_neighbors
from .sorted_properties import SortedProperties

Question = tuple[str, str]
"""A host, and the question about it."""


def find_questions(name: str, nodes: Sequence[FoundNode], found: Mapping[str, SortedProperties]) -> list[str]:
    """Return the questions as lines; hosts with the same question share a line."""
    hosts: dict[str, list[str]] = {}
    for node in nodes:
        for host, text in _ask_about(node, found[node.host]):
            hosts.setdefault(text, []).append(host)
    named = f"kafka_cluster_name: set to {name}, the name of the folder. Change it now if you prefer another name."
    return [
        named,
        *_ask_for_racks(nodes),
        *_ask_for_replicas(nodes),
        *ask_about_security(nodes),
        *(f"{shorten_names(names)}: {text}" for text, names in hosts.items()),
    ]


def _ask_for_racks(nodes: Sequence[FoundNode]) -> Iterable[str]:
    without = [node.host for node in nodes if not node.properties.get("broker.rack")]
    if len(without) == len(nodes):
        yield "kafka_rack: no node has a rack. Set it on all hosts if they are in different failure zones."
    elif without:
        yield f"kafka_rack: no rack is set for {shorten_names(without)}. Set it, as on the other hosts."


def _ask_for_replicas(nodes: Sequence[FoundNode]) -> Iterable[str]:
    factors = [node.properties.get("offsets.topic.replication.factor") for node in nodes if node.is_broker]
    if len(factors) > 1 and "1" in factors:
        why = "consumers cannot commit while their broker restarts"
        yield f"offsets.topic.replication.factor: is 1, so {why}. Give __consumer_offsets more replicas first."


def _ask_about(node: FoundNode, found: SortedProperties) -> Iterable[Question]:
    variable = "kafka_broker_properties" if node.is_broker else "kafka_controller_properties"
    for key in found.secret:
        yield node.host, f"{key}: may be secret, so its value stayed on the host. Set it in {variable}, from a vault."
    for key in found.extra:
        yield (node.host, f"{key}: not a Kafka property; kept for plug-ins. Remove it if no plug-in reads it.")
    for option in find_hidden(node.process["jvm_options"]):
        yield (
            node.host,
            f"{option}: may be secret, so its value stayed on the host. Add it to kafka_java_options, from a vault.",
        )
    if node.properties.get("config.providers"):
        yield (
            node.host,
            "config.providers: make sure that kafka.service supplies the providers' inputs, such as environment variables.",
        )
    if find_heap(node.process["jvm_options"]) is None:
        yield node.host, "kafka_heap: no option sets the size of the heap. Set it; the default is 1g."
    yield from ((node.host, text) for text in ask_about_neighbors(node, found.kept))
    if node.process["changed"]:
        yield (
            node.host,
            f"{node.process['path']}: changed after Kafka had read it. Check that it is safe to load at the next start.",
        )
