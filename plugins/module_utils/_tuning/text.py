# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Say which values were chosen and why, and what the nodes that keep older defaults would gain."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from .._base.problems import Advice, list_hosts
from .._model.model import Node
from .._model.settings import AUTO, FIT, UNTUNED


def format_chosen(nodes: Iterable[Node]) -> list[str]:
    """Return a line for each reason, with its values and the nodes that have them."""
    hosts: dict[str, list[str]] = {}
    for node in nodes:
        values: dict[str, list[str]] = {}
        for item in node.tuned:
            values.setdefault(item["reason"], []).append(f"{item['name']} = {item['value']}")
        for reason, assignments in values.items():
            hosts.setdefault(f"{', '.join(assignments)} [chosen] {reason}.", []).append(node.name)
    return [f"{list_hosts(names)}: {text}" for text, names in hosts.items()]


def advise_tuning(nodes: Iterable[Node]) -> Iterator[Advice]:
    """Yield a warning for each node that would gain something, unless its operator has decided against it."""
    for node in nodes:
        gains = list(dict.fromkeys(item["gain"] for item in node.chosen if item["gain"]))
        if node.tuning == AUTO and gains:
            why = f"keeps the defaults that the cluster was set up with. Values that fit the host would bring {'; '.join(gains)}"
            fix = f"Set it to {FIT}, which takes a rolling restart, or to {UNTUNED} to keep them"
            yield Advice(node.name, "kafka_tuning", AUTO, why, fix, "not_tuned")
