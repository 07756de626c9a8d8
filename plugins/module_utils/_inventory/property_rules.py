# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide which properties users may set: those that the Kafka version has, with valid values, and those of plug-ins.

Rejected are properties that have their own variable, that Kafka would refuse or ignore, and the security properties that the collection
sets or depends on (security_properties.py).
"""

from __future__ import annotations

import difflib
import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from fnmatch import fnmatchcase
from functools import cache
from typing import Any

from .._base.values import BadValueError, property_value
from .._base.versions import minor_of
from .._config.found import IS_OPEN, SUPER_USERS, is_kept
from .._config.handshake import KEYS as TLS_LIMITS
from .._config.listener import CLIENT, CLIENT_TLS, CONTROLLER, CONTROLLER_TLS, INTERNAL
from .._config.property_check import ILLEGAL, check_value
from .._config.property_types import (
    DYNAMIC_ONLY,
    LISTENER,
    NODE,
    TOPIC,
    Definition,
    base_name,
    definitions_of,
    find_definition,
    newest_definition,
    split_list,
)
from .._config.security import LIFETIME
from .._config.tiered_storage import PREFIXES as TIERED_STORAGE
from .._config.update_mode import LISTENER_LIVE
from .property_hints import other_owner, other_spelling
from .security_properties import check_mechanism, check_security_value, refuse_owned

_LISTENERS = "Set kafka_address and the ports (kafka_tls_port, kafka_controller_tls_port) instead; add listeners with kafka_listeners"
_SECURITY = "Set kafka_security instead"
_REPLICATION = "Set kafka_replication_factor instead"
_MIN_ISR = "Set kafka_min_insync_replicas instead"
_GROUPS = "Add hosts to the groups kafka_controllers and kafka_brokers instead"
RESERVED = {
    "node.id": "Set kafka_node_id instead",
    "broker.id": "Set kafka_node_id instead",
    "process.roles": _GROUPS,
    "listeners": _LISTENERS,
    "advertised.listeners": _LISTENERS,
    "early.start.listeners": _LISTENERS,
    "listener.security.protocol.map": _SECURITY,
    "security.inter.broker.protocol": _SECURITY,
    "controller.listener.names": _LISTENERS,
    "inter.broker.listener.name": _LISTENERS,
    "log.dir": "Set kafka_log_dirs instead",
    "log.dirs": "Set kafka_log_dirs instead",
    "metadata.log.dir": "Set kafka_metadata_log_dir instead",
    "broker.rack": "Set kafka_rack instead",
    "default.replication.factor": _REPLICATION,
    "offsets.topic.replication.factor": _REPLICATION,
    "transaction.state.log.replication.factor": _REPLICATION,
    "share.coordinator.state.topic.replication.factor": _REPLICATION,
    "min.insync.replicas": _MIN_ISR,
    "transaction.state.log.min.isr": _MIN_ISR,
    "share.coordinator.state.topic.min.isr": _MIN_ISR,
    "controller.quorum.auto.join.enable": "Remove it: controllers join only when the collection adds them",
}
# Timeouts and sizes of the quorum may be tuned; its membership may not.
QUORUM_TUNING = re.compile(
    r"controller\.quorum\.((append\.linger|election\.backoff\.max|election\.timeout|fetch\.timeout|request\.timeout|retry\.backoff)\.ms"
    r"|fetch\.(snapshot\.)?max\.bytes)"
)
_ZOOKEEPER = "Remove it: the cluster runs in KRaft mode"
ZOOKEEPER_KEYS = (
    "control.plane.listener.name",
    "broker.id.generation.enable",
    "reserved.broker.max.id",
    "zookeeper.",
    "password.encoder.",
)
REMOVED_IN_4_0 = {
    "inter.broker.protocol.version": "Remove it: the cluster's metadata version replaced it",
    "log.message.format.version": "Remove it: there is only one format",
    "log.message.timestamp.difference.max.ms": (
        "Use log.message.timestamp.before.max.ms and log.message.timestamp.after.max.ms"
    ),
    "log.message.downconversion.enable": "Remove it: old clients are no longer served",
    "controlled.shutdown.max.retries": "Remove it",
    "controlled.shutdown.retry.backoff.ms": "Remove it",
    "delegation.token.master.key": "Remove it",
    "offsets.commit.required.acks": "Remove it",
    "auto.include.jmx.reporter": "Remove it, and add the JmxReporter to metric.reporters if you set that property",
    "leader.imbalance.per.broker.percentage": "Remove it",
    "eligible.leader.replicas.enable": "Remove it: it is a cluster feature now",
}
# Kafka does not start with a lower value, although its ConfigDef allows it (KafkaConfig.validateValues).
SMALLEST = {
    "log.cleaner.threads": 1,
    "log.flush.interval.ms": 0,
    "log.flush.scheduler.interval.ms": 0,
    "log.roll.jitter.ms": 0,
    "log.roll.ms": 1,
    "offsets.commit.required.acks": -1,
}
# org.apache.kafka.common.record.CompressionType, by id.
CODECS = ("offsets.topic.compression.codec", "share.coordinator.state.topic.compression.codec")
CODEC_IDS = "0 (none), 1 (gzip), 2 (snappy), 3 (lz4) or 4 (zstd)"
VERSIONS_OF_3_9 = {
    "inter.broker.protocol.version": re.compile(r"3\.[0-9](-IV[0-9])?"),
    "log.message.format.version": re.compile(r"(0\.(8|9|10|11)\.[0-9]|[123]\.[0-9])(-IV[0-9])?"),
}
ASSIGNORS = ("group.consumer.assignors", "group.share.assignors")
PROTOCOLS = "group.coordinator.rebalance.protocols"
# Kafka starts with 0, but the broker does not stay in the cluster.
USELESS_BELOW_ONE = ("broker.session.timeout.ms", "broker.heartbeat.interval.ms")
NEVER_ZERO = ("log.retention.ms", "log.retention.minutes", "log.retention.hours")
JMX_REPORTER = "org.apache.kafka.common.metrics.JmxReporter"

EXTRA = "kafka_extra_properties_allowed"
_PLUGIN = f"; list plug-in properties in {EXTRA}"
# Kafka also reads these, outside its ConfigDef: AbstractConfig (config.providers), JmxReporter, MetricsContext, KafkaCSVMetricsReporter.
PREFIXES = ("config.providers.", "metrics.context.", "kafka.csv.metrics.")
NAMES = ("config.providers", "metrics.jmx.include", "metrics.jmx.exclude")
NAMES_OF_3_9 = ("metrics.jmx.whitelist", "metrics.jmx.blacklist")
# ConfigTransformer: ${provider:[path:]key}. Only a node can resolve it.
REFERENCE = re.compile(r"\$\{[^}]*?:[^}]*?\}")
SIMILAR = 0.8
# The listeners without TLS and those with TLS; the brokers' listeners come first.
LISTENERS, TLS_LISTENERS = (CLIENT, CONTROLLER), (CLIENT_TLS, INTERNAL, CONTROLLER_TLS)
PER_LISTENER = LISTENER_LIVE | {LIFETIME, "principal.builder.class"}
_CONNECTIONS = re.compile(r"\s*([^,]+:\s*[0-9]+\s*(,\s*[^,]+:\s*[0-9]+\s*)*)?")


@dataclass(frozen=True)
class Beyond:
    """What a host may set beyond Kafka's own properties and values.

    `patterns` match plug-in properties (`acme.*`); `references` tells whether Kafka resolves `${provider:key}`; `listeners` are the names
    of the cluster's listeners.
    """

    patterns: tuple[str, ...] = ()
    references: bool = False
    listeners: tuple[str, ...] = LISTENERS
    is_found: bool = False
    """Whether the inventory has the listeners and the security settings too."""


def allowed_beyond(
    patterns: Iterable[str], properties: Mapping[str, Any], listeners: tuple[str, ...] = LISTENERS
) -> Beyond:
    """Return what a host may set beyond Kafka's own properties: those of plug-ins, and of tiered storage under its prefix."""
    storage = (f"{str(properties.get(key) or usual).strip()}*" for key, usual in TIERED_STORAGE.items())
    return Beyond((*patterns, *storage), bool(properties.get("config.providers")), listeners)


