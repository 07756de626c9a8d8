"""Workers, connectors and mirrors, from the inventory to the model and its secrets."""

from __future__ import annotations

import json
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.inventory_check import inventory_check
from ansible_collections.kraftops.kafka.plugins.module_utils._base.problems import format_finding
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.declaration import declare_connect
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.connect_secrets import read_secrets
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.secret_texts import list_secret_texts
from ansible_collections.kraftops.kafka.plugins.module_utils._model.connect import Connection
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import Model, from_plain

Variables = dict[str, Any]
SECRET = "Zq81-xxTr0vW"
CLASS = {"connector.class": "Source"}
PLUGIN = {"file": "db.zip", "digest": "sha256:" + "a" * 64, "source": "file:///srv/plugins"}
LOGIN = {"bootstrap": ["[fd00::1]:9092"], "protocol": "SASL_PLAINTEXT", "user": "old", "password": f"{SECRET} old"}
PLAINTEXT = {"kafka_security": "plaintext", "kafka_users": {}}
FOUND = {
    "kafka_security": "found",
    "kafka_users": {},
    "kafka_properties": {
        "listeners": "PLAINTEXT://:9092,CONTROLLER://:9093",
        "controller.listener.names": "CONTROLLER",
        "listener.security.protocol.map": "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT",
    },
}


def check(workers: Variables, hosts: str = "w1 w2", **by_host: Variables) -> tuple[Model, list[str], Variables]:
    """Check the clusters east, west and north, each a host of that name. Workers on other hosts belong to west."""
    node = {
        "kafka_node_id": 1,
        "kafka_quorum_sizes": [1],
        "kafka_replication_factor": 1,
        "kafka_min_insync_replicas": 1,
        "kafka_users": {"cdc": {"password": f"{SECRET}-cdc"}},
    }
    hostvars = {name: {**node, "kafka_cluster_name": name} for name in ("east", "west", "north")}
    groups = {name: list(hostvars) for name in ("kafka", "kafka_brokers", "kafka_controllers")}
    for host in hosts.split():
        hostvars.setdefault(host, {"kafka_cluster_name": "west"}).update({"kafka_connect_password": SECRET, **workers})
    for host, own in by_host.items():
        hostvars[host].update(own)
    result = inventory_check({**groups, "kafka_connect": hosts.split()}, hostvars)
    assert SECRET not in json.dumps(result)
    return from_plain(result["model"]), [format_finding(problem) for problem in result["problems"]], hostvars


def connector(**keys: Any) -> Variables:
    return {"kafka_connectors": {"db": {"user": "cdc", "config": CLASS, **keys}}}


def mirror(source: Any = "east", **keys: Any) -> Variables:
    return {"kafka_mirrors": {"old": {"from": source, "topics": ["shop-*"], "password": f"{SECRET}-m", **keys}}}


def test_the_model_and_the_secrets_of_a_secured_cluster() -> None:
    declared = connector(config={**CLASS, "flag": False}, secrets={"url": f" {SECRET}"}) | mirror()
    model, problems, hostvars = check({**declared, "kafka_connect_plugins": [PLUGIN]}, w2={"kafka_address": "fd00::2"})
    assert problems == []
    group, west = model.connect["west"], model.clusters["west"]
    assert group.connection == Connection(
        west.client_servers, "SASL_SSL", "SCRAM-SHA-512", "kraftops-connect", f"{west.tls_dir}/ca.crt"
    )
    assert group.connectors["db"].config == {**CLASS, "flag": "false"}
    assert group.mirrors["old"].target == replace(group.connection, user="kraftops-mirror-west-old")
    assert model.workers["w2"].url == "https://[fd00::2]:8083"
    assert model.workers["w2"].plugins[0]["folder"].startswith("/opt/kafka_connect/plugins/db.zip-aaaaaaaaaaaa/plugin/")
    secrets = read_secrets(model, "west", hostvars, lambda path: Path(path).parent.name)
    assert secrets.users == {
        "cdc": f"{SECRET}-cdc",
        "kraftops-connect": SECRET,
        "kraftops-mirror-west-old": f"{SECRET}-m",
    }
    assert (secrets.sources, secrets.connectors) == ({"old": f"{SECRET}-m"}, {"db": {"url": f" {SECRET}"}})
    assert sorted(secrets.pem.values()) == ["east", "west"]
    assert list_secret_texts(hostvars, ["w1"], declared) == {f" {SECRET}", f"{SECRET}-m"}


