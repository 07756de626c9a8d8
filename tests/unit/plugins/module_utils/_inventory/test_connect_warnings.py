"""Connectors as their manuals configure them: the rights that a run grants, the warnings, and that no secret is shown."""

from __future__ import annotations

import json
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.connect import connect_access, connect_files
from ansible_collections.kraftops.kafka.plugins.module_utils._access.declared import find_problems, parse_access
from ansible_collections.kraftops.kafka.plugins.module_utils._base.problems import format_finding
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.connector_plan import Change, describe_change
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.declaration import declare_connect
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.logins import hide_secrets, list_files
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.rest import NO_STATUS, LiveConnector
from ansible_collections.kraftops.kafka.plugins.module_utils._files.compare import Difference
from ansible_collections.kraftops.kafka.plugins.module_utils._files.java_properties import write_properties
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.connect_secrets import read_secrets
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.secret_texts import list_secret_texts
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from tests.unit.plugins.inventories import Inventory

PASSWORD, SECRET = "Lr7Tk4wZq8vN2x", "Zq81xxTr0vWm55Kd93"
HISTORY = "schema.history.internal"
JSON = "org.apache.kafka.connect.json.JsonConverter"
SOURCE = {"connector.class": "FileStreamSource", "topic": "shop"}
SINK = {"connector.class": "S3Sink", "topics": "clicks"}
SINK_GROUP = ("read group connect-db", "delete group connect-db")
POSTGRES = {"connector.class": "io.debezium.connector.postgresql.PostgresConnector", "topic.prefix": "shop"}
MYSQL = {
    **POSTGRES,
    "connector.class": "io.debezium.connector.mysql.MySqlConnector",
    f"{HISTORY}.kafka.topic": "history.shop",
}
SIGNALS = {**POSTGRES, "signal.enabled.channels": "source,kafka", "signal.kafka.topic": "signals"}
RIGHTS = {"produce": ["shop", "shop.*"], "consume": {"topics": ["clicks"], "groups": ["connect-db"]}}
EXACTLY_ONCE = {"exactly.once.source.support": "enabled"}
MIRROR = {"from": {"bootstrap": ["old:9092"]}, "topics": ["a"], "password": PASSWORD}
NAMES = [
    "connector_rights",
    "connector_setting_ignored",
    "unresolved_reference",
    "secret_in_config",
    "security_check_off",
]


def declare(config: Any, secrets: Any = None, rights: Any = None, properties: Any = None, **nodes: Any) -> Inventory:
    """Return a secured cluster with the connector db, whose user is cdc."""
    inventory, rights = Inventory(), RIGHTS if rights is None else rights
    inventory.set("all", kafka_security="tls+scram", kafka_users={"cdc": {"password": PASSWORD, **rights}}, **nodes)
    inventory.groups["kafka_connect"] = ["worker-1"]
    inventory.hostvars["worker-1"] = {
        "kafka_cluster_name": "orders",
        "kafka_connect_password": PASSWORD,
        "kafka_connect_properties": properties or {},
        "kafka_connectors": {"db": {"user": "cdc", "config": config, "secrets": secrets or {}}},
    }
    return inventory


def read_warnings(inventory: Inventory) -> list[str]:
    result = inventory.check()
    assert result["problems"] == []
    assert SECRET not in json.dumps(result)
    return [format_finding(warning) for warning in result["warnings"] if warning["name"] in NAMES]


def read_grants(inventory: Inventory, user: str = "cdc") -> set[str]:
    acls = connect_access(inventory.model(), "orders")["kept"]["acls"]
    assert find_problems({}, acls) == []
    own = [acl for acl in parse_access({}, acls).acls if acl.principal == f"User:{user}"]
    return {str(acl).partition(" may ")[2] for acl in own}


def read_declaration(inventory: Inventory) -> Any:
    model = from_plain(inventory.model())
    return declare_connect(model.connect["orders"], read_secrets(model, "orders", inventory.hostvars, str))


def publish(topic: str) -> set[str]:
    return {f"write topic {topic}", f"create topic {topic}"}


def keep(topic: str) -> set[str]:
    return {*publish(topic), f"read topic {topic}", f"describe configs topic {topic}"}


