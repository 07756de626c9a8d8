# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Differences of one property on one node: the class of each, and the action for it.

- A property that Kafka reads at start is pending when neither the loaded nor the live value is the desired one.
- A property that Kafka can change live is compared with the live value, whatever its source.
- A property removed from the inventory is set live to Kafka's default. That dynamic value is deleted once every process
  was restarted without the old value, which would return otherwise. Until then it is recorded as managed.
- The inventory wins over dynamic overrides of its properties. Unmanaged overrides are reported, or deleted with
  `kafka_foreign_overrides: remove`; they have their own lines.
- A secret cannot be read back, so it is compared with the loaded value and changed with a restart.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Optional

from .._base.confirmations import split_items
from .._config import synonyms
from .._config.update_mode import (
    CLEARS_ELR,
    CLUSTER,
    NODE,
    THROTTLES,
    beyond_one_step,
    find_scope,
    ignored_by,
    is_thread_pool,
    node_scope_works,
)
from .difference import ABSENT, DYNAMIC_CLUSTER, DYNAMIC_NODE, NONE, RESTART, Difference, show_value
from .directory_drain import CORDON, EVERY_DIRECTORY
from .node_input import Cluster, NodeState
from .operation import BROKER, DELETE, SET, Operation
from .property import Property

Lines = list[Difference]
LEFT_OVER = "every process has loaded the file's value, so the temporary dynamic override is removed"
REMOVE = "kafka_foreign_overrides=remove"
ONLY_THE_FILE = "only the file differs; it is updated without a restart"


def find_changes(node: NodeState, cluster: Cluster, key: str) -> Lines:
    """Return the differences of one property that is in a file or declared."""
    prop = Property(node, cluster, key)
    if ignored_by(key, node.role, node.known_version):
        return _file_only(prop, "only brokers use it; this controller's file is updated without a restart")
    if key in node.yielded:
        return _file_only(prop, "only written to the file, because a dynamic value was set by hand")
    if prop.scope is None or prop.desired is None:
        lines = _read_at_start(prop)
    elif not node.running:
        lines = _not_running(prop)
    elif node.live is None:
        lines = _silent(prop)
    else:
        lines = _dynamic(prop)
    return lines or _file_only(prop, ONLY_THE_FILE)


def _file_only(prop: Property, reason: str) -> Lines:
    node = prop.node
    if node.file is None or not node.file_differs(prop.key, prop.members):
        return []
    old, new = synonyms.stated_value(prop.key, node.file), prop.declared
    if old == new:
        name = synonyms.find_spelling(prop.key, node.desired)
        reason = f"same value, written as {name} = {node.desired.get(name, '')}: {reason}"
        reason = ONLY_THE_FILE if prop.secret else reason
    before, after = (show_value(prop.key, value, prop.secret) for value in (old, new))
    return [Difference(node.host, prop.key, before, after, NONE, reason)]


def _read_at_start(prop: Property) -> Lines:
    node, desired = prop.node, prop.desired
    lines = _unshadowed(prop, desired)
    live_as_desired = prop.live is not None and prop.live == desired and not lines
    loaded_as_desired = prop.loaded == desired and (node.loaded is not None or prop.live is None)
    if live_as_desired or loaded_as_desired:
        return lines
    old = prop.loaded if node.loaded is not None or prop.live is None else prop.live
    reason = "Kafka reads it only when it starts"
    if prop.key == "broker.rack" and node.role != "controller":
        reason += ". Its replicas stay where they are: run kraftops.kafka.balance afterwards, which shows the moves that the new rack needs"
    if prop.names_plugin:
        reason = "Kafka loads the classes of plug-ins only when it starts"
    if prop.secret and find_scope(prop.key, node.known_version):
        reason = "a secret cannot be read back, so it is changed with a restart"
    return [*lines, prop.difference(old, desired, RESTART, reason)]


