"""Inputs of the kinds that people really have: each is refused, or accepted, for the right reason and in words that lead to it."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.check import SECRETS
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.variable_errors import explain_unreadable
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.variable_types import options_of
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.variable_unread import ELSEWHERE, OTHER_NAMES
from ansible_collections.kraftops.kafka.plugins.plugin_utils._role_specs import read_role_specs
from tests.unit.plugins.inventories import read_plain

SIX = "controller-1, controller-2, controller-3 and 3 more"
PLUGIN = "; list plug-in properties in kafka_extra_properties_allowed"
CLIENT = "a client property, which brokers and controllers ignore. Remove it."
ADDRESS = "removed from Kafka long ago. Set kafka_address and kafka_port instead."
NUMBER = "not a whole number. Kafka accepts a whole number, 1 or more, in digits only."
BY_OTHERS = "a property of Confluent Server, not of Apache Kafka. Remove it" + PLUGIN + "."
WRONG_PROPERTIES: list[tuple[str, Any, str]] = [
    # The property in another spelling.
    *(
        (name, 24, f" = 24: Kafka 4.3.1 has no such property. Did you mean {meant}? Correct or remove it{PLUGIN}.")
        for name, meant in (
            ("LOG.RETENTION.HOURS", "log.retention.hours"),
            ("log_retention_hours", "log.retention.hours"),
            ("KAFKA_LOG_RETENTION_HOURS", "log.retention.hours"),
            ("KAFKA_CFG_NUM_PARTITIONS", "num.partitions"),
            ("segment.ms", "log.roll.ms"),
        )
    ),
    # Somebody else's.
    ("KAFKA_HEAP_OPTS", "-Xmx4g", " = -Xmx4g: an environment variable, not a property. Set kafka_heap instead."),
    ("bootstrap.servers", "b:9092", f" = b:9092: {CLIENT}"),
    ("acks", "all", f" = all: {CLIENT}"),
    ("advertised.host.name", "b", f" = b: {ADDRESS}"),
    ("confluent.balancer.enable", True, f" = true: {BY_OTHERS}"),
    # For a listener.
    (
        "listener.name.CLIENT.max.connections",
        9,
        " = 9: the listener's name is in upper case, so Kafka ignores the property. Use listener.name.client.max.connections.",
    ),
    (
        "listener.name.external.max.connections",
        9,
        " = 9: no node has a listener EXTERNAL, so the property would have no effect. "
        "Use listener.name.client.max.connections or listener.name.controller.max.connections.",
    ),
    (
        "listener.name.client.log.retention.ms",
        9,
        " = 9: cannot be set per listener: it would have no effect. Use log.retention.ms without the listener.",
    ),
    # Values.
    ("log.retention.ms", None, " = null: no value. Set a value, use '' for an empty string, or remove the key."),
    ("num.io.threads", "", f" = '': {NUMBER}"),
    ("num.io.threads", "8\u00a0", f" = 8<U+00A0>: {NUMBER}"),
    ("num.io.threads", "\u200b8", f" = <U+200B>8: {NUMBER}"),
    ("num.io.threads", "1_000", f" = 1_000: {NUMBER}"),
    ("num.io.threads", 8.0, f" = 8.0: {NUMBER}"),
    (
        "log.retention",
        {"hours": 24},
        " = {'hours': 24}: a mapping, not a value. Use Kafka's full property name, such as log.retention.ms.",
    ),
    (
        "log.cleanup.policy",
        "compact,",
        " = compact,: an empty element: unknown to Kafka. Kafka accepts a list of these: compact, delete.",
    ),
    (
        "log.cleanup.policy",
        "Delete",
        " = Delete: unknown to Kafka. Kafka accepts a list of these: compact, delete.",
    ),
    (
        "max.connections.per.ip.overrides",
        "10.0.0.1",
        " = 10.0.0.1: an invalid value: Kafka would not start. Use address:number, separated by commas.",
    ),
    (
        "remote.log.metadata.manager.listener.name",
        "PLAINTEXT",
        " = PLAINTEXT: not a broker listener: Kafka would not start. Use CLIENT.",
    ),
    (
        "authorizer.class.name",
        "",
        " = '': managed by the collection. Remove it: every cluster with TLS (kafka_security) has Kafka's standard authorizer.",
    ),
]


@pytest.mark.parametrize(("name", "value", "said"), WRONG_PROPERTIES)
def test_property_is_refused(inventory: Any, name: str, value: Any, said: str) -> None:
    assert inventory.set("all", kafka_properties={name: value}).problems() == [f"{SIX}: kafka_properties[{name}]{said}"]


@pytest.mark.parametrize(
    ("name", "value", "written"),
    [
        ("num.io.threads", "+08 ", "8"),
        ("num.io.threads", "8\n", "8"),
        ("log.cleaner.enable", "TRUE ", "true"),
        ("log.cleanup.policy", ["compact", "delete"], "compact,delete"),
        ("max.connections.per.ip.overrides", "10.0.0.1:9, ::1:10", "10.0.0.1:9, ::1:10"),
        ("max.connections.per.ip.overrides", "", ""),
        ("listener.name.controller.max.connections", 9, "9"),
        ("principal.builder.class", "com.acme.Builder$Inner", "com.acme.Builder$Inner"),
        ("replica.selector.class", "org.apache.kafka.common.replica.RackAwareReplicaSelector", None),
        ("remote.log.storage.system.enable", "False", "false"),
        ("remote.log.metadata.manager.listener.name", "CLIENT", "CLIENT"),
        ("group.consumer.session.timeout.ms", 60000, "60000"),
        ("controller.quorum.fetch.max.bytes", 2000000, "2000000"),
    ],
)
def test_property_is_accepted(inventory: Any, name: str, value: Any, written: str | None) -> None:
    found = inventory.set("all", kafka_properties={name: value}).check()
    assert found["problems"] == found["warnings"] == []
    assert read_plain(found["model"])["nodes"]["broker-1"]["properties"] == {
        name: value if written is None else written
    }


NOT_STARTED = "Kafka would not start. Lower it, or raise"


@pytest.mark.parametrize(
    ("properties", "said"),
    [
        (
            {"group.consumer.session.timeout.ms": 70000},
            "group.consumer.session.timeout.ms = 70000: greater than group.consumer.max.session.timeout.ms (60000 by default): "
            f"{NOT_STARTED} group.consumer.max.session.timeout.ms.",
        ),
        (
            {"replica.lag.time.max.ms": 400},
            "replica.fetch.wait.max.ms = 500 by default: greater than replica.lag.time.max.ms (400): "
            f"{NOT_STARTED} replica.lag.time.max.ms.",
        ),
        (
            {"queued.max.request.bytes": 1000},
            "queued.max.request.bytes = 1000: less than socket.request.max.bytes (104857600 by default): Kafka would not start. Raise "
            "it, or lower socket.request.max.bytes; -1 means no limit.",
        ),
        ({"queued.max.request.bytes": -1, "replica.lag.time.max.ms": 500}, ""),
        (
            {"connections.max.idle.ms": 100},
            "connection.failed.authentication.delay.ms = 100 by default: not less than connections.max.idle.ms (100): "
            f"{NOT_STARTED} connections.max.idle.ms.",
        ),
        (
            {"log.cleaner.threads": 200},
            "log.cleaner.dedupe.buffer.size = 134217728 by default: not more than 1 MiB for each of the log.cleaner.threads (200): "
            "Kafka would not start. Raise it, or lower log.cleaner.threads.",
        ),
        (
            {
                "remote.log.storage.system.enable": True,
                "remote.log.storage.manager.class.name": "org.example.Storage",
                "log.retention.hours": 1,
                "log.local.retention.ms": 7200000,
            },
            "log.local.retention.ms = 7200000: more than log.retention.ms (3600000): Kafka would not start. "
            "Lower it, or use -2 to keep everything.",
        ),
    ],
)
def test_properties_that_do_not_fit_together(inventory: Any, properties: dict[str, Any], said: str) -> None:
    expected = [f"{SIX}: {said}"] if said else []
    assert inventory.set("all", kafka_properties=properties).problems() == expected


def test_nearer_property_replaces_its_synonyms(inventory: Any) -> None:
    """Kafka reads log.retention.ms before log.retention.hours, whichever of our variables each is in."""
    inventory.set("all", kafka_properties={"log.retention.ms": 604800000, "log.flush.scheduler.interval.ms": 9})
    inventory.set("brokers", kafka_broker_properties={"log.retention.hours": 24, "log.flush.interval.ms": 8})
    found = inventory.check()
    assert found["warnings"] == []
    expected = {"log.retention.hours": "24", "log.flush.scheduler.interval.ms": "9", "log.flush.interval.ms": "8"}
    assert read_plain(found["model"])["nodes"]["broker-1"]["properties"] == expected
    assert read_plain(found["model"])["nodes"]["controller-1"]["properties"]["log.retention.ms"] == "604800000"


def test_synonyms_side_by_side(inventory: Any) -> None:
    inventory.set("all", kafka_properties={"log.retention.ms": 604800000, "log.retention.hours": 24})
    assert inventory.warnings() == [
        f"{SIX}: log.retention.hours = 24: has no effect: Kafka uses log.retention.ms instead. Remove one of them."
    ]


@pytest.mark.parametrize(
    ("variables", "said"),
    [
        (
            {"kafka_properties": {"num.io.threads ": 9, "num.io.threads": 16}},
            "kafka_properties = {'num.io.threads ': 9, 'num.io.threads': 16}: "
            "num.io.threads is listed twice, once with surrounding whitespace. Remove one of them.",
        ),
        (
            {"kafka_log_levels": {"root": "INFO", "ROOT": "WARN"}},
            "kafka_log_levels[ROOT] = WARN: root is listed twice. Remove one of them.",
        ),
    ],
)
def test_key_that_is_there_twice(inventory: Any, variables: dict[str, Any], said: str) -> None:
    assert inventory.set("all", **variables).problems() == [f"{SIX}: {said}"]


JAVA_HOME = "Use the directory of a Java installation, such as /usr/lib/jvm/java-21-openjdk-amd64."


@pytest.mark.parametrize(
    ("variables", "said"),
    [
        ({"kafka_heap": ""}, "kafka_heap = '': not a heap size. Use a number followed by m or g, such as 512m or 4g."),
        (
            {"kafka_java_options": ["-Xmx4g"]},
            "kafka_java_options = -Xmx4g: the collection sets the heap size. Set kafka_heap instead.",
        ),
        (
            {"kafka_java_options": ["Dfoo=bar"]},
            "kafka_java_options = Dfoo=bar: not an option: Java would treat it as the class to run. Start it with a hyphen.",
        ),
        ({"kafka_java_options": ["--add-opens", "java.base/java.lang=ALL-UNNAMED", "-Da=b c"]}, ""),
        *(
            ({"kafka_java_options": [option]}, f"kafka_java_options = {option}: {said}")
            for option, said in (
                ("-Da=b -Dc=d", "several options in one element. Use a separate element for each."),
                ("-XX:+UseZGC", "a second garbage collector: Java would not start. Set kafka_gc_options instead."),
                (
                    "-Dlog4j.configuration=file:/x",
                    "a log4j file of your own is not supported, because log levels, size limits and alerts depend on the collection's. "
                    "Remove it. Set kafka_log_json: true for JSON (Kafka 4), kafka_log_levels for levels, kafka_log_file_size for sizes, "
                    "or log_shipper_enabled to send the logs to a search server (docs/logs.md).",
                ),
                (
                    "-cp",
                    "has no effect: the collection overrides the class path. Remove it, and list your jars in kafka_plugins.",
                ),
            )
        ),
        ({"kafka_gc_options": ["-XX:+UseZGC"], "kafka_java_options": ["-Da=b c - d"]}, ""),
        (
            {"kafka_jmx_agent": "/opt/agent.jar"},
            "kafka_jmx_agent = /opt/agent.jar: not an option: Java would treat it as the class to run. "
            "Use -javaagent:/path/agent.jar=options.",
        ),
        ({"kafka_jmx_agent": "-javaagent:/opt/agent.jar=9404"}, ""),
        ({"kafka_roll_silenced_alerts": []}, ""),
        (
            {"kafka_roll_silenced_alerts": ["KafkaOfflinePartitions"]},
            "kafka_roll_silenced_alerts = ['KafkaOfflinePartitions']: KafkaOfflinePartitions: cannot be silenced: it signals data loss "
            "or unavailability. Remove it from alerts.",
        ),
        (
            {"mtail_arguments": ["--port=1"]},
            "mtail_arguments = --port=1: already set by the collection. Set mtail_port instead.",
        ),
        ({"kafka_java_home": "jdk"}, f"kafka_java_home = jdk: a relative path. {JAVA_HOME}"),
        ({"kafka_java_home": "/usr/lib/jvm/temurin-21"}, ""),
        ({"host_sysctl": {"vm.swappiness": 1, "net.ipv4.tcp_rmem": "4096 87380 6291456"}}, ""),
        (
            {"host_sysctl": {"net.ipv4.tcp_sack": True}},
            "host_sysctl = {'net.ipv4.tcp_sack': true}: a boolean for net.ipv4.tcp_sack, but the kernel expects numbers. Use 1 or 0.",
        ),
        (
            {"host_sysctl": {"vm.swappiness": 1, "net core": 5}},
            "host_sysctl = {'vm.swappiness': 1, 'net core': 5}: not a kernel setting: net core. Write it as {vm.swappiness: 1}.",
        ),
        ({"kafka_java_home": "/usr"}, ""),
        (
            {"kafka_java_home": "/opt/jdk/bin/java"},
            "kafka_java_home = /opt/jdk/bin/java: a path inside a Java installation. Use /opt/jdk.",
        ),
        (
            {"kafka_java_home": "/home/me/.sdkman/jdk"},
            f"kafka_java_home = /home/me/.sdkman/jdk: a directory that systemd hides from services. {JAVA_HOME}",
        ),
        ({"kafka_topics": [{"name": "a", "partitions": "3", "config": {"retention.ms": 5, "acme.x": None}}]}, ""),
        *(
            (
                {"kafka_topics": [{"name": "a", "config": {key: 24}}]},
                f"kafka_topics: a: {key}: topics of Kafka 4.3.1 have no such config. {meant}Correct or remove it.",
            )
            for key, meant in (
                ("acme.x", ""),
                ("message.format.version", ""),
                ("retention_ms", "Did you mean retention.ms? "),
                ("log.retention.hours", "Did you mean retention.ms? "),
                ("log.segment.bytes", "Did you mean segment.bytes? "),
            )
        ),
        (
            {"kafka_topics": [{"name": "a", "partitions": 0}]},
            "kafka_topics: a: partitions is 0. Use 1 or more, or omit it.",
        ),
        (
            {"kafka_topics": [{"name": "a", "replication_factor": 4}]},
            "kafka_topics: a: 4 replicas need 4 brokers, but the cluster has 3. Lower replication_factor.",
        ),
        (
            {"kafka_topics": [{"name": "a", "replication_factor": 2, "config": {"min.insync.replicas": 2}}]},
            "kafka_topics: a: min.insync.replicas 2 of 2 replicas: with one broker down, acks=all writes would fail. "
            "Set it to 1.",
        ),
        (
            {"kafka_topics": [{"name": "a", "config": {"segment.ms": 0}}]},
            "kafka_topics: a: segment.ms=0: an invalid value. Use 1 or more.",
        ),
        (
            {"kafka_topics": [{"name": "a", "config": {"compression.type": False}}]},
            "kafka_topics: a: compression.type=false: a boolean: YAML reads on, off, yes and no as booleans. "
            "Kafka accepts one of gzip, lz4, producer, snappy, uncompressed, zstd; quote strings.",
        ),
        (
            {"kafka_artifacts": "/nowhere"},
            "kafka_artifacts = /nowhere: no such directory on the control node. Use a source that exists.",
        ),
        (
            {"kafka_artifacts": "file:/srv/x"},
            "kafka_artifacts = file:/srv/x: not a directory on the hosts. Use file:// and an absolute path: file:///srv/artifacts.",
        ),
        ({"kafka_security": "PLAINTEXT", "kafka_balance_throttle": "50MB/s", "kafka_balance_network": 0}, ""),
        (
            {"kafka_confirm_data_loss": "['log.retention.ms']"},
            "kafka_confirm_data_loss = ['log.retention.ms']: a string, not a list. Write it as a list in YAML, or on the command line "
            """as JSON: -e '{"kafka_confirm_data_loss": ["a", "b"]}'.""",
        ),
        (
            {"node_exporter_network_speed": {"eth0": "10G", "eth1": 2500}},
            "node_exporter_network_speed = {'eth0': '10G', 'eth1': 2500}: invalid speed for eth0. Use a number of Mbit/s, as in {eth0: "
            "10000}.",
        ),
        (
            {"log_shipper_memory_max": 256},
            "log_shipper_memory_max = 256: read as bytes, which is too little for a program to start. Use 256M if you mean MiB.",
        ),
        ({"kafka_topics": [{"partitions": 3}]}, "kafka_topics = {'partitions': 3}: missing name. Set name."),
        (
            {"kafka_topics": [{"name": "a", "replicas": 3}]},
            "kafka_topics = {'name': 'a', 'replicas': 3}: unknown: replicas. Valid keys are name, partitions, replication_factor, "
            "config, state.",
        ),
        (
            {"kafka_topics": [{"name": "a", "partitions": "many"}]},
            "kafka_topics = {'name': 'a', 'partitions': 'many'}: partitions is not a whole number. "
            "Use a number from 0 to 2147483647.",
        ),
        (
            {"kafka_topics": [{"name": "a", "config": {"retention.ms": "7d"}}]},
            "kafka_topics: a: retention.ms=7d: not a whole number. "
            "Kafka accepts a whole number of milliseconds, -1 or more, in digits only.",
        ),
        (
            {"kafka_topics": [{"name": "a b"}]},
            "kafka_topics: a b: not a valid topic name. Use at most 249 letters, digits, `.`, `_` and `-`.",
        ),
        (
            {"kafka_log_levels": {"log4j.appender.stdout": "x"}},
            "kafka_log_levels[log4j.appender.stdout] = x: a line from a log4j file, not a logger. "
            "Remove it: the collection writes the appenders.",
        ),
        (
            {"kafka_log_levels": {"root": "INFO, stdout"}},
            "kafka_log_levels[root] = INFO, stdout: a level followed by an appender, as in a log4j file. Use INFO alone.",
        ),
        (
            {"kafka_log_levels": {"log4j2.rootLogger.level": "INFO"}},
            "kafka_log_levels[log4j2.rootLogger.level] = INFO: a name from a log4j file, not a logger. Use root.",
        ),
        (
            {"kafka_log_levels": {"kafka": {"server": "INFO"}}},
            "kafka_log_levels[kafka] = {'server': 'INFO'}: a mapping, not a level. "
            "Use the logger's full name, such as kafka.server.",
        ),
        ({"kafka_log_levels": {"kafka": "warning"}}, "kafka_log_levels[kafka] = warning: not a log level. Use WARN."),
        (
            {"kafka_artifacts_catalogue": {"kafka": "x"}},
            "kafka_artifacts_catalogue = {'kafka': 'x'}: kafka has no mapping of versions. Use the format of packaging/catalogue.yml: "
            "{kafka: {versions: {'4.3.2': {digests: {any: 'sha512:...'}}}}}.",
        ),
        (
            {"kafka_artifacts": "oficial"},
            "kafka_artifacts = oficial: not a source of artifacts. Use official, an https:// mirror, file:/// with a directory on each "
            "host, or a directory on the control node.",
        ),
    ],
)
def test_variable(inventory: Any, variables: dict[str, Any], said: str) -> None:
    assert inventory.set("all", **variables).problems() == ([f"{SIX}: {said}"] if said else [])


HOOK = [{"url": "http://chat/hook-s3cr3t"}]
DOCUMENTED = "See the role's documentation for the options of a receiver."


@pytest.mark.parametrize(
    ("receiver", "said"),
    [
        ({"name": "a", "webhook_configs": HOOK, "severities": ["info"], "matchers": ['topic="x"']}, ""),
        ({"name": 5, "webhook_configs": HOOK}, ""),
        ({"name": "a", "future_configs": HOOK}, ""),
        ({"name": "a"}, "no *_configs, so it would notify no one"),
        ({"name": "a", "slack_configs": []}, "slack_configs is empty, so it would notify no one"),
        ({"name": "a", "slack_configs": {}}, "slack_configs must be a list of mappings"),
        (
            {"name": "a", "slak_configs": HOOK},
            "slak_configs is unknown to Alertmanager (did you mean slack_configs?)",
        ),
        (
            {"name": "a", "webhook_configs": HOOK, "severities": "info"},
            "severities must be a list of critical, warning, info",
        ),
        (
            {"name": "a", "webhook_configs": HOOK, "matchers": {"topic": "x"}},
            "matchers must be a list of strings such as 'topic=\"orders\"'",
        ),
        ({"name": "a", "email_configs": [{"to": "a@b"}]}, "email needs alertmanager_smtp with smarthost and from"),
    ],
)
def test_receiver(inventory: Any, receiver: dict[str, Any], said: str) -> None:
    """Before any host is contacted, and without its secrets."""
    found = inventory.set("monitor-1", alertmanager_receivers=[receiver]).check()
    expected = [f"monitor-1: alertmanager_receivers[a]: {said}. {DOCUMENTED}"] if said else []
    assert inventory.problems() == expected
    assert "s3cr3t" not in str(found["lines"])


def test_folders_with_content(inventory: Any, tmp_path: Path) -> None:
    """Without its rules Prometheus would tell nobody of anything, and no role would say so."""
    said = f"monitor-1: prometheus_content_dir = {tmp_path}: this folder on the control node has no *.yml."
    found = inventory.set("monitor-1", prometheus_content_dir=str(tmp_path)).problems()
    assert found == [f"{said} Use a folder that contains such files."]
    (tmp_path / "own.yml").write_text("groups: []\n")
    assert inventory.problems() == []
    inventory.set("monitor-1", prometheus_content_dir="rules")
    assert inventory.problems() == [
        "monitor-1: prometheus_content_dir = rules: a relative path. Use an absolute path on the control node."
    ]


def test_receivers_are_not_judged_where_nothing_uses_them(inventory: Any) -> None:
    assert (
        inventory.set("monitor-1", alertmanager_receivers=[{"name": "a"}], alertmanager_install=False).problems() == []
    )


PATTERN = "Use a regular expression such as ^orders, or .* for everything."


@pytest.mark.parametrize(
    ("variables", "said"),
    [
        (
            {"grafana_settings": {"smtp": "mail:25"}},
            "grafana_settings = (hidden): section smtp is not a mapping of strings and numbers. "
            "Use the form {smtp: {enabled: true, host: 'mail:25'}}.",
        ),
        ({"grafana_settings": {"smtp": {"password": "a#b", "enabled": True, "user": None}}}, ""),
        *(
            ({"grafana_settings": {section: {key: value}}}, f"grafana_settings = (hidden): {said}")
            for section, key, value, said in (
                ("server", "http_port", 80, "server.http_port has its own variable. Set grafana_port instead."),
                (
                    "server",
                    "protocol",
                    "https",
                    "server.protocol is https, but the collection uses http to reach Grafana. "
                    "Keep http, and put a TLS proxy in front of Grafana.",
                ),
                (
                    "smtp",
                    "password",
                    'a\n"""',
                    'smtp.password: grafana.ini cannot contain several lines with """. Correct it.',
                ),
            )
        ),
        *(
            (
                {"kafka_exporter_topic_filter": text},
                f"kafka_exporter_topic_filter = {text}: {why}. {PATTERN}" if why else "",
            )
            for text, why in (
                ("^orders", ""),
                ("*", "not a regular expression (nothing to repeat at position 0)"),
                (
                    "^(?!__)",
                    "a regular expression with a lookaround or backreference, which this program does not support",
                ),
            )
        ),
        *(
            (
                {"prometheus_retention_size": size},
                f"prometheus_retention_size = {size}: not a Prometheus size. "
                "Use a number and KB, MB, GB or TB, such as 10GB.",
            )
            for size in ("50G", "10gb", "1.5")
        ),
        ({"prometheus_retention_size": "1.5GB"}, ""),
        (
            {"prometheus_arguments": ["--storage.tsdb.retention.time=5d"]},
            "prometheus_arguments = --storage.tsdb.retention.time=5d: already set by the collection. "
            "Set prometheus_retention_time instead.",
        ),
        (
            {"node_exporter_arguments": ["collector.systemd"]},
            "node_exporter_arguments = collector.systemd: not an option. Start it with two hyphens.",
        ),
        ({"node_exporter_arguments": ["--collector.systemd", "--log.level", "debug"]}, ""),
        (
            {"node_exporter_arguments": ["--log.level debug"]},
            "node_exporter_arguments = --log.level debug: an option and its value in one element. "
            "Join them with an equals sign, as in --log.level=debug.",
        ),
        (
            {"kafka_exporter_arguments": ["--kafka.server=b:9092", "--topic.filter=x"]},
            "kafka_exporter_arguments = --topic.filter=x: already set by the collection. Set kafka_exporter_topic_filter instead.",
        ),
        ({"prometheus_arguments": ["--web.listen-address=127.0.0.1:9091", "--web.enable-admin-api"]}, ""),
        ({"prometheus_retention_size": 0}, ""),
    ],
)
def test_variable_of_monitoring(inventory: Any, variables: dict[str, Any], said: str) -> None:
    assert inventory.set("monitor-1", **variables).problems() == ([f"monitor-1: {said}"] if said else [])


