# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The state of Kafka on one host."""

from __future__ import annotations

from typing import Optional, TypedDict

from .lock import Lock
from .process_info import JavaUpdate
from .stored_logs import LogRecovery, MetadataLog
from .task import TaskResult


class DiskUsage(TypedDict):
    """The file system of a directory; the sizes are None if the directory does not exist."""

    path: str
    total_bytes: Optional[int]
    free_bytes: Optional[int]


class NodeStatus(TypedDict, total=False):
    """A node's unit, process, disks and lock. Only a broker that is held back has `held`."""

    held: str
    state: str
    masked: bool
    restarts: int
    pid: int
    version: str
    java_update: JavaUpdate
    uptime_seconds: Optional[int]
    disks: list[DiskUsage]
    log_bytes: int
    recovery: Optional[LogRecovery]
    lock: Optional[Lock]


class NodeInfoResult(TaskResult, total=False):
    """The result of kafka_node_info."""

    status: NodeStatus


class MetadataInfoResult(TaskResult, total=False):
    """The result of kafka_metadata_info; `log` is None if the node has no copy of the metadata log."""

    log: Optional[MetadataLog]
    leader_id: int


class NodeReadyResult(TaskResult, total=False):
    """The result of kafka_node_ready, with the node's view of its cluster."""

    cluster_id: str
    leader_id: int
    voters: list[int]
    brokers: list[int]
    waited_seconds: float
    recovery: Optional[LogRecovery]
    recovering: bool
