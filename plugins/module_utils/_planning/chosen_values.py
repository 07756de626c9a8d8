# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The values that the collection has chosen for the nodes, in a plan: when they give way, and when their reasons are shown."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace

from .._config.synonyms import FROM_CLUSTER, FROM_NODE, find_override
from .._model.model import Model
from .._model.settings import HEAP
from .._tuning.text import format_chosen
from .difference import Difference
from .facts import JVM_OPTIONS
from .node_input import NodeState


def find_set_by_hand(nodes: Sequence[NodeState]) -> set[str]:
    """Return the properties that have a dynamic value on any node, although no run has set one."""
    dynamic: set[str] = set()
    owned: set[str] = set()
    for node in nodes:
        owned |= node.owned
        live = node.live or {}
        for source in (FROM_NODE, FROM_CLUSTER):
            dynamic.update(key for key in node.desired if find_override(key, live, source) is not None)
    return dynamic - owned


def yield_to(by_hand: set[str], model: Model, nodes: Iterable[NodeState]) -> list[NodeState]:
    """Return the nodes with their chosen properties marked that were set by hand. A declared property would be reverted instead."""
    marked = []
    for node in nodes:
        chosen = frozenset(item["name"] for item in model.nodes[node.host].tuned)
        marked.append(replace(node, yielded=chosen & by_hand))
    return marked


def describe_chosen(
    model: Model, nodes: Iterable[NodeState], differences: Iterable[Difference], *, staying: bool = False
) -> list[str]:
    """Return the chosen values with their reasons: those that change and all of a new node, or with `staying` all the others."""
    changing: set[tuple[str, str]] = set()
    for line in differences:
        changing.update((host, line.what) for host in line.hosts or (line.host,))
    shown = []
    for state in nodes:
        node = model.nodes[state.host]
        changes_heap = any(file.what == JVM_OPTIONS and "-Xmx" in " ".join(file.lines) for file in state.start_files)
        values = []
        for item in node.tuned:
            changes = changes_heap if item["name"] == HEAP else (node.name, item["name"]) in changing
            if (changes or state.is_new) != staying and item["name"] not in state.yielded:
                values.append(item)
        shown.append(replace(node, chosen=values))
    return format_chosen(shown)