EMPTY = "null: no value. Set one, or omit the variable."
ENDS = (
    "has leading or trailing whitespace. Remove it. If the value is encrypted, encrypt it again without the whitespace."
)
AGAIN = (
    "If the value is encrypted, encrypt it again without the line break: pipe it from printf %s, not from echo. "
    "Otherwise, write |- instead of | in YAML."
)


def test_key_with_nothing_behind_it(make: Any) -> None:
    """YAML reads it as null, with which a role would end in the middle of a run."""
    inventory = make()
    for name in ("grafana_settings", "prometheus_external_labels", "grafana_root_url", "alertmanager_receivers"):
        inventory.hostvars["monitor-1"] = {name: None}
        assert inventory.problems() == [f"monitor-1: {name} = {EMPTY}"]
    for name in ("kafka_properties", "kafka_log_levels", "kafka_rack"):
        inventory.hostvars["monitor-1"] = {name: None}
        assert inventory.problems() == []


@pytest.mark.parametrize(
    ("name", "value", "said"),
    [
        ("prometheus_install", "true ", f"true: {ENDS}"),
        ("grafana_bind_address", "127.0.0.1\n", f"127.0.0.1: ends with a line break. {AGAIN}"),
        ("prometheus_data_dir", "/srv/data ", f"/srv/data: {ENDS}"),
        ("kafka_heap", "4g\n", ""),
        ("log_shipper_ca", "-----BEGIN CERTIFICATE-----\n", ""),
        ("prometheus_rules_dir", "rules", "rules: a relative path. Use an absolute path."),
        ("grafana_dashboards_dir", "", "'': not a directory. Use an absolute path."),
    ],
)
def test_text_that_reaches_a_program_as_it_is(inventory: Any, name: str, value: str, said: str) -> None:
    expected = [f"monitor-1: {name} = {said}"] if said else []
    assert inventory.set("monitor-1", **{name: value}).problems() == expected


