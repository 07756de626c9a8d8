"""Which hosts take part in plays that change running nodes."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.plans import changing_hosts

HOSTS = ["broker-2", "broker-1"]


@pytest.mark.parametrize(
    ("plan", "turns", "hosts"),
    [
        ({"changed": False}, {"first": [], "last": []}, []),
        ({"changed": True}, {"first": [], "last": []}, HOSTS),
        ({"changed": False}, {"first": ["broker-1"], "last": []}, HOSTS),
        ({"changed": False}, {"first": [], "last": ["broker-1"]}, HOSTS),
        ({}, {}, []),
    ],
    ids=["nothing", "a live change", "a restart", "a restart of a broker", "no plan"],
)
def test_all_or_none(plan: dict[str, Any], turns: dict[str, Any], hosts: list[str]) -> None:
    """A decision is stored on one host."""
    hostvars: dict[str, Any] = {"broker-1": {"__kafka_plan": plan, "__kafka_turns": turns}, "broker-2": {}}
    assert changing_hosts(HOSTS, hostvars) == hosts
