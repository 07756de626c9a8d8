# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The lock on a cluster, as it is stored and returned."""

from __future__ import annotations

from typing import Optional, TypedDict

from .task import TaskResult


class Renewal(TypedDict):
    """When a lock was renewed, in seconds since that boot of the host."""

    boot: str
    seconds: float


class LockOwner(TypedDict, total=False):
    """The run that holds a lock. A corrupt file has none of the keys."""

    run: str
    who: str
    host: str
    what: str
    pid: int
    start: str
    boot: str
    namespace: str


class Lock(LockOwner, total=False):
    """A lock as read_lock returns it. The last three keys are computed, not stored."""

    since: float
    renewed: Renewal
    age_seconds: int
    until: float
    left_seconds: int


class LockResult(TaskResult, total=False):
    """The result of kafka_cluster_lock. The action adds `text`, which describes the other run's lock."""

    refused: Optional[Lock]
    replaced: Optional[Lock]
    held: bool
    text: str
