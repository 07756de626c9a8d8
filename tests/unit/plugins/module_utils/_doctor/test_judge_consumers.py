"""The doctor is quiet for healthy applications, and names each real fault. The scenario `applications` shows it with real ones."""

from __future__ import annotations

from dataclasses import replace

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.commit_log import Commit, CommitLog
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.groups import Share
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor import read_groups
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.case import Limits
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.case_state import Group, Position
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.judge_positions import (
    Marks,
    Pace,
    Progress,
    place_offset,
    sum_progress,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.report import build_report
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.lag_filters import Filters
from tests.unit.plugins.module_utils._doctor.faults import call, examine, hold, read, stand
from tests.unit.plugins.patient import Patient

HOUR, DAY = 3600, 86400
PAIR, PARTITION = ("billing", "orders"), ("orders", 0)


def declare(*policies):
    def fault(patient):
        patient.model = replace(patient.model, consumer_policies={"orders": list(policies)})

    return fault


def limit(**values):
    return lambda patient: setattr(patient, "limits", Limits(**values))


NIGHTLY = declare({"group": "bill.*", "max_pause": 26 * HOUR})
CRASHED = read("Empty", HOUR, idle=HOUR, known=DAY, steps=200)
GLANCE = read("Empty", HOUR, idle=HOUR, known=DAY, steps=1)
# The rule of the only finding, with `!` for a problem; and what causes it.
PATTERNS = {
    "Streams purges what it has read": ("", [read(waits=120, topic="a-repartition", headroom=0, idle=5)]),
    "Streams stops": ("consumer_stalled!", [read(waits=900, topic="a-repartition", headroom=0, lost=3)]),
    "markers and aborted records": ("", [read(waits=DAY, lag=10)]),
    "one message more": ("consumer_stalled!", [read(waits=900, lag=11)]),
    "a higher lag_ignored": ("", [read(waits=900), limit(lag_ignored=50)]),
    "an old marker and a new burst": ("", [read(lag=500, older=((60, 2), (900, 2)))]),
    "rare commits without members": ("", [read("Empty", 120, idle=590, known=DAY, steps=140)]),
    "rare commits and short retention": (
        "consumer_near_retention",
        [read("Empty", 120, idle=590, steps=140, lost=9, headroom=0)],
    ),
    "short retention": ("", [read(waits=60, headroom=0, idle=3)]),
    "old messages, and a commit a minute ago": ("", [read(waits=DAY, idle=60)]),
    "a crashed application": ("consumer_stalled!", [CRASHED]),
    "a look at five messages": ("consumer_abandoned", [GLANCE]),
    "that look, overtaken": ("consumer_abandoned", [read("Empty", idle=HOUR, known=DAY, steps=1, lost=20)]),
    "that look, declared critical": (
        "consumer_stalled!",
        [GLANCE, declare({"group": "billing", "severity": "critical"})],
    ),
    "a new application that hangs": ("consumer_stalled!", [read(waits=900, idle=1000, known=DAY, steps=1)]),
    "a topic that is no longer read": ("consumer_abandoned", [read(waits=DAY, known=DAY, steps=0)]),
    "a job between its runs": ("", [read("Empty", DAY, lag=9000, idle=DAY, known=3 * DAY, steps=2), NIGHTLY]),
    "a job that missed its run": ("consumer_stalled!", [read("Empty", 26 * HOUR, idle=27 * HOUR, steps=1), NIGHTLY]),
    "a job that is overtaken": ("consumer_overtaken!", [read("Empty", HOUR, idle=DAY, steps=1, lost=20), NIGHTLY]),
    "a group that matters less": ("consumer_stalled", [CRASHED, declare({"group": "billing", "severity": "info"})]),
    "an ignored topic": ("", [CRASHED, declare({"topic": "orders", "ignore": True})]),
    "a policy for a part of the name": ("consumer_stalled!", [CRASHED, declare({"group": "bill", "ignore": True})]),
    "an earlier policy": (
        "consumer_stalled!",
        [CRASHED, declare({"group": "billing", "ignore": False}, {"ignore": True})],
    ),
    "a faster pace": ("consumer_stalled!", [read(waits=45), limit(scale=0.05)]),
    "a short transaction": ("", [hold(59)]),
}


@pytest.mark.parametrize(("expected", "faults"), PATTERNS.values(), ids=PATTERNS)
def test_patterns(expected, faults):
    report = examine(faults)
    found = [*(f"{item['rule']}!" for item in report["problems"]), *(item["rule"] for item in report["risks"])]
    assert found == ([expected] if expected else [])


@pytest.mark.parametrize(
    ("filters", "count"),
    [
        (Filters(group_exclude=""), 1),
        (Filters(group_exclude="^ill"), 1),
        (Filters(group_exclude="ill"), 0),
        (Filters(group_filter="^shop"), 0),
        (Filters(topic_exclude="^ord"), 0),
        (Filters(topic_filter="pay"), 0),
    ],
)
def test_what_the_exporter_leaves_out_is_no_finding(filters, count):
    patient = Patient()
    CRASHED(patient)
    cases = [replace(case, filters=filters) for case in patient.open_cases()]
    assert len(build_report(cases, "", "")["problems"]) == count


def test_a_transaction_comes_before_the_group_that_it_holds():
    cause, effect = examine([read(waits=900, unheld=1), hold(120)])["problems"]
    assert (cause["what"], cause["effects"]) == ("transaction import is still open", [effect["what"]])
    assert cause["command"] == "sudo kafka-transactions describe --transactional-id=import"


def test_a_transaction_does_not_excuse_a_group_that_has_not_reached_it():
    problems = examine([read(waits=900, unheld=40), hold(900)])["problems"]
    assert [(item["rule"], item["effects"]) for item in problems] == [
        ("transaction_hanging", []),
        ("consumer_stalled", []),
    ]


@pytest.mark.parametrize(
    ("values", "command"),
    [
        ({"is_hanging": True}, "abort --topic=orders --partition=0 --start-offset=4711"),
        ({"name": ""}, "describe-producers"),
    ],
)
def test_only_a_forgotten_transaction_is_to_be_aborted(values, command):
    assert examine([hold(900, **values)])["problems"][0]["command"].startswith(f"sudo kafka-transactions {command}")


@pytest.mark.parametrize(("compacted", "has_age"), [("other", True), ("orders", False)])
def test_no_age_is_claimed_in_a_compacted_topic(compacted, has_age):
    [finding] = examine([stand(3600), call("change", compacted=frozenset([compacted]))])["problems"]
    assert ("the oldest for more than" in finding["evidence"][0]) == has_age


def test_a_group_without_a_reported_lag_is_named():
    unread = call("change", groups={"queue": Group("Stable", protocol="share")}, readings=(), unread_groups=("queue",))
    assert [text.partition(":")[0] for text in examine([unread])["unchecked"]] == ["the lag of queue in orders"]
    assert examine([unread, declare({"group": "queue", "ignore": True})])["unchecked"] == []


@pytest.mark.parametrize(
    ("offset", "marks", "expected"),
    [
        (100, Marks(0, 100, {60: 100}), Position(0, 0)),
        (0, Marks(0, 100, {60: 50, 900: 0}), Position(0, 100, older=((60, 50),))),
        (55, Marks(50, 150, {60: 150, 900: 60}), Position(0, 95, 0, 0.05, ((60, 95), (900, 5)))),
        (20, Marks(50, 150, {60: 50}), Position(0, 130, 30, 0.0)),
        (20, Marks(0, 150, {}, 21), Position(0, 130, 0, 0.0)),
        (20, Marks(0, 150, stable=22), Position(0, 130, unheld=2)),
        (30, Marks(0, 150, stable=22), Position(0, 120)),  # it reads uncommitted messages
    ],
)
def test_the_position_of_a_group(offset, marks, expected):
    assert place_offset(0, offset, marks) == expected


def test_a_share_group_has_its_own_lag():
    assert place_offset(0, 0, Marks(0, 100, {60: 80}), lag=3) == Position(0, 3, older=((60, 3),))


def test_the_ages_include_declared_pauses():
    assert Pace(0.05, (3000,)).ages == [3, 6, 45, 150, 180, 4320]


@pytest.mark.parametrize(
    ("commits", "flags", "expected"),
    [
        ([(0, 5), (400, 9), (800, 12)], (False, False), Progress({0: 200}, 1000, 3)),
        ([(0, 5), (400, 5), (800, 5)], (False, False), Progress({0: 1000}, 1000, 1)),
        ([(0, 5), (400, 5)], (True, False), Progress({}, 1000, None)),
        ([(400, 5)], (False, True), Progress({0: 600}, 1000, None)),
        ([], (False, False), Progress({}, 1000, 0)),
    ],
    ids=["moving", "repeating one offset", "a cut log", "a compacted log", "no commit"],
)
def test_progress(commits, flags, expected):
    log = CommitLog([Commit("billing", PARTITION, offset, second * 1000) for second, offset in commits], 0, *flags)
    assert sum_progress(log, [PAIR], 1_000_000, 300) == {PAIR: expected}


@pytest.mark.parametrize(("later", "idle"), [(20, 950), (21, 0)])
def test_a_commit_during_the_watch_counts(later, idle):
    before = {"billing": {PARTITION: Share(20, None)}}
    places = read_groups.place_groups(before, {PARTITION: Marks(0, 100, {900: 90})})
    progress = {PAIR: Progress({0: 950}, DAY, 9)}
    assert read_groups.list_waiting(places, progress, 900) == [("billing", PARTITION)]
    activity = read_groups.Activity(progress, {"billing": {PARTITION: Share(later, None)}}, {})
    [reading] = read_groups.sum_readings(places, before, activity)
    assert (reading.idle, reading.positions[0].idle, reading.steps) == (idle, idle, 9)