def _unshadowed(prop: Property, until_restart: Optional[str]) -> Lines:
    """Return the removal of dynamic values, which would override the file after the restart."""
    reason = "the dynamic override is removed, because it would override the file's value after the restart"
    lines = []
    for source, kind in ((synonyms.FROM_NODE, DYNAMIC_NODE), (synonyms.FROM_CLUSTER, DYNAMIC_CLUSTER)):
        value = prop.override(source)
        if value is not None:
            lines.append(replace(prop.difference(value, until_restart, kind, reason, DELETE), new=ABSENT))
    return lines


def _not_running(prop: Property) -> Lines:
    """Compare a stopped process with its file, which it reads when it starts."""
    if prop.loaded == prop.desired:
        return []
    reason = "written to the file; the stopped process reads it when it starts"
    return [prop.difference(prop.loaded, prop.desired, NONE, reason)]


def _silent(prop: Property) -> Lines:
    """Compare the loaded value, because the process does not answer."""
    if prop.loaded == prop.desired:
        return []
    wide = prop.scope == CLUSTER and prop.key not in prop.cluster.divergent
    reason = "the live value is unknown, so the loaded value was compared"
    return [prop.difference(prop.loaded, prop.desired, DYNAMIC_CLUSTER if wide else DYNAMIC_NODE, reason, SET)]


def _dynamic(prop: Property) -> Lines:
    if _exceeds_resize_limit(prop):
        return _restarted_pool(prop)
    if prop.scope == CLUSTER and prop.key not in prop.cluster.divergent:
        return _for_the_cluster(prop)
    return _for_the_node(prop)


def _exceeds_resize_limit(prop: Property) -> bool:
    size, desired = prop.live_pool_size, prop.desired
    if not is_thread_pool(prop.key) or size is None or desired is None or size == desired:
        return False
    return size.isdecimal() and desired.isdecimal() and beyond_one_step(int(size), int(desired))


def _restarted_pool(prop: Property) -> Lines:
    reason = f"Kafka can at most halve or double a running thread pool, which has {prop.live_pool_size} threads now"
    lines = _unshadowed(prop, synonyms.static_value(prop.key, prop.node.live or {}))
    return [*lines, prop.difference(prop.live, prop.desired, RESTART, reason)]


def _for_the_cluster(prop: Property) -> Lines:
    live = prop.node.live or {}
    wide, static = prop.override(synonyms.FROM_CLUSTER), synonyms.static_value(prop.key, live)
    base = wide if wide is not None else static
    locked = prop.cluster.elr and prop.key in CLEARS_ELR
    spare = prop.declared is None and wide is not None and prop.key not in prop.cluster.needed and not locked
    lines = []
    if base != prop.desired:
        operation = DELETE if spare else SET
        lines.append(prop.difference(base, prop.desired, DYNAMIC_CLUSTER, _why_for_the_cluster(prop), operation))
    elif spare:
        lines.append(replace(prop.difference(wide, prop.desired, DYNAMIC_CLUSTER, LEFT_OVER, DELETE), new=ABSENT))
    own = prop.override(synonyms.FROM_NODE)
    if own is not None:
        reason = "this node's own override hides the cluster-wide value, so it is removed"
        lines.append(prop.difference(own, prop.desired, DYNAMIC_NODE, reason, DELETE))
    return lines


def _why_for_the_cluster(prop: Property) -> str:
    name = synonyms.find_spelling(prop.key, prop.node.desired)
    if prop.declared is None:
        return "no longer in the inventory, so Kafka's default is restored"
    if name != prop.key:
        return f"declared as {name} = {prop.node.desired[name]}, set live as {prop.key}"
    return "applied live to the whole cluster and written to the files"