def accept_property(key: str, given: Any, version: str, beyond: Beyond) -> str:
    """Return a property's value as written to the file; raise BadValueError if the property or its value is not allowed."""
    text = property_value(given)
    if beyond.is_found and is_kept(key):
        # The values are those that the nodes run with, so only the name is checked here.
        if base_name(key) not in definitions_of(NODE) and key not in (SUPER_USERS, IS_OPEN):
            _known_otherwise(key, version, beyond)
        return text
    _owned(key)
    minor = minor_of(version)
    if key.startswith(ZOOKEEPER_KEYS):
        raise BadValueError("a ZooKeeper property", _ZOOKEEPER)
    if key in REMOVED_IN_4_0 and minor >= (4, 0):
        raise BadValueError("removed in Kafka 4.0", REMOVED_IN_4_0[key])
    refuse_owned(key)
    _of_a_listener(key, beyond.listeners)
    if key in definitions_of(DYNAMIC_ONLY):
        why = "not read from the file: Kafka accepts it only as a dynamic value, while partitions move"
        raise BadValueError(why, "Remove it: tools that move partitions set it")
    definition = find_definition(base_name(key), version)
    if definition is None:
        _known_otherwise(key, version, beyond)
        return text
    if beyond.references and REFERENCE.search(text) and definition.name not in TLS_LIMITS:
        return text.strip()
    written = check_value(definition, given, text)
    _beyond_the_table(definition, written, minor, beyond.listeners)
    check_security_value(definition.name, written)
    return written