@pytest.mark.parametrize("name", SECRETS)
def test_password_that_was_piped_from_echo(inventory: Any, name: str) -> None:
    problems = inventory.set("monitor-1", **{name: "Zq8vN2xLr7Tk4w\n"}).problems()
    assert f"monitor-1: {name} = (hidden): ends with a line break. {AGAIN}" in problems


@pytest.mark.parametrize(("text", "count"), [("Zq8vN2xLr7Tk4w\n", 2), ("a key\nof several lines\n", 0)])
def test_line_break_of_a_secret_inside_a_variable(inventory: Any, text: str, count: int) -> None:
    inventory.set("monitor-1", grafana_settings={"smtp": {"password": text}})
    inventory.set("all", kafka_properties={"rsm.config.azure.account.key": text})
    assert len([line for line in inventory.warnings() if line.endswith(AGAIN)]) == count
    assert "Zq8v" not in str(inventory.check())


def test_refused_rack_is_no_missing_rack(inventory: Any) -> None:
    """One fault, one problem: what follows from it would not be true."""
    inventory.set("broker-1", kafka_rack="rack 1")
    assert inventory.problems() == [
        "broker-1: kafka_rack = rack 1: not a rack name. Use letters, digits and . _ - : / only."
    ]


def test_refused_password_is_no_missing_password(inventory: Any) -> None:
    inventory.set("all", log_shipper_enabled=True, log_shipper_urls=["https://s:9200"])
    inventory.set("all", log_shipper_user="kafka", log_shipper_password="p w")
    assert [one["why"].partition(",")[0] for one in inventory.check()["problems"]] == [
        "contains whitespace or invisible characters"
    ]


