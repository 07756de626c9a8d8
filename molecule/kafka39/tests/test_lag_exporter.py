"""The built-in lag exporter's reading of the oldest Kafka. The scenario `full` runs it as a service."""

from __future__ import annotations

import uuid

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.client_node import ClientNode
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.found_login import Login
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.topics import LATEST
from ansible_collections.kraftops.kafka.plugins.module_utils._lag.page import render_page
from ansible_collections.kraftops.kafka.plugins.module_utils._lag.reading import Reader
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.lag_filters import Filters
from tests.lab.full import Broker, Page, commit_offsets
from tests.lab.live import wait_for
from tests.lab.wire import Wire


def test_every_offset_equals_that_of_kafka_s_own_tool(live):
    (node,), name = live.brokers, f"lag-{uuid.uuid4().hex}"
    heads = {(name, 0): 7, (name, 1): 12}
    live.run(node.name, f"kafka-topics --create --topic {name} --partitions 2")
    try:
        with Broker(node) as broker:
            wait_for("the leaders", 60, lambda: len(broker.find_offsets(dict.fromkeys(heads, LATEST))) == 2)
            broker.write(heads.items())
        commit_offsets(live, {name: {(name, 0): 7, (name, 1): 4}})
        reader = Reader([node.endpoint], Filters(), lambda _advertised: ClientNode(node.endpoint, Login(), 60))
        page = Page(render_page(reader.read(), 0))
        printed = live.run(node.name, f"kafka-consumer-groups --describe --group {name}")
    finally:
        with Wire(node.endpoint) as wire:
            wire.delete_topic(name)
    rows = [line.split() for line in printed.splitlines() if line.startswith(name)]
    commits, lags = page["kafka_consumergroup_current_offset"], page["kafka_consumergroup_lag"]
    ends = page["kafka_topic_partition_current_offset"]
    ours = {part: (commits[name, name, part], ends[name, part], lags[name, name, part]) for part in (0, 1)}
    assert ours == {int(row[2]): tuple(map(int, row[3:6])) for row in rows} == {0: (7, 7, 0), 1: (4, 12, 8)}
