"""The complete server.properties, and every property that is refused."""

from __future__ import annotations

import re
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.components import (
    FilterModule,
    server_properties,
    with_secrets,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.property_rules import (
    JMX_REPORTER,
    RESERVED,
    accept_property,
    allowed_beyond,
)
from tests.unit.plugins.module_utils.views import as_fact

COMMON = {
    "controller.listener.names": "CONTROLLER",
    "controller.quorum.auto.join.enable": "false",
    "controller.quorum.bootstrap.servers": "controller-1:9093,controller-2:9093,controller-3:9093",
    "default.replication.factor": "3",
    "listener.security.protocol.map": "CLIENT:PLAINTEXT,CONTROLLER:PLAINTEXT",
    "metadata.log.dir": "/var/lib/kafka/metadata",
    "min.insync.replicas": "2",
    "offsets.topic.replication.factor": "3",
    "share.coordinator.state.topic.min.isr": "2",
    "share.coordinator.state.topic.replication.factor": "3",
    "transaction.state.log.min.isr": "2",
    "transaction.state.log.replication.factor": "3",
}
CONTROLLER = {
    **COMMON,
    "advertised.listeners": "CONTROLLER://controller-1:9093",
    "listeners": "CONTROLLER://:9093",
    "log.dirs": "/var/lib/kafka/metadata",
    "node.id": "1",
    "process.roles": "controller",
}
BROKER = {
    **COMMON,
    "advertised.listeners": "CLIENT://broker-1:9092",
    "broker.rack": "a",
    "inter.broker.listener.name": "CLIENT",
    "listeners": "CLIENT://:9092",
    "log.dirs": "/var/lib/kafka/data",
    "node.id": "11",
    "process.roles": "broker",
}


@pytest.mark.parametrize(("host", "expected"), [("controller-1", CONTROLLER), ("broker-1", BROKER)])
def test_complete(inventory: Any, host: str, expected: dict[str, str]) -> None:
    found = server_properties(inventory.model(), host)
    assert found == {"properties": expected, "secrets": [], "problems": [], "warnings": []}
    assert list(found["properties"]) == sorted(expected)


NODE_PEM, TRUST_PEM = "/etc/kafka/tls/node.pem", "/etc/kafka/tls/trust.pem"


def secured_listener(name: str, clients: str) -> dict[str, str]:
    """Return the certificates of one listener; `clients` is whether it asks for theirs."""
    own = {"keystore.location": NODE_PEM, "keystore.type": "PEM", "client.auth": clients}
    found = {**own, "truststore.location": TRUST_PEM, "truststore.type": "PEM"}
    return {f"listener.name.{name}.ssl.{key}": value for key, value in found.items()}


def test_secured(inventory: Any) -> None:
    """Nodes are super users by certificate, clients log in, and no password is in the file."""
    model = inventory.set("all", kafka_security="tls+scram").model()
    wanted = {
        "allow.everyone.if.no.acl.found": "false",
        "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
        "super.users": "User:CN=kafka-node,O=orders;User:CN=kraftops-admin,O=orders",
        "controller.listener.names": "CONTROLLER_TLS",
        "controller.quorum.bootstrap.servers": "controller-1:9095,controller-2:9095,controller-3:9095",
        "listener.security.protocol.map": "CLIENT_TLS:SASL_SSL,INTERNAL:SSL,CONTROLLER_TLS:SSL",
        **secured_listener("controller_tls", "required"),
    }
    controller = {"advertised.listeners": "CONTROLLER_TLS://controller-1:9095", "listeners": "CONTROLLER_TLS://:9095"}
    broker = {
        "advertised.listeners": "CLIENT_TLS://broker-1:9094,INTERNAL://broker-1:9096",
        "listeners": "CLIENT_TLS://:9094,INTERNAL://:9096",
        "inter.broker.listener.name": "INTERNAL",
        **secured_listener("internal", "required"),
        **secured_listener("client_tls", "none"),
        "listener.name.client_tls.connections.max.reauth.ms": "3600000",
        "listener.name.client_tls.sasl.enabled.mechanisms": "SCRAM-SHA-512",
        "listener.name.client_tls.scram-sha-512.sasl.jaas.config": (
            "org.apache.kafka.common.security.scram.ScramLoginModule required;"
        ),
    }
    assert server_properties(model, "controller-1")["properties"] == {**CONTROLLER, **wanted, **controller}
    assert server_properties(model, "broker-1")["properties"] == {**BROKER, **wanted, **broker}


def test_properties_of_one_listener_name_one_that_exists(inventory: Any) -> None:
    inventory.set("all", kafka_security="tls+scram", kafka_properties={"listener.name.client_tls.max.connections": 9})
    assert inventory.problems() == []
    inventory.set("all", kafka_properties={"listener.name.client.max.connections": 9})
    assert "no node has a listener CLIENT, so the property would have no effect" in inventory.problems()[0]


def test_large_profile(inventory: Any) -> None:
    """Brokers make no beans of partitions; what the inventory says of them wins."""
    inventory.set("all", jmx_exporter_profile="large").set("broker-2", kafka_properties={"metrics.jmx.exclude": "none"})
    found = {
        host: server_properties(inventory.model(), host)["properties"].get("metrics.jmx.exclude")
        for host in ("controller-1", "broker-1", "broker-2")
    }
    excluded = found["broker-1"] or ""
    assert (found["controller-1"], found["broker-2"]) == (None, "none")
    for bean, is_excluded in (
        ("kafka.log:type=Log,name=Size,topic=t,partition=0", True),
        ("kafka.cluster:type=Partition,name=UnderReplicated,topic=t,partition=0", True),
        ("kafka.server:type=FetcherLagMetrics,name=ConsumerLag,clientId=x,topic=t,partition=0", True),
        ("kafka.log:type=LogManager,name=OfflineLogDirectoryCount", False),
        ("kafka.server:type=BrokerTopicMetrics,name=BytesInPerSec,topic=t", False),
    ):
        assert bool(re.fullmatch(excluded, bean)) == is_excluded, bean


def test_combined(inventory: Any) -> None:
    inventory.groups["kafka_brokers"].append("controller-1")
    properties = server_properties(inventory.model(), "controller-1")["properties"]
    assert properties["process.roles"] == "broker,controller"
    assert properties["log.dirs"] == "/var/lib/kafka/data"
    assert properties["listeners"] == "CLIENT://:9092,CONTROLLER://:9093"
    assert "controller.quorum.voters" not in properties


# version -> keys that are not in its file
VERSIONS = [
    ("3.9.2", {"controller.quorum.auto.join.enable", "share.coordinator.state.topic.min.isr"}),
    ("4.0.2", {"controller.quorum.auto.join.enable"}),
    ("4.1.2", {"controller.quorum.auto.join.enable"}),
    ("4.2.1", set()),
]


@pytest.mark.parametrize(("version", "absent"), VERSIONS)
def test_versions(inventory: Any, version: str, absent: set[str]) -> None:
    properties = server_properties(inventory.set("all", kafka_version=version).model(), "broker-1")["properties"]
    assert absent & set(properties) == set()
    present = {"controller.quorum.auto.join.enable", "share.coordinator.state.topic.min.isr"} - absent
    assert present <= set(properties)


def test_user_properties_by_role(inventory: Any) -> None:
    inventory.set("all", kafka_extra_properties_allowed=["auto.a", "auto.b*"])
    inventory.set("all", kafka_properties={"log.retention.ms": 1000, "auto.a": True, "auto.b": False})
    inventory.set("brokers", kafka_broker_properties={"log.retention.ms": 2000})
    inventory.set("all", kafka_controller_properties={"auto.b": "c"})
    model = inventory.model()
    broker = server_properties(model, "broker-2")["properties"]
    controller = server_properties(model, "controller-2")["properties"]
    assert (broker["log.retention.ms"], broker["auto.a"], broker["auto.b"]) == ("2000", "true", "false")
    assert (controller["log.retention.ms"], controller["auto.a"], controller["auto.b"]) == ("1000", "true", "c")


@pytest.mark.parametrize("key", ["num.partitions", "broker.session.timeout.ms", "broker.heartbeat.interval.ms"])
def test_what_one_role_says_both_get(inventory: Any, key: str) -> None:
    model = inventory.set("brokers", kafka_broker_properties={key: 4000}).model()
    assert server_properties(model, "controller-1")["properties"][key] == "4000"


def test_shared_key_told_twice(inventory: Any) -> None:
    inventory.set("brokers", kafka_broker_properties={"num.partitions": 3})
    inventory.set("broker-2", kafka_broker_properties={"num.partitions": 4})
    assert inventory.problems() == [
        "num.partitions: differs between nodes of cluster orders: 3 on broker-1, broker-3; 4 on broker-2. "
        "Set it in kafka_properties, once for the whole cluster."
    ]


def test_heartbeat(inventory: Any) -> None:
    inventory.set("all", kafka_properties={"broker.session.timeout.ms": 3000})
    assert inventory.warnings() == [
        "orders: broker.heartbeat.interval.ms = 2000: more than half of the session timeout of 3000 ms, so one lost "
        "heartbeat fences a broker. Raise broker.session.timeout.ms or lower the interval."
    ]


OWNED = "managed by the collection"
ILLEGAL = "an invalid value: Kafka would not start"
ZOOKEEPER = "a ZooKeeper property. Remove it: the cluster runs in KRaft mode"
REMOVED = "removed in Kafka 4.0"
GROUPS = "Add hosts to the groups kafka_controllers and kafka_brokers instead"
REPORTER = "without the JmxReporter, no metrics reach the exporter"
WHOLE = "not a whole number. Kafka accepts a whole number"
YAML_WORD = "a boolean: YAML reads on, off, yes and no as booleans"
CODECS = "gzip, lz4, producer, snappy, uncompressed, zstd"
TWICE = "a list with a duplicate or empty element. List each element once"
CLASS = "Include the package, as in org.example.Reporter, or omit the property"
NO_SUCH = "Kafka 4.3.1 has no such property"
CORRECT = "Correct or remove it; list plug-in properties in kafka_extra_properties_allowed"
DYNAMIC = (
    "not read from the file: Kafka accepts it only as a dynamic value, while partitions move. "
    "Remove it: tools that move partitions set it"
)
STORES = "Remove it. To use your own certificates, set kafka_tls_mode, or certificate in an entry of kafka_listeners"
CERTIFICATES = "Remove it. For clients with certificates, add an entry with protocol: SSL to kafka_listeners"
SECURITY = {
    "super.users": "Set kafka_super_users instead",
    "allow.everyone.if.no.acl.found": "Remove it, and grant permissions with kafka_users or kafka_acls",
    "sasl.enabled.mechanisms": "Set kafka_sasl_mechanisms instead, or mechanisms in an entry of kafka_listeners",
    "ssl.keystore.location": STORES,
    "ssl.keystore.password": STORES,
    "ssl.client.auth": CERTIFICATES,
    "listener.name.client.ssl.client.auth": CERTIFICATES,
    "listener.name.client.scram-sha-512.sasl.jaas.config": "Remove it, and declare the logins with kafka_users and kafka_oauth",
}
# version, key, value, as it is shown, the rest of the message
REFUSED: list[tuple[str, str, Any, str, str]] = [
    *(("4.3.1", key, "x", "x", f"{OWNED}. {fix}") for key, fix in RESERVED.items()),
    ("3.9.2", "controller.quorum.voters", "1@a:1", "1@a:1", f"{OWNED}. {GROUPS}"),
    ("4.3.1", "controller.quorum.bootstrap.servers", "a:1", "a:1", f"{OWNED}. {GROUPS}"),
    ("4.3.1", "zookeeper.connect", "a:1", "a:1", ZOOKEEPER),
    ("3.9.2", "zookeeper.connect", "a:1", "a:1", ZOOKEEPER),
    ("3.9.2", "control.plane.listener.name", "A", "A", ZOOKEEPER),
    (
        "4.0.2",
        "inter.broker.protocol.version",
        "3.9",
        "3.9",
        f"{REMOVED}. Remove it: the cluster's metadata version replaced it",
    ),
    ("4.0.2", "log.message.format.version", "3.0", "3.0", f"{REMOVED}. Remove it: there is only one format"),
    (
        "4.3.1",
        "log.message.timestamp.difference.max.ms",
        1,
        "1",
        f"{REMOVED}. Use log.message.timestamp.before.max.ms and log.message.timestamp.after.max.ms",
    ),
    (
        "4.3.1",
        "log.message.downconversion.enable",
        True,
        "true",
        f"{REMOVED}. Remove it: old clients are no longer served",
    ),
    ("4.3.1", "controlled.shutdown.max.retries", 1, "1", f"{REMOVED}. Remove it"),
    ("4.3.1", "controlled.shutdown.retry.backoff.ms", 1, "1", f"{REMOVED}. Remove it"),
    ("4.3.1", "delegation.token.master.key", "s3cret", "(hidden)", f"{REMOVED}. Remove it"),
    (
        "4.3.1",
        "delegation.token.secret.key",
        "s3cret",
        "(hidden)",
        "enables delegation tokens, with which a user could still log in after state: absent. "
        "Remove it, and give each application a login in kafka_users",
    ),
    ("4.3.1", "offsets.commit.required.acks", 1, "1", f"{REMOVED}. Remove it"),
    (
        "4.3.1",
        "auto.include.jmx.reporter",
        True,
        "true",
        f"{REMOVED}. Remove it, and add the JmxReporter to metric.reporters if you set that property",
    ),
    ("4.3.1", "leader.imbalance.per.broker.percentage", 1, "1", f"{REMOVED}. Remove it"),
    (
        "4.3.1",
        "eligible.leader.replicas.enable",
        True,
        "true",
        f"{REMOVED}. Remove it: it is a cluster feature now",
    ),
    ("4.0.2", "log.segment.bytes", 1000, "1000", f"{ILLEGAL}. Use 1048576 or more"),
    ("4.3.1", "log.segment.bytes", "1MB", "1MB", f"{WHOLE} of bytes, 1048576 or more, in digits only"),
    ("4.2.1", "num.replica.fetchers", 0, "0", f"{ILLEGAL}. Use 1 or more"),
    ("4.0.2", "remote.log.manager.copier.thread.pool.size", -1, "-1", f"{ILLEGAL}. Use 1 or more"),
    ("3.9.2", "num.partitions", 0, "0", f"{ILLEGAL}. Use 1 or more"),
    ("4.3.1", "metric.reporters", "a.B", "a.B", f"{REPORTER}. Add {JMX_REPORTER} to the list"),
    ("4.3.1", "a.b", None, "null", "no value. Set a value, use '' for an empty string, or remove the key"),
    (
        "4.3.1",
        "a.b",
        {"c": 1},
        "{'c': 1}",
        "a mapping, not a value. Use Kafka's full property name, such as log.retention.ms",
    ),
    ("4.3.1", "log.retention.hours", 168.0, "168.0", f"{WHOLE} of hours, in digits only"),
    ("4.3.1", "socket.request.max.bytes", "1e8", "1e8", f"{WHOLE} of bytes, 1 or more, in digits only"),
    ("4.3.1", "log.segment.ms", "7d", "7d", f"{NO_SUCH}. Did you mean log.roll.ms? {CORRECT}"),
    ("4.3.1", "log.roll.ms", "7d", "7d", f"{WHOLE} of milliseconds, in digits only"),
    ("4.3.1", "compression.type", False, "false", f"{YAML_WORD}. Kafka accepts one of {CODECS}; quote strings"),
    ("4.3.1", "compression.type", "gzipp", "gzipp", f"unknown to Kafka. Kafka accepts one of {CODECS}"),
    (
        "4.3.1",
        "num.io.threads",
        True,
        "true",
        f"{YAML_WORD}. Kafka accepts a whole number, 1 or more; quote strings",
    ),
    ("4.3.1", "auto.create.topics.enable", "nope", "nope", "neither true nor false. Use true or false"),
    ("4.3.1", "auto.create.topics.enable", 1, "1", "neither true nor false. Use true or false"),
    (
        "4.3.1",
        "log.cleanup.policy",
        ["delete", "compress"],
        "['delete', 'compress']",
        "compress: unknown to Kafka. Kafka accepts a list of these: compact, delete",
    ),
    ("4.3.1", "log.cleanup.policy", "delete,delete", "delete,delete", TWICE),
    (
        "4.3.1",
        "log.retention.ms",
        2**63,
        str(2**63),
        f"{ILLEGAL}. The largest number that Kafka accepts is {2**63 - 1}",
    ),
    ("4.3.1", "log.retention.hours", 0, "0", f"{ILLEGAL}. Use 1 or more, or -1 to keep messages forever"),
    ("4.3.1", "broker.session.timeout.ms", 0, "0", "brokers would not stay in the cluster. Use 1 or more"),
    ("4.3.1", "log.roll.ms", 0, "0", f"{ILLEGAL}. Use 1 or more"),
    ("4.3.1", "log.cleaner.min.cleanable.ratio", "2", "2", f"{ILLEGAL}. Kafka accepts a number from 0 to 1"),
    (
        "4.3.1",
        "log.cleaner.min.cleanable.ratio",
        "half",
        "half",
        "not a number. Kafka accepts a number from 0 to 1, in digits only",
    ),
    ("4.3.1", "compression.gzip.level", 0, "0", f"{ILLEGAL}. Kafka accepts a whole number from 1 to 9, or -1"),
    ("4.3.1", "kafka.metrics.reporters", "a.B,a.B", "a.B,a.B", TWICE),
    ("4.3.1", "create.topic.policy.class.name", "a b", "a b", f"not a class name. {CLASS}"),
    (
        "4.3.1",
        "log.retention.hour",
        24,
        "24",
        f"{NO_SUCH}. Did you mean log.retention.hours or log.retention.ms? {CORRECT}",
    ),
    ("4.3.1", "num.io.thread", 16, "16", f"{NO_SUCH}. Did you mean num.io.threads? {CORRECT}"),
    ("4.3.1", "message.max.byte", 1, "1", f"{NO_SUCH}. Did you mean message.max.bytes? {CORRECT}"),
    (
        "4.3.1",
        "listener.name.client.max.connection",
        1,
        "1",
        f"{NO_SUCH}. Did you mean listener.name.client.max.connections? {CORRECT}",
    ),
    ("4.2.1", "cordoned.log.dirs", "*", "*", "Kafka 4.2.1 has no such property: available from 4.3 on. Remove it"),
    ("4.3.1", "group.share.enable", "true", "true", f"{NO_SUCH}: 3.9 to 4.2 have it. Remove it"),
    ("4.3.1", "leader.replication.throttled.rate", 9, "9", DYNAMIC),
    ("4.3.1", "log.roll.ms", "${env:ROLL}", "${env:ROLL}", f"{WHOLE} of milliseconds, in digits only"),
    ("4.3.1", "metrics.jmx.blacklist", "a", "a", f"{NO_SUCH}. {CORRECT}"),
    *(
        (
            "4.3.1",
            key,
            "x",
            "(hidden)" if re.search("password|jaas|token", key) else "x",
            f"{OWNED}. {fix}",
        )
        for key, fix in SECURITY.items()
    ),
    (
        "4.3.1",
        "authorizer.class.name",
        "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
        "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
        f"{OWNED}. Remove it: every cluster with TLS (kafka_security) has Kafka's standard authorizer",
    ),
    ("4.3.1", "a b", "x", "x", "not a property name. Use Kafka's own name, such as log.retention.ms"),
]


@pytest.mark.parametrize("name", ["kafka_properties", "kafka_broker_properties"])
@pytest.mark.parametrize("row", REFUSED)
def test_refused(inventory: Any, name: str, row: tuple[str, str, Any, str, str]) -> None:
    version, key, value, shown, expected = row
    inventory.set("all", kafka_version=version).set("broker-1", **{name: {key: value}})
    said = f" = {shown}" if shown else ""
    assert inventory.problems() == [f"broker-1: {name}[{key}]{said}: {expected}."]
    assert inventory.tree()["nodes"]["broker-1"]["properties"] == {}


# version, key, value, as it is written
ACCEPTED: list[tuple[str, str, Any, str]] = [
    ("3.9.2", "inter.broker.protocol.version", "3.9", "3.9"),
    ("3.9.2", "log.segment.bytes", 1000, "1000"),
    ("3.9.2", "remote.log.manager.copier.thread.pool.size", -1, "-1"),
    ("3.9.2", "log.cleanup.policy", "delete,delete", "delete,delete"),
    ("3.9.2", "metrics.jmx.blacklist", "a.*", "a.*"),
    ("4.1.2", "num.replica.fetchers", 0, "0"),
    ("3.9.2", "metric.reporters", "a.B", "a.B"),
    ("4.3.1", "metric.reporters", ["a.B", JMX_REPORTER], f"a.B,{JMX_REPORTER}"),
    ("4.3.1", "controller.quorum.fetch.timeout.ms", 3000, "3000"),
    ("4.3.1", "log.retention.hours", 48, "48"),
    ("4.3.1", "log.retention.hours", "+168", "168"),
    ("4.3.1", "log.retention.ms", "0604800000", "604800000"),
    ("4.3.1", "num.io.threads", "09", "9"),
    ("4.3.1", "auto.create.topics.enable", "True", "true"),
    ("4.3.1", "auto.create.topics.enable", False, "false"),
    ("4.3.1", "log.cleanup.policy", ["delete", "compact"], "delete,compact"),
    ("4.3.1", "log.cleanup.policy", " compact , delete ", "compact,delete"),
    ("4.3.1", "log.cleaner.min.cleanable.ratio", "5e-1", "0.5"),
    ("4.3.1", "compression.gzip.level", -1, "-1"),
    ("4.3.1", "group.consumer.migration.policy", "Upgrade", "Upgrade"),
    ("4.3.1", "listener.name.client.max.connections", "010", "10"),
    ("4.3.1", "ssl.principal.mapping.rules", r"RULE:^CN=([^,]+),O=a\\.b.*$/$1/", r"RULE:^CN=([^,]+),O=a\\.b.*$/$1/"),
    ("4.3.1", "sasl.kerberos.principal.to.local.rules", r"RULE:[1:$1](a\\.b)", r"RULE:[1:$1](a\\.b)"),
    ("4.3.1", "config.providers.env.class", "a.B", "a.B"),
    ("4.3.1", "config.providers", "env", "env"),
    ("3.9.2", "config.providers", "env", "env"),
    ("4.3.1", "rsm.config.chunk.size", "4MiB", "4MiB"),
    ("4.3.1", "rlmm.config.remote.log.metadata.topic.replication.factor", 3, "3"),
    ("4.3.1", "metrics.context.cluster", "orders", "orders"),
    ("4.5.0", "num.io.threads", 9, "9"),
]


@pytest.mark.parametrize(("version", "key", "value", "written"), ACCEPTED)
def test_accepted(version: str, key: str, value: Any, written: str) -> None:
    assert accept_property(key, value, version, allowed_beyond([], {})) == written


def test_what_plug_ins_bring(inventory: Any) -> None:
    wanted = {
        "acme.reporter.url": "x\ny ",
        "remote.log.storage.manager.impl.prefix": "tier.",
        "tier.bucket": "b",
        "rsm.config.bucket": "b",
    }
    inventory.set("all", kafka_extra_properties_allowed=["acme.*"]).set("broker-1", kafka_properties=wanted)
    assert inventory.problems() == [f"broker-1: kafka_properties[rsm.config.bucket] = b: {NO_SUCH}. {CORRECT}."]
    properties = inventory.tree()["nodes"]["broker-1"]["properties"]
    assert with_secrets(properties, "broker-1", inventory.hostvars["broker-1"])["acme.reporter.url"] == "x\ny "


def test_a_reference_that_kafka_resolves(inventory: Any) -> None:
    wanted = {"config.providers": "env", "config.providers.env.class": "a.B", "log.roll.ms": "${env:ROLL}"}
    inventory.set("broker-1", kafka_properties=wanted)
    assert inventory.problems() == []


@pytest.mark.parametrize("value", [["*"], [3], ["a b"]])
def test_patterns_that_are_none(inventory: Any, value: Any) -> None:
    inventory.set("broker-1", kafka_extra_properties_allowed=value)
    assert [line.split(": ")[-1] for line in inventory.problems()] == [
        "not a list of property names. Use a list such as [acme.reporter.*]."
    ]


def test_a_pattern_where_a_list_is_wanted(inventory: Any) -> None:
    [line] = inventory.set("broker-1", kafka_extra_properties_allowed="acme.*").problems()
    assert "a string, not a list. Write it as a list in YAML" in line


def test_unknown_host(inventory: Any) -> None:
    found = server_properties(inventory.model(), "nobody")
    assert found["properties"] == {}
    assert [one["why"] for one in found["problems"]] == ["not a Kafka host of this inventory"]


def test_plugin() -> None:
    assert FilterModule().filters()["_server_properties"].__wrapped__ is server_properties


def test_secrets_are_named(inventory: Any) -> None:
    """Also those whose names do not tell it: for the modules that report what a host has."""
    model, key = inventory.tree(), "ssl.principal.mapping.rules"
    model["nodes"]["broker-1"]["properties"][key] = (
        f"SECRET kafka_properties[{key}] of broker-1, digest 0123456789abcdef"
    )
    assert server_properties(as_fact(model), "broker-1")["secrets"] == [key]
    assert server_properties(as_fact(model), "broker-2")["secrets"] == []