@pytest.mark.parametrize(("password", "warned"), [(5349, True), (1.1, True), ("012345", False)])
def test_password_that_came_as_a_number(inventory: Any, password: Any, warned: bool) -> None:
    why = "YAML parses it as a number and may have changed it: 010 becomes 8, and 1.10 becomes 1.1. Quote it."
    expected = [f"monitor-1: grafana_admin_password: {why}"] if warned else []
    assert inventory.set("monitor-1", grafana_admin_password=password).warnings() == expected


def test_ids_padded_with_zeros(inventory: Any) -> None:
    """YAML: 08 is a text, 011 is 9. Where all are texts, as in an INI inventory or out of a template, they are what they say."""
    for number in (1, 2, 3):
        inventory.set(f"broker-{number}", kafka_node_id=f"0{number + 10}")
    assert inventory.problems() == []
    inventory.set("broker-1", kafka_node_id="08").set("broker-2", kafka_node_id=9)
    assert inventory.problems() == [
        "kafka_node_id = 08: id with a leading zero (broker-1, broker-3): YAML reads 010 as 8. "
        "Write all ids without leading zeros."
    ]


def test_empty_elements_of_a_list_are_shown(inventory: Any) -> None:
    why = "not a directory. Use an absolute path."
    expected = [f"broker-1: kafka_log_dirs = {shown}: {why}" for shown in ("null", "''")]
    assert inventory.set("broker-1", kafka_log_dirs=["/srv/a", None, ""]).problems() == expected


