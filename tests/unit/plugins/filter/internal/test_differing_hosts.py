"""Which hosts a component is set up on, and how differences outside a cluster's plan are shown."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.components import component_lines, differing_hosts

HOSTS = ["broker-2", "broker-1", "broker-3"]


def compared(*lines: str) -> dict[str, Any]:
    """Return what component_info says of a host on which only mtail may differ."""
    mtail = {"changed": bool(lines), "lines": list(lines), "steps": {}}
    return {"components": {"mtail": mtail, "kafka": {"changed": False, "lines": [], "steps": {}}}}


@pytest.fixture
def hostvars() -> dict[str, Any]:
    """Return three hosts; mtail is stopped on two of them, and Kafka on another one, which only the plan knows."""
    plan: dict[str, Any] = {"clusters": {"orders": {"components": {"broker-3": {"kafka": []}}}}}
    stopped = compared("start kafka_mtail.service")
    return {
        "broker-1": {"__kafka_compared": stopped, "__kafka_plan": plan},
        "broker-2": {"__kafka_compared": stopped},
        "broker-3": {"__kafka_compared": compared()},
    }


@pytest.mark.parametrize(
    ("components", "hosts"),
    [(("mtail",), HOSTS[:2]), (("kafka",), HOSTS[2:]), (("mtail", "kafka"), HOSTS), (("host",), HOSTS)],
)
def test_hosts_on_which_a_component_differs(hostvars: dict[str, Any], components: Any, hosts: list[str]) -> None:
    """In their order; where a component was not compared, it is set up."""
    assert differing_hosts(HOSTS, hostvars, *components) == hosts


def test_without_names_any_component_counts(hostvars: dict[str, Any]) -> None:
    assert differing_hosts(HOSTS, hostvars) == HOSTS
    del hostvars["broker-1"]["__kafka_plan"]
    assert differing_hosts(HOSTS, hostvars) == HOSTS[:2]


def test_hosts_with_the_same_differences_share_a_line(hostvars: dict[str, Any]) -> None:
    assert component_lines(HOSTS, hostvars) == ["broker-2, broker-1: mtail: start kafka_mtail.service"]
    hostvars["broker-1"]["__kafka_compared"] = compared(*(f"write /{number}" for number in range(8)))
    assert component_lines(["broker-1"], hostvars) == [
        "broker-1: mtail: 8 files",
        *(f"  write /{number}" for number in range(8)),
    ]
    assert component_lines(["broker-3"], hostvars) == []
