# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a node and its host did between two readings. Shares run from 0 to 1, and rates are per second."""

from __future__ import annotations

from typing import Optional, TypedDict


class CpuUsage(TypedDict):
    """The cores on which Kafka may run. `busy` and `steal` are shares of them; `kafka` and `others` count cores."""

    cores: int
    busy: float
    steal: float
    kafka: float
    others: list[tuple[str, float]]
    """The busiest other programs."""
    limit: float
    """The cores that a cgroup allows; 0 without a limit."""
    throttled: float
    """The share of the scheduler's periods in which that limit was reached."""
    stalled: Optional[float]
    """The share of time in which Kafka waited for a core; None if the kernel does not measure pressure."""


class DeviceUsage(TypedDict):
    """A block device with one of Kafka's directories."""

    name: str
    busy: float
    operations: float
    latency_ms: float


class DiskUsage(TypedDict):
    """Kafka's disks. `read` is what it had to fetch from them to answer requests, in bytes."""

    devices: list[DeviceUsage]
    read: Optional[float]
    stalled: Optional[float]
    """The share of time in which Kafka waited for a disk; None if the kernel does not measure pressure."""
    limits: list[str]


class MemoryUsage(TypedDict):
    """Kafka's memory, in bytes. `faults` are the pages that it had to wait for from a disk."""

    resident: int
    swapped: int
    available: int
    limit: int
    faults: float
    swap_ins: float
    stalled: Optional[float]


class LinkUsage(TypedDict):
    """One direction of a network device, in bytes. `speed` is 0 if it is unknown, and `delays` counts those of a shaper."""

    name: str
    direction: str
    rate: float
    speed: float
    is_shaped: bool
    delays: float


class Usage(TypedDict):
    """The resources of a host."""

    seconds: float
    cpu: CpuUsage
    disk: DiskUsage
    memory: MemoryUsage
    links: list[LinkUsage]


class PathUsage(TypedDict):
    """The TCP segments that a host sent to another node, and how many of them it had to send again."""

    sent: int
    lost: int
    stuck: int
    """The connections whose data has timed out several times in a row."""
    dropped_size: int
    """The size of a segment that did not arrive although a small one did; otherwise 0."""


class RequestTimes(TypedDict):
    """The requests of one type that a broker has completed, with the mean milliseconds of each phase."""

    count: int
    phases: dict[str, float]


class Requests(TypedDict):
    """The work of a node. What its role or its exporter does not have is empty or None."""

    times: dict[str, RequestTimes]
    handlers_idle: Optional[float]
    network_idle: Optional[float]
    follower_lag: Optional[float]
    commit_ms: Optional[float]
    """Kafka's own mean of the last 30 to 60 seconds, on the active controller."""
    bytes_in: float
    bytes_out: float
    topics: list[tuple[str, float, float]]
    """The busiest topics, with their bytes in and out."""
