"""The series that exporters and the probe give for an application, from a description of how it writes, reads and commits.

All times are minutes since monitoring began. There is one sample a minute.
"""

from __future__ import annotations

import math
from collections.abc import Callable, Iterator, Mapping
from dataclasses import dataclass, fields
from typing import Any, Optional

FIRST_HEAD = 10_000_000
NEVER = math.inf
# Commits do not coincide with scrapes.
PHASE = 0.3
STABLE, EMPTY = 3, 5
Reading = Callable[[int], Optional[float]]


@dataclass(frozen=True)
class Partition:
    """What happens in one partition."""

    rate: float = 6000
    """Offsets a minute."""
    writes_until: float = NEVER
    writes_again: float = NEVER
    retention: float = 1000
    purged: bool = False
    """Records are deleted as soon as they are committed."""
    compacted: bool = False
    """The oldest offset stays where it is."""
    recreated: float = NEVER
    """When the offsets begin at 0 again."""
    keeps_offset: bool = False
    """The group commits its old offset into the new topic."""
    commits_every: float = 0.1
    runs_for: float = 0
    """How long a job takes to work off what has come in since its last run."""
    tail: int = 0
    """Offsets at the end that are never delivered, and so never committed."""
    slows: float = NEVER
    """From then on, the group reads at a fifth of the rate."""
    resets: bool = False
    """A group that retention overtakes goes on at the oldest message."""
    stops: float = NEVER
    resumes: float = NEVER
    transactions_take: float = 0
    transaction_hangs: float = NEVER
    read_uncommitted: bool = False

    def find_head(self, minute: float) -> int:
        """Return the high watermark."""
        if minute >= self.recreated:
            return round(self.rate * (minute - self.recreated))
        return FIRST_HEAD + round(self.rate * (min(minute, self.writes_until) + max(0, minute - self.writes_again)))

    def find_stable(self, minute: float) -> int:
        """Return the last stable offset."""
        begun = minute - (minute - PHASE) % self.transactions_take if self.transactions_take else minute
        return self.find_head(min(begun, self.transaction_hangs))

    def find_oldest(self, minute: float) -> int:
        """Return the offset of the oldest message."""
        if minute >= self.recreated:
            return 0
        if self.purged:
            return self.find_committed(minute)
        return FIRST_HEAD - 5 if self.compacted else self.find_head(min(minute - self.retention, self.writes_until - 1))

    def find_committed(self, minute: float) -> int:
        """Return the group's offset."""
        if self.keeps_offset and minute >= self.recreated:
            return FIRST_HEAD
        active = minute if minute >= self.resumes else min(minute, self.stops)
        since = (active - PHASE) % self.commits_every
        backlog = self.commits_every * max(0, 1 - since / self.runs_for) if self.runs_for else 0
        commit = max(active - since, self.recreated) if minute >= self.recreated else active - since
        reached = commit - backlog - 0.8 * max(0, commit - self.slows)
        offset = (self.find_head(reached) if self.read_uncommitted else self.find_stable(reached)) - self.tail
        return max(offset, self.find_oldest(commit)) if self.resets else offset


@dataclass(frozen=True)
class Application:
    """One group in one topic of cluster a."""

    partitions: tuple[Partition, ...]
    group: str = "app"
    topic: str = "orders"
    minutes: int = 70
    members: int = 1
    """As the exporters see them."""
    leaves: float = NEVER
    kind: str = "consumer"
    """Or `share`, or `uncommitted` for an application that keeps its offsets elsewhere."""
    probe_stops: float = NEVER
    throttled_from: float = NEVER


def read_application(given: Mapping[str, Any]) -> Application:
    """Return the application of a description, in which a key of a partition is the default for all of them."""
    names = {field.name for field in fields(Partition)}
    shared = {key: value for key, value in given.items() if key in names}
    partitions = tuple(Partition(**{**shared, **own}) for own in given.get("partitions", [{}]))
    return Application(**{**{key: value for key, value in given.items() if key not in names}, "partitions": partitions})


