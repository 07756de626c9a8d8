# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Differences that the admin API cannot apply: a node's identity, its data directories, and what it is started with."""

from __future__ import annotations

from typing import Optional

from .._base.identity import NODE_FILE
from .._base.text import shorten_changes
from .._config.listeners import DYNAMIC, STATIC
from .._config.synonyms import current_value, stated_value
from .difference import ABSENT, FORBIDDEN, NONE, RESTART, Difference
from .node_input import Cluster, NodeState, StartFile
from .upgrade import compare_versions

IDENTITY = {
    "node.id": "a node's id cannot change: with another id it would be a new node on this node's disks",
    "broker.id": "a node's id cannot change: with another id it would be a new node on this node's disks",
    "process.roles": "a node's roles cannot change: remove it from the cluster and add it again",
    STATIC: "a static quorum cannot change its controllers while it runs: some nodes would follow the old ones, others the new ones",
    "metadata.log.dir": "Kafka would start with an empty metadata log: replace the node instead",
}
DIRECTORIES = ("log.dirs", "log.dir")
# Read at the first start. Later, a node finds the controllers in its metadata log (KIP-853), so adding one restarts no node.
BOOTSTRAP = DYNAMIC
# Reloaded while Kafka runs (log4j2's monitorInterval, the agent's hot reload), so they never need a restart.
# The digest of 3.9's log4j.properties excludes its levels, which are set through the API.
READ_WHILE_RUNNING = ("log4j2.yaml", "jmx_exporter.yml", "log levels")
SHOWN_DIGEST, SHOWN_LINES = 12, 4
# Even if its listeners have reloaded the file (KAFKA-20025).
NEW_CERTIFICATE = "restart pending (certificate): the node reaches the controllers with the one it was started with"


def fixed_changes(node: NodeState, cluster: Cluster) -> list[Difference]:
    """Return these differences of a node, refused ones first."""
    lines = [
        *_cluster_id(node),
        *_identity(node),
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
    return key in IDENTITY or key in DIRECTORIES or key == BOOTSTRAP


def _refused(node: NodeState, what: str, old: str, new: str, reason: str) -> Difference:
    return Difference(node.host, what, old, new, FORBIDDEN, reason, refused=True)


def _cluster_id(node: NodeState) -> list[Difference]:
    if not node.found_cluster_id or not node.cluster_id or node.found_cluster_id == node.cluster_id:
        return []
    reason = "its disks belong to another cluster"
    return [_refused(node, "cluster id", node.found_cluster_id, node.cluster_id, reason)]


def _before(node: NodeState, key: str) -> Optional[str]:
    """Return the node's current value: the loaded one, else the live one, else the one in its file."""
    found = None if node.loaded is None else stated_value(key, node.loaded)
    if found is None and node.live is not None:
        found = current_value(key, node.live)
    return found if found is not None or node.file is None else stated_value(key, node.file)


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


def _directories(node: NodeState) -> list[Difference]:
    key = next((directory for directory in DIRECTORIES if directory in node.desired), DIRECTORIES[0])
    old, new = _before(node, key), stated_value(key, node.desired)
    if old is None or new is None or _items(old) == _items(new):
        return _only_the_file(node, key)
    held = [_holds(node, path) for path in sorted(_items(old) - _items(new))]
    reasons = [reason for reason in held if reason]
    if reasons:
        return [_refused(node, key, old, new, "; ".join(reasons))]
    added = sorted(_items(new) - _items(old))
    reason = (
        f"{', '.join(added)} is formatted before the restart" if added else "the removed directories hold no replicas"
    )
    return [Difference(node.host, key, old, new, RESTART, reason, RESTART)]


def _holds(node: NodeState, path: str) -> str:
    count = node.replicas.get(path)
    if count is None:
        return f"cannot tell whether {path} still holds replicas: start Kafka with it once more"
    return f"{path} still holds {count} replicas: move them away first" if count else ""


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
