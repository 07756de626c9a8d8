# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a host reports from Kafka's own logs."""

from __future__ import annotations

from typing import Optional, TypedDict

from .task import TaskResult


class LoggedError(TypedDict):
    """One kind of error, with an example. Like all times here, `last` is in seconds since 1970."""

    count: int
    text: str
    last: float


class Denial(TypedDict):
    """A request that the authorizer has denied; `kind` and `name` are those of the resource."""

    user: str
    address: str
    operation: str
    kind: str
    name: str
    count: int
    last: float


class Rebalances(TypedDict):
    """How often a group has rebalanced, and the `reason` why its last member left."""

    group: str
    count: int
    first: float
    last: float
    changes: int
    rounds: int
    poll_timeouts: int
    reason: str


class RecentLogs(TypedDict, total=False):
    """The events of the last minutes; `cut` if the older ones were too many to read."""

    errors: list[LoggedError]
    denials: list[Denial]
    logins: list[tuple[str, int]]
    rebalances: list[Rebalances]
    uncleanable: list[str]
    cut: bool


class GcPauses(TypedDict, total=False):
    """The garbage collector's pauses in the last `seconds`; empty if Kafka does not run."""

    seconds: int
    paused: float
    longest: float
    count: int
    live_bytes: int


class LogFetchResult(TaskResult, total=False):
    """The result of kafka_log_fetch. Its action plugin removes `data`."""

    data: str
    bytes: int
    files: list[str]
    cut: Optional[float]
    unreadable: list[str]
