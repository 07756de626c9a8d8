"""A cluster that somebody else has set up becomes an inventory that this collection accepts, and that says the same."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.plans import check_inventory
from ansible_collections.kraftops.kafka.plugins.module_utils._adoption.plan import Adoption, plan_adoption
from ansible_collections.kraftops.kafka.plugins.module_utils._config.properties import complete_properties
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from tests.unit.plugins.module_utils._adoption.found import (
    HIDDEN,
    Process,
    change,
    make_combined,
    make_dedicated,
    make_process,
    read_security,
)

GROUPS = ("kafka", "kafka_controllers", "kafka_brokers")


def adopt(found: dict[str, Process], name: str = "payments", **connection: Any) -> Adoption:
    """Return the plan for these hosts."""
    answers = {host: {"processes": [read_security(process)]} for host, process in found.items()}
    return plan_adoption(name, answers, dict.fromkeys(found, connection), check_inventory)


def read_files(files: dict[str, Any]) -> tuple[dict[str, list[str]], dict[str, dict[str, Any]]]:
    """Return the groups and the variables of each host, as Ansible reads them from the files."""
    children = files["hosts.yml"]["kafka"]["children"]
    groups = {name: list(child["hosts"]) for name, child in children.items()}
    groups["kafka"] = list(dict.fromkeys(host for hosts in groups.values() for host in hosts))
    variables: dict[str, dict[str, Any]] = {host: {} for host in groups["kafka"]}
    for group in GROUPS:
        for host in groups[group]:
            variables[host].update(files.get(f"group_vars/{group}.yml", {}))
    for child in children.values():
        for host, own in child["hosts"].items():
            variables[host].update(own)
    return groups, variables


def render(files: dict[str, Any]) -> dict[str, dict[str, str]]:
    """Return the properties that the collection would write on each host; the inventory must be valid."""
    checked = check_inventory(*read_files(files))
    assert checked["problems"] == []
    model = from_plain(checked["model"])
    return {host: complete_properties(model, host)[0] for host in model.nodes}


def list_changed(lines: list[str], host: str) -> set[str]:
    """Return what changes on a host, as the lines say it."""
    parts = [line.strip().split(": ", 2) for line in lines if " → " in line]
    return {what for hosts, what, _change in parts if host in hosts.split(", ")}


BESIDES = {"file", "log configuration", "logs", "metrics", "unit", "user"}


@pytest.mark.parametrize(
    ("found", "host", "changed"),
    [
        (make_combined(), "bus-2", {*BESIDES, "advertised.listeners"}),
        (make_dedicated(), "b-1", BESIDES),
        (make_dedicated(), "c-1", {*BESIDES, "advertised.listeners"}),
    ],
)
def test_the_inventory_says_what_the_nodes_have_but_for_what_is_listed(
    found: dict[str, Process], host: str, changed: set[str]
) -> None:
    plan = adopt(found)
    assert plan.problems == []
    rendered, had = render(plan.files)[host], found[host]["properties"]
    assert list_changed(plan.lines, host) == changed
    kept = {key: value for key, value in had.items() if key not in changed}
    assert {key: rendered.get(key) for key in kept} == kept


def test_the_order_of_protocols_is_no_difference() -> None:
    found = make_combined()
    for process in found.values():
        process["properties"]["listener.security.protocol.map"] = "CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT"
    assert list_changed(adopt(found).lines, "bus-1") == {*BESIDES, "advertised.listeners"}


def test_each_variable_is_said_once_in_the_widest_group() -> None:
    files = adopt(make_dedicated(), ansible_user="ops").files
    assert sorted(files) == [*(f"group_vars/{group}.yml" for group in sorted(GROUPS)), "hosts.yml"]
    common, brokers = files["group_vars/kafka.yml"], files["group_vars/kafka_brokers.yml"]
    assert common["kafka_version"] == "4.3.2"
    assert common["ansible_user"] == "ops"
    assert common["kafka_properties"] == {"num.partitions": 6}
    assert (brokers["kafka_port"], brokers["kafka_log_dirs"]) == (19092, ["/srv/data"])
    hosts = files["hosts.yml"]["kafka"]["children"]
    own = {"log.retention.ms": 86400000, "num.io.threads": 16}
    assert hosts["kafka_brokers"]["hosts"]["b-2"] == {
        "kafka_node_id": 12,
        "kafka_rack": "b",
        "kafka_broker_properties": own,
    }
    assert hosts["kafka_controllers"]["hosts"]["c-2"] == {"kafka_node_id": 2}


def test_the_only_node_keeps_its_id_beside_its_name() -> None:
    one = {"log.dirs": "/srv/data", "default.replication.factor": "1", "min.insync.replicas": "1"}
    listeners = {"listeners": "PLAINTEXT://:9092,CONTROLLER://:9093", "controller.quorum.voters": "1@localhost:9093"}
    plan = adopt({"solo": make_process(1, "broker,controller", "/srv/data", **one, **listeners)})
    assert plan.files["hosts.yml"]["kafka"]["children"]["kafka_controllers"]["hosts"]["solo"]["kafka_node_id"] == 1
    assert plan.files["group_vars/kafka.yml"]["kafka_quorum_sizes"] == [1]


def test_what_may_be_secret_is_asked_for() -> None:
    found = make_combined()
    for process in found.values():
        process["properties"].update({"acme.reporter.password": HIDDEN, "ssl.key.password": HIDDEN})
        process["jvm_options"].append(f"-Dlicense.key={HIDDEN}")
    plan = adopt(found)
    text = "\n".join(plan.lines)
    assert "acme.reporter.password: may be secret" in text
    assert "-Dlicense.key: may be secret" in text
    assert "ssl.key.password: (hidden) → (not set) (managed by the collection)" in text
    assert HIDDEN not in f"{plan}"
    # The inventory is refused until a person has set it.
    problems = check_inventory(*read_files(plan.files))["problems"]
    assert [problem["variable"] for problem in problems] == ["kafka_broker_properties[acme.reporter.password]"]


def test_racks_are_asked_for_where_kafka_knows_none() -> None:
    assert (
        "  kafka_rack: no rack is set for c-1, c-2, c-3. Set it, as on the other hosts."
        in adopt(make_dedicated()).lines
    )


@pytest.mark.parametrize(
    ("found", "expected"),
    [
        (change(make_combined(), "bus-1", version="7.9.2-ce"), "bus-1: version = 7.9.2-ce: is Confluent Server"),
        (change(make_combined(), "bus-1", version="3.8.1"), "bus-1: version = 3.8.1: only 3.9 to 4.4 are supported"),
        (
            change(make_combined(), "bus-1", version="3.9.1"),
            "differs between the nodes: 3.9.1 on bus-1; 3.9.2 on bus-2",
        ),
        (
            change(make_combined(), "bus-1", own=True),
            "bus-1: message-bus.service: is already managed by this collection",
        ),
        (change(make_combined(), "bus-1", properties={}), "server.properties: cannot be read"),
        (
            change(make_combined(), "bus-1", properties={"zookeeper.connect": "z:2181"}),
            "bus-1: process.roles: not set, so the node runs in ZooKeeper mode",
        ),
        (
            change(
                make_combined(), "bus-1", directories={"/d": {"cluster_id": "other", "node_id": 1, "directory_id": ""}}
            ),
            "belong to several clusters: other on bus-1; q1Sh-9_ISia_zwGINzRvyQ on bus-2, bus-3",
        ),
        (
            change(make_combined(), "bus-1", directories={"/d": None}),
            "none of the node's directories has a meta.properties: /d",
        ),
        (
            {host: process for host, process in make_combined().items() if host != "bus-3"},
            "controller 3 votes in the quorum, but runs on none of these hosts",
        ),
        (
            {host: process for host, process in make_dedicated().items() if host not in ("c-1", "c-2")},
            "controller 1, 2 votes in the quorum, but runs on none of these hosts",
        ),
        (change(make_combined(), "bus-1", user="{{ lookup('pipe', 'id') }}"), "contains braces"),
    ],
)
def test_refusals(found: dict[str, Process], expected: str) -> None:
    plan = adopt(found)
    assert expected in " ".join(plan.problems)
    assert (plan.lines, plan.files) == ([], {})


def test_all_problems_at_once() -> None:
    two = [make_process(1, "broker", "/a"), make_process(2, "broker", "/b")]
    answers: dict[str, dict[str, Any]] = {
        "a": {"unreachable": True, "msg": "Connection timed out"},
        "b": {"processes": []},
        "c": {"processes": two},
        "d": {"processes": [read_security(make_combined()["bus-1"])]},
    }
    problems = plan_adoption("no name", answers, {host: {} for host in answers}, check_inventory).problems
    assert [problem.split(":")[0] for problem in problems] == [
        "kafka_adopt_inventory",
        "a",
        "b",
        "c",
        "kafka_adopt_hosts",
    ]


def test_a_community_build_of_confluent_is_replaced_by_the_same_line_of_apache() -> None:
    found = make_combined()
    for process in found.values():
        process["version"] = "7.9.1-ccs"
    plan = adopt(found)
    assert plan.files["group_vars/kafka.yml"]["kafka_version"] == "3.9.2"
    assert "  bus-1, bus-2, bus-3: version: 7.9.1-ccs → 3.9.2" in plan.lines


def with_properties(properties: dict[str, str], **values: Any) -> dict[str, Process]:
    """Return three combined nodes with other properties; HOST stands for the name of each."""
    found = make_combined()
    for host, process in found.items():
        process["properties"].update({key: value.replace("HOST", host) for key, value in properties.items()})
        process.update(values)
    return found


PROTOCOLS = "listener.security.protocol.map"


@pytest.mark.parametrize(
    ("found", "expected"),
    [
        (with_properties({}, unit=""), "runs the node without a service"),
        (with_properties({}, log_dirs=["/srv/my data"]), "= /srv/my data: a path with characters"),
    ],
)
def test_what_a_takeover_cannot_keep(found: dict[str, Process], expected: str) -> None:
    plan = adopt(found)
    assert expected in " ".join(plan.problems)
    assert plan.files == {}


@pytest.mark.parametrize(
    "found",
    [
        with_properties({PROTOCOLS: "PLAINTEXT:PLAINTEXT,CONTROLLER:SSL"}),
        with_properties(
            {
                PROTOCOLS: "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,OUT:PLAINTEXT",
                "listeners": "PLAINTEXT://:9092,OUT://10.0.0.1:9094,CONTROLLER://:9093",
            }
        ),
        with_properties({"advertised.listeners": "PLAINTEXT://HOST:19092"}),
        with_properties(
            {"advertised.listeners": "PLAINTEXT://HOST:9092,CONTROLLER://HOST.inner:9093"}, static_quorum=False
        ),
    ],
    ids=["TLS", "two listeners for clients", "another advertised port", "two advertised hosts"],
)
def test_listeners_that_the_collection_has_no_preset_for_stay_as_they_are(found: dict[str, Process]) -> None:
    plan = adopt(found)
    assert plan.files["group_vars/kafka.yml"]["kafka_security"] == "found"
    keys = ("listeners", "advertised.listeners", PROTOCOLS, "controller.listener.names", "inter.broker.listener.name")
    for host, rendered in render(plan.files).items():
        assert [rendered.get(key) for key in keys] == [found[host]["properties"].get(key) for key in keys]


SAMPLE = {"offsets.topic.replication.factor": "1", "default.replication.factor": "1", "min.insync.replicas": "1"}


@pytest.mark.parametrize(
    ("found", "line"),
    [
        (
            with_properties({}, user="kafka", jvm_options=["-Dkafka.logs.dir=/opt/kafka/bin/../logs"]),
            "logs → /var/log/kafka",
        ),
        (with_properties(SAMPLE), "offsets.topic.replication.factor: is 1, so consumers cannot commit"),
        (with_properties({"controller.quorum.voters": "1@bus-1:9093, 2@bus-2:9093, 3@bus-3:9093"}), "3 nodes"),
    ],
)
def test_usual_installations_give_an_inventory_that_validates(found: dict[str, Process], line: str) -> None:
    plan = adopt(found)
    assert list(render(plan.files)) == list(found)
    assert line in " ".join(plan.lines)


def test_a_listener_without_an_address_goes_on_advertising_the_name_of_its_host() -> None:
    found = with_properties({"advertised.listeners": ""})
    for host, process in found.items():
        process["host_name"] = f"{host}.example.test"
    assert render(adopt(found).files)["bus-2"]["advertised.listeners"].startswith(
        "PLAINTEXT://bus-2.example.test:9092,"
    )


def test_an_address_is_declared_only_if_ansible_uses_another_one() -> None:
    found = make_combined()
    assert "kafka_address" not in f"{adopt(found).files}"
    hosts = adopt(found, ansible_host="10.0.0.1").files["hosts.yml"]["kafka"]["children"]["kafka_controllers"]["hosts"]
    assert [host["kafka_address"] for host in hosts.values()] == ["bus-1", "bus-2", "bus-3"]
