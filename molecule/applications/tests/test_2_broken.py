"""Each application is broken: its alert fires, and the doctor names it."""

from __future__ import annotations

import time

import pytest

from tests.lab.doctor import ask_doctor
from tests.lab.live import figure, wait_for
from tests.lab.recording import save_recording
from tests.lab.wire import Wire

testinfra_hosts = ["ansible://node-1"]
pytestmark = pytest.mark.usefixtures("recovery")
STOPPED = ("batch", "counts-classic", "counts-streams", "manual", "payments", "profiles", "queue")
STALLED = "KafkaConsumerStalled"


def test_applications_that_stop(company):
    """All stop at once. Then, as on call, the first finding is mended until none is left."""
    stopped = time.time()
    with company.switched(off=[*STOPPED, "minor", "mirrored-eu"], on=["modern-poisoned"]):
        company.wait_for_alerts(
            *((STALLED, "critical", group) for group in STOPPED),
            (STALLED, "warning", "minor"),
            ("KafkaConsumerPartitionStuck", "warning", "modern"),
        )
        save_recording("applications", company.prometheus, company.started, 3, moments={"stopped": stopped})
        alerts = company.list_alerts("ALERTS")
        assert [alert for alert in alerts if alert[2] == "mirrored-eu" or alert[1:] == ("critical", "minor")] == []
        left = {f"{'share' if group == 'queue' else 'consumer'} group {group} is stalled": group for group in STOPPED}
        while left:
            first = ask_doctor().report["problems"][0]
            assert first["what"] in left
            group = left.pop(first["what"])
            assert group in company.run(first["command"])
            figure(f"{group} stops: {first['what']}")
            company.switch_on(group)
            company.wait_for_quiet(group, STALLED)
        visit = ask_doctor()
    [stuck] = visit.report["problems"]
    assert (stuck["what"], stuck["hosts"]) == ("consumer group modern is stuck on some partitions", ["node-1"])
    assert stuck["evidence"][0].endswith("in partition 1")
    figure(f"modern fails on one message: {stuck['what']}")
    risks = [item["what"] for item in visit.report["risks"]]
    assert "consumer group minor is stalled" in risks
    assert not [what for what in risks if "mirrored" in what]
    company.wait_for_quiet("modern", "KafkaConsumerPartitionStuck")


def delete_oldest(live, topic, before):
    for broker in live.brokers:
        with Wire(broker.endpoint) as wire:
            if wire.delete_records(topic, 0, before):
                return
    raise AssertionError(f"no broker leads {topic}-0")


def test_retention_overtakes_a_group(company):
    place = 'topic="billing",partition="0"'
    with company.switched(off=["billing"]):
        wait_for("a lag", 30, lambda: company.prometheus.number(f"kafka:group_partition:lag{{{place}}}") > 60)
        committed = int(company.prometheus.number(f"kafka:group_partition:committed{{{place}}}"))
        delete_oldest(company.live, "billing", committed + 50)
        company.wait_for_alerts(
            *((f"KafkaConsumer{name}", "critical", "billing") for name in ("NearDataLoss", "LostData"))
        )
        first = ask_doctor().report["problems"][0]
    assert first["what"] == "consumer group billing has missed messages"
    assert "50 were deleted" in first["evidence"][0]
    figure(f"messages are deleted unread: {first['what']}")
    company.wait_for_quiet("billing")