def _owned(key: str) -> None:
    if key in RESERVED:
        raise BadValueError("managed by the collection", RESERVED[key])
    if key.startswith("controller.quorum.") and not QUORUM_TUNING.fullmatch(key):
        raise BadValueError("managed by the collection", _GROUPS)


def _of_a_listener(key: str, listeners: tuple[str, ...]) -> None:
    """Raise BadValueError for a listener that no node has, or a property that cannot be set for a single listener."""
    if not LISTENER.fullmatch(key):
        return
    # Kafka looks for a listener's own properties under its name in lower case (ListenerName.configPrefix).
    known = [name.lower() for name in listeners]
    listener, name = key.split(".")[2], base_name(key)
    if listener not in known:
        meant = listener.lower()
        if meant in known:
            raise BadValueError(
                "the listener's name is in upper case, so Kafka ignores the property",
                f"Use listener.name.{meant}.{name}",
            )
        why = f"no node has a listener {listener.upper()}, so the property would have no effect"
        raise BadValueError(why, f"Use {' or '.join(f'listener.name.{other}.{name}' for other in known)}")
    if name in definitions_of(NODE) and name not in PER_LISTENER and not name.startswith(("ssl.", "sasl.")):
        raise BadValueError("cannot be set per listener: it would have no effect", f"Use {name} without the listener")
    if name in definitions_of(NODE):
        check_mechanism(key, listener)


def _known_otherwise(key: str, version: str, beyond: Beyond) -> None:
    """Accept properties that Kafka reads outside its ConfigDef, and those of plug-ins; reject every other name."""
    names = NAMES if minor_of(version) >= (4, 0) else (*NAMES, *NAMES_OF_3_9)
    if key in names or key.startswith(PREFIXES) or any(fnmatchcase(key, pattern) for pattern in beyond.patterns):
        return
    name = base_name(key)
    others = definitions_of(NODE).get(name)
    why = f"Kafka {version} has no such property"
    if others:
        raise BadValueError(f"{why}: {_lines(others)}", "Remove it")
    whose = other_owner(name)
    if whose:
        raise BadValueError(*whose)
    if name.startswith("confluent."):
        raise BadValueError("a property of Confluent Server, not of Apache Kafka", f"Remove it{_PLUGIN}")
    close = _of_topics(name) or other_spelling(name, {*definitions_of(NODE), *RESERVED}) or _near(name, version)
    meant = f"Did you mean {' or '.join(_in_place(key, name, candidate) for candidate in close)}? " if close else ""
    raise BadValueError(why, f"{meant}Correct or remove it{_PLUGIN}")


