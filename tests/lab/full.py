"""Fill a cluster of 1,000 topics with messages and 600 groups, and read the page of its lag exporter."""

from __future__ import annotations

import json
import re
import time
from contextlib import ExitStack
from urllib.error import URLError

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.groups import GroupsNode
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.resources import split_batches
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.topics import LATEST
from tests.lab.live import wait_for
from tests.lab.metrics import fetch
from tests.lab.wire import library

TOPICS, PARTITIONS, GROUPS, TOPICS_PER_GROUP = 1000, 4, 600, 5
# Neighbours have different values, so that a mix-up shows.
HEADS = {
    (f"topic-{topic}", part): 20 + (topic + 3 * part) % 17 for topic in range(TOPICS) for part in range(PARTITIONS)
}
# One more group, which has read nothing since the cluster was filled.
STALLED = "invoices"
LABEL = re.compile(r'\w+=("(?:[^"\\]|\\.)*")')


def plan_commits(group):
    """Return the offsets of the group with this number. Its lag is below that which the alerts ignore."""
    topics = [f"topic-{(group * TOPICS_PER_GROUP + step) % TOPICS}" for step in range(TOPICS_PER_GROUP)]
    return {(topic, part): HEADS[topic, part] - (group + part) % 10 for topic in topics for part in range(PARTITIONS)}


COMMITS = {f"group-{group}": plan_commits(group) for group in range(GROUPS)}
OFFSETS = {(group, *name): offset for group, offsets in COMMITS.items() for name, offset in offsets.items()}
LAGS = {key: HEADS[key[1:]] - offset for key, offset in OFFSETS.items()}


def is_complete(page):
    return page["kafka_consumergroup_lag"].items() >= LAGS.items()


class Broker(GroupsNode):
    """A broker that also takes messages and commits, for many partitions in one request."""

    def __init__(self, node):
        super().__init__(node.endpoint, library(), timeout_ms=300_000)

    def write(self, counts):
        from kafka.protocol.producer import ProduceRequest
        from kafka.record.memory_records import MemoryRecordsBuilder

        kind, topics = ProduceRequest.TopicProduceData, {}
        for (topic, part), count in counts:
            batch = MemoryRecordsBuilder(magic=2, compression_type=0, batch_size=65536)
            for _message in range(count):
                batch.append(int(time.time() * 1000), None, b"message")
            batch.close()
            topics.setdefault(topic, []).append(kind.PartitionProduceData(index=part, records=bytes(batch.buffer())))
        data = [kind(name=topic, partition_data=parts) for topic, parts in topics.items()]
        answer = self._ask(ProduceRequest[9](acks=-1, timeout_ms=240_000, topic_data=data))
        assert {part.error_code for topic in answer.responses for part in topic.partition_responses} == {0}

    def find_coordinator(self, group):
        """Return its id, or -1 while Kafka creates the topic for offsets."""
        from kafka.protocol.metadata import FindCoordinatorRequest

        return self._ask(FindCoordinatorRequest[3](key=group, key_type=0)).node_id

    def commit(self, group, offsets):
        """Return whether the broker has taken the offsets."""
        from kafka.protocol.consumer import OffsetCommitRequest

        kind, topics = OffsetCommitRequest.OffsetCommitRequestTopic, {}
        for (topic, part), offset in offsets.items():
            entry = kind.OffsetCommitRequestPartition(partition_index=part, committed_offset=offset)
            topics.setdefault(topic, []).append(entry)
        data = [kind(name=topic, partitions=parts) for topic, parts in topics.items()]
        answer = self._ask(OffsetCommitRequest[8](group_id=group, topics=data))
        return not any(part.error_code for topic in answer.topics for part in topic.partitions)


def write_messages(live):
    """Bring every partition to its head, without a retry: after `site`, all must accept writes. On a kept cluster, this writes nothing."""
    missing = dict(HEADS)
    for node in live.brokers:
        with Broker(node) as broker:
            ends = broker.find_offsets(dict.fromkeys(missing, LATEST))
            counts = [(name, missing.pop(name) - end) for name, end in ends.items()]
            for batch in split_batches([item for item in counts if item[1]], 500):
                broker.write(batch)
    assert not missing, f"{len(missing)} partitions have no leader that serves them"


def commit_offsets(live, commits):
    """Commit offsets, given by group."""
    with ExitStack() as stack:
        brokers = {node.node_id: stack.enter_context(Broker(node)) for node in live.brokers}

        def commit(group):
            coordinator = brokers.get(brokers[min(brokers)].find_coordinator(group))
            return coordinator and coordinator.commit(group, commits[group])

        for name in commits:
            wait_for(f"the commit of {name}", 60, lambda name=name: commit(name))


class Page:
    """A page of the built-in lag exporter."""

    def __init__(self, text):
        self.text = text

    def __getitem__(self, metric):
        """Return the samples of a metric by the values of their labels. A partition is a number."""
        samples = {}
        for labels, value in re.findall(rf"^{metric}(\{{.*\}})? (\S+)$", self.text, re.MULTILINE):
            texts = [json.loads(quoted, strict=False) for quoted in LABEL.findall(labels)]
            samples[tuple(int(text) if text.isdigit() else text for text in texts)] = float(value)
        return samples


def read_page(live, port=9308):
    """Return the exporter's current page, which is empty if it has none."""
    try:
        return Page(fetch(f"http://{live.ips[live.monitors[0]]}:{port}/metrics"))
    except URLError:
        return Page("")


def wait_for_page(live, what, check, port=9308):
    """Return the first page that passes a check."""
    return wait_for(what, 40, lambda: check(page := read_page(live, port)) and page)
