"""The model, and what is wrong with groups, templates and variables that do not agree."""

from __future__ import annotations

from typing import Any
from unittest.mock import ANY

import pytest
from jinja2 import StrictUndefined

from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.cluster_topology import build_model
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import to_plain
from tests.unit.plugins.inventories import read_plain

SIX = "controller-1, controller-2, controller-3 and 3 more"
PORT = "Use a number from 1 to 65535."
SERVICE_PORT = "Give each service on a host its own port."


def topology(groups: Any, hostvars: Any, defaults: Any) -> dict[str, Any]:
    model, findings, _readers = build_model(groups, hostvars, defaults)
    return {"model": to_plain(model), **findings.plain()}


def test_nothing_to_say(inventory: Any) -> None:
    assert (inventory.problems(), inventory.warnings()) == ([], [])


def test_groups(inventory: Any) -> None:
    inventory.groups["kafka"].append("stray")
    inventory.groups["kafka"].remove("broker-3")
    assert inventory.problems() == [
        "stray: groups: in group kafka, but neither in kafka_controllers nor in kafka_brokers. "
        "Add it to one of them, or to both for a combined node.",
        "broker-3: groups: in kafka_controllers or kafka_brokers, but not in group kafka. "
        "Make both groups children of kafka.",
    ]


def test_empty_inventory(defaults: Any) -> None:
    found = topology({"all": []}, {}, defaults)
    assert read_plain(found["model"]) == {
        "acknowledged": {},
        "clock_tolerance": 1,
        "declared_partitions": 0,
        "replications": {},
        "connect": {},
        "workers": {},
        "external_clusters": {},
        "found_exporters": {},
        "numbered_exporters": [],
        "external_nodes": {},
        "clusters": {},
        "nodes": {},
        "monitoring": [],
        "monitoring_nodes": {},
        "alertmanagers": [],
        "services": {},
        "missing_programs": {},
        "monitoring_tls": None,
        "alertmanager_tls": False,
        "lag_exporter_local": False,
        "firewalls": {},
        "consumer_policies": {},
        "systems": {},
    }
    assert [one["why"] for one in found["problems"]] == ["no hosts in group kafka"]


def test_unreadable(inventory: Any) -> None:
    class Failing(dict[str, Any]):
        def __getitem__(self, key: str) -> Any:
            if key == "kafka_port":
                raise ValueError("Attempting to decrypt but no vault secrets found: s3cret")
            return super().__getitem__(key)

    inventory.hostvars["broker-1"] = Failing(
        inventory.hostvars["broker-1"],
        kafka_port=1,
        kafka_heap=StrictUndefined(name="wanted"),
        kafka_controller_port="not a port",
        kafka_log_file_size="{{ left_as_it_is }}",
    )
    fix = "Define the variables that it uses, or set the value directly."
    assert inventory.problems() == [
        f"broker-1: kafka_heap: refers to wanted, which is undefined. {fix}",
        "broker-1: kafka_port: encrypted, but no matching vault password was given. "
        "Provide it with --ask-vault-pass or --vault-password-file.",
        f"broker-1: kafka_log_file_size: refers to something undefined. {fix}",
        f"broker-1: kafka_controller_port = not a port: not a whole number. {PORT}",
    ]


def test_secret_is_not_shown(inventory: Any) -> None:
    tagged = type("VaultedValue", (), {})
    secret = type("Tagged", (str,), {"_ansible_tags_mapping": {tagged: 1}})("hunter2")
    inventory.hostvars["broker-2"]["kafka_port"] = secret
    inventory.hostvars["broker-3"]["kafka_properties"] = {"node.id": secret}
    inventory.hostvars["controller-2"]["ansible_host"] = secret
    inventory.hostvars["controller-3"]["kafka_address"] = secret
    inventory.set("controller-1", kafka_properties={"ssl.key.password": ["a", {}]})
    found = inventory.check()
    assert "hunter2" not in str(found["problems"]) + str(found["warnings"]) + str(found["lines"])
    assert [one["value"] for one in found["problems"]] == ["(hidden)"] * 4


def test_misspelt_variable(inventory: Any) -> None:
    inventory.set("all", kafka_replication_facto=2).set("broker-1", kafka_rac="a", kafka_team="x", other_port=1)
    tail = "Rename it, or use another prefix."
    assert inventory.warnings() == [
        f"{SIX}: kafka_replication_facto: this variable is not used. Did you mean kafka_replication_factor? {tail}",
        f"broker-1: kafka_rac: this variable is not used. Did you mean kafka_rack? {tail}",
        "broker-1: kafka_team: this variable is not used by this collection. Check its name in the roles' documentation, or use "
        "another prefix.",
    ]


def test_version_to_avoid(inventory: Any) -> None:
    assert inventory.set("all", kafka_version="4.2.0").warnings() == [
        "orders: kafka_version = 4.2.0: rolling upgrades with transactional producers can fail (KAFKA-20322). "
        "Use 4.2.2 or a later version."
    ]


