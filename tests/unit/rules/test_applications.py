"""Healthy applications page nobody, and their real faults still raise their alerts."""

from __future__ import annotations

import re

import pytest

from tools.rules import application_cases
from tools.rules.application_cases import Alarm, Case
from tools.rules.application_series import read_application

CASES = list(application_cases.list_cases())


@pytest.mark.parametrize(("exporter", "scale"), [("danielqsj", 1), ("klag", 0.05)])
@pytest.mark.parametrize("case", CASES, ids=lambda case: case.name)
def test_only_the_right_alerts_fire(case: Case, exporter: str, scale: float) -> None:
    alarms = application_cases.watch_alarms(case, exporter, scale)
    assert application_cases.find_false_alarms(case, alarms) == []
    assert {alarm.alert: alarm.severity for alarm in alarms if alarm.state == "firing"} == case.fires
    if case.stalled_at:
        assert alarms[Alarm("KafkaConsumerStalled", "firing", "critical")] == pytest.approx(case.stalled_at, abs=1)


def test_a_group_that_has_stopped_pages_for_a_day_and_warns_after_that() -> None:
    application = read_application({"rate": 10, "stops": 20, "retention": 9000, "minutes": 1475})
    alarms = application_cases.watch_alarms(Case("a day", False, application, [], {}, 0))
    assert alarms[Alarm("KafkaConsumerStalled", "firing", "critical")] == 41
    assert alarms[Alarm("KafkaConsumerStalled", "firing", "warning")] == pytest.approx(20 + 24 * 60 + 5, abs=5)


def test_a_pattern_is_matched_as_it_is_written() -> None:
    group = "a[5m] offset 1h [[ lag_ignored ]] {{ 'x' }} #"
    application = read_application({"group": group, "rate": 20, "stops": 20, "minutes": 45})
    pattern = re.escape(group).replace(r"\ ", " ") + '|[5m]"'
    alarms = application_cases.watch_alarms(
        Case(group, False, application, [{"group": pattern, "severity": "info"}], {}, 0), scale=0.05
    )
    assert {alarm.severity for alarm in alarms} == {"info"}
