"""A transformation may leave records in the topics that a source's config names, so their limits still count."""

from __future__ import annotations

import pytest

from tests.unit.plugins.module_utils._inventory.test_connect_warnings import declare


@pytest.mark.parametrize("key", ["topic", "kafka.topic", "topic.prefix"])
def test_a_source_with_a_router_gets_the_warning_about_its_producer(key):
    config = {"connector.class": "JdbcSource", key: "scans", "transforms": "to", "transforms.to.type": "RegexRouter"}
    inventory = declare(config, kafka_topics=[{"name": "scans", "config": {"max.message.bytes": 5 << 20}}])
    assert "producer.override.max.request.size" in " ".join(inventory.warnings())