@pytest.mark.parametrize(
    ("config", "granted"),
    [
        (POSTGRES, set()),
        (MYSQL, {*keep("history.shop"), "read group shop-schemahistory", "create topic shop"}),
        (
            {**MYSQL, f"{HISTORY}.consumer.group.id": "own", "include.schema.changes": False},
            {*keep("history.shop"), "read group own"},
        ),
        ({**MYSQL, f"{HISTORY}.producer.security.protocol": "SSL"}, {"create topic shop"}),
        ({**POSTGRES, "heartbeat.interval.ms": 5000}, publish("__debezium-heartbeat.shop")),
        ({**POSTGRES, "heartbeat.interval.ms": 5000, "topic.heartbeat.name": "beats"}, publish("beats")),
        ({**POSTGRES, "heartbeat.interval.ms": 0}, set()),
        ({"connector.class": "MongoSourceConnector", "topic.prefix": "shop", "heartbeat.interval.ms": 5000}, set()),
        ({**POSTGRES, "provide.transaction.metadata": True}, publish("shop.transaction")),
        ({**POSTGRES, "notification.enabled.channels": "log, sink", "notification.sink.topic.name": "n"}, publish("n")),
        (SIGNALS, {"read topic signals", "read group kafka-signal"}),
        ({**SIGNALS, "signal.consumer.security.protocol": "SSL"}, set()),
        ({**SIGNALS, "signal.kafka.bootstrap.servers": "elsewhere:9092"}, set()),
        ({**SOURCE, "offsets.storage.topic": "positions"}, keep("positions")),
        ({**SINK, "errors.deadletterqueue.topic.name": "failed"}, {*publish("failed"), *SINK_GROUP}),
    ],
)
def test_a_connector_gets_the_rights_for_its_own_bookkeeping(config, granted):
    inventory = declare(config)
    assert (read_grants(inventory), read_warnings(inventory)) == (granted, [])


def test_the_signal_channel_logs_in_only_to_the_workers_cluster():
    [own], [other] = (
        read_declaration(declare({**SIGNALS, **more}))["connectors"]
        for more in ({}, {"signal.kafka.bootstrap.servers": "elsewhere:9092"})
    )
    assert own["config"]["signal.consumer.sasl.jaas.config"] == own["config"]["admin.override.sasl.jaas.config"]
    assert own["config"]["signal.kafka.bootstrap.servers"].startswith("broker-1:")
    assert not any(key.startswith("signal.consumer.") for key in other["config"])


@pytest.mark.parametrize(
    ("key", "name"),
    [
        *(
            ("errors.deadletterqueue.topic.name", name)
            for name in ("*", "s*", "__connect_configs", "__consumer_offsets", "east.checkpoints.internal")
        ),
        *(("consumer.override.group.id", name) for name in ("*", "s*", "kraftops-connect", "__kraftops_canary")),
    ],
)
def test_nothing_is_granted_for_a_pattern_or_a_reserved_name(key, name):
    inventory = declare({**SINK, key: name})
    assert read_grants(inventory) <= {*SINK_GROUP}
    [warning] = read_warnings(inventory)
    assert f"[{key}]" in warning
    assert "Set a name of its own" in warning


@pytest.mark.parametrize(
    ("config", "advice", "added"),
    [
        (
            {**SINK, "topics": "clicks, views"},
            "Add views to consume.topics",
            {"consume": {"topics": ["clicks", "v*"], "groups": ["connect-db"]}},
        ),
        (
            {"connector.class": "S3Sink", "topics.regex": r"log\..*"},
            "Add log* to consume.topics",
            {"consume": {"topics": ["log.web"], "groups": ["connect-db"]}},
        ),
        ({**SOURCE, "topic": "lines"}, "Add lines to produce of cdc in kafka_users", {"produce": ["*"]}),
        ({**POSTGRES, "topic.prefix": "crm"}, "Add crm.* to produce", {"produce": ["crm.public.people"]}),
        ({**MYSQL, "topic.prefix": "shop.eu", "topic.delimiter": "."}, None, {}),
        ({"connector.class": "JdbcSource", "topic.prefix": "stock-"}, "Add stock-* to", {"produce": ["stock-*"]}),
        ({**POSTGRES, "topic.prefix": "crm", "transforms": "a", "transforms.a.type": "RegexRouter"}, None, {}),
        ({**SOURCE, "topic": "lines", "producer.override.bootstrap.servers": "elsewhere:9092"}, None, {}),
    ],
)
def test_the_topics_of_applications_are_named_and_not_granted(config, advice, added):
    warnings = read_warnings(declare(config))
    assert [advice in warning for warning in warnings] == ([True] if advice else [])
    assert read_warnings(declare(config, rights=RIGHTS | added)) == []


