# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Warn about the limits on a message's way that are below that of its topic.

The sizes of fetches are not among them: a broker always returns the first batch, even if it is larger.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from typing import NamedTuple

from .._base.problems import Findings
from .._base.text import shorten_names
from .._base.values import LARGEST_INT
from .._config.property_types import whole_number
from .._connect.connector_config import is_sink
from .._connect.connector_rights import WRITTEN
from .._connect.mirror_config import DEFAULTS, intersect_patterns, map_copies
from .._model.connect import ABSENT, Mirror
from .._model.model import Model
from .cluster_topics import Topics, list_present, read_default
from .connect_mirrors import list_links
from .connect_variables import CONNECTORS, MIRRORS
from .property_relations import REQUEST

MESSAGE, SEGMENT = "max.message.bytes", "segment.bytes"
PRODUCER = {"max.request.size": 1 << 20, "buffer.memory": 32 << 20}
# Kafka's default for messages is 1 MiB and the 12 bytes before a batch, which a limit of 1 MiB does not contradict.
BATCH_HEADER, REQUEST_ROOM = 12, 1 << 20


class Limit(NamedTuple):
    """A setting that rejects larger messages. `place` says where to raise it, and `room` what it needs beyond a message."""

    cluster: str
    name: str
    value: int
    place: str
    room: int = 0


# A topic or a prefix, the size that it allows, and limits that its messages must pass.
Way = tuple[str, int, list[Limit]]


class _Limits:
    """The limits of one cluster."""

    def __init__(self, model: Model, cluster: str, declared: Topics) -> None:
        self.cluster, self.topics = cluster, {topic.name: topic for topic in list_present(declared[cluster])}
        self.defaults = {}
        for key, name in ((MESSAGE, "message.max.bytes"), (SEGMENT, "log.segment.bytes"), (REQUEST, REQUEST)):
            value = whole_number(read_default(model, cluster, name)) or 0
            other, room = ("", REQUEST_ROOM) if key == REQUEST else (f" (or as {key} in kafka_topics)", 0)
            self.defaults[key] = Limit(cluster, name, value, f"kafka_broker_properties{other}", room)
        self.is_static = any("message.max.bytes" in broker.properties for broker in model.brokers_of(cluster))

    def find(self, topic: str, key: str) -> Limit:
        own = whole_number(self.topics[topic].configs.get(key)) if topic in self.topics else None
        return self.defaults[key] if own is None else Limit(self.cluster, key, own, "kafka_topics")


def check_message_sizes(model: Model, declared: Topics, findings: Findings) -> None:
    """Warn once for each limit, with the topics whose messages it can reject."""
    exceeded: dict[Limit, dict[str, int]] = {}
    for topic, size, limits in _list_ways(model, {name: _Limits(model, name, declared) for name in declared}):
        for limit in limits:
            if 0 < limit.value < size - BATCH_HEADER:
                exceeded.setdefault(limit, {})[f"undeclared topics{topic[1:]}" if topic[0] == "*" else topic] = size
    for limit, sizes in exceeded.items():
        size, needed = max(sizes.values()), min(max(sizes.values()) + limit.room, LARGEST_INT)
        why = f"rejects messages that their topic allows: up to {size} bytes in {shorten_names(sizes)}"
        fix = f"Set it to {needed} or more in {limit.place}, or lower the topic's {MESSAGE}"
        findings.warning("message_size_limit", (limit.cluster, limit.name), limit.value, why, fix)


def _list_ways(model: Model, clusters: Mapping[str, _Limits]) -> Iterator[Way]:
    for own in clusters.values():
        for topic in (*own.topics, "*"):
            yield topic, own.find(topic, MESSAGE).value, [own.find(topic, SEGMENT), own.defaults[REQUEST]]
    for cluster, mirror in list_links(model.connect.values()):
        producer = _read_producer(model, cluster, f"{MIRRORS}[{mirror.name}]", {**DEFAULTS, **mirror.config})
        if mirror.source_cluster in clusters:
            yield from _follow_mirror(mirror, clusters[mirror.source_cluster], clusters[cluster], producer)
        else:
            yield from _follow_producer(map_copies(cluster, mirror, ["*"]).values(), clusters[cluster], producer)
    for cluster, group in model.connect.items():
        for name, connector in group.connectors.items():
            if connector.state != ABSENT and not is_sink(connector):
                written = [connector.config[key] + end for key, end in WRITTEN.items() if connector.config.get(key)]
                producer = _read_producer(model, cluster, f"{CONNECTORS}[{name}]", connector.config)
                yield from _follow_producer(written, clusters[cluster], producer)


def _follow_mirror(mirror: Mirror, source: _Limits, target: _Limits, producer: list[Limit]) -> Iterator[Way]:
    for topic, copy in map_copies(target.cluster, mirror, [*source.topics, "*"]).items():
        allowed, limits = source.find(topic, MESSAGE), [*producer, target.defaults[REQUEST], target.find(copy, SEGMENT)]
        # A copy that the mirror creates gets the source's limit, unless that is from server.properties.
        if copy in target.topics or (allowed.name != MESSAGE and source.is_static):
            limits.append(target.find(copy, MESSAGE))
        yield f"{topic} of {source.cluster}", allowed.value, limits


def _follow_producer(written: Collection[str], own: _Limits, producer: list[Limit]) -> Iterator[Way]:
    for topic in intersect_patterns(written, [*own.topics, "*"]):
        yield topic, own.find(topic, MESSAGE).value, producer


def _read_producer(model: Model, cluster: str, entry: str, config: Mapping[str, str]) -> list[Limit]:
    limits, shared = [], model.workers[model.connect[cluster].workers[0]].properties
    for name, default in PRODUCER.items():
        key = f"producer.override.{name}"
        value = whole_number(config.get(key) or shared.get(f"producer.{name}") or str(default)) or 0
        limits.append(Limit(cluster, key, value, f"{entry}[config]", REQUEST_ROOM))
    return limits