def write_series(application: Application, exporter: str, minute_seconds: float) -> list[dict[str, str]]:
    """Return promtool's input series; `exporter` is danielqsj or klag."""
    readings = [*_read_cluster(application, exporter, minute_seconds)]
    for number, partition in enumerate(application.partitions):
        labels = f'cluster="a",topic="{application.topic}",partition="{number}"'
        readings += _read_log(application, partition, exporter, labels)
        readings += _read_group(application, partition, exporter, labels)
    minutes = range(application.minutes + 1)
    return [
        {"series": name, "values": " ".join("stale" if value is None else str(value) for value in map(read, minutes))}
        for name, read in readings
    ]


def _read_cluster(application: Application, exporter: str, minute_seconds: float) -> Iterator[tuple[str, Reading]]:
    def count_members(minute: int) -> int:
        return application.members if minute < application.leaves else 0

    def measure_delay(minute: int) -> int:
        return 900 if minute >= application.throttled_from else 0

    def count_late(minute: int) -> int:
        return sum(minute >= partition.transaction_hangs + 20 for partition in application.partitions)

    broker = 'cluster="a",instance="b1"'
    yield (
        f'kafka_probe_last_success_timestamp_seconds{{{broker},probe="cluster"}}',
        lambda minute: min(minute, application.probe_stops) * minute_seconds,
    )
    yield f"kafka_server_replicamanager_partitionswithlatetransactionscount{{{broker}}}", count_late
    yield f'kafka_network_requestmetrics_throttletimems{{{broker},request="Fetch",quantile="0.99"}}', measure_delay
    yield f'kafka_server_quota_throttle_time_ms{{{broker},quota="Fetch",user="alice"}}', measure_delay
    if application.kind != "consumer":
        return
    if exporter == "klag":
        state = f'kafka_consumergroup_group_state{{cluster="a",group="{application.group}"}}'
        yield state, lambda minute: STABLE if count_members(minute) else EMPTY
    else:
        yield f'kafka_consumergroup_members{{cluster="a",consumergroup="{application.group}"}}', count_members


def _read_log(
    application: Application, partition: Partition, exporter: str, labels: str
) -> Iterator[tuple[str, Reading]]:
    def read_stable(minute: int) -> Optional[int]:
        read = min(minute, application.probe_stops)
        return partition.find_stable(read) if partition.find_stable(read) < partition.find_head(read) else None

    klag = exporter == "klag"
    head = "kafka_partition_latest_offset" if klag else "kafka_topic_partition_current_offset"
    oldest = "kafka_partition_earliest_offset" if klag else "kafka_topic_partition_oldest_offset"
    yield f"{head}{{{labels}}}", partition.find_head
    yield f"{oldest}{{{labels}}}", partition.find_oldest
    yield f'kafka_partition_last_stable_offset{{{labels},instance="b1"}}', read_stable


def _read_group(
    application: Application, partition: Partition, exporter: str, labels: str
) -> Iterator[tuple[str, Reading]]:
    def measure_lag(minute: float) -> int:
        return partition.find_head(minute) - partition.find_committed(minute)

    if application.kind == "share":
        own = f'{labels},instance="b1",consumergroup="{application.group}"'
        last = application.probe_stops
        yield f"kafka_sharegroup_start_offset{{{own}}}", lambda minute: partition.find_committed(min(minute, last))
        yield f"kafka_sharegroup_lag{{{own}}}", lambda minute: measure_lag(min(minute, last))
    elif application.kind == "consumer" and exporter == "klag":
        own = f'{labels},group="{application.group}"'
        yield f"kafka_consumergroup_group_offset{{{own}}}", partition.find_committed
        yield f"kafka_consumergroup_group_lag{{{own}}}", lambda minute: max(0, measure_lag(minute))
    elif application.kind == "consumer":
        own = f'{labels},consumergroup="{application.group}"'
        yield f"kafka_consumergroup_current_offset{{{own}}}", partition.find_committed
        yield f"kafka_consumergroup_lag{{{own}}}", measure_lag
