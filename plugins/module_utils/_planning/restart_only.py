# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Differences that the admin API cannot apply: a node's identity, its data directories, and what it is started with."""

from __future__ import annotations

from dataclasses import replace
from typing import Optional

from .._base.identity import NODE_FILE
from .._base.next_step import NextStep
from .._base.text import count_things, shorten_changes
from .._config.listeners import DYNAMIC, STATIC
from .._config.synonyms import current_value, stated_value
from .difference import ABSENT, FORBIDDEN, NONE, RESTART, Difference
from .node_input import Cluster, NodeState, StartFile
from .upgrade import compare_versions

IDENTITY = {
    "node.id": "a node's id cannot change: with another id it would be a new node on this node's disks",
    "broker.id": "a node's id cannot change: with another id it would be a new node on this node's disks",
    STATIC: "a static quorum cannot change its controllers while it runs: some nodes would follow the old controllers, others the new",
}
# roles.py decides about a change of the roles themselves.
ROLES = "process.roles"
DIRECTORIES, METADATA = ("log.dirs", "log.dir"), "metadata.log.dir"
# Adding a controller restarts no node: any controller that a node knows tells it the active one (KIP-853). See bootstrap_servers.py.
BOOTSTRAP = DYNAMIC
# Reloaded while Kafka runs (log4j2's monitorInterval, the agent's hot reload), so they never need a restart.
# The digest of 3.9's log4j.properties excludes its levels, which are set through the API.
READ_WHILE_RUNNING = ("log4j2.yaml", "jmx_exporter.yml", "log levels")
TAKE_OVER_FIRST = "take the node over with its current directories, and change them afterwards"
SHOWN_DIGEST, SHOWN_LINES = 12, 4
# Even if its listeners have reloaded the file (KAFKA-20025).
NEW_CERTIFICATE = "restart pending (certificate): the node still connects to the controllers with the certificate that it was started with"


def fixed_changes(node: NodeState, cluster: Cluster) -> list[Difference]:
    """Return these differences of a node, refused ones first."""
    lines = [
        *_cluster_id(node),
        *_identity(node),
        *_metadata_directory(node),
        *_only_the_file(node, ROLES),
        *_directories(node),
        *compare_versions(node, cluster),
        *_process(node),
        *_predecessor(node),
        *_only_the_file(node, BOOTSTRAP),
    ]
    for item in node.start_files:
        lines += _start_file(node, item)
    if node.need_daemon_reload:
        reason = "systemd reloads the unit, without a restart"
        lines.append(Difference(node.host, "kafka.service", "changed since systemd read it", "reloaded", NONE, reason))
    return lines


def is_fixed(key: str) -> bool:
    """Return whether this module handles a property."""
    return key in IDENTITY or key in DIRECTORIES or key in (METADATA, BOOTSTRAP, ROLES)


def _refused(node: NodeState, what: str, old: str, new: str, reason: str) -> Difference:
    return Difference(node.host, what, old, new, FORBIDDEN, reason, refused=True)


def _cluster_id(node: NodeState) -> list[Difference]:
    if not node.found_cluster_id or not node.cluster_id or node.found_cluster_id == node.cluster_id:
        return []
    reason = "its disks belong to another cluster"
    return [_refused(node, "cluster id", node.found_cluster_id, node.cluster_id, reason)]


def _before(node: NodeState, key: str) -> Optional[str]:
    """Return the node's current value: the loaded one, else the live one, else the one in its file."""
    value = None if node.loaded is None else stated_value(key, node.loaded)
    if value is None and node.live is not None:
        value = current_value(key, node.live)
    return value if value is not None or node.file is None else stated_value(key, node.file)


def _items(value: str) -> set[str]:
    return {item for item in value.split(",") if item}


def _only_the_file(node: NodeState, key: str) -> list[Difference]:
    on_disk = (node.file or {}).get(key)
    if node.file is None or on_disk == node.desired.get(key):
        return []
    reason = "only the file differs; it is updated without a restart"
    new = node.desired.get(key, ABSENT)
    return [Difference(node.host, key, on_disk if on_disk is not None else ABSENT, new, NONE, reason)]


def _identity(node: NodeState) -> list[Difference]:
    lines = []
    for key, reason in IDENTITY.items():
        old, new = _before(node, key), stated_value(key, node.desired)
        if old is None or new is None or _items(old) == _items(new):
            lines += _only_the_file(node, key)
        else:
            lines.append(_refused(node, key, old, new, reason))
    return lines


