"""Ports of running nodes."""

from __future__ import annotations

from typing import Any


def test_a_running_node_keeps_its_ports(running: Any) -> None:
    running.reports["broker-1"]["network"] = {"listeners": "CLIENT://:9092"}
    running.reports["controller-1"]["network"] = {"listeners": "CONTROLLER://[::1]:9093"}
    assert running.problems() == []
    running.model["nodes"]["broker-1"]["ports"]["CLIENT"] = 9192
    running.model["nodes"]["controller-1"]["ports"]["CONTROLLER"] = 9193
    found = running.problems()
    assert found[0].startswith(
        "controller-1: kafka_controller_port = 9193: Kafka listens on 9093, where the other nodes"
    )
    assert found[1].startswith("broker-1: kafka_port = 9192: Kafka listens on 9092")
    assert found[1].endswith(
        "To change this port, stop Kafka on the node, and run kraftops.kafka.site --limit broker-1."
    )
    running.stop("broker-1", "controller-1")
    assert running.problems() == []


def test_the_names_and_ports_of_an_adopted_cluster_stay_declared(running: Any) -> None:
    of_controllers = {"controller.listener.names": "RAFT"}
    running.reports["broker-1"]["network"] = {"listeners": "PLAINTEXT://:9092", **of_controllers}
    running.reports["controller-1"]["network"] = {"listeners": "RAFT://:9093", **of_controllers}
    controller, broker = running.problems()
    assert "Restore kafka_listener_names: {controller: RAFT}" in controller
    assert "Restore kafka_listener_names: {client: PLAINTEXT, controller: RAFT}" in broker
    running.model["clusters"]["orders"]["listener_names"] = {"CLIENT": "PLAINTEXT", "CONTROLLER": "RAFT"}
    assert running.problems() == []
    running.reports["broker-1"]["network"]["listeners"] = "PLAINTEXT://:19092"
    [port] = running.problems()
    assert port.startswith("broker-1: kafka_port = 9092: Kafka listens on 19092")
