# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a connector's config says about the topics, groups and transactional ids that its user needs."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from typing import NamedTuple

from .._base import canary
from .._base.internal_topics import INTERNAL_TOPICS
from .._config.property_types import split_list
from .._model.connect import Connection, Connector
from . import layout
from .connector_config import CLASS, HISTORY, HISTORY_TOPIC, SIGNAL_TOPIC, is_sink, list_debezium_clients

EXACTLY_ONCE, OFFSETS_TOPIC = "exactly.once.source.support", "offsets.storage.topic"
# A run grants only the first kind. The second would be of that kind, if its name were not a pattern or reserved.
OWN, FOREIGN, DATA = "own", "foreign", "data"
TOPIC, GROUP, TRANSACTIONAL_ID = "topic", "group", "transactional_id"
# The keys with which sources usually name their topics, each with a * if it is a prefix.
WRITTEN = {"topic.prefix": "*", "kafka.topic": "", "topic": ""}
_TOPIC_NAME = re.compile(r"[A-Za-z0-9._-]{1,249}")
_OF_MIRRORS = re.compile(r"mm2-.*\.internal|.*\.(checkpoints|ledger)\.internal")
_PUBLISH, _KEEP = ("write", "create"), ("read", "write", "create", "describe_configs")


class Need(NamedTuple):
    """Rights that follow from a key. A name of the kind DATA that ends with * stands for some topics with that prefix."""

    kind: str
    key: str
    resource: str
    name: str
    operations: tuple[str, ...]


def list_needs(connector: Connector, connection: Connection, is_exactly_once: bool) -> Iterator[Need]:
    """Yield what the connector's `user` needs. Clients with a login of their own are left out."""
    config = {key: value.strip() for key, value in connector.config.items() if value.strip()}
    if is_sink(connector):
        key = "consumer.override.group.id"
        # Connect resets a sink's offsets by deleting its group, as the connector's user.
        yield _claim(key, GROUP, config.get(key, f"connect-{connector.name}"), ("read", "delete"))
        if (key := "errors.deadletterqueue.topic.name") in config:
            yield _claim(key, TOPIC, config[key], _PUBLISH)
    elif is_exactly_once or OFFSETS_TOPIC in config:
        # The workers have created their own topic already.
        operations = _KEEP if OFFSETS_TOPIC in config else ("read", "write")
        yield _claim(OFFSETS_TOPIC, TOPIC, config.get(OFFSETS_TOPIC, layout.OFFSETS), operations)
        if is_exactly_once:
            yield Need(OWN, CLASS, TRANSACTIONAL_ID, f"{layout.GROUP}-{connector.name}-*", ("write",))
    yield from _list_client_needs(config, list_debezium_clients(connector.config, connection))
    # Other connectors have some of Debezium's keys too, with other meanings.
    is_debezium = "topic.prefix" in config and ("debezium" in config.get(CLASS, "") or "database.hostname" in config)
    if is_debezium:
        yield from _list_debezium_topics(config)
    if not any(key.endswith(".override.bootstrap.servers") for key in config):
        yield from _list_reads(config) if is_sink(connector) else _list_writes(config, is_debezium)


def _claim(key: str, resource: str, name: str, operations: tuple[str, ...]) -> Need:
    if resource == GROUP:
        is_own = not re.search(r"\*|\$\{", name) and name not in (layout.GROUP, canary.GROUP)
    else:
        is_own = bool(_TOPIC_NAME.fullmatch(name)) and name not in INTERNAL_TOPICS and not _OF_MIRRORS.fullmatch(name)
    return Need(OWN if is_own else FOREIGN, key, resource, name, operations)


def _list_client_needs(config: Mapping[str, str], clients: list[str]) -> Iterator[Need]:
    if f"{HISTORY}producer." in clients and HISTORY_TOPIC in config:
        yield _claim(HISTORY_TOPIC, TOPIC, config[HISTORY_TOPIC], _KEEP)
        key = next(filter(config.get, (f"{HISTORY}consumer.group.id", f"{HISTORY}name")), "")
        group = config.get(key, f"{config.get('topic.prefix', '')}-schemahistory")
        yield _claim(key or "topic.prefix", GROUP, group, ("read",))
    if "signal.consumer." in clients:
        yield _claim(SIGNAL_TOPIC, TOPIC, config[SIGNAL_TOPIC], ("read",))
        key = "signal.consumer.group.id" if "signal.consumer.group.id" in config else "signal.kafka.groupId"
        yield _claim(key, GROUP, config.get(key, "kafka-signal"), ("read",))


def _list_debezium_topics(config: Mapping[str, str]) -> Iterator[Need]:
    prefix, join = config["topic.prefix"], config.get("topic.delimiter", ".").join
    if config.get("heartbeat.interval.ms", "0") != "0":
        usual = join((config.get("topic.heartbeat.prefix", "__debezium-heartbeat"), prefix))
        yield _claim("heartbeat.interval.ms", TOPIC, config.get("topic.heartbeat.name", usual), _PUBLISH)
    if config.get(key := "provide.transaction.metadata", "").lower() == "true":
        yield _claim(key, TOPIC, join((prefix, config.get("topic.transaction", "transaction"))), _PUBLISH)
    key = "notification.sink.topic.name"
    if key in config and "sink" in split_list(config.get("notification.enabled.channels", "")):
        yield _claim(key, TOPIC, config[key], _PUBLISH)


def _list_reads(config: Mapping[str, str]) -> Iterator[Need]:
    # Some sources, such as MirrorMaker's, name the topics of another system with the same key.
    for topic in split_list(config.get("topics", "")) if "Source" not in config.get(CLASS, "") else ():
        yield Need(DATA, "topics", TOPIC, topic, ("read",))
    if expression := config.get("topics.regex"):
        start = re.match(r"[\w-]*(?=\\?\.[^|]*$|$)", expression)
        yield Need(DATA, "topics.regex", TOPIC, f"{start[0] if start else ''}*", ("read",))


def _list_writes(config: Mapping[str, str], is_debezium: bool) -> Iterator[Need]:
    operations = _PUBLISH if "topic.creation.default.partitions" in config else ("write",)
    key = next(filter(config.get, WRITTEN), "")
    # A transformation or a naming strategy may send the records anywhere.
    is_routed = "topic.naming.strategy" in config or any("Rout" in value for value in config.values())
    if is_routed or not _TOPIC_NAME.fullmatch(config.get(key, "")):
        yield Need(DATA, CLASS, TOPIC, "*", operations)
    elif is_debezium:
        yield Need(DATA, key, TOPIC, f"{config[key]}{config.get('topic.delimiter', '.')}*", operations)
        if HISTORY_TOPIC in config and config.get("include.schema.changes", "").lower() != "false":
            # An application's topic may have this name already, so only the inventory can allow writes to it.
            yield _claim(key, TOPIC, config[key], ("create",))
            yield Need(DATA, key, TOPIC, config[key], ("write",))
    else:
        yield Need(DATA, key, TOPIC, config[key] + WRITTEN[key], operations)
