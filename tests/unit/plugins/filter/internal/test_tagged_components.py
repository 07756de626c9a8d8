"""A run compares what it sets up, by its tags."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.components import tagged_components

COMPONENTS = {
    "host": {"tags": ["host"], "steps": [1]},
    "mtail": {"tags": ["exporters"], "steps": [2]},
    "kafka": {"tags": ["kafka"], "steps": [3]},
}


def test_the_roles_of_a_group():
    exporters = tagged_components("kafka", ["exporters"], ["kafka"])
    # The certificate comes first, and the JMX exporter runs inside Kafka.
    assert exporters[0] == "monitoring"
    assert {"node_exporter", "mtail", "jmx_exporter", "kafka_exporter", "host"} & {*exporters} == {
        "node_exporter",
        "mtail",
    }
    assert tagged_components("kafka", ["restart"]) == ["kafka"]
    exporters = tagged_components("monitoring", ["exporters"])
    assert {"kafka_exporter", "kafka_canary", "mtail", "prometheus"} & {*exporters} == {
        "kafka_exporter",
        "kafka_canary",
    }
    assert tagged_components("monitoring", ["monitoring"], ["exporters"]) == [
        "prometheus",
        "alertmanager",
        "grafana",
        "kafka_firewall",
    ]


@pytest.mark.parametrize(
    ("run", "skip", "names"),
    [
        (["all"], [], ["host", "mtail", "kafka"]),
        (["tagged"], ["kafka"], ["host", "mtail"]),
        (["kafka", "host"], [], ["host", "kafka"]),
        (["exporters"], ["exporters"], []),
        (["untagged"], [], []),
    ],
)
def test_tags_choose_components(run: list[str], skip: list[str], names: list[str]) -> None:
    assert tagged_components(COMPONENTS, run, skip) == {name: COMPONENTS[name]["steps"] for name in names}
