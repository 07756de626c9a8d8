"""Filters accept what the modules of earlier releases returned, which lacks the keys that were added since."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.plans import adoption_plan
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._preflight.answers import find_unchanged_exporters
from tests.unit.plugins.conftest import Fleet
from tests.unit.plugins.module_utils._adoption.found import Process, make_combined, make_dedicated, read_security
from tests.unit.plugins.module_utils._adoption.test_found import check_hosts, make_secured

# All keys of each record in the first release that had it. Never add to these.
PROCESS = (
    "pid user unit unit_path own version java_home jvm_options path changed properties metadata_log_dir log_dirs "
    "directories static_quorum voters"
)
REPORT = (
    "os machine cpus memory_bytes container java_home java names listeners directories log_filesystem manifest "
    "kafka_active kafka_masked kafka_version proposal clock"
)
DIRECTORY = "path exists entries meta mountpoint device uuid fstype options rotational size_bytes free_bytes"


def keep_keys(record: dict[str, Any], keys: str) -> dict[str, Any]:
    return {key: value for key, value in record.items() if key in keys.split()}


def adopt(processes: dict[str, Process]) -> dict[str, Any]:
    hostvars = {host: {"__kafka_installations": {"processes": [process]}} for host, process in processes.items()}
    return adoption_plan(list(processes), hostvars, "payments")


def make_reports_old(fleet: Fleet) -> None:
    for report in [*fleet.reports.values(), *(answer["report"] for answer in fleet.monitors.values())]:
        for key in report.keys() - REPORT.split():
            del report[key]
        report["directories"] = [keep_keys(directory, DIRECTORY) for directory in report["directories"]]


@pytest.mark.parametrize("processes", [make_combined(), make_dedicated()])
def test_a_plaintext_cluster_gets_the_same_inventory(processes: dict[str, Process]) -> None:
    plan = adopt({host: keep_keys(process, PROCESS) for host, process in processes.items()})
    assert plan["files"]
    assert plan == adopt({host: read_security(process) for host, process in processes.items()})


@pytest.mark.parametrize("hosts", [["bus-1"], ["bus-3"], ["bus-1", "bus-2", "bus-3"]])
def test_a_secured_cluster_is_adopted_only_after_its_hosts_are_read_again(hosts: list[str]) -> None:
    processes = make_secured()
    plan = adopt({**processes, **{host: keep_keys(processes[host], PROCESS) for host in hosts}})
    assert not plan["files"]
    assert [line.partition(":")[0] for line in plan["problems"]] == hosts
    assert all("Read the host again" in line for line in plan["problems"])
    assert adopt(processes)["files"]


def test_a_secured_node_is_taken_over_only_after_its_host_is_read_again() -> None:
    process = make_secured()["bus-1"]
    report = {"directories": [{"path": process["metadata_log_dir"]}], "clock": {"time": 0}}
    assert "Read the host again" in check_hosts({"bus-1": {**report, "others": [keep_keys(process, PROCESS)]}})
    assert check_hosts({"bus-1": {**report, "others": [process]}}) == ""


def test_the_preflight_of_a_running_cluster_decides_the_same(running: Fleet) -> None:
    running.add_monitor()
    running.options = {"take_over": True}
    expected = running.preflight()
    make_reports_old(running)
    assert running.preflight() == expected


def test_the_preflight_still_finds_an_emptied_disk(fleet: Fleet) -> None:
    make_reports_old(fleet)
    fleet.run()
    fleet.wipe("broker-1")
    [problem] = fleet.problems()
    assert "was formatted before but is now empty" in problem


def test_exporters_of_the_first_release_have_no_tls(running: Fleet) -> None:
    make_reports_old(running)
    results = read_results(running.answers()[0], list(running.reports))
    assert find_unchanged_exporters(results) == dict.fromkeys(running.reports, False)