def test_the_topic_for_schema_changes_must_be_declared():
    [warning] = read_warnings(declare(MYSQL, rights={"produce": ["shop.*"]}))
    assert "Add shop to produce of cdc" in warning


def test_a_source_that_creates_its_topics_needs_that_right():
    config = {**POSTGRES, "topic.creation.default.partitions": 3, "topic.creation.default.replication.factor": 3}
    [warning] = read_warnings(declare(config))
    assert "Add {principal: cdc, operation: create, topic: shop.*} to kafka_acls" in warning
    for resource in ({"topic": "shop.*"}, {"cluster": True}):
        assert (
            read_warnings(declare(config, kafka_acls=[{"principal": "cdc", "operation": "create", **resource}])) == []
        )


@pytest.mark.parametrize("entry", [{"permission": "deny", "topic": "history.*"}, {"state": "absent"}])
def test_an_acl_that_takes_a_granted_right_away_is_named(entry):
    acl = {"principal": "cdc", "operation": "read", "topic": "history.shop", **entry}
    [warning] = read_warnings(declare(MYSQL, kafka_acls=[acl]))
    assert "must read the topic history.shop, but kafka_acls takes that from cdc" in warning


def test_a_denied_deletion_of_a_sinks_group_is_named_with_its_purpose():
    acl = {"principal": "cdc", "operation": "delete", "group": "*", "permission": "deny"}
    assert "must delete the group connect-db in a reset of its offsets" in " ".join(
        read_warnings(declare(SINK, kafka_acls=[acl]))
    )


def test_exactly_once_gets_transactional_ids_but_not_the_workers_topic():
    inventory = declare(SOURCE, properties=EXACTLY_ONCE)
    assert read_grants(inventory) == {"write transactional id kraftops-connect-db-*"}
    assert "write transactional id connect-cluster-kraftops-connect" in read_grants(inventory, "kraftops-connect")
    [warning] = read_warnings(inventory)
    assert "[offsets.storage.topic]: the connector must read the topic __connect_offsets" in warning
    inventory = declare({**SOURCE, "offsets.storage.topic": "positions"}, properties=EXACTLY_ONCE)
    assert read_warnings(inventory) == []
    [warning] = read_warnings(inventory.set("worker-1", kafka_mirrors={"old": MIRROR}))
    assert "mirrors cannot run" in warning


@pytest.mark.parametrize(
    ("topic", "properties", "is_wrong"),
    [
        ({}, {}, True),
        ({}, {"log.retention.hours": -1}, False),
        ({"config": {"retention.ms": -1}}, {}, False),
        ({"config": {"retention.ms": -1}}, {"log.retention.bytes": 1 << 30}, True),
        ({"config": {"retention.ms": -1, "cleanup.policy": "compact"}}, {}, True),
        ({"config": {"retention.ms": -1}, "partitions": 3}, {}, True),
    ],
)
def test_a_declared_history_must_keep_everything(topic, properties, is_wrong):
    topics = [{"name": "history.shop", **topic}]
    assert len(read_warnings(declare(MYSQL, kafka_topics=topics, kafka_properties=properties))) == is_wrong
    topics[0] |= {"partitions": 1, "config": {"retention.ms": -1, "retention.bytes": -1, "cleanup.policy": "delete"}}
    assert read_warnings(declare(MYSQL, kafka_topics=topics, kafka_properties=properties)) == []


