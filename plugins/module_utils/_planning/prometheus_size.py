# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Estimate the memory and disk space that Prometheus needs, and warn if it lacks them. docs/configuration.md explains the numbers."""

from __future__ import annotations

import math
from collections.abc import Iterator
from typing import NamedTuple

from .._base.problems import Advice, count_acknowledged, format_finding
from .._base.units import (
    format_duration,
    format_size,
    read_milliseconds,
    read_prometheus_size,
    write_hours,
    write_prometheus_size,
)
from .._model.model import Model, MonitoringNode
from .._monitoring.rule_settings import LONGEST_LAG_MS, SLOW_FACTOR
from .._preflight.nodes import BESIDE_HEAP, GIB, has_memory
from .._steps.prometheus_usage import Usage

MIB, HOUR, DAY = 1 << 20, 3600, 86400
SERIES_PER_HOST, SERIES_PER_PARTITION = 2000, 30
BASE_MEMORY, MEMORY_PER_SERIES = 128 * MIB, 5 * 1024
# For the system, Grafana, Alertmanager and the exporters.
OTHER_MEMORY = 384 * MIB
# Applies until the blocks have enough samples to be measured.
BYTES_PER_SAMPLE, ENOUGH_SAMPLES = 1.5, 100_000_000
# The write-ahead log counts against the size limit. It has up to three hours of uncompressed samples.
LOG_SECONDS, LOG_BYTES_PER_SAMPLE = 3 * HOUR, 12
# Compactions need the rest of the disk. Advice leaves the same margin, so that a little growth does not bring a warning back.
USABLE = 0.8
# Below this, the preflight's fixed amounts of memory are enough, and the estimate is shown only with a warning.
MANY_SERIES = 50_000
TIME, SIZE = "prometheus_retention_time", "prometheus_retention_size"


class Estimate(NamedTuple):
    """What one Prometheus needs."""

    series: int
    memory_bytes: int
    log_bytes: float
    bytes_per_second: float
    retention_seconds: float
    """0 if only the size limits the retention."""

    @property
    def disk_bytes(self) -> float:
        """The size of the data once the retention time is reached."""
        return self.log_bytes + self.bytes_per_second * self.retention_seconds

    def count_hours(self, size: float) -> int:
        """Return how many hours of history fit into a size."""
        return max(0, int((size - self.log_bytes) / self.bytes_per_second / HOUR))


def estimate_needs(model: Model, monitor: MonitoringNode, usage: Usage) -> Estimate:
    """Return the estimate from what Prometheus reports, or else from the inventory."""
    declared = SERIES_PER_HOST * len(model.services) + SERIES_PER_PARTITION * model.declared_partitions
    series = usage.active_series or declared
    # For a duration of 0, Prometheus uses its own defaults.
    interval = read_milliseconds(monitor.prometheus_scrape_interval) / 1000 or 60
    samples = (series - usage.slow_series) / interval + usage.slow_series / min(
        SLOW_FACTOR * interval, LONGEST_LAG_MS / 1000
    )
    has_limit = read_prometheus_size(monitor.prometheus_retention_size) > 0
    retention = read_milliseconds(monitor.prometheus_retention_time) / 1000 or (0 if has_limit else 15 * DAY)
    is_measured = usage.block_bytes and usage.block_samples >= ENOUGH_SAMPLES
    return Estimate(
        series=series,
        memory_bytes=BASE_MEMORY + MEMORY_PER_SERIES * max(series, usage.held_series),
        log_bytes=samples * LOG_SECONDS * LOG_BYTES_PER_SAMPLE,
        bytes_per_second=samples * (usage.block_bytes / usage.block_samples if is_measured else BYTES_PER_SAMPLE),
        retention_seconds=retention,
    )


def describe_needs(model: Model, host: str, usage: Usage) -> list[str]:
    """Return the estimate and the warnings for a monitoring host, or nothing if its clusters are small and fit."""
    monitor = model.monitoring_nodes[host]
    needs = estimate_needs(model, monitor, usage)
    is_large = max(needs.series, usage.held_series) >= MANY_SERIES
    warnings = list(_check_memory(model, host, usage, needs)) if is_large else []
    warnings += _check_disk(monitor, usage, needs)
    if not warnings and not is_large:
        return []
    disk = f"{format_size(needs.bytes_per_second * DAY)} of disk space a day"
    if needs.retention_seconds:
        disk = f"{format_size(needs.disk_bytes)} of disk space for {format_duration(needs.retention_seconds)}"
    source = "as it reports" if usage.active_series else "estimated from the inventory"
    memory = format_size(needs.memory_bytes // MIB * MIB)
    shown, acknowledged = model.sift_warnings(warnings)
    return [
        f"{host}: Prometheus needs about {memory} of memory, and {disk} ({needs.series:,} series, {source}).",
        *(f"Warning: {format_finding(warning)}" for warning in shown),
        *count_acknowledged(acknowledged),
    ]


def _check_memory(model: Model, host: str, usage: Usage, needs: Estimate) -> Iterator[Advice]:
    node = model.nodes.get(host)
    total = needs.memory_bytes + OTHER_MEMORY + (node.heap_bytes + BESIDE_HEAP if node else 0)
    if not has_memory(usage.memory_bytes, total):
        programs = "Kafka and the monitoring" if node else "Prometheus and the other programs"
        why = f"has {format_size(usage.memory_bytes)} of memory, but {programs} need about {format_size(total)}"
        fix = (
            f"Give the host {math.ceil(total / USABLE / GIB)} GiB, or collect fewer series with "
            "kafka_exporter_topic_exclude, kafka_exporter_group_exclude or jmx_exporter_profile: large"
        )
        yield Advice(host, "hardware", "", why, fix, "prometheus_memory")


def _check_disk(monitor: MonitoringNode, usage: Usage, needs: Estimate) -> Iterator[Advice]:
    limit = read_prometheus_size(monitor.prometheus_retention_size) or math.inf
    space = usage.free_bytes + usage.stored_bytes
    room, wanted = space * USABLE, needs.disk_bytes if needs.retention_seconds else limit
    allowed = min(limit, room)
    if wanted <= allowed:
        return
    kept = _format_hours(needs.count_hours(allowed))
    if limit <= room:
        where = SIZE, monitor.prometheus_retention_size
        why = f"keeps {kept} of metrics, but {TIME} is {monitor.prometheus_retention_time}"
    else:
        where = TIME, monitor.prometheus_retention_time
        why = f"Prometheus may fill its disk, where the {format_size(space)} that it can use hold {kept} of metrics"

    enough = math.ceil(wanted / USABLE / GIB) * GIB
    grow = []
    if wanted > room:
        grow.append(f"give prometheus_data_dir {math.ceil(enough / USABLE / GIB)} GiB of disk space")
    if wanted > limit:
        grow.append(f"set {SIZE}: {write_prometheus_size(enough if wanted > room else min(enough, room))}")
    fix = f"To keep all metrics, {' and '.join(grow)}"
    if hours := needs.count_hours(allowed * USABLE):
        fix += f". To keep fewer, set {TIME}: {write_hours(hours)}"
        fix += f" and {SIZE}: {write_prometheus_size(room)}" if limit > room else ""
    yield Advice(monitor.name, *where, why, fix, "prometheus_disk")


def _format_hours(hours: int) -> str:
    return f"about {format_duration(hours * HOUR)}" if hours else "only the last hours"
