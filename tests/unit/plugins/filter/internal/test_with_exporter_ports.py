"""Clusters without a port for their lag exporter get those of the first release, and keep them."""

from __future__ import annotations

import base64

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.monitoring import with_exporter_ports
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain


@pytest.fixture
def three(inventory):
    for cluster in ("audit", "payments"):
        for number in (1, 2, 3):
            shared = {"kafka_cluster_name": cluster, "kafka_rack": "abc"[number - 1]}
            inventory.add(f"{cluster}-c{number}", "kafka_controllers", **shared, kafka_node_id=number)
            inventory.add(f"{cluster}-b{number}", "kafka_brokers", **shared, kafka_node_id=10 + number)
    return inventory


def find_ports(inventory, **existing):
    assert inventory.problems() == []
    files = [{"item": "audit", "msg": "file not found"}]
    files += [
        {"item": name, "content": base64.b64encode(b"http_port = %d\n" % port).decode()}
        for name, port in existing.items()
    ]
    model = from_plain(with_exporter_ports(inventory.model(), files))
    ports = {name: cluster.kafka_exporter_port for name, cluster in model.clusters.items()}
    assert {
        service.cluster: service.open_ports[0] for service in model.services["monitor-1"] if service.cluster
    } == ports
    return list(ports.values())


def test_new_clusters_are_numbered_by_name(three):
    assert find_ports(three) == [9308, 9309, 9310]


def test_a_cluster_that_is_added_moves_no_port(three):
    assert find_ports(three, orders=9308, payments=9309) == [9310, 9308, 9309]


def test_a_port_for_all_hosts_is_the_first_one(three):
    three.set("all", kafka_exporter_port=9400).set("monitor-1", kafka_exporter_port=9400)
    assert find_ports(three) == [9400, 9401, 9402]


def test_a_port_that_the_inventory_sets_counts_first(three):
    for host in [name for name in three.hostvars if name.startswith("audit")]:
        three.set(host, kafka_exporter_port=9308)
    assert find_ports(three, audit=9500, orders=9308, payments=9309) == [9308, 9310, 9309]
