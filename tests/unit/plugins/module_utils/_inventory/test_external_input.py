"""The group kafka_external: a Kafka that is only monitored."""

from __future__ import annotations

import json

import pytest
import yaml

from ansible_collections.kraftops.kafka.plugins.filter.internal.monitoring import scrape_targets
from ansible_collections.kraftops.kafka.plugins.filter.internal.start_of_run import component_verdict
from ansible_collections.kraftops.kafka.plugins.filter.inventory_check import inventory_check

BUS = {
    "kafka_cluster_name": "bus",
    "kafka_external_roles": "controller, broker",
    "kafka_external_data_dirs": ["/tmp/kafka-logs"],
}
LOGIN = {"kafka_external_protocol": "SASL_SSL", "kafka_external_user": "monitor", "kafka_external_password": "hunter2"}
OURS = {"kafka_cluster_name": "orders", "kafka_node_id": 1, "kafka_quorum_sizes": [1]}
OURS |= {"kafka_replication_factor": 1, "kafka_min_insync_replicas": 1, "kafka_security": "plaintext"}
AGENT = "-javaagent:/opt/jmx_prometheus_javaagent.jar=0.0.0.0:9404:"


def check(every=None, second=None, ours=(), ours_named="orders"):
    """Check two external nodes and a monitoring host; `ours` is a host in the groups of a cluster that the collection runs."""
    hostvars = {f"bus-{number}": {**BUS, "kafka_node_id": number, **(every or {})} for number in (1, 2)}
    hostvars["bus-2"] |= second or {}
    hostvars |= {host: {**OURS, "kafka_cluster_name": ours_named} for host in ours if host not in hostvars}
    hostvars = {host: {key: value for key, value in own.items() if value is not None} for host, own in hostvars.items()}
    groups = {"kafka_external": ["bus-1", "bus-2"], "monitoring": ["monitor-1"]}
    groups |= {name: list(ours) for name in ("kafka", "kafka_brokers", "kafka_controllers")}
    return inventory_check(groups, {**hostvars, "monitor-1": {"grafana_install": False}})


def test_it_is_scraped_but_is_no_cluster_that_a_playbook_could_change():
    found = check(LOGIN, {"kafka_external_log_files": ["/srv/server.log"], "kafka_external_port": 19092})
    model = found["model"]
    assert (found["lines"], model["clusters"], model["nodes"]) == ([], {}, {})
    assert model["external_clusters"]["bus"]["bootstrap_servers"] == ["bus-1:9092", "bus-2:19092"]
    assert "hunter2" not in json.dumps(found)
    jobs = scrape_targets(model)["jobs"]
    labels = {"instance": "bus-1", "cluster": "bus", "role": "combined", "node_id": "1"}
    assert jobs["kafka"][0] == {"targets": ["bus-1:9404"], "labels": labels}
    assert [target["targets"] for target in jobs["mtail"]] == [["bus-2:3903"]]
    assert [target["labels"].get("cluster") for target in jobs["node"]] == ["bus", "bus", None]
    assert [target["labels"]["cluster"] for target in jobs["kafka_exporter"]] == ["bus"]


def test_beside_a_cluster_of_ours():
    found = check({"kafka_exporter_port": 9309}, ours=["kafka-1"])
    assert found["problems"] == []
    targets = scrape_targets(found["model"])["jobs"]["kafka_exporter"]
    ports = {target["labels"]["cluster"]: target["targets"] for target in targets}
    assert ports == {"orders": ["monitor-1:9308"], "bus": ["monitor-1:9309"]}


