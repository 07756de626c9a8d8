# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Refuse TLS versions and cipher suites with which a restarted node could not talk to the nodes that still wait for their turn."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping

from .._base.next_step import AGAIN, NextStep
from .._config.handshake import OF_TOOLS, SUITES, VERSIONS, End, is_mismatch, list_ends, list_key_types, select_limits
from .._config.secret_values import is_secret
from .._model.model import Cluster
from .difference import FORBIDDEN, Difference, show_value
from .node_input import ClusterState, NodeState

ALLOW_BOTH = NextStep(
    f"List both the old and the new values in {VERSIONS} and {SUITES}, or leave out a property to allow all its values. "
    "Remove the old values only after all nodes have restarted with both",
    AGAIN,
)
KEEP_TOOLS = NextStep(f"Allow TLS 1.3, or a suite with ECDHE and GCM, in {VERSIONS} and {SUITES}", AGAIN)


def find_unsafe_tls(cluster: Cluster, state: ClusterState) -> Iterator[Difference]:
    """Yield a refusal for each node that its new limits would cut off."""
    if not any(select_limits(node.desired) for node in state.nodes):
        return
    running: dict[End, set[str]] = {}
    for node in state.nodes:
        for end in _read_ends(node, node.before) if node.running else ():
            # Nodes outside the run are assumed to have the same values as those in it.
            running.setdefault(end, {other.host for other in state.elsewhere if other.role == node.role}).add(node.host)
    key_types = list_key_types(cluster)
    for node in (node for node in state.nodes if not node.left_alone):
        ends = _read_ends(node, node.desired)
        new = ends - _read_ends(node, node.before)
        peers = [end for end, hosts in running.items() if hosts != {node.host}]
        # For the collection's own listeners, the check of the inventory has ruled this out already.
        tools = [end._replace(suites=OF_TOOLS) for end in ends if end.is_client]
        for others, who, step in (
            (tools, "the collection's tools", KEEP_TOOLS),
            (peers, "the nodes that have not restarted yet", ALLOW_BOTH),
        ):
            cut = _find_cut_listeners(new, others, key_types)
            if cut:
                reason = f"on {' and '.join(cut)}, it would share no TLS version and cipher suite with {who}"
                before, after = _describe(node.before), _describe(node.desired)
                yield Difference(node.host, "TLS", before, after, FORBIDDEN, reason, refused=True, step=step)
                break


def _find_cut_listeners(ends: set[End], others: list[End], key_types: Collection[str]) -> list[str]:
    listeners = set()
    for end in ends:
        if any(is_mismatch(end, other, key_types) for other in others):
            listeners.add(end.listener)
    return sorted(listeners)


def _read_ends(node: NodeState, properties: Mapping[str, str]) -> set[End]:
    return set(list_ends(properties, node.role != "controller"))


def _describe(properties: Mapping[str, str]) -> str:
    limits = sorted(select_limits(properties).items())
    shown = (show_value(key, value, is_secret(key, (value,), None)) for key, value in limits)
    return " ".join(dict.fromkeys(shown)) or "Java's defaults"
