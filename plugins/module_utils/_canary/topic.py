# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Create the canary's topic, fit it to the brokers, and delete it."""

from __future__ import annotations

import time

from .._admin.moves import MovesNode
from .._admin.node import POLL_SECONDS, AdminError
from .._admin.resources import NewTopic
from .._admin.topics import Metadata, Partition
from .._base.canary import TOPIC
from .placement import Replicas, place_partitions

# The canary's messages have no key, and it has no library for compression. All else is the cluster's default, as for applications.
CONFIGS = {
    "cleanup.policy": "delete",
    "compression.type": "producer",
    "retention.ms": "3600000",
    "segment.ms": "3600000",
}
SETTLE_SECONDS = 60.0


def keep_topic(node: MovesNode, factor: int, check_mode: bool) -> list[str]:
    """Give each broker that serves a partition to lead; return the changes, or raise AdminError."""
    metadata, moving = node.metadata(), node.moving()
    present = [
        moving[item.topic, item.number].after if (item.topic, item.number) in moving else item.replicas
        for item in _find_partitions(metadata)
    ]
    racks = {node_id: broker.rack or "" for node_id, broker in metadata.brokers.items()}
    placed = place_partitions(present, racks, factor)
    changed = {number: replicas for number, replicas in enumerate(placed) if [replicas] != present[number : number + 1]}
    needed = len(present[0]) if present else factor
    if changed and len(racks) < needed:
        raise AdminError(
            f"{TOPIC} needs {needed} brokers, but only {len(racks)} serve. Start the others, and run again"
        )
    if changed and not check_mode:
        _place(node, len(present), changed)
        _wait_for_leaders(node, changed)
    if not present:
        return [f"create topic {TOPIC} with a partition for each of {len(placed)} brokers"]
    return [f"let broker {replicas[0]} lead {TOPIC}-{number}" for number, replicas in changed.items()]


def delete_topic(node: MovesNode, check_mode: bool) -> list[str]:
    """Delete the topic if it exists; return the changes, or raise AdminError."""
    if not _find_partitions(node.metadata()):
        return []
    _check_refusals([] if check_mode else list(node.delete([TOPIC]).values()))
    return [f"delete topic {TOPIC}"]


def _find_partitions(metadata: Metadata) -> list[Partition]:
    return sorted(partition for partition in metadata.partitions if partition.topic == TOPIC)


def _place(node: MovesNode, count: int, changed: dict[int, Replicas]) -> None:
    """Add and move partitions of a topic that has `count`. They are too small to need a throttle."""
    new = [replicas for number, replicas in changed.items() if number >= count]
    moved = {(TOPIC, number): replicas for number, replicas in changed.items() if number < count}
    if not count:
        _check_refusals(list(node.create([NewTopic(TOPIC, configs=CONFIGS, replicas=new)]).values()))
    elif new:
        _check_refusals(list(node.grow({TOPIC: count + len(new)}, replicas={TOPIC: new}).values()))
    if moved:
        _check_refusals(list(node.reassign(moved).values()))


def _check_refusals(reasons: list[str]) -> None:
    if reasons:
        raise AdminError(f"Kafka refused to change {TOPIC}: {'; '.join(reasons)}")


def _wait_for_leaders(node: MovesNode, wanted: dict[int, Replicas]) -> None:
    """Wait until the partitions have their replicas, and elect the first one where a move has left another leader."""
    deadline = time.monotonic() + SETTLE_SECONDS
    while True:
        found = [item for item in _find_partitions(node.metadata()) if wanted.get(item.number) == item.replicas]
        others = [item for item in found if item.leader != item.replicas[0]]
        if len(found) == len(wanted) and not others:
            return
        if time.monotonic() > deadline:
            raise AdminError(f"{TOPIC} does not have its leaders after {SETTLE_SECONDS:.0f} s. Run status.yml")
        node.elect_preferred(others)
        time.sleep(POLL_SECONDS)
