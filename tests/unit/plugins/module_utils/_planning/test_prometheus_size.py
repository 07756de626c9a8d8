"""From the inventory and the facts of a monitoring host to the estimate, the warnings, and advice that ends them."""

from __future__ import annotations

import re

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.components import component_lines
from ansible_collections.kraftops.kafka.plugins.filter.inventory_check import inventory_check

GIB = 1 << 30
NODES = ["n1", "n2", "n3"]
TIME, SIZE = "prometheus_retention_time", "prometheus_retention_size"
TOPICS = [{"name": "a", "partitions": "3999"}, {"name": "b"}, {"name": "c", "partitions": 9, "state": "absent"}]


def describe(settings=None, topics=(), host="monitor", **usage):
    groups = {"kafka": NODES, "kafka_controllers": NODES, "kafka_brokers": NODES, "monitoring": [host]}
    shared = {"kafka_cluster_name": "orders", "kafka_heap": "512m", "kafka_topics": list(topics)}
    hostvars = {name: {**shared, "kafka_node_id": int(name[1])} for name in NODES}
    hostvars.setdefault(host, {}).update(settings or {}, grafana_install=False)
    checked = inventory_check(groups, hostvars)
    assert checked["problems"] == []
    found = {"changed": False, "usage": {"memory_bytes": 2 * GIB, "free_bytes": 100 * GIB, **usage}}
    return component_lines(
        [host], {host: {"__kafka_compared": {"components": {"prometheus": found}}}}, checked["model"]
    )


def test_small_clusters_are_silent():
    assert describe(active_series=25_000) == []
    assert describe({SIZE: "1GB"}, host="n1", free_bytes=4 * GIB) == []


def test_the_inventory_counts_until_prometheus_reports():
    assert describe(topics=TOPICS) == [
        "monitor: Prometheus needs about 753 MiB of memory, and 16.5 GiB of disk space for 15 days "
        "(128,000 series, estimated from the inventory).",
        f"Warning: monitor: {SIZE} = 10GB: keeps about 8 days 17 hours of metrics, but {TIME} is 15d. "
        f"To keep all metrics, set {SIZE}: 21GB. To keep fewer, set {TIME}: 6d. [prometheus_disk]",
    ]
    assert describe(topics=TOPICS, active_series=20_000) == []


def test_series_with_one_sample_a_minute_need_less_disk_space():
    estimate = describe(active_series=188_000, slow_series=80_000)[0]
    assert "1 GiB of memory, and 16.5 GiB of disk space" in estimate


def test_what_is_stored_is_measured_and_counts_as_space():
    stored = {"stored_bytes": 9 * GIB, "free_bytes": GIB, "block_bytes": 8 * GIB, "block_samples": 16 * GIB}
    [estimate] = describe(active_series=128_000, **stored)
    assert "6.2 GiB of disk space" in estimate


@pytest.mark.parametrize(
    "case", [{"active_series": 600_000}, {"active_series": 9000, "held_series": 600_000}, {"host": "n1"}]
)
def test_the_advised_memory_is_enough(case):
    _estimate, warning = describe({TIME: "12h"}, TOPICS, **case)
    advised = int(re.search(r"has 2 GiB of memory.* Give the host (\d+) GiB", warning)[1])
    assert describe({TIME: "12h"}, TOPICS, memory_bytes=advised * GIB, **case)[1:] == []


@pytest.mark.parametrize(
    ("time", "size", "free"),
    [
        ("15d", "10GB", 100),
        ("15d", "10GB", 21),
        ("15d", "10GB", 15),
        ("15d", "10GB", 8),
        ("15d", "1MB", 100),
        ("15d", "10GB", 0),
        ("1y", "0", 50),
        ("0s", "0", 8),
        ("0s", "1TB", 50),
    ],
)
def test_each_advice_about_the_retention_ends_the_warning(time, size, free):
    settings = {TIME: time, SIZE: size}
    _estimate, warning = describe(settings, TOPICS, free_bytes=free * GIB)
    _why, *ways = warning.split("To keep")
    assert ways
    for way in ways:
        disk = re.search(r"prometheus_data_dir (\d+) GiB", way)
        advised = settings | dict(re.findall(r"(prometheus_\w+): (\w+)", way))
        assert describe(advised, TOPICS, free_bytes=(int(disk[1]) if disk else free) * GIB)[1:] == []
