# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Judge the nodes' settings for tiered storage against the topics that a cluster has.

A broker starts without tiered storage even if topics use it. It then takes its first local segment for the beginning of each log, the
other replicas follow it once it leads, and a broker with tiered storage deletes the remote segments before that offset.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from typing import Optional

from .._admin.tiered import METADATA_TOPIC, REMOTE
from .._base.next_step import AGAIN, NextStep
from .._base.secrets import digest_secret
from .._base.text import count_things, shorten_names
from .._config import tiered_storage as tiered
from .._config.tiered_storage import ENABLED, has_switch
from .._results.health import TieredUse
from .data_loss import CONFIRM
from .difference import ABSENT, DESTROYS_DATA, FORBIDDEN, Difference
from .node_input import ClusterState, NodeState

NAMED = 20
PARTITIONS, DEFAULT_PARTITIONS = "remote.log.metadata.topic.num.partitions", "50"
RESTORE = NextStep(
    "Put the properties and the plug-in of tiered storage back into the inventory, then run again. "
    "docs/plugins.md explains how to switch it off without a loss",
    AGAIN,
)


def find_unsafe_tiering(
    state: ClusterState, use: Optional[TieredUse], restarting: Collection[str], confirmed: Collection[str]
) -> Iterator[Difference]:
    """Yield a refusal for starts that would cut brokers off from their remote messages. `use` is None if no broker has answered."""
    # A plan that is refused for another reason has no restarts, but should list all its refusals at once.
    starting = [
        node
        for node in state.nodes
        if not node.left_alone and (node.host in restarting or not node.running or _loses_switch(node))
    ]
    if use is None:
        losing = [node for node in starting if _loses_switch(node) and (node.running or node.loaded_version)]
        if losing and ENABLED not in confirmed:
            yield _refuse_unknown(state.name, losing)
        return
    without = [node for node in starting if _loses_switch(node) or (_is_broker(node) and not has_switch(node.desired))]
    if without and use["topics"]:
        yield _refuse_loss(state.name, without, use["topics"])
    for node in filter(_is_broker, starting):
        if use["metadata_partitions"] and has_switch(node.desired) and tiered.has_metadata_topic(node.desired):
            yield from _check_partitions(node, use["metadata_partitions"])


def describe_tiering(state: ClusterState, use: Optional[TieredUse]) -> Iterator[str]:
    """Yield what the operator should know about the remote storage."""
    if use is None:
        return
    brokers = [node for node in state.nodes if _is_broker(node)]
    if not use["topics"]:
        if any(map(_loses_switch, brokers)):
            yield (
                f"{state.name}: no topic uses tiered storage. After it is switched off, the topic {METADATA_TOPIC} and any objects in the "
                "remote storage stay. docs/plugins.md explains how to remove them."
            )
        return
    topics = _name_topics(use["topics"])
    if cut_off := [node.host for node in brokers if node.running and node.loaded and not has_switch(node.loaded)]:
        yield (
            f"{state.name}: tiered storage is off on {shorten_names(cut_off)}, so the remote messages of {topics} may be unreadable. "
            "Copy the remote storage before you enable tiered storage there, because Kafka may then delete those messages."
        )
    changed: set[str] = set()
    for node in brokers:
        changed.update(_list_storage_changes(node))
    if changed:
        yield (
            f"{state.name}: settings of the remote storage change: {shorten_names(sorted(changed))}. Kafka does not move "
            f"the remote messages of {topics}, so they stay readable only if the new settings lead to the same objects."
        )


def _is_broker(node: NodeState) -> bool:
    return node.role != "controller"


def _loses_switch(node: NodeState) -> bool:
    return has_switch(node.before) and not has_switch(node.desired)


def _name_topics(topics: Sequence[str]) -> str:
    return f"{count_things(len(topics), 'topic')} ({shorten_names(topics, NAMED)})"


def _list_storage_changes(node: NodeState) -> list[str]:
    if not has_switch(node.before) or not has_switch(node.desired):
        return []
    names = (tiered.find_prefix(node.before, tiered.STORAGE_PREFIX), tiered.STORAGE_CLASS, tiered.METADATA_CLASS)
    keys = (key for key in {*node.before, *node.desired} if key.startswith(names))
    return [key for key in keys if node.before.get(key) != node.desired.get(key)]


def _refuse_loss(cluster: str, nodes: Sequence[NodeState], topics: Sequence[str]) -> Difference:
    give_up = NextStep(
        "Only if you accept the loss of all their remote messages, give these topics "
        f"`config: {{{REMOTE}: false, remote.log.delete.on.disable: true}}` in kafka_topics, run this, and then repeat the refused run",
        "topics",
        {CONFIRM: ",".join(f"{cluster}:{topic}" for topic in topics)},
    )
    return _refuse(cluster, nodes, f"which would lose the remote messages of {_name_topics(topics)}", give_up)


def _refuse_unknown(cluster: str, nodes: Sequence[NodeState]) -> Difference:
    text = "Only if no topic uses tiered storage, or you accept the loss of all remote messages"
    effect = "which would lose the remote messages of tiered topics, and no broker answered the question whether there are any"
    return _refuse(cluster, nodes, effect, NextStep(text, AGAIN, {CONFIRM: f"{cluster}:{ENABLED}"}))


def _refuse(cluster: str, nodes: Sequence[NodeState], effect: str, give_up: NextStep) -> Difference:
    old, new = nodes[0].before.get(ENABLED, ABSENT), nodes[0].desired.get(ENABLED, ABSENT)
    why = f"{shorten_names(node.host for node in nodes)} would start without tiered storage, {effect}"
    return Difference(cluster, ENABLED, old, new, DESTROYS_DATA, why, refused=True, step=RESTORE, later=(give_up,))


def _check_partitions(node: NodeState, existing: int) -> Iterator[Difference]:
    """Yield a refusal for another number of metadata partitions. A broker notices that only after it has begun to serve."""
    key = tiered.find_prefix(node.desired, tiered.METADATA_PREFIX) + PARTITIONS
    wanted = node.desired.get(key, DEFAULT_PARTITIONS)
    is_unchanged = has_switch(node.before) and node.before.get(key, DEFAULT_PARTITIONS) == wanted
    # The model has only a digest of each property of a plug-in.
    if not is_unchanged and digest_secret(key, wanted) != digest_secret(key, str(existing)):
        why = f"the topic {METADATA_TOPIC} has {count_things(existing, 'partition')}, and tiered storage fails with any other number"
        step = NextStep(f"Set {key}: {existing} in kafka_broker_properties, then run again", AGAIN)
        new = "another number" if key in node.desired else ABSENT
        yield Difference(node.host, key, str(existing), new, FORBIDDEN, why, refused=True, step=step)
