"""What a node is asked."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.start_of_run import (
    FilterModule,
    preflight_questions,
)

PORTS = [
    ("broker-1", [9100, 9404, 3903, 9092]),
    ("controller-1", [9100, 9404, 3903, 9093]),
    ("node-1", [9100, 9404, 3903, 9093, 9092]),
]


@pytest.mark.parametrize(("name", "ports"), PORTS)
def test_questions(fleet: Any, name: str, ports: list[int]) -> None:
    fleet.add("node-1", 1, "combined", "billing")
    questions = FilterModule().filters()["_preflight_questions"](fleet.whole_model(), name)
    directories = ["/var/lib/kafka/metadata"] + ["/var/lib/kafka/data"] * (name != "controller-1")
    orders = ["broker-1", "broker-2", "broker-3", "controller-1", "controller-2", "controller-3"]
    names = ["node-1"] if name == "node-1" else orders
    questions["sources"].sort()
    assert questions == {
        "directories": directories,
        "log_dir": "/var/log/kafka",
        "java_options": ["-Xmx1g"],
        "listener_certificates": [],
        "plaintext_port": 0 if name == "controller-1" else 9092,
        "ports": ports,
        "names": names,
        "users": ["node_exporter", "kafka", "mtail"],
        "tls_dir": "/srv/tls",
        "certificates": [],
        "system": {},
        "sources": [other for other in names if other != name],
    }


def test_the_answers_fit_the_questions(fleet: Any) -> None:
    for name, report in fleet.reports.items():
        questions = preflight_questions(fleet.whole_model(), name)
        assert [item["path"] for item in report["directories"]] == questions["directories"]
        assert sorted(report["names"]) == questions["names"]


def test_a_node_that_ships_logs_gets_another_user(fleet: Any) -> None:
    fleet.settings["broker-1"] = {"log_shipper_enabled": True}
    assert preflight_questions(fleet.whole_model(), "broker-1")["users"][-1] == "log_shipper"


def test_a_monitoring_host_is_asked_for_what_is_installed_there(fleet: Any) -> None:
    fleet.add("node-1", 1, "combined", "billing")
    fleet.model["clusters"]["billing"]["kafka_exporter_port"] = 9309
    report = fleet.add_monitor()
    questions = preflight_questions(fleet.whole_model(), "monitor-1", "monitoring")
    assert [item["path"] for item in report["directories"]] == questions["directories"]
    assert sorted(report["names"]) == questions["names"]
    assert questions["ports"] == [9100, 9090, 9093, 3000, 9308, 9309]
    assert questions["users"] == ["node_exporter", "prometheus", "alertmanager", "grafana", "kafka_exporter"]
    fleet.add_monitor("monitor-2")
    fleet.model["monitoring_nodes"]["monitor-2"].update(prometheus_install=False, grafana_install=False)
    questions = preflight_questions(fleet.whole_model(), "monitor-2", "monitoring")
    assert (questions["ports"], questions["users"]) == ([9100, 9093, 9094], ["node_exporter", "alertmanager"])
    assert questions["directories"] == ["/var/lib/alertmanager"]