@pytest.mark.parametrize(
    ("given", "line"),
    [
        ({"ours": ["bus-1"]}, "bus-1: groups: in both kafka_external, where Kafka is only monitored, and kafka"),
        ({"ours": ["kafka-1"], "ours_named": "bus"}, "kafka_cluster_name = bus: also the name of a cluster in the"),
        ({"ours": ["kafka-1"]}, "kafka_exporter_port = 9308: already used"),
        ({"second": {"kafka_node_id": 1}}, "bus-2: kafka_node_id = 1: already the id of bus-1"),
        ({"second": {"kafka_external_roles": None}}, "bus-2: kafka_external_roles: missing"),
        ({"second": {"kafka_external_roles": "leader"}}, "kafka_external_roles = leader: must be broker, controller"),
        ({"second": {"kafka_external_data_dirs": None}}, "bus-2: kafka_external_data_dirs: missing"),
        ({"second": {"kafka_external_log_files": ["/srv/*.log"]}}, "/srv/*.log: not an absolute path of letters"),
        ({"second": {"kafka_external_log_group": "a b"}}, "a b: not the name of a group"),
        ({"second": {"kafka_external_protocol": "SSL"}}, "kafka_external_protocol: differs between nodes"),
        ({"every": {"kafka_external_roles": ["broker"]}}, "cluster bus has no controller"),
        ({"every": {**LOGIN, "kafka_external_password": None}}, "bus-1: kafka_external_password: missing"),
        ({"every": {**LOGIN, "kafka_external_password": "hunter2\n3"}}, "(hidden): has a line break"),
        ({"every": {**LOGIN, "kafka_external_protocol": None}}, "kafka_external_password: not used with PLAINTEXT"),
        ({"every": {**LOGIN, "kafka_external_ca_file": "/no/ca.crt"}}, "/no/ca.crt: no such file on the control node"),
    ],
)
def test_mistakes(given, line):
    found = check(**given)
    assert found["problems"]
    assert line in "\n".join(found["lines"])
    assert "hunter2" not in "\n".join(found["lines"])


def listener(port, pid, unit, program):
    return {
        "port": port,
        "pid": pid,
        "unit": unit,
        "program": program,
        "user": "bus",
        "command": program.split("/")[-1],
    }


def judge(listeners=(), running=True, **differing):
    process = {
        "pid": 7,
        "own": False,
        "path": "/srv/server.properties",
        "properties": {"process.roles": "broker,controller"},
        "metadata_log_dir": "/tmp/kafka-logs",
        "directories": {"/tmp/kafka-logs": {"node_id": 1}},
        "jvm_options": [],
    }
    report = yaml.safe_load(
        "{os: {id: debian, version: '13', name: Debian}, machine: x86_64, users: {}, clock: {synchronized: true}}"
    )
    results = {
        "__kafka_components_report": {"report": {**report, "unprivileged_port": 1024, "listeners": list(listeners)}},
        "__kafka_installations": {"processes": [{**process, **differing}] if running else []},
    }
    return component_verdict(check()["model"], {"bus-1": results}, "bus-1", ["jmx_exporter", "node_exporter"])


def test_a_host_that_is_as_declared():
    exporter = listener(9100, 8, "node_exporter.service", "/opt/node_exporter/node_exporter-1.12.1/node_exporter")
    held = [listener(9404, 7, "bus.service", "/usr/bin/java"), exporter]
    assert judge(held, jvm_options=[f"{AGENT}/etc/jmx_exporter/kafka.yml"]) == {"problems": [], "warnings": []}


def test_a_stopped_kafka_is_only_a_warning():
    found = judge(running=False)
    assert (found["problems"], len(found["warnings"])) == ([], 1)


@pytest.mark.parametrize(
    ("found", "line"),
    [
        ({"directories": {"/tmp/kafka-logs": {"node_id": 5}}}, "kafka_node_id = 1: the running Kafka has 5"),
        ({"properties": {"process.roles": "broker"}}, "= broker,controller: the running Kafka has broker ("),
        ({"directories": {"/data": {"node_id": 1}}}, "= [/tmp/kafka-logs]: the running Kafka has [/data]"),
        ({"own": True}, "this collection set up Kafka on this host"),
        (
            {"listeners": [listener(9404, 7, "bus.service", "/usr/bin/java")], "jvm_options": [f"{AGENT}/theirs.yml"]},
            "jmx_exporter_port = 9404: is in use by Kafka, with rules that are not this collection's",
        ),
        ({"listeners": [listener(9404, 9, "web.service", "/usr/sbin/nginx")]}, "9404: is in use by nginx"),
        (
            {"listeners": [listener(9101, 9, "node_exporter.service", "/usr/local/bin/node_exporter")]},
            "node_exporter_install = true: node_exporter.service already runs /usr/local/bin/node_exporter",
        ),
    ],
)
def test_a_host_that_differs(found, line):
    [problem] = judge(**found)["problems"]
    assert line in problem