@pytest.mark.parametrize(
    ("workers", "expected"),
    [
        ({"kafka_cluster_name": "south"}, "no host of kafka_brokers belongs"),
        ({"kafka_connect_password": ""}, "kafka_connect_password: missing"),
        ({"kafka_connect_password": "short"}, "kafka_connect_password: has fewer than 12"),
        ({"kafka_connect_port": 9100}, "already used by node_exporter_port"),
        ({"kafka_connect_java_options": ["-Xmx1g"]}, "kafka_connect_heap"),
        ({"kafka_connect_log_levels": {"root": "LOUD"}}, "kafka_connect_log_levels[root]"),
        ({"kafka_connect_properties": {"group.id": "a"}}, "[group.id]: managed"),
        ({"kafka_connect_properties": {"a.password": SECRET}}, "[a.password]: a secret"),
        ({"kafka_connect_plugins": [{**PLUGIN, "source": ""}]}, "no official address"),
        ({"kafka_connect_plugin_dirs": ["/opt/kafka_connect/x"]}, "overlaps /opt/kafka_connect"),
        ({"kafka_connect_connection": LOGIN}, "only for kafka_security: found"),
        ({"kafka_connectors": [{"url": SECRET}]}, "not a mapping"),
        ({"jmx_exporter_version": "0.0.1"}, "jmx_exporter_version = 0.0.1"),
        (connector(state="present"), "[state]: not a valid value"),
        (connector(secret={"a": SECRET}), "[secret]: unknown key"),
        (connector(config={}), "[connector.class]: missing"),
        (connector(config={**CLASS, "db.password": SECRET}), "[db.password]: holds a secret"),
        (connector(config={**CLASS, "a": SECRET}, secrets={"a": SECRET}), "is also in secrets"),
        (connector(secrets={"name": SECRET}), "[secrets][name]: is set by the collection"),
        (connector(secrets={"pin": 123}), "[pin]: not text"),
        (connector(secrets={"pin": "a", SECRET: None}), "a key without a value"),
        (connector(user=None), "[user]: missing"),
        (connector(user="nobody"), "nobody has no password"),
        (mirror("south"), "names no cluster"),
        (mirror("west"), "the workers' own cluster"),
        (mirror(password=None), "[password]: missing"),
        (mirror(topics=[]), "[topics]: missing"),
        (mirror(topics=[".*"]), "[topics]: not a list of names or prefixes"),
        (mirror(groups=["a*b"]), "[groups]: not a list of names or prefixes"),
        (mirror(prefix="a.b"), "[prefix]: not a word"),
        (mirror(config={"source.cluster.sasl.jaas.config": SECRET}), "[config][source.cluster.sasl.jaas.config]"),
        (mirror({"bootstrap": ["old"]}), "[from][bootstrap]: not host:port"),
        (mirror({"bootstrap": ["old:1"], "user": "a"}), "[from][user]: not used with PLAINTEXT"),
        (mirror({**LOGIN, "password": ""}), "[from][password]: missing"),
        (mirror({**LOGIN, "protocol": "SASL_SSL", "ca_file": "/no/ca.crt"}), "[ca_file]: no such file"),
        (mirror() | {"kafka_connectors": {"mirror-old-source": {"state": "absent"}}}, "a connector with this name"),
    ],
)
def test_a_mistake_is_reported_once(workers: Variables, expected: str) -> None:
    [problem] = check(workers)[1]
    assert expected in problem


@pytest.mark.parametrize(
    ("by_host", "expected"),
    [
        ({"w2": {"kafka_connect_password": f"{SECRET}2"}}, "w2: kafka_connect_password: differs"),
        ({"w2": {"kafka_connect_plugins": [PLUGIN]}}, "w2: kafka_connect_plugins: differs"),
        ({"w2": {"kafka_connect_properties": {"key.converter": "A"}}}, "its converters differ"),
        ({"w2": {"kafka_address": "127.0.0.1"}}, "a loopback address"),
        ({"west": {"kafka_super_users": ["cdc"]}}, "cdc is a super user"),
        ({"west": PLAINTEXT}, "[user]: has no effect"),
        ({"east": FOUND}, "names a found cluster"),
        ({"east": mirror("west")}, "east: kafka_mirrors: has no effect"),
        ({"east": {"kafka_users": {"kraftops-mirror-west-old": {"state": "absent"}}}}, "manages this user"),
    ],
)
def test_hosts_that_do_not_fit_together(by_host: dict[str, Variables], expected: str) -> None:
    [problem] = check(connector() | mirror(), "w1 w2", **by_host)[1]
    assert expected in problem