@pytest.mark.parametrize("invalid", [{"kafka_topics": ["a"]}, {"kafka_topics": 3}, {"kafka_acls": [1]}])
def test_invalid_declarations_are_still_reported(invalid):
    assert declare(MYSQL, **invalid).problems()


@pytest.mark.parametrize(
    ("kind", "name"),
    [("key", JSON), ("value", JSON), ("header", "org.apache.kafka.connect.storage.SimpleHeaderConverter")],
)
def test_a_converters_setting_needs_its_class(kind, name):
    setting = {f"{kind}.converter.schemas.enable": False}
    inventory = declare(SINK | setting)
    [warning] = read_warnings(inventory)
    assert f"add {kind}.converter: {name} to config" in warning
    assert f"{kind}.converter" not in read_declaration(inventory)["connectors"][0]["config"]
    assert read_warnings(declare({**SINK, **setting, f"{kind}.converter": name})) == []
    assert read_warnings(declare(SINK | setting, properties=setting)) == []


def test_other_ignored_settings():
    [warning] = read_warnings(declare(SINK, {"value.converter.basic.auth.user.info": SECRET}))
    assert "[secrets][value.converter.basic.auth.user.info]: is ignored" in warning
    config = {**SINK, "transforms": "a", "transforms.a.type": "A", "transforms.b.type": "B"}
    [warning] = read_warnings(declare(config))
    assert "Add b to transforms" in warning
    assert read_warnings(declare({**config, "transforms": "a, b"})) == []


@pytest.mark.parametrize("reference", ["${env:USER}", "${file:/etc/a.properties:password}", "${kraftops:/etc:passwd}"])
def test_a_reference_that_workers_cannot_resolve(reference):
    mirrors = {"old": {**MIRROR, "config": {"source.consumer.client.rack": reference}}}
    for inventory in (
        declare({**SOURCE, "connection.password": reference}),
        declare(SOURCE, {"connection.password": reference}),
        declare(SOURCE, properties={"client.rack": f"a-{reference}"}),
        declare(SOURCE).set("worker-1", kafka_mirrors=mirrors),
    ):
        [warning] = read_warnings(inventory)
        assert warning.endswith("[unresolved_reference]")
    assert read_warnings(declare(SOURCE, {"connection.password": SECRET})) == []


@pytest.mark.parametrize(
    "value",
    [
        *("${topic}", "${topic}:${timestamp}", "${date:now:yyyyMMdd}", "${file:name}", "${region:-eu}"),
        *("${kraftops:/etc/kafka_connect/secrets:own}", "password:pw,token:string", "public.users.password"),
        *("https://api.example.com/?pageToken=${offset}", "select 1 from a, b where a.token = b.token"),
        *("-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----", '{"password": ""}', "BASIC"),
        *("jdbc:postgresql://db:5432/a?sslmode=verify-full", "jdbc:sqlserver://db;trustServerCertificate=false"),
    ],
)
def test_harmless_values_pass_unchanged(value):
    inventory = declare({**SOURCE, "format": value})
    assert read_warnings(inventory) == []
    assert read_declaration(inventory)["connectors"][0]["config"]["format"] == value


# Not in one piece, so that scanners for leaked keys pass over this file.
PEM = "-----BEGIN {0}-----\n{1}\n-----END {0}-----\n".format("PRIVATE KEY", SECRET)
SECRETS = [
    ("keyfile", json.dumps({"type": "service_account", "private_key": PEM})),
    ("client.pem", PEM),
    ("login", f'org.example.LoginModule required username="a" password="{SECRET}";'),
    ("http.headers", f"Accept: text/plain, Authorization: Bearer {SECRET}"),
    ("http.headers", f'{{"X-Api-Key": "{SECRET}"}}'),
    ("oauth", json.dumps({"client_id": "a", "client_secret": SECRET})),
    ("connection", f"AccountName=a;AccountKey={SECRET}==;EndpointSuffix=example.com"),
    ("url", f"https://example.com/a?sv=2024&sig={SECRET}"),
    ("url", f"jdbc:oracle:thin:scott/{SECRET}@db:1521/a"),
    ("assertion", f"eyJhbGciOiJub25lIn0.eyJhIjoxfQ.{SECRET}"),
    ("db.pwd", SECRET),
]


