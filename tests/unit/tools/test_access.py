"""Where this machine reaches the nodes of an inventory."""

from __future__ import annotations

import pytest

from tools.hosts.access import find_endpoint, read_model

HOSTS = {"controller-1": 1, "broker-1": 11}


@pytest.mark.parametrize(
    ("security", "urls"),
    [
        ("plaintext", {"controller-1": "10.0.0.1:9093", "broker-1": "10.0.0.1:9092"}),
        ("tls+scram", {"controller-1": "SSL://10.0.0.1:9095", "broker-1": "SSL://10.0.0.1:9096"}),
    ],
)
def test_nodes_are_asked_on_the_listeners_of_the_collections_modules(security: str, urls: dict[str, str]) -> None:
    common = {"kafka_cluster_name": "orders", "kafka_security": security}
    listing = {
        "kafka_controllers": {"hosts": ["controller-1"]},
        "kafka_brokers": {"hosts": ["broker-1"]},
        "_meta": {"hostvars": {name: {**common, "kafka_node_id": node_id} for name, node_id in HOSTS.items()}},
    }
    nodes = read_model(listing).nodes.values()
    assert {node.name: find_endpoint(node.broker or node.controller, "10.0.0.1").url for node in nodes} == urls
