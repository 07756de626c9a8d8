"""On which hosts a run locks its clusters."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.start_of_run import FilterModule, lock_hosts

MODEL: dict[str, Any] = {
    "nodes": dict.fromkeys(["c1", "c2", "c3", "b1", "b2", "y1", "z1"]),
    "workers": {"w1": {"cluster": "b"}},
    "clusters": {
        "b": {"controllers": ["y1"], "nodes": ["y1", "z1"]},
        "a": {"controllers": ["c1", "c2", "c3"], "nodes": ["c1", "c2", "c3", "b1", "b2"]},
    },
}
CASES = [
    (list(MODEL["nodes"]), ["c1", "c2", "c3", "y1"]),
    (["b2", "monitor-1"], ["c1", "c2", "c3"]),
    (["z1"], ["y1"]),
    (["w1"], ["y1"]),
    (["w1", "b1"], ["c1", "c2", "c3", "y1"]),
    # What lies on a monitoring host concerns all of them.
    (["monitor-1"], ["c1", "c2", "c3", "y1"]),
]


@pytest.mark.parametrize(("hosts", "expected"), CASES)
def test_the_declared_controllers_whether_they_answer_or_not(hosts: list[str], expected: list[str]) -> None:
    assert lock_hosts(MODEL, hosts) == expected


def test_it_is_found_by_its_name() -> None:
    assert FilterModule().filters()["_lock_hosts"].__wrapped__ is lock_hosts
