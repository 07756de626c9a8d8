# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The file /etc/kafka/dynamic-keys of each node: the properties whose dynamic values the collection set."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from .._config.synonyms import FROM_CLUSTER, FROM_NODE, find_override
from .node_input import NodeState
from .operation import DELETE, SET, Operation

Keys = Mapping[str, list[str]]


def find_dynamic_keys(node: NodeState, managed: frozenset[str], operations: Iterable[Operation]) -> list[str]:
    """Return the managed properties that have a dynamic value on a node after the operations."""
    done = {(operation.node_id, operation.key): operation.kind for operation in operations}
    # A node's own value is unmanaged if only other nodes' files have its key.
    levels = (
        (node.roll_node.node_id, FROM_NODE, managed.intersection(node.spoken_of())),
        (None, FROM_CLUSTER, managed),
    )
    dynamic = set() if node.live is not None else set(node.owned)
    for node_id, source, keys in levels:
        for key in keys:
            is_set = node.live is not None and find_override(key, node.live, source) is not None
            if done.get((node_id, key), SET if is_set else DELETE) == SET:
                dynamic.add(key)
    return sorted(dynamic)


def find_claims(operations: Iterable[Operation], noted: Keys, keys: Keys) -> dict[str, list[str]]:
    """Return by host the keys to record before the first value is set: an interrupted run cannot add them later.

    `noted` are the recorded keys by host, `keys` those that must be recorded in the end.
    """
    if not any(operation.kind == SET for operation in operations):
        return {}
    return {host: sorted({*noted[host], *final}) for host, final in keys.items() if set(final) - set(noted[host])}
