# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Create the canary's topic, fit it to the brokers, and delete it."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from .._admin.moves import MovesNode, Name
from .._admin.node import POLL_SECONDS, AdminError
from .._admin.resources import NewTopic
from .._admin.topics import Metadata, Partition, Reassignment
from .._base.canary import TOPIC
from .._base.text import shorten_names
from .._base.waiting import Wait
from .placement import Replicas, place_partitions

# The canary's messages have no key, and it has no library for compression. All else is the cluster's default, as for applications.
CONFIGS = {
    "cleanup.policy": "delete",
    "compression.type": "producer",
    "retention.ms": "3600000",
    "segment.ms": "3600000",
}
SETTLE_SECONDS = 60.0


class TopicPlan(NamedTuple):
    """The replicas of the partitions that the topic keeps, and of all that it should have."""

    starts_anew: bool
    present: list[Replicas]
    placed: list[Replicas]


def keep_topic(node: MovesNode, factor: int, check_mode: bool) -> tuple[list[str], list[str]]:
    """Give each broker that serves a partition to lead, with `factor` replicas; return the changes and the notes, or raise AdminError."""
    starts_anew, present, placed = _plan_topic(node.metadata(), node.moving(), factor)
    deleted = delete_topic(node, check_mode) if starts_anew else []
    changed = {number: replicas for number, replicas in enumerate(placed) if [replicas] != present[number : number + 1]}
    if changed and not check_mode:
        _place(node, len(present), changed)
    lines = [f"{line}, which has too few replicas and a partition without a leader" for line in deleted]
    return lines + _describe_changes(present, changed), _describe_shortage(placed, factor)


def _plan_topic(metadata: Metadata, moving: Mapping[Name, Reassignment], factor: int) -> TopicPlan:
    """Decide where the partitions belong; raise AdminError if too few brokers serve."""
    partitions = _find_partitions(metadata)
    racks = {node_id: broker.rack or "" for node_id, broker in metadata.brokers.items()}
    # Kafka can neither copy nor move such a partition, so its broker could never be removed. No one needs the messages.
    if len(racks) >= factor and any(item.leader < 0 and len(item.replicas) < factor for item in partitions):
        return TopicPlan(starts_anew=True, present=[], placed=place_partitions([], racks, factor))
    present = [
        moving[item.topic, item.number].after if (item.topic, item.number) in moving else item.replicas
        for item in partitions
    ]
    placed = place_partitions(present, racks, factor)
    needed = len(placed[0]) if present else factor
    if len(placed) > len(present) and len(racks) < needed:
        raise AdminError(
            f"{TOPIC} needs {needed} brokers, but only {len(racks)} are serving. Start the others, and run again"
        )
    return TopicPlan(starts_anew=False, present=present, placed=placed)


def _describe_changes(present: list[Replicas], changed: dict[int, Replicas]) -> list[str]:
    if not present:
        return [f"create topic {TOPIC} with a partition for each of {len(changed)} brokers"]
    return [
        f"raise {TOPIC}-{number} to {len(replicas)} replicas"
        if number < len(present) and present[number][0] == replicas[0]
        else f"let broker {replicas[0]} lead {TOPIC}-{number}"
        for number, replicas in changed.items()
    ]


def _describe_shortage(placed: list[Replicas], factor: int) -> list[str]:
    short = [f"{TOPIC}-{number}" for number, replicas in enumerate(placed) if len(replicas) < factor]
    why = (
        f"fewer replicas than kafka_replication_factor {factor}. kraftops.kafka.site adds the missing "
        "replicas when all brokers are serving"
    )
    return [f"{shorten_names(short)}: {why}"] if short else []


def delete_topic(node: MovesNode, check_mode: bool) -> list[str]:
    """Delete the topic if it exists; return the changes, or raise AdminError."""
    if not _find_partitions(node.metadata()):
        return []
    _check_refusals([] if check_mode else list(node.delete([TOPIC]).values()))
    return [f"delete topic {TOPIC}"]


def _find_partitions(metadata: Metadata) -> list[Partition]:
    return sorted(partition for partition in metadata.partitions if partition.topic == TOPIC)


def _place(node: MovesNode, count: int, changed: dict[int, Replicas]) -> None:
    """Move and add partitions of a topic that has `count`. They are too small to need a throttle."""
    new = [replicas for number, replicas in changed.items() if number >= count]
    moved = {number: replicas for number, replicas in changed.items() if number < count}
    # Moves come first, because Kafka accepts only new partitions with as many replicas as the old ones have.
    if moved:
        _check_refusals(list(node.reassign({(TOPIC, number): replicas for number, replicas in moved.items()}).values()))
        _wait_for_leaders(node, moved)
    if not count:
        _check_refusals(list(node.create([NewTopic(TOPIC, configs=CONFIGS, replicas=new)]).values()))
    elif new:
        _check_refusals(list(node.grow({TOPIC: count + len(new)}, replicas={TOPIC: new}).values()))
    _wait_for_leaders(node, changed)


def _check_refusals(reasons: list[str]) -> None:
    if reasons:
        raise AdminError(f"Kafka refused to change {TOPIC}: {'; '.join(reasons)}")


def _wait_for_leaders(node: MovesNode, wanted: dict[int, Replicas]) -> None:
    """Wait until the partitions have their replicas, and elect the first one where a move has left another leader."""
    others: list[Partition] = []
    for _attempt in Wait(SETTLE_SECONDS, pause=POLL_SECONDS):
        node.elect_preferred(others)
        found = [item for item in _find_partitions(node.metadata()) if wanted.get(item.number) == item.replicas]
        others = [item for item in found if item.leader != item.replicas[0]]
        if len(found) == len(wanted) and not others:
            return
    raise AdminError(
        f"{TOPIC} still lacks its preferred leaders after {SETTLE_SECONDS:.0f} s. Run kraftops.kafka.status"
    )
