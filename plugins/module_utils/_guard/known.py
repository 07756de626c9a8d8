# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read what the guard needs to know from a broker whose metadata is current."""

from __future__ import annotations

from collections.abc import Mapping

from .._admin.topics import BrokerNode
from .actions import Copies, Known


def read_known(node: BrokerNode, names: Mapping[int, str]) -> Known:
    """Return the partitions, and the brokers that serve; `names` are those of the inventory, by id."""
    metadata, adding = node.known_metadata(), node.reassignments()
    minimums = node.min_isr(partition.topic for partition in metadata.partitions)
    eligible = node.eligible_leaders(
        item.topic
        for item in metadata.partitions
        if item.leader < 0 or len(item.isr) < min(minimums.get(item.topic, 1), len(item.replicas))
    )
    partitions = []
    for item in metadata.partitions:
        elr, last_known, offline = eligible.get(item[:2], ((), (), ()))
        minimum, filling = minimums.get(item.topic, 1), adding.get(item[:2])
        partitions.append(Copies(*item, minimum, filling or (), elr, last_known, offline, filling is not None))
    return Known(metadata.cluster_id, tuple(partitions), frozenset(metadata.brokers), names=names)
