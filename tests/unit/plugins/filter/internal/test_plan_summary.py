"""The filter plan_summary: what a plan comes to, and from what it is known how long it takes."""

from __future__ import annotations

import json
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.plans import FilterModule, plan_summary

UNKNOWN = (
    "unknown, no earlier rolling restart in kafka_report_file. Starting takes up to 10 minutes per node (kafka_start_timeout), "
    "at most {} in total, plus the time to stop and to catch up."
)


def difference(apply: str, *hosts: str, **more: Any) -> dict[str, Any]:
    kind = {"host": hosts[0], "hosts": list(hosts), "what": "a", "from": "1", "to": "2", "class": apply, "apply": apply}
    return {**kind, "refused": False, "unmanaged": False, "reason": "why", **more}


def turns(*first: str, last: tuple[str, ...] = (), pending: tuple[str, ...] = ()) -> dict[str, list[str]]:
    return {"first": list(first), "last": list(last), "pending": list(pending)}


def told(differences: list[dict[str, Any]], restart: list[str], lined_up: Any, report: str = "") -> list[str]:
    refused = any(one["refused"] for one in differences)
    plan = {"clusters": {"orders": {"phases": [{"differences": differences}]}}, "refused": refused, "restart": restart}
    return plan_summary(plan, lined_up, report=report, start_timeout="600")


def report(**seconds: float) -> str:
    turn = {"gate_seconds": 1.0, "ready_seconds": None, "back_seconds": 1.0}
    nodes: dict[str, Any] = {host: {**turn, "restart_seconds": one} for host, one in seconds.items()}
    nodes["untouched"] = {**turn, "restart_seconds": None}
    return json.dumps({"format": 1, "clusters": {"orders": {"nodes": nodes}}})


LIVE = difference("dynamic-cluster", "orders")
EACH = [difference("restart", host) for host in ("b1", "b2", "b3")]
FILES = [difference("none", "c1"), difference("none", "c2"), difference("none", "b1", what="b", unmanaged=True)]


def test_it_is_found_by_its_name() -> None:
    assert FilterModule().filters()["_plan_summary"] is plan_summary


@pytest.mark.parametrize(
    ("differences", "restart", "lined_up", "lines"),
    [
        ([], [], turns(), []),
        ([LIVE], [], turns(), ["Summary: 1 change live, 0 restarts, 0 refused."]),
        (
            [LIVE, *EACH, *FILES],
            ["b1", "b2", "b3"],
            turns("b1", last=("b2", "b3")),
            [
                "Summary: 1 change live, 3 restarts, 1 change in files only, 0 refused.",
                f"Duration of 3 turns: {UNKNOWN.format('30 minutes')}",
            ],
        ),
        (
            EACH,
            ["b1", "b2", "b3"],
            turns("b1", pending=("b2",)),
            [
                "Summary: 0 changes live, 1 restart, 1 restart pending, 1 start of stopped nodes, 0 refused.",
                f"Duration of 1 turn: {UNKNOWN.format('10 minutes')}",
            ],
        ),
        (
            [LIVE, *EACH, difference("forbidden", "b1", refused=True), difference("forbidden", "b2", refused=True)],
            [],
            turns(),
            ["Summary: 1 refused, so nothing will be changed. Without them: 1 change live, 3 restarts."],
        ),
        # All nodes were asked to restart.
        ([], ["b1"], turns("b1"), ["Summary: 0 changes live, 1 restart, 0 refused."]),
    ],
)
def test_counts(differences: list[Any], restart: list[str], lined_up: Any, lines: list[str]) -> None:
    assert told(differences, restart, lined_up)[: len(lines)] == lines


def test_nodes_that_are_left_alone() -> None:
    plan = {"clusters": {"orders": {"phases": [{"differences": [LIVE, *FILES]}]}}, "refused": False, "restart": []}
    assert plan_summary(plan, turns(), start_timeout=600, left_alone={"c1": "in maintenance", "c2": "masked"}) == [
        "Summary: 1 change live, 0 restarts, 1 change on skipped nodes, 0 refused."
    ]


@pytest.mark.parametrize(
    ("earlier", "line"),
    [
        (
            report(b1=10, b2=20),
            "about 51 seconds, based on 2 turns in kafka_report_file (17 seconds on average).",
        ),
        (report(b9=58), "about 3 minutes, based on 1 turn in kafka_report_file (1 minute on average)."),
        (report(), UNKNOWN.format("30 minutes")),
        ("{half", UNKNOWN.format("30 minutes")),
        ("[]", UNKNOWN.format("30 minutes")),
        ('{"clusters": {"a": []}}', UNKNOWN.format("30 minutes")),
    ],
)
def test_how_long(earlier: str, line: str) -> None:
    lined_up = turns("b1", last=("b2", "b3"))
    assert told(EACH, ["b1", "b2", "b3"], lined_up, earlier)[1:] == [f"Duration of 3 turns: {line}"]