def test_a_cluster_with_certificates_needs_a_listener_for_passwords() -> None:
    west = {"kafka_security": "tls", "kafka_users": {}}
    assert "Connect needs a listener" in check({}, west=west)[1][0]
    model, problems, _hostvars = check(
        {}, west=west | {"kafka_listeners": {"connect": {"port": 9097, "protocol": "SASL_SSL"}}}
    )
    assert (problems, model.connect["west"].connection.servers) == ([], ["west:9097"])


def test_declarations_may_be_visible_on_all_hosts_if_there_is_a_worker() -> None:
    assert check(mirror(), east=mirror(), west=mirror(), north=mirror())[1] == []
    assert "Add workers" in check({}, "", west=mirror())[1][0]


def test_a_plaintext_cluster_needs_a_password_only_for_secrets() -> None:
    without = {"kafka_connect_password": ""}
    assert check(without | connector(user=None), west=PLAINTEXT)[1] == []
    for declared in (connector(user=None, secrets={"a": SECRET}), mirror(), mirror(LOGIN)):
        assert "kafka_connect_password: missing" in check(without | declared, west=PLAINTEXT)[1][0]


def test_absent_needs_no_other_key() -> None:
    absent = {"a": {"state": "absent"}}
    model, problems, hostvars = check({"kafka_connectors": absent, "kafka_mirrors": absent})
    declared = declare_connect(model.connect["west"], read_secrets(model, "west", hostvars, str))
    assert (problems, [item["state"] for item in declared["connectors"]]) == ([], ["absent"] * 3)


def test_a_mirror_into_a_found_cluster_uses_the_login_of_the_workers() -> None:
    assert "kafka_connect_connection[bootstrap]: missing" in check({}, west=FOUND)[1][0]
    own = {**LOGIN, "bootstrap": ["west:9092"], "user": "own", "password": f"{SECRET}-own"}
    model, problems, hostvars = check(mirror(LOGIN, password=None) | {"kafka_connect_connection": own}, west=FOUND)
    assert (problems, model.connect["west"].mirrors["old"].target.user) == ([], "own")
    secrets = read_secrets(model, "west", hostvars, str)
    assert (secrets.users, secrets.sources) == ({"own": own["password"]}, {"old": LOGIN["password"]})


@pytest.mark.parametrize(
    ("last", "count"),
    [({"topics": ["shop-1"]}, 3), ({"topics": ["a"]}, 0), ({"prefix": "n"}, 0), ({"state": "absent"}, 0)],
)
def test_a_circle_of_mirrors(last: Variables, count: int) -> None:
    problems = check({}, "east west north", west=mirror("east"), north=mirror("west"), east=mirror("north", **last))[1]
    assert ["mirrored back" in problem for problem in problems] == [True] * count


@pytest.mark.parametrize(("second", "count"), [({"topics": ["*"]}, 1), ({"topics": ["shop"]}, 0), ({"prefix": "n"}, 0)])
def test_two_mirrors_into_one_topic(second: Variables, count: int) -> None:
    declared = mirror()
    declared["kafka_mirrors"]["new"] = mirror("north", **second)["kafka_mirrors"]["old"]
    assert ["the same topics" in problem for problem in check(declared)[1]] == [True] * count


def test_each_group_has_its_own_authority_even_if_clusters_share_one(tmp_path: Path) -> None:
    model = check({"kafka_tls_dir": f"{tmp_path}/west/"}, "east west")[0]
    assert [worker.authority for worker in model.workers.values()] == [
        f"{tmp_path}/_connect-east@west",
        f"{tmp_path}/_connect-west",
    ]


@pytest.mark.parametrize("host", ["theirs", "west"])
def test_the_group_of_another_tool_is_left_alone(host: str) -> None:
    before, _problems, hostvars = check({}, "")
    groups = {name: list(hostvars) for name in ("kafka", "kafka_brokers", "kafka_controllers")}
    hostvars.setdefault(host, {})["kafka_connect_plugins"] = ["maker/connector:1.0"]
    result = inventory_check({**groups, "kafka_connect": [host]}, hostvars)
    assert (result["problems"], from_plain(result["model"])) == ([], before)
    assert "kafka_connect_password" in str(result["warnings"])