def _metadata_directory(node: NodeState) -> list[Difference]:
    old, new = _before(node, METADATA), stated_value(METADATA, node.desired)
    if old is None or new is None or old == new:
        return _only_the_file(node, METADATA)
    if node.predecessor:
        return [_refused(node, METADATA, old, new, TAKE_OVER_FIRST)]
    if node.metadata_is_free:
        return [
            Difference(
                node.host, METADATA, old, new, RESTART, "the metadata log moves there while Kafka is stopped", RESTART
            )
        ]
    reason = "the metadata log can only be moved between directories that hold no partitions, and the new directory must be empty"
    # If the directory changes on all controllers, each gets this advice, and a small quorum may have no other copy of the log.
    caution = (
        ""
        if node.role == "broker"
        else ", on one node at a time and only while a majority of the controllers runs without it"
    )
    text = (
        f"Restore kafka_metadata_log_dir. Or{caution}: stop Kafka on {node.host}, move the folder __cluster_metadata-0 from {old} to a "
        "safe place, and let the node copy the log from the quorum"
    )
    step = NextStep(text, "replace", {"kafka_replace": node.host})
    return [replace(_refused(node, METADATA, old, new, reason), step=step)]


def _directories(node: NodeState) -> list[Difference]:
    """Return a change of the data directories. The guard decides whether the cluster can spare the replicas in a failed directory."""
    key = next((directory for directory in DIRECTORIES if directory in node.desired), DIRECTORIES[0])
    old, new = _before(node, key), stated_value(key, node.desired)
    if old is None or new is None or _items(old) == _items(new):
        reason = "the new disk is formatted before the restart"
        swapped = [
            Difference(node.host, path, "blank", "formatted", RESTART, reason, RESTART) for path in node.disks.blank
        ]
        return [*_only_the_file(node, key), *swapped]
    dropped, added = sorted(_items(old) - _items(new)), sorted(_items(new) - _items(old))
    if dropped and node.predecessor:
        return [_refused(node, key, old, new, TAKE_OVER_FIRST)]
    reasons = [f"{', '.join(added)} is formatted before the restart"] if added else []
    reasons += [_describe_dropped(node, path) for path in dropped]
    reasons += ["this change takes two restarts"] if node.disks.kept_meanwhile else []
    reason = "a controller uses its metadata directory" if node.role == "controller" else "; ".join(reasons)
    return [Difference(node.host, key, old, new, RESTART, reason, RESTART)]


def _describe_dropped(node: NodeState, path: str) -> str:
    count = node.replicas.get(path)
    if count is None:
        return f"{path} is {'not in use' if node.running else 'left behind'}, and the broker copies what it lacks from the other brokers"
    return (
        f"{path} is removed after moving its {count_things(count, 'replica')} to the other directories"
        if count
        else f"{path} holds no replicas"
    )


def _process(node: NodeState) -> list[Difference]:
    if node.running:
        return []
    return [Difference(node.host, "process", "stopped", "running", RESTART, "not running; will be started", RESTART)]


def _predecessor(node: NodeState) -> list[Difference]:
    if not node.predecessor:
        return []
    reason = "this collection takes the node over from another installation"
    return [Difference(node.host, "unit", node.predecessor, "kafka.service", RESTART, reason, RESTART)]


def _start_file(node: NodeState, item: StartFile) -> list[Difference]:
    old = item.disk if item.loaded is None else item.loaded
    if item.what in READ_WHILE_RUNNING:
        old, reason = item.disk, "Kafka reloads it while running, without a restart"
        return [_file_line(node, item, old, NONE, reason)] if item.disk != item.desired else []
    if node.running and item.loaded is not None and item.loaded != item.desired:
        reason = NEW_CERTIFICATE if item.what == NODE_FILE else "the process was started with different content"
        return [_file_line(node, item, old, RESTART, reason)]
    if item.loaded is None and item.disk is not None and item.disk != item.desired:
        return [_file_line(node, item, old, RESTART, "Kafka reads it only when it starts")]
    if item.disk is not None and item.disk != item.desired:
        reason = "only the file differs; it is updated without a restart"
        return [_file_line(node, item, item.disk, NONE, reason)]
    return []


def _file_line(node: NodeState, item: StartFile, old: Optional[str], kind: str, reason: str) -> Difference:
    before, after = (_quote(item, "-"), _quote(item, "+")) if item.lines else (_short(old), _short(item.desired))
    return Difference(node.host, item.what, before, after, kind, reason, kind)


def _quote(item: StartFile, sign: str) -> str:
    return shorten_changes([line[1:] for line in item.lines if line.startswith(sign)], SHOWN_LINES, " lines") or ABSENT


def _short(digest: Optional[str]) -> str:
    return digest[:SHOWN_DIGEST] if digest else ABSENT