@pytest.mark.parametrize(
    ("name", "right"),
    [
        ("KAFKA_VERSION", "kafka_version"),
        ("kafka_num_partitions", "kafka_properties[num.partitions]"),
        ("kafka_log_retention_hours", "kafka_properties[log.retention.hours]"),
        ("kafka_retention_hours", "kafka_properties[log.retention.hours]"),
        ("kafka_broker_log_retention_ms", "kafka_properties[log.retention.ms]"),
        ("kafka_broker_default_internal_replication_factor", "kafka_replication_factor"),
        ("kafka_controller_quorum_voters", "the group kafka_controllers"),
        ("broker_id", "kafka_node_id"),
        ("kafka_broker_port", "kafka_port"),
        ("kafka_advertised_host", "kafka_address"),
        ("kafka_min_isr", "kafka_min_insync_replicas"),
        ("kafka_heap_size_mb", "kafka_heap"),
        ("kafka_log_levels_broker", "kafka_log_levels_brokers"),
        ("node_exporter_extra_args", "node_exporter_arguments"),
        ("node_exporter_enabled", "node_exporter_install"),
        ("log_shipper_username", "log_shipper_user"),
        ("amq_streams_broker_log_retention_hours", "kafka_properties[log.retention.hours]"),
        ("amq_streams_broker_listener_tls_port", "kafka_tls_port"),
        ("amq_streams_kraft_node_id", "kafka_node_id"),
        ("kafka_java_heap", "kafka_heap"),
        ("kafka_log_dir", "kafka_app_log_dir (for server.log) or kafka_log_dirs (for the data)"),
        ("kafka_broker_log_dir", "kafka_app_log_dir"),
        ("kafka_data_log_dirs", "kafka_log_dirs"),
        ("kafka_controller_sysctl", "host_sysctl"),
        ("kafka_seq", "kafka_node_id"),
        ("kafka_nodeid", "kafka_node_id"),
        ("kafak_version", "kafka_version"),
        ("kafka_replicaton_facter", "kafka_replication_factor"),
    ],
)
def test_variable_that_nobody_reads(inventory: Any, name: str, right: str) -> None:
    said = f"{SIX}: {name}: this variable is not used. Did you mean {right}? Rename it, or use another prefix."
    assert inventory.set("all", **{name: "x"}).warnings() == [said]


