"""Which task has failed, and why; what may hold secrets is not repeated."""

from __future__ import annotations

from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.reports import HIDDEN, FilterModule, failure_text

NAME = "Install | Put Grafana in place"
CASES: list[tuple[dict[str, Any], dict[str, Any], str]] = [
    ({"name": NAME}, {"msg": "404:\n  not found"}, f"{NAME}: 404: not found"),
    ({"name": NAME}, {}, f"{NAME}: failed"),
    ({"name": ""}, {"msg": "x"}, "a task: x"),
    (
        {"name": NAME},
        {"msg": "One or more items failed", "results": [{"msg": "a"}, {"msg": "b", "failed": True}]},
        f"{NAME}: b",
    ),
    ({"name": NAME, "no_log": True}, {"msg": "passw0rd"}, f"{NAME}: {HIDDEN}"),
    ({"name": NAME}, {"msg": "passw0rd", "_ansible_no_log": True}, f"{NAME}: {HIDDEN}"),
]


@pytest.mark.parametrize(("task", "result", "expected"), CASES)
def test_failure_text(task: dict[str, Any], result: dict[str, Any], expected: str) -> None:
    assert failure_text(task, result) == expected


def test_it_is_found_by_its_name() -> None:
    assert FilterModule().filters()["_failure_text"] is failure_text