def _for_the_node(prop: Property) -> Lines:
    """Set a value that differs per node; a cluster-wide value is deleted once no node needs it."""
    own, static = prop.override(synonyms.FROM_NODE), synonyms.static_value(prop.key, prop.node.live or {})
    wide = prop.override(synonyms.FROM_CLUSTER) if prop.scope == CLUSTER else None
    own_works = node_scope_works(prop.node.role, prop.node.known_version)
    stays = not prop.cluster.whole and own_works
    under = wide if wide is not None and stays else static
    lines = []
    spare = own is not None and prop.declared is None and under == prop.desired
    if spare and own == prop.desired:
        lines.append(replace(prop.difference(own, prop.desired, DYNAMIC_NODE, LEFT_OVER, DELETE), new=ABSENT))
    elif (own if own is not None else under) != prop.desired and own_works:
        reason = "values differ per node, so it is set on this node" if prop.scope == CLUSTER else "applied live"
        lines.append(prop.difference(prop.live, prop.desired, DYNAMIC_NODE, reason, DELETE if spare else SET))
    elif (own if own is not None else under) != prop.desired:
        reason = "controllers before Kafka 4.3 have no dynamic properties of their own"
        lines.append(prop.difference(prop.live, prop.desired, RESTART, reason))
    if wide is not None and not stays:
        reason = "values differ per node, so the cluster-wide override is removed"
        lines.append(replace(prop.difference(wide, prop.desired, DYNAMIC_CLUSTER, reason, DELETE), new=ABSENT))
    return lines


def find_unmanaged(node: NodeState, cluster: Cluster) -> Lines:
    """Return the dynamic properties that are neither in the inventory nor in this node's files."""
    lines = []
    for key in sorted(node.live or {}):
        for source, where in ((synonyms.FROM_NODE, NODE), (synonyms.FROM_CLUSTER, CLUSTER)):
            prop = Property(node, cluster, key)
            value = prop.override(source)
            if value is not None and (key, where) == (CORDON, NODE) and (stale := _find_stale_cordon(prop, value)):
                lines.append(stale)
            elif value is not None and not _is_ours(prop, where):
                lines.append(_unmanaged(prop, value, where))
    return lines


def _find_stale_cordon(prop: Property, value: str) -> Optional[Difference]:
    """Return the removal of directories from the cordon: unknown directories go now, and those being removed go at the broker's turn."""
    known = {EVERY_DIRECTORY, *split_items(prop.node.before.get("log.dirs"))}
    kept = [path for path in split_items(value) if path in known]
    if kept == split_items(value) or "log.dirs" not in prop.node.before:
        staying = [path for path in kept if path not in prop.node.disks.leaving]
        line = Difference(
            prop.node.host, CORDON, value, ",".join(staying) or ABSENT, NONE, "lifted once the directory is empty"
        )
        return line if staying != kept else None
    reason = "names a directory that the broker does not have, so Kafka applies none of this broker's dynamic values"
    operation = Operation(BROKER, prop.node.roll_node.node_id, CORDON, ",".join(kept) or None)
    return Difference(
        prop.node.host,
        CORDON,
        value,
        operation.value or ABSENT,
        DYNAMIC_NODE,
        reason,
        DYNAMIC_NODE,
        operation=operation,
    )


def _is_ours(prop: Property, where: str) -> bool:
    key = synonyms.head_of(prop.key)
    by_kafka = prop.cluster.elr and key in CLEARS_ELR and where == CLUSTER
    known = prop.cluster.managed if where == CLUSTER else set(prop.node.spoken_of())
    return key in THROTTLES or by_kafka or key in known


def _unmanaged(prop: Property, value: str, where: str) -> Difference:
    reason = "unmanaged dynamic override"
    unseen = where == CLUSTER and not prop.cluster.whole
    if unseen or not prop.cluster.remove_unmanaged:
        why = "because not every node was checked" if prop.cluster.remove_unmanaged else f"({REMOVE} deletes it)"
        reason = f"{reason}, left in place {why}"
        text = show_value(prop.key, value, prop.secret)
        return Difference(prop.node.host, prop.key, text, text, NONE, reason, unmanaged=True, wide=where == CLUSTER)
    under = synonyms.static_value(prop.key, prop.node.live or {})
    if where == NODE:
        wide = prop.override(synonyms.FROM_CLUSTER)
        under = wide if wide is not None else under
    kind = DYNAMIC_NODE if where == NODE else DYNAMIC_CLUSTER
    difference = prop.difference(value, under, kind, f"{reason}, removed ({REMOVE})", DELETE)
    return replace(difference, unmanaged=True, new=difference.new if under is not None else ABSENT)