@pytest.mark.parametrize(
    "name",
    [
        "kafka_user",
        "kafka_broker_user",
        "kafka_group",
        "kafka_restart",
        "kafka_install_dir",
        "kafka_cluster_id",
        "kafka_node_ip",
        "kafka_java_version",
        "kafka_tls_cert",
        "kafka_controller_ldap_password",
        "kafka_connect_cluster_name",
        "prometheus_remote_read",
    ],
)
def test_a_similar_name_with_another_meaning_is_no_hint(inventory: Any, name: str) -> None:
    [warning] = inventory.set("all", **{name: "x"}).warnings()
    assert warning.startswith(f"{SIX}: {name}: this variable is not used by this collection. Check its name")


def test_every_hint_names_variables_that_exist() -> None:
    named = set(re.findall(r"\w+_\w+", " ".join(OTHER_NAMES))) - {"kafka_brokers", "kafka_controllers"}
    options = options_of(read_role_specs())
    assert (named - options.keys(), ELSEWHERE.keys() & options.keys()) == (set(), set())


@pytest.mark.parametrize("name", ["alertmanager_slack_url", "alertmanager_pagerduty_key", "alertmanager_recievers"])
def test_nobody_would_be_told_of_an_alert(inventory: Any, name: str) -> None:
    assert inventory.set("monitor-1", **{name: "x"}).warnings() == [
        f"monitor-1: {name}: this variable is not used, so alerts reach no one. "
        "Did you mean alertmanager_receivers? Rename it, or use another prefix."
    ]


