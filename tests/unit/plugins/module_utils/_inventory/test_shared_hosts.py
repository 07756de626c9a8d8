"""Kafka and the monitoring on the same hosts."""

from __future__ import annotations


def test_alertmanager_claims_its_cluster_port_only_with_peers(make):
    inventory = make(monitoring=False).set("all", kafka_security="tls+scram")
    inventory.groups["monitoring"] = ["broker-1"]
    assert inventory.problems() == []
    inventory.groups["monitoring"].append("broker-3")
    [problem] = inventory.problems()
    assert "alertmanager_cluster_port = 9094: already used by kafka_tls_port" in problem
    assert inventory.set("all", alertmanager_cluster_port=9194).problems() == []
