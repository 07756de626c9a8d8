"""A default cloud machine passes the preflight, and its logs get a size that fits."""

from __future__ import annotations

import re

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.logs import log_config
from ansible_collections.kraftops.kafka.plugins.filter.internal.start_of_run import current_model
from ansible_collections.kraftops.kafka.plugins.module_utils._base.units import read_size

GIB, MIB = 1 << 30, 1 << 20


def shrink_disk(fleet, host, gibibytes, **node):
    size = int(gibibytes * GIB)
    fleet.reports[host]["log_filesystem"].update(size_bytes=size, journal_bytes=size // 10)
    fleet.model["nodes"][host].update({"log_sizes_declared": False, **node})


def fit(fleet, model=None):
    return current_model(model or fleet.whole_model(), fleet.answers()[0])


@pytest.mark.parametrize("memory", [1.8, 1.9])
def test_default_cloud_machines_pass(fleet, memory):
    for host in fleet.reports:
        shrink_disk(fleet, host, 6.8)
    for report in (fleet.add_monitor(), *fleet.reports.values()):
        report.update(memory_bytes=int(memory * GIB), cpus=1)
        for disk in report["directories"]:
            disk.update(size_bytes=int(6.8 * GIB), free_bytes=4 * GIB, mountpoint="/")
    lines = fleet.preflight()["lines"]
    assert lines["problems"] == []
    [about_logs] = [line for line in lines["warnings"] if "kafka_log_file_size" in line]
    assert "rolled at 20 MiB instead of 100 MiB" in about_logs
    assert not [line for line in lines["warnings"] if line.startswith("monitor-1: hardware")]


@pytest.mark.parametrize("version", ["3.9.2", "4.3.1"])
@pytest.mark.parametrize(("disk", "size"), [(3.3, 1), (6.8, 20), (9.7, 20), (19.1, 50), (19.3, 100), (500, 100)])
def test_each_host_gets_the_file_of_the_size_that_fits(fleet, version, disk, size):
    fleet.model["clusters"]["orders"]["version"] = version
    shrink_disk(fleet, "broker-3", disk)
    once = fit(fleet)
    twice = fit(fleet, once)
    assert fleet.problems() == []
    fleet.model["nodes"]["broker-3"].update(log_file_size=size * MIB, log_sizes_declared=True)
    for host in ("controller-1", "broker-3"):
        assert log_config(once, host) == log_config(twice, host) == log_config(fleet.whole_model(), host)
    assert fleet.preflight()["lines"]["warnings"] == []


def test_a_report_without_the_file_system_keeps_the_fitted_size(fleet):
    shrink_disk(fleet, "broker-3", 6.8)
    fitted = fit(fleet)
    fleet.reports["broker-3"]["log_filesystem"] = None
    fleet.silent = {"broker-1"}
    assert log_config(fit(fleet, fitted), "broker-3") == log_config(fitted, "broker-3")


@pytest.mark.parametrize("node", [{}, {"log_json": True}, {"log_file_count": 1000}, {"log_file_size": GIB}])
def test_declared_sizes_are_refused_with_sizes_that_fit(fleet, node):
    shrink_disk(fleet, "broker-1", 6.8, log_sizes_declared=True, **node)
    assert log_config(fit(fleet), "broker-1") == log_config(fleet.whole_model(), "broker-1")
    [problem] = fleet.problems()
    size, count = re.search(r"kafka_log_file_size: (\w+) and kafka_log_file_count: (\d+)", problem).groups()
    fleet.model["nodes"]["broker-1"].update(log_file_size=read_size(size), log_file_count=int(count))
    assert fleet.problems() == []


def test_if_no_size_fits_the_refusal_names_a_file_system_that_does(fleet):
    shrink_disk(fleet, "broker-1", 6.8, heap_bytes=6 * GIB)
    [problem] = fleet.problems()
    assert "kafka_log_file_size" not in problem
    assert "lower kafka_heap" in problem
    needed = read_size(re.search(r"file system of at least (\d+ GiB)", problem).group(1))
    fleet.reports["broker-1"]["log_filesystem"].update(size_bytes=needed, journal_bytes=0)
    assert fleet.problems() == []


@pytest.mark.parametrize(("heap", "warned"), [(GIB, True), (512 * MIB, False)])
def test_kafka_and_the_monitoring_share_the_memory_of_one_host(fleet, heap, warned):
    fleet.add_monitor("broker-1").update(memory_bytes=int(1.8 * GIB))
    fleet.model["nodes"]["broker-1"].update(heap_bytes=heap)
    assert any("Kafka and the monitoring" in line for line in fleet.preflight()["lines"]["warnings"]) == warned
