# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check values that are valid on their own but conflict: Kafka would not start, or would ignore one of them.

Source: KafkaConfig.validateValues, GroupCoordinatorConfig, ShareGroupConfig, LogConfig and CleanerConfig, whose rules no
table of properties shows; verified with the classes themselves.
"""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import Optional

from .._base.problems import Findings
from .._base.units import format_size
from .._base.values import LARGEST_INT, SMALLEST_HEAP
from .._config.property_types import find_definition, split_list, whole_number
from .._config.synonyms import FAMILIES, find_default, head_of, stated_value
from .._config.tiered_storage import ENABLED as TIERED
from .._model.model import Node

_KINDS = ("consumer", "share", "streams")


def _list_group_limits() -> list[tuple[str, str]]:
    """Return the ordered pairs among the minimum, the value and the maximum of each timing of a group."""
    pairs = []
    for kind in _KINDS:
        for timing in ("assignment.interval.ms", "heartbeat.interval.ms", "session.timeout.ms"):
            low, value, high = f"group.{kind}.min.{timing}", f"group.{kind}.{timing}", f"group.{kind}.max.{timing}"
            pairs += [(low, value), (value, high), (low, high)]
    return pairs


# The first must not be greater than the second.
ORDERED = (
    ("replica.fetch.wait.max.ms", "replica.socket.timeout.ms"),
    ("replica.fetch.wait.max.ms", "replica.lag.time.max.ms"),
    ("log.cleaner.min.compaction.lag.ms", "log.cleaner.max.compaction.lag.ms"),
    ("group.share.min.record.lock.duration.ms", "group.share.record.lock.duration.ms"),
    ("group.share.record.lock.duration.ms", "group.share.max.record.lock.duration.ms"),
    ("group.share.max.size", "group.share.max.share.sessions"),
    ("group.streams.num.standby.replicas", "group.streams.max.standby.replicas"),
    ("group.streams.num.warmup.replicas", "group.streams.max.warmup.replicas"),
    ("group.streams.min.task.offset.interval.ms", "group.streams.task.offset.interval.ms"),
    *_list_group_limits(),
)
# The first must be less than the second.
IDLE = "connections.max.idle.ms"
LESS = (
    ("connection.failed.authentication.delay.ms", IDLE),
    *((f"group.{kind}.heartbeat.interval.ms", f"group.{kind}.session.timeout.ms") for kind in _KINDS),
)
QUEUE, REQUEST = "queued.max.request.bytes", "socket.request.max.bytes"
BUFFER, THREADS, LEAST_BUFFER = "log.cleaner.dedupe.buffer.size", "log.cleaner.threads", 1 << 20
IO_BUFFER = "log.cleaner.io.buffer.size"
PER_IP, OVERRIDES = "max.connections.per.ip", "max.connections.per.ip.overrides"
CORDONED = "cordoned.log.dirs"
NOT_STARTED = "Kafka would not start"


def check_relations(
    host: str, properties: Mapping[str, str], version: str, findings: Findings, log_dirs: Sequence[str] = ()
) -> None:
    """Report properties of a node that together keep Kafka from starting, and those that another one overrides."""
    for members in FAMILIES.values():
        given = [name for name, _unit in members if name in properties and head_of(name) == members[0][0]]
        for name in given[1:]:
            why = f"has no effect: Kafka uses {given[0]} instead"
            findings.warning("no_effect", (host, name), properties[name], why, "Remove one of them")
    for low, high, than in _wrong(properties, version):
        small, large = (_said(name, properties, version) for name in (low, high))
        why = f"{than} {high} ({large}): {NOT_STARTED}"
        findings.problem((host, low), small, why, f"Lower it, or raise {high}")
    for name, value, why, fix in (*_sizes(properties, version), *_places(properties, log_dirs)):
        findings.problem((host, name), value, f"{why}: {NOT_STARTED}", fix)


def check_heap(node: Node, version: str, findings: Findings) -> None:
    """Report a broker's heap that the log cleaner's buffers fill. They are the only large ones that Kafka allocates when it starts."""
    buffer, copying, threads = (_number(name, node.properties, version) for name in (BUFFER, IO_BUFFER, THREADS))
    if not node.is_broker or node.properties.get("log.cleaner.enable") == "false" or not buffer or not threads:
        return
    # Each thread uses at most 2 GiB of its share.
    taken = min(buffer, threads * LARGEST_INT) + (copying or 0)
    why = f"a broker allocates {format_size(taken)} of it at its start, for {BUFFER} and {IO_BUFFER}"
    fix = f"Use {(taken + SMALLEST_HEAP) >> 20}m or more, or lower those properties"
    if node.heap_bytes <= taken:
        findings.problem((node.name, "kafka_heap"), node.heap, f"{why}: {NOT_STARTED}", fix)
    elif node.heap_bytes - taken < SMALLEST_HEAP // 2:
        why += f", which leaves only {format_size(node.heap_bytes - taken)}"
        findings.warning("small_heap", (node.name, "kafka_heap"), node.heap, why, fix)


def _wrong(properties: Mapping[str, str], version: str) -> Iterator[tuple[str, str, str]]:
    for pairs, least, than in ((ORDERED, 1, "greater than"), (LESS, 0, "not less than")):
        for low, high in pairs:
            if low in properties or high in properties:
                small, large = _number(low, properties, version), _number(high, properties, version)
                # Connections may be idle forever: a negative time.
                endless = high == IDLE and large is not None and large < 0
                if small is not None and large is not None and small - large >= least and not endless:
                    yield low, high, than


def _sizes(properties: Mapping[str, str], version: str) -> Iterator[tuple[str, str, str, str]]:
    """Yield a property, its value, the conflict that keeps Kafka from starting, and what to do."""
    queue, request = _number(QUEUE, properties, version), _number(REQUEST, properties, version)
    if queue is not None and request is not None and 0 < queue < request:
        why = f"less than {REQUEST} ({_said(REQUEST, properties, version)})"
        yield QUEUE, str(queue), why, f"Raise it, or lower {REQUEST}; -1 means no limit"
    buffer, threads = _number(BUFFER, properties, version), _number(THREADS, properties, version)
    if buffer is not None and threads and buffer // threads <= LEAST_BUFFER and {BUFFER, THREADS} & set(properties):
        why = f"not more than 1 MiB for each of the log.cleaner.threads ({_said(THREADS, properties, version)})"
        yield BUFFER, _said(BUFFER, properties, version), why, f"Raise it, or lower {THREADS}"
    if properties.get(PER_IP) == "0" and not properties.get(OVERRIDES):
        yield PER_IP, "0", f"no client could connect without {OVERRIDES}", f"Use 1 or more, or also set {OVERRIDES}"
    if properties.get(TIERED) == "true":
        yield from _local_retention(properties)


def _local_retention(properties: Mapping[str, str]) -> Iterator[tuple[str, str, str, str]]:
    """Check that brokers keep no more of a tiered topic than is kept in total; -2 means all of it, -1 no limit."""
    for whole, part in (
        ("log.retention.ms", "log.local.retention.ms"),
        ("log.retention.bytes", "log.local.retention.bytes"),
    ):
        kept = whole_number(stated_value(whole, properties) or find_default(whole, None))
        local = whole_number(properties.get(part))
        if kept is not None and local is not None and kept >= 0 and (local == -1 or local > kept):
            yield part, str(local), f"more than {whole} ({kept})", "Lower it, or use -2 to keep everything"


def _places(properties: Mapping[str, str], log_dirs: Sequence[str]) -> Iterator[tuple[str, str, str, str]]:
    unknown = [path for path in split_list(properties.get(CORDONED, "")) if path != "*" and path not in log_dirs]
    if unknown:
        yield CORDONED, ",".join(unknown), "not in kafka_log_dirs", "Use data directories of the node, or * for all"


def _number(name: str, properties: Mapping[str, str], version: str) -> Optional[int]:
    """Return a property's value, or None if the version lacks it or only the node can resolve it."""
    definition = find_definition(name, version)
    return whole_number(properties.get(name, definition.default)) if definition else None


def _said(name: str, properties: Mapping[str, str], version: str) -> str:
    number = _number(name, properties, version)
    return str(number) if name in properties else f"{number} by default"
