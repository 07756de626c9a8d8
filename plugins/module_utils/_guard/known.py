# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read what the guard needs to know from a broker whose metadata is current."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from .._admin.snapshot import Replication, read_replication
from .._admin.topics import BrokerNode
from .._model.model import Node
from .._results.starts import OfflineInfoResult, PartitionCopies
from .actions import Copies, Known, find_holders


def read_known(node: BrokerNode, names: Mapping[int, str]) -> Known:
    """Return the partitions, and the brokers that serve; `names` are those of the inventory, by id."""
    metadata = node.known_metadata()
    view = read_replication(node, metadata.partitions)
    eligible = node.eligible_leaders(
        item.topic for item in view.partitions if item.leader < 0 or view.is_under_minimum(item)
    )
    return Known(metadata.cluster_id, list_copies(view, eligible), frozenset(metadata.brokers), names=names)


def list_copies(
    view: Replication, eligible: Mapping[tuple[str, int], tuple[tuple[int, ...], ...]]
) -> tuple[Copies, ...]:
    """Return the partitions as the guard judges them; `eligible` is the result of `eligible_leaders`."""
    found = []
    for item in view.partitions:
        elr, last_known, offline = eligible.get(item[:2], ((), (), ()))
        minimum, adding = view.find_min_isr(item), tuple(view.find_adding(item))
        found.append(Copies(*item, minimum, adding, elr, last_known, offline, item.name in view.adding))
    return tuple(found)


def _describe_copies(copies: Copies) -> PartitionCopies:
    return {
        "topic": copies.topic,
        "number": copies.number,
        "leader": copies.leader,
        "replicas": copies.replicas,
        "isr": copies.isr,
        "min_isr": copies.min_isr,
        "adding": copies.adding,
        "elr": copies.elr,
        "last_known": copies.last_known,
        "offline": copies.offline,
        "is_moving": copies.is_moving,
    }


def describe_known(known: Known, chosen: Sequence[Copies]) -> OfflineInfoResult:
    """Return what is known as the result of a module, with only the chosen partitions."""
    return {
        "partitions": [_describe_copies(partition) for partition in chosen],
        "names": [partition.name for partition in chosen],
        "unfenced": sorted(known.unfenced),
        "holders": sorted(find_holders(known.partitions or ())),
        "cluster_id": known.cluster_id,
        "reason": known.reason,
    }


def parse_known(answer: OfflineInfoResult, nodes: Collection[Node]) -> Known:
    """Return what such a result says about the cluster of these nodes."""
    names = {node.node_id: node.name for node in nodes}
    if answer["reason"]:
        return Known(reason=answer["reason"], names=names)
    rows: list[dict[str, Any]] = [
        {key: tuple(value) if isinstance(value, list) else value for key, value in row.items()}
        for row in answer["partitions"]
    ]
    partitions = tuple(Copies(**row) for row in rows)
    return Known(
        answer["cluster_id"],
        partitions,
        frozenset(answer["unfenced"]),
        names=names,
        is_recorded="end" in answer,
        controllers=frozenset(node.node_id for node in nodes if node.is_controller),
    )