@cache
def _near(name: str, version: str) -> list[str]:
    names = [known for known in definitions_of(NODE) if find_definition(known, version) is not None]
    return difflib.get_close_matches(name, names, n=3, cutoff=SIMILAR)


def _of_topics(name: str) -> list[str]:
    """Return the broker property that corresponds to a topic property: log.roll.ms for segment.ms, and also for log.segment.ms."""
    definition = newest_definition(name, TOPIC) or newest_definition(
        name[len("log.") :] if name.startswith("log.") else name, TOPIC
    )
    return [definition.change] if definition is not None and definition.change != "-" else []


def _in_place(key: str, name: str, close: str) -> str:
    return key[: len(key) - len(name)] + close


def _lines(definitions: tuple[Definition, ...]) -> str:
    """Describe which versions have a property."""
    first = ".".join(map(str, definitions[0].first))
    if definitions[-1].is_current:
        return f"available from {first} on"
    last = ".".join(map(str, definitions[-1].last))
    return f"only {first} has it" if first == last else f"{first} to {last} have it"


def _assignors(definition: Definition, text: str) -> None:
    """Reject names that are neither a class nor one of the short names, all of which are in the default."""
    short = [name for name in split_list(definition.default) if "." not in name]
    wrong = [name for name in split_list(text) if "." not in name and name not in short]
    if wrong:
        known = f"{' or '.join(short)}, or " if short else ""
        raise BadValueError(f"unknown assignor {', '.join(wrong)}: Kafka would not start", f"Use {known}a class name")


def _beyond_the_table(definition: Definition, text: str, minor: tuple[int, int], listeners: tuple[str, ...]) -> None:
    _numbers_beyond(definition, text)
    if definition.name in VERSIONS_OF_3_9 and not VERSIONS_OF_3_9[definition.name].fullmatch(text):
        raise BadValueError("unknown version: Kafka would not start", "Remove it: in KRaft mode it has no effect")
    if definition.name == PROTOCOLS and "classic" not in split_list(text):
        raise BadValueError("classic is missing: Kafka would not start", "Add classic to the list")
    if definition.name in ASSIGNORS:
        _assignors(definition, text)
    if definition.name == "max.connections.per.ip.overrides" and not _CONNECTIONS.fullmatch(text):
        raise BadValueError(ILLEGAL, "Use address:number, separated by commas")
    of_brokers = [name for name in listeners if name not in (CONTROLLER, CONTROLLER_TLS)]
    if definition.name == "remote.log.metadata.manager.listener.name" and text.upper() not in of_brokers:
        raise BadValueError("not a broker listener: Kafka would not start", f"Use {' or '.join(of_brokers)}")
    if definition.name == "metric.reporters" and minor >= (4, 0) and JMX_REPORTER not in text.split(","):
        raise BadValueError("without the JmxReporter, no metrics reach the exporter", f"Add {JMX_REPORTER} to the list")


def _numbers_beyond(definition: Definition, text: str) -> None:
    """Reject numbers that the ConfigDef allows but Kafka's classes reject."""
    if definition.name in SMALLEST and int(text) < SMALLEST[definition.name]:
        raise BadValueError(ILLEGAL, f"Use {SMALLEST[definition.name]} or more")
    if definition.name in USELESS_BELOW_ONE and int(text) < 1:
        raise BadValueError("brokers would not stay in the cluster", "Use 1 or more")
    if definition.name in NEVER_ZERO and text == "0":
        raise BadValueError(ILLEGAL, "Use 1 or more, or -1 to keep messages forever")
    if definition.name in CODECS and not 0 <= int(text) <= 4:
        raise BadValueError(ILLEGAL, f"Use {CODEC_IDS}")
