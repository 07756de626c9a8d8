# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Turn a reading into metrics, with the names and labels of danielqsj/kafka_exporter. An unknown value has no series."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping
from typing import NamedTuple, Optional

from .._admin.moves import Name
from .._files.textfile import format_labels
from .reading import Group, Reading

# The lag by which kafka_exporter marks a partition without a commit. KafkaConsumerUncommittedPartitions counts these.
UNCOMMITTED = -1
HELP = {
    "kafka_brokers": "Active brokers.",
    "kafka_broker_info": "The address of an active broker.",
    "kafka_lag_exporter_broker_up": "Whether a broker has answered all requests of the last reading, apart from share groups.",
    "kafka_lag_exporter_last_update_timestamp_seconds": "When the offsets were read.",
    "kafka_lag_exporter_reading_seconds": "How long the last reading took.",
    "kafka_topic_partitions": "Partitions of a topic.",
    "kafka_topic_partition_current_offset": "The high watermark of a partition.",
    "kafka_topic_partition_oldest_offset": "The first offset that a partition still has.",
    "kafka_topic_partition_leader": "The id of the broker that leads a partition.",
    "kafka_topic_partition_leader_is_preferred": "Whether the first replica leads a partition.",
    "kafka_topic_partition_replicas": "Replicas of a partition.",
    "kafka_topic_partition_in_sync_replica": "Replicas of a partition that are in sync.",
    "kafka_topic_partition_under_replicated_partition": "Whether a replica of a partition is out of sync.",
    "kafka_consumergroup_members": "Members of a group.",
    "kafka_consumergroup_current_offset": "The committed offset of a group, or the start offset of a share group.",
    "kafka_consumergroup_current_offset_sum": "The sum of a group's offsets in a topic.",
    "kafka_consumergroup_lag": "Messages that a group has not finished, or -1 if it has no commit in the partition.",
    "kafka_consumergroup_lag_sum": "The sum of a group's lag in a topic.",
}
# A metric, its labels as text, and its value. The text is made once for all metrics of a partition.
Sample = tuple[str, str, Optional[float]]


class Position(NamedTuple):
    """A group in one partition."""

    offset: int
    lag: Optional[int]


def render_page(reading: Reading, seconds: float) -> str:
    """Return the page for a reading that took so long."""
    lines = {name: [f"# HELP {name} {text}\n# TYPE {name} gauge\n"] for name, text in HELP.items()}
    for name, labels, value in _list_samples(reading, seconds):
        if value is not None:
            lines[name].append(f"{name}{labels} {value:.16g}\n")
    return "".join("".join(metric) for metric in lines.values())


def _list_samples(reading: Reading, seconds: float) -> Iterator[Sample]:
    yield "kafka_lag_exporter_last_update_timestamp_seconds", "", reading.timestamp
    yield "kafka_lag_exporter_reading_seconds", "", seconds
    yield "kafka_brokers", "", len(reading.brokers)
    for node_id, endpoint in reading.brokers.items():
        yield "kafka_broker_info", format_labels({"address": str(endpoint), "id": str(node_id)}), 1
        yield "kafka_lag_exporter_broker_up", format_labels({"id": str(node_id)}), node_id not in reading.failures
    sizes = Counter(item.topic for item in reading.partitions)
    for topic, size in sizes.items():
        yield "kafka_topic_partitions", format_labels({"topic": topic}), size
    yield from _list_partitions(reading)
    for name, group in reading.groups.items():
        yield "kafka_consumergroup_members", format_labels({"consumergroup": name}), group.members
        for topic, positions in _find_positions(group, reading.heads).items():
            if topic in sizes:
                yield from _list_positions({"consumergroup": name, "topic": topic}, positions)
                uncommitted = set(range(sizes[topic])) - positions.keys() if group.commits else set()
                for number in uncommitted:
                    labels = format_labels({"consumergroup": name, "topic": topic, "partition": str(number)})
                    yield "kafka_consumergroup_lag", labels, UNCOMMITTED


def _list_partitions(reading: Reading) -> Iterator[Sample]:
    for item in reading.partitions:
        name, labels = (item.topic, item.number), format_labels({"topic": item.topic, "partition": str(item.number)})
        yield "kafka_topic_partition_current_offset", labels, reading.heads.get(name)
        yield "kafka_topic_partition_oldest_offset", labels, reading.oldest.get(name)
        yield "kafka_topic_partition_leader", labels, item.leader if item.leader >= 0 else None
        yield "kafka_topic_partition_leader_is_preferred", labels, item.replicas[:1] == (item.leader,)
        yield "kafka_topic_partition_replicas", labels, len(item.replicas)
        yield "kafka_topic_partition_in_sync_replica", labels, len(item.isr)
        yield "kafka_topic_partition_under_replicated_partition", labels, len(item.isr) < len(item.replicas)


def _find_positions(group: Group, heads: Mapping[Name, int]) -> dict[str, dict[int, Position]]:
    """Return the positions by topic and partition. A commit beyond the head has no known lag."""
    positions: dict[str, dict[int, Position]] = {}
    for (topic, number), offset in group.commits.items():
        head = heads.get((topic, number))
        lag = head - offset if head is not None and head >= offset else None
        positions.setdefault(topic, {})[number] = Position(offset, lag)
    for (topic, number), share in group.shares.items():
        # Share groups are read after the heads, and must not seem to be beyond the log.
        start = min(share.start, heads.get((topic, number), share.start))
        positions.setdefault(topic, {})[number] = Position(start, share.lag)
    return positions


def _list_positions(labels: dict[str, str], positions: Mapping[int, Position]) -> Iterator[Sample]:
    for number, position in positions.items():
        with_partition = format_labels({**labels, "partition": str(number)})
        yield "kafka_consumergroup_current_offset", with_partition, position.offset
        yield "kafka_consumergroup_lag", with_partition, position.lag
    yield (
        "kafka_consumergroup_current_offset_sum",
        format_labels(labels),
        sum(position.offset for position in positions.values()),
    )
    lags = [position.lag for position in positions.values() if position.lag is not None]
    # A partial sum would look like a group that is catching up.
    yield "kafka_consumergroup_lag_sum", format_labels(labels), sum(lags) if len(lags) == len(positions) else None