@pytest.mark.parametrize(("key", "value"), SECRETS)
def test_a_secret_in_a_config_becomes_a_file(key, value):
    inventory, advised = declare({**SINK, key: value}), declare(SINK, {key: value})
    [warning] = read_warnings(inventory)
    assert f"[config][{key}]: looks like a secret" in warning
    declared = read_declaration(inventory)
    assert SECRET not in json.dumps(declared["connectors"])
    assert (declared, []) == (read_declaration(advised), read_warnings(advised))
    assert value in list_secret_texts(inventory.hostvars, ["worker-1"], ["kafka_connectors"])


@pytest.mark.parametrize(("key", "value"), SECRETS)
def test_a_secret_among_a_workers_properties_becomes_a_file(key, value):
    inventory = declare(SINK, properties={key: value})
    [warning] = read_warnings(inventory)
    assert warning.endswith("[secret_in_config]")
    declared = read_declaration(inventory)
    text = connect_files(inventory.model(), "worker-1", declared["login"])["properties"]
    [line] = [line for line in text.splitlines() if line.startswith(f"{key}=")]
    assert [declared["files"][path] for path in list_files(line)] == [value]
    difference = Difference("connect.properties", write_properties({key: value}), text)
    assert SECRET not in str((difference.as_diff(), difference.changed_lines()))


@pytest.mark.parametrize(("key", "value"), SECRETS)
def test_a_secret_that_connect_has_stored_is_not_shown(key, value):
    old = LiveConnector({key: value}, NO_STATUS, {})
    assert describe_change(Change("db", "running", {}, old))[-1] == f"db: {key}: (hidden) -> (not set)"
    if value != SECRET:
        for quoted in (value, json.dumps(value)):
            shown = hide_secrets(f"Invalid value {quoted}\nCaused by: a timeout")
            assert SECRET not in shown
            assert shown.endswith("Caused by: a timeout")


def test_worker_properties_of_the_wrong_type_are_not_shown():
    [problem] = declare(SINK, properties=[f"db.pwd={SECRET}"]).problems()
    assert SECRET not in problem


@pytest.mark.parametrize("prefix", ["", "listener.name.internal."])
def test_nodes_that_do_not_check_host_names(prefix):
    key = f"{prefix}ssl.endpoint.identification.algorithm"
    [warning] = read_warnings(declare(SOURCE, kafka_properties={key: ""}))
    assert f"{key} = '': switches off the check of host names" in warning
    assert "kafka_tls_names" in warning
    assert read_warnings(declare(SOURCE, kafka_properties={key: "https"})) == []
    if not prefix:
        assert read_warnings(Inventory().set("all", kafka_properties={key: ""})) == []


def test_nodes_that_reload_any_certificate():
    [warning] = read_warnings(declare(SOURCE, kafka_properties={"ssl.allow.dn.changes": True}))
    assert warning.endswith("[security_check_off]")


@pytest.mark.parametrize(
    ("key", "value", "loss"),
    [
        ("producer.override.ssl.endpoint.identification.algorithm", "", "host names"),
        ("elastic.https.ssl.endpoint.identification.algorithm", " ", "host names"),
        ("connection.uri", "mongodb://db/?tlsAllowInvalidHostnames=true", "host names"),
        ("splunk.hec.ssl.validate.certs", "False", "the server's identity"),
        ("database.ssl.mode", "trust", "the server's identity"),
        (
            "connection.url",
            "jdbc:sqlserver://db;trustServerCertificate=true;a=b",
            "Remove trustServerCertificate=true,",
        ),
        ("database.sslmode", "disable", "switches off TLS"),
        ("database.encrypt", "false", "switches off TLS"),
    ],
)
def test_clients_that_switch_a_check_off(key, value, loss):
    for inventory in (
        declare({**SOURCE, key: value}),
        declare(SOURCE, {key: f"{value};password={SECRET}" if "//" in value else value}),
        declare(SOURCE, properties={key: value}),
    ):
        [warning] = read_warnings(inventory)
        assert loss in warning
        assert warning.endswith("[security_check_off]")