CLUSTERS = {
    "orders": {
        "name": "orders",
        "version": "4.3.1",
        "security": "plaintext",
        "replication_factor": 3,
        "min_insync_replicas": 2,
        "quorum_sizes": [3, 5],
        "placement_policy": "enforce",
        "controllers": ["controller-1", "controller-2", "controller-3"],
        "brokers": ["broker-3", "broker-2", "broker-1"],
        "nodes": ["controller-1", "controller-2", "controller-3", "broker-3", "broker-2", "broker-1"],
        "controller_bootstrap": ["controller-1:9093", "controller-2:9093", "controller-3:9093"],
        "bootstrap": ["10.0.0.3:9092", "[fd00::2]:9092", "10.0.0.1:9092"],
        "bootstrap_servers": ["10.0.0.3:9092", "[fd00::2]:9092", "10.0.0.1:9092"],
        "client_servers": ["10.0.0.3:9092", "[fd00::2]:9092", "10.0.0.1:9092"],
        "kafka_exporter_port": 9308,
        "tls_dir": "/srv/inventory/.kafka_tls/orders",
        "tls_mode": "own",
        "tls_days": 397,
        "super_users": [],
        "monitor_principal": "CN=kraftops-monitor,O=orders",
        "secured": False,
        "listener_names": {},
        "quorum_voters": "",
        "canary": False,
        "mechanisms": ["SCRAM-SHA-512"],
        "oauth": {},
        "has_users": False,
        "acl_default": "deny",
        "batch_size": 1,
        "disk_brake": 0,
        "client_protocol": "SASL_SSL",
        "login_servers": [],
    }
}
BROKER = {
    "name": "broker-1",
    "cluster": "orders",
    "node_id": 19,
    "rack": "a",
    "roles": ["broker"],
    "role": "broker",
    "address": "10.0.0.1",
    "ports": {"CLIENT": 9092, "CLIENT_TLS": 9094, "INTERNAL": 9096},
    "step": 0,
    "listeners": {},
    "broker": "10.0.0.1:9092",
    "controller": "",
    "jmx_exporter_port": 9404,
    "log_dirs": ["/data1", "/data2"],
    "metadata_log_dir": "/var/lib/kafka/metadata",
    "app_log_dir": "/var/log/kafka",
    "heap": "4G",
    "heap_bytes": 4 << 30,
    "properties": {},
    "log_levels": {},
    "log_file_size": 100 << 20,
    "log_file_count": 10,
    "log_filesystem_share": 0.5,
    "log_sizes_declared": False,
    "log_json": False,
    "maintenance": False,
    "jmx_exporter_profile": "small",
    "kafka_uid": 0,
    "kafka_gid": 0,
    "install_java": True,
    "keep_kafka_user": False,
    "tls_names": ["10.0.0.1"],
    "has_own_address": False,
    "logins": [],
    "plain_logins": {},
    "found_properties": {},
    "jaas_file": "",
    "plugins": [],
    "plugin_dirs": [],
    "program_dir": "/opt/kafka",
    "java_options": {"kafka_gc_options": ANY, "kafka_java_options": []},
    "tuning": "auto",
    "heap_declared": True,
    "chosen": [],
    "network_sysctl": {},
}


def test_model(inventory: Any) -> None:
    inventory.set("brokers", kafka_heap="4G", kafka_log_dirs=["/data1", "/data2/"], ansible_host="10.0.0.1")
    for number in (1, 2, 3):
        inventory.set(f"broker-{number}", ansible_host=f"10.0.0.{number}", kafka_node_id=str(20 - number))
    inventory.set("all", inventory_dir="/srv/inventory").set("broker-2", kafka_address="fd00::2")
    model = inventory.tree()
    assert model["clusters"] == CLUSTERS
    assert model["nodes"]["broker-1"] == BROKER
    assert model["nodes"]["controller-1"]["log_dirs"] == []
    assert model["monitoring_nodes"]["monitor-1"]["prometheus_port"] == 9090


def test_the_model_has_the_declared_limits_of_socket_buffers(inventory: Any) -> None:
    inventory.set("brokers", host_sysctl={"net/core/rmem_max": 4194304, "vm.swappiness": 1})
    assert inventory.tree()["nodes"]["broker-1"]["network_sysctl"] == {"net.core.rmem_max": "4194304"}


def test_a_secured_cluster_has_other_ports(inventory: Any) -> None:
    """Nodes and our tools connect with certificates; clients have a listener of their own."""
    model = inventory.set("all", kafka_security="TLS+SCRAM").set("broker-1", kafka_address="fd00::1").model()
    cluster, broker = model["clusters"]["orders"], model["nodes"]["broker-1"]
    assert (cluster["secured"], broker["step"], broker["broker"]) == (True, 3, "SSL://[fd00::1]:9096")
    assert model["nodes"]["controller-1"]["controller"] == "SSL://controller-1:9095"
    assert cluster["bootstrap"][0] == "SSL://[fd00::1]:9096"
    assert (cluster["bootstrap_servers"][0], cluster["client_servers"][0]) == ("[fd00::1]:9096", "[fd00::1]:9094")


