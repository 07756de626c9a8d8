"""Monitoring hosts are read and judged like Kafka's; one that is away is in nobody's way."""

from __future__ import annotations

from typing import Any

import pytest

from tests.unit.plugins.conftest import GIB

NAME = "monitor-1"


def listener(port: int, **values: Any) -> dict[str, Any]:
    return {"port": port, "user": "root", "pid": 7, "command": "python3", "unit": "", **values}


def test_a_fit_host_has_nothing_to_say(running: Any) -> None:
    running.add_monitor()
    result = running.preflight()
    assert (result["problems"], result["warnings"]) == ([], [])


HELD = [
    (listener(9090), "python3 (pid 7, user root)"),
    (listener(9090, unit="prometheus.service"), ""),
    (
        listener(3000, unit="grafana-server.service", command="grafana"),
        "grafana (pid 7, user root) of grafana-server.service",
    ),
    (listener(9308, unit="kafka_exporter-orders.service"), ""),
    (listener(9308, pid=0, command="", user="kafka_exporter"), ""),
    (
        listener(9100, unit="prometheus-node-exporter.service"),
        "python3 (pid 7, user root) of prometheus-node-exporter.service",
    ),
]


@pytest.mark.parametrize(("held", "by"), HELD)
def test_ports(running: Any, held: dict[str, Any], by: str) -> None:
    running.add_monitor()["listeners"] = [held]
    line = f"{NAME}: port = {held['port']}: is in use by {by}. Stop that process, or choose another port in "
    assert [found[: len(line)] for found in running.problems()] == ([line] if by else [])


@pytest.mark.parametrize(
    "held", [{"command": "cockpit-tls", "unit": "cockpit.service"}, {"command": "systemd", "pid": 1}]
)
def test_cockpit_is_named(running: Any, held: dict[str, Any]) -> None:
    running.add_monitor()["listeners"] = [listener(9090, **held)]
    advice = "Set prometheus_port to another port, or disable cockpit.socket"
    assert running.problems() == [f"{NAME}: port = 9090: is in use by Cockpit. {advice}."]


def test_nobody_is_told_to_stop_systemd(running: Any) -> None:
    running.add_monitor()["listeners"] = [listener(3000, command="systemd", pid=1)]
    assert "Find the socket unit with systemctl list-sockets" in running.problems()[0]


def test_system_and_memory(running: Any) -> None:
    report = running.add_monitor()
    report["os"] = {"id": "rocky", "version": "8.9", "name": "Rocky Linux 8.9"}
    report["memory_bytes"] = GIB // 4
    problems = running.problems()
    assert problems[0].startswith(
        f"{NAME}: operating system = Rocky Linux 8.9: not supported; use Debian 12 and 13, Ubuntu 22.04"
    )
    assert problems[1].startswith(
        f"{NAME}: hardware: has 256 MiB of memory, but a monitoring host needs at least 512 MiB"
    )
    report["os"] = {"id": "ubuntu", "version": "24.04", "name": "Ubuntu 24.04.2 LTS"}
    report["memory_bytes"] = GIB
    result = running.preflight()["lines"]
    warning = (
        f"{NAME}: hardware: has 1 GiB of memory; 2 GiB or more is recommended. "
        "Give the host more memory for production load. [monitoring_memory]"
    )
    assert (result["problems"], result["warnings"]) == ([], [warning])


def test_clocks(running: Any) -> None:
    report = running.add_monitor()
    report["clock"].update(synchronized=False)
    assert running.preflight()["lines"]["warnings"][0].startswith(f"{NAME}: clock: is not synchronised")
    report["clock"].update(synchronized=True, time=5000.0)
    assert running.problems()[0].startswith(f"{NAME}: clock: is at least 39")


DISKS: list[tuple[dict[str, Any], str, str]] = [
    ({"free_bytes": GIB // 2}, "problems", "has 512 MiB free, but at least 1 GiB is needed to start"),
    ({"free_bytes": GIB // 2, "entries": 3}, "", ""),
    ({"options": ["ro"]}, "problems", "which is mounted read-only"),
    ({"is_other": True}, "problems", "exists but is not a directory"),
    ({"fstype": "nfs4"}, "warnings", "Prometheus loses series on network file systems"),
    (
        {"size_bytes": 8 * GIB},
        "warnings",
        "prometheus_retention_size = 10GB: Prometheus may fill /var/lib/prometheus, which has only 8 GiB",
    ),
]


@pytest.mark.parametrize(("change", "key", "text"), DISKS)
def test_disks(running: Any, change: dict[str, Any], key: str, text: str) -> None:
    running.add_monitor()["directories"][0].update(change)
    lines = running.preflight()["lines"]
    assert [len(lines["problems"]), len(lines["warnings"])] == [key == "problems", key == "warnings"]
    assert not key or text in lines[key][0]


def test_a_host_that_is_away_is_told_and_left_out(running: Any) -> None:
    running.add_monitor()
    running.add_monitor("monitor-2")
    running.monitors[NAME] = {"unreachable": True, "msg": "ssh: connect to host 10.1.0.0 port 22: Connection refused"}
    result = running.preflight()
    why = "did not answer: connection refused"
    assert result["problems"] == []
    assert result["lines"]["warnings"] == [
        f"{NAME}: {why}. Make it reachable and run again; this run skips it. [host_unreachable]"
    ]


def test_a_host_without_sudo_is_refused(running: Any) -> None:
    running.add_monitor()
    running.monitors[NAME] = {"changed": False, "unread": {"module_stderr": "/bin/sh: 1: sudo: not found"}}
    assert running.problems() == [
        f"{NAME}: sudo is not installed. Install it on the host, or set ansible_become_method to what the host has."
    ]


def test_a_host_that_the_run_does_not_touch_is_not_judged(running: Any) -> None:
    running.add_monitor()
    running.monitors = {}
    result = running.preflight()
    assert (result["problems"], result["warnings"]) == ([], [])


def test_a_port_that_changes_is_said(running: Any) -> None:
    running.add_monitor()
    listener = {"user": "kafka_exporter", "pid": 7, "command": "x", "unit": "kafka_exporter-orders.service"}
    report = running.monitors["monitor-1"]["report"]
    report["listeners"] = [{**listener, "port": 9308}]
    assert running.preflight()["lines"]["warnings"] == []
    report["listeners"] = [{**listener, "port": 9400}, {**listener, "port": 9401, "unit": "other.service"}]
    assert running.preflight()["lines"]["warnings"] == [
        "monitor-1: port = 9308: kafka_exporter-orders now listens on 9400 and will move to this port. "
        "Update everything that connects to it, or keep its current port in the inventory. [port_changes]"
    ]