@pytest.mark.parametrize(
    "name", ["node_id", "broker", "ssl_enabled", "Kafka", "my_kafka_version", "hosting", "ntp_servers"]
)
def test_variable_of_somebody_else(inventory: Any, name: str) -> None:
    assert inventory.set("all", **{name: "x"}).warnings() == []


class BadSyntaxError(Exception):
    """Stands for what Jinja raises, by its name."""


@pytest.mark.parametrize(
    ("error", "said"),
    [
        (Exception("'vault_grafana' is undefined"), "refers to vault_grafana, which is undefined"),
        (Exception("'ansible_processor_vcpus' is undefined"), "needs host facts"),
        (Exception("Attempting to decrypt but no vault secrets found."), "encrypted, but no matching vault password"),
        (Exception("Syntax error in template: unexpected '}'"), "invalid template"),
        (BadSyntaxError("unexpected end"), "invalid template"),
        (Exception("Error in expression: No filter named 'nope'."), "invalid template"),
        (Exception("Recursive loop detected in template"), "its template refers to itself"),
        (Exception("object of type 'dict' has no attribute 'rack'"), "its template uses a key or an element"),
        (Exception(""), "refers to something undefined"),
    ],
)
def test_why_a_value_cannot_be_had(error: Exception, said: str) -> None:
    why, fix = explain_unreadable(error, "kafka_heap", {})
    assert why.startswith(said)
    assert fix.endswith(("set the value directly", "--vault-password-file")) or "facts" in why