MAINTENANCE = [(True, True), ("yes", True), ("True", True), ("1", True), (False, False), ("off", False), (0, False)]


@pytest.mark.parametrize(("value", "expected"), MAINTENANCE)
def test_maintenance(inventory: Any, value: Any, expected: bool) -> None:
    model = inventory.set("broker-2", kafka_maintenance=value).model()
    assert (model["nodes"]["broker-1"]["maintenance"], model["nodes"]["broker-2"]["maintenance"]) == (False, expected)


@pytest.mark.parametrize("value", ["maybe", "", 2, []])
def test_maintenance_that_is_neither_true_nor_false(inventory: Any, value: Any) -> None:
    line = inventory.set("broker-2", kafka_maintenance=value).problems()[0]
    assert line.startswith("broker-2: kafka_maintenance")
    assert line.endswith(": neither true nor false. Use true or false.")


def test_combined_node(make: Any) -> None:
    inventory = make(brokers=0, monitoring=False)
    inventory.groups["kafka_brokers"] = list(inventory.groups["kafka_controllers"])
    node = inventory.model()["nodes"]["controller-1"]
    assert (node["role"], node["roles"]) == ("combined", ["broker", "controller"])
    assert (node["broker"], node["controller"]) == ("controller-1:9092", "controller-1:9093")


def test_combined_node_told_two_things(make: Any) -> None:
    inventory = make(brokers=0, monitoring=False)
    inventory.groups["kafka_brokers"] = list(inventory.groups["kafka_controllers"])
    inventory.set(
        "controller-1", kafka_controller_properties={"a": 1, "b": 1}, kafka_broker_properties={"a": 2, "b": 1}
    )
    inventory.set("all", kafka_extra_properties_allowed=["a", "b"])
    inventory.set("controller-1", kafka_log_levels_controllers={"x": "INFO"}, kafka_log_levels_brokers={"x": "debug"})
    fix = "Use the same value for both roles, or set it for the host."
    assert inventory.problems() == [
        f"controller-1: kafka_controller_properties[a] = 1: this is a combined node, but the value for brokers is 2. {fix}",
        f"controller-1: kafka_log_levels_controllers[x] = INFO: this is a combined node, but the value for brokers is DEBUG. {fix}",
    ]


def test_two_clusters(make: Any) -> None:
    inventory = make()
    for number in (1, 2, 3):
        shared = {"kafka_cluster_name": "audit", "kafka_rack": "abc"[number - 1]}
        inventory.add(f"audit-c{number}", "kafka_controllers", **{**shared, "kafka_node_id": number})
        inventory.add(f"audit-b{number}", "kafka_brokers", **{**shared, "kafka_node_id": 10 + number})
    assert inventory.problems() == []
    assert (
        "kafka_exporter_port: not set for clusters audit, orders: each cluster keeps its current port on monitor-1. "
        "A new cluster gets the first free port from 9308. To choose a port, set this variable for the hosts of the cluster."
    ) in inventory.warnings()
    for host in [name for name in inventory.hostvars if name.startswith("audit")]:
        inventory.set(host, kafka_exporter_port=9400)
    assert inventory.problems() == []
    ports = {name: one["kafka_exporter_port"] for name, one in inventory.model()["clusters"].items()}
    assert ports == {"audit": 9400, "orders": 9308}


def test_one_exporter_port_for_two_clusters(make: Any) -> None:
    inventory = make()
    inventory.set("controllers", kafka_cluster_name="audit").set("all", kafka_exporter_port=9308)
    assert (
        "monitor-1: kafka_exporter_port = 9308: already used by kafka_exporter_port on this host. "
        "Give each service on a host its own port."
    ) in inventory.problems()


def test_merged_levels_and_properties(inventory: Any) -> None:
    inventory.set("all", kafka_log_levels={"kafka.network.RequestChannel$": "trace", "ROOT": "Warn", "x": "INFO"})
    inventory.set(
        "brokers", kafka_log_levels_brokers={"x": "DEBUG", "y": "DEBUG"}, kafka_broker_properties={"log.b": True}
    )
    inventory.set(
        "broker-1",
        kafka_log_levels_host={"y": "ERROR"},
        kafka_properties={"log.a": 1.5, "log.b": "x", "log.c": ["d", 2]},
    )
    inventory.set("broker-1", kafka_extra_properties_allowed=["log.*"])
    node = inventory.tree()["nodes"]["broker-1"]
    levels = {"kafka.network.RequestChannel$": "TRACE", "root": "WARN", "x": "DEBUG", "y": "ERROR"}
    assert node["log_levels"] == levels
    assert node["properties"] == {"log.a": "1.5", "log.b": "true", "log.c": "d,2"}


def test_monitoring_on_a_broker(make: Any) -> None:
    inventory = make(monitoring=False)
    inventory.groups["monitoring"] = ["broker-1"]
    assert inventory.problems() == []
    inventory.set("broker-1", grafana_port=9092)
    assert inventory.problems() == [
        f"broker-1: grafana_port = 9092: already used by kafka_port on this host. {SERVICE_PORT}"
    ]
