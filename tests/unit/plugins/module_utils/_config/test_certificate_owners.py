"""Who needs a certificate from another authority, and who may do everything with one."""

from __future__ import annotations

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._config.certificate_owners import find_owners
from ansible_collections.kraftops.kafka.plugins.module_utils._config.security import find_super_users
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain


def test_each_node_and_the_exporter(inventory: Any) -> None:
    inventory.set("all", kafka_security="tls+scram", kafka_tls_mode="files", kafka_tls_dir="/pki")
    inventory.set("all", kafka_super_users=["User:CN=b,O=x", "ops"], kafka_monitor_principal="CN=monitor")
    inventory.set("broker-1", ansible_host="10.0.0.1", kafka_tls_names=["kafka.example.com"])
    model = from_plain(inventory.model())
    found = {owner.file: owner for owner in find_owners(model)}
    assert list(found) == [*model.clusters["orders"].nodes, "kafka_exporter"]
    nodes = ("CN=kafka-node,O=orders", "CN=kraftops-admin,O=orders", "CN=b,O=x", "ops")
    assert tuple(find_super_users(model.clusters["orders"])) == nodes
    broker, exporter = found["broker-1"], found["kafka_exporter"]
    assert (broker.names, broker.principals) == (("10.0.0.1", "kafka.example.com"), nodes)
    assert (exporter.host, exporter.path) == ("monitor-1", "/etc/kafka_exporter/orders.pem")
    assert (exporter.principals, exporter.folder) == (("CN=monitor",), "/pki")


def test_nobody_without_tls(inventory: Any) -> None:
    assert find_owners(from_plain(inventory.model())) == []
