"""The report when brokers do not answer, and when hundreds of groups have the same trouble."""

from __future__ import annotations

import re

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.case_state import Group, Position, Reading
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.report import render_report
from tests.unit.plugins.module_utils._doctor.faults import B1, call, examine, hold, put

MONITOR = "monitor-1"


def stall(count, **position):
    """Return a fault after which some of 600 groups stand still. The last of those has the highest lag."""
    names = [f"group-{number}" for number in range(600)]
    lags = [100 + number if number < count else 9 for number in range(600)]
    readings = [
        Reading(name, "orders", (Position(0, lag, older=((900, lag),), **position),)) for name, lag in zip(names, lags)
    ]
    return call("change", groups=dict.fromkeys(names, Group("Stable")), readings=tuple(readings))


def list_headlines(report):
    return [line for line in render_report(report) if re.match(r"\d+\. ", line)]


@pytest.mark.parametrize(
    ("rule", "faults"),
    [
        ("node_unread", [call("change", silent={11: "timed out", 12: "timed out"})]),
        ("node_unread", [lambda patient: patient.hosts[B1].pop("answer"), put(B1, unread={"answer": "too late"})]),
        ("node_unread", [put(B1, "answer", error="timed out"), put(B1, process={})]),
        ("node_unread", [lambda patient: patient.hosts[B1].clear()]),
        ("cluster_unread", [lambda patient: setattr(patient, "state", None)]),
        ("cluster_unread", [call("change", stale="timed out")]),
        ("host_unreadable", [call("lose", B1)]),
        ("host_unreadable", [call("lose", MONITOR)]),
        ("service_down", [put(MONITOR, "units", "kafka_exporter-orders", pid=0)]),
        ("kafka_suspended", [put(B1, "process", suspended=True), call("change", silent={11: "timed out"})]),
    ],
)
def test_a_missing_answer_is_exactly_one_problem(rule, faults):
    report = examine(faults)
    assert ([item["rule"] for item in report["problems"]], report["status"]) == ([rule], "problems")


def test_a_broker_outside_the_limit_must_answer_too():
    [problem] = examine([call("change", serving=frozenset((12, 13)))], ["broker-3"])["problems"]
    assert (problem["rule"], problem["hosts"]) == ("node_unread", [B1])


def test_only_a_complete_check_is_healthy():
    report = examine([put(B1, unread={"logs": "no such folder"})])
    assert render_report(report)[-1] == "orders: not everything could be checked; nothing found in the rest."
    assert (report["status"], examine([stall(0)])["status"]) == ("incomplete", "healthy")


def test_a_few_stalled_groups_have_their_own_findings_with_the_worst_first():
    assert list_headlines(examine([stall(3), put(MONITOR, "units", "grafana", pid=0)])) == [
        *(f"{number}. orders: consumer group group-{3 - number} is stalled" for number in (1, 2, 3)),
        "4. monitor-1: grafana is not running",
    ]


def test_many_stalled_groups_are_one_finding_below_a_stopped_prometheus():
    report = examine([stall(100), put(MONITOR, "units", "prometheus", pid=0)])
    assert list_headlines(report) == [
        "1. monitor-1: prometheus is not running",
        "2. orders: consumer group group-99 is stalled (100 findings of this kind)",
    ]
    text = "\n".join(render_report(report))
    assert re.findall(r"also: +(?:consumer group )?(\S+)", text) == [
        "group-98",
        "group-97",
        "group-96",
        "group-95",
        "95",
    ]
    assert len(report["problems"]) == 101


def test_a_cause_of_many_findings_stays_short():
    report = examine([stall(600, unheld=0), hold(900)])
    assert len(report["problems"][0]["effects"]) == 600
    assert len("\n".join(render_report(report)).splitlines()) < 40
