"""Healthy applications page nobody, and the doctor finds no problem."""

from __future__ import annotations

from pathlib import Path

from tests.lab.company import ABOUT_APPLICATIONS, GROUPS
from tests.lab.doctor import ask_doctor
from tests.lab.live import figure, look_again, wait_for

testinfra_hosts = ["ansible://node-1"]


def test_every_kind_of_group_has_its_lag(company):
    @look_again
    def expect_all():
        found = company.prometheus.query("kafka:group_topic:lag")
        assert {item["metric"]["consumergroup"] for item in found} == set(GROUPS)

    expect_all()


def test_the_applications_look_suspicious(company):
    """Otherwise their silence would show nothing."""
    number = company.prometheus.number
    for group in ("counts-classic", "counts-streams"):
        purged = f'min(kafka:topic_partition:oldest{{topic="{group}-store-repartition"}})'
        wait_for(f"{group} to purge what it has read", 30, lambda purged=purged: number(purged) > 0)
    resting = 'min(min_over_time(kafka:group_partition:lag{consumergroup="ledger"}[60s]))'
    wait_for("aborted messages at the end of a quiet topic", 60, lambda: number(resting) > 1)
    pausing = 'max(kafka:group_partition:waiting15m{consumergroup="batch"})'
    wait_for("messages that wait for the batch job", 60, lambda: number(pausing) > 0)


def test_no_critical_alert_is_even_pending(company):
    company.wait_for_alerts(("KafkaConsumerStalled", "warning", "glance"))
    wait_for("two pauses of the batch job", 120, lambda: company.count_commits("batch") >= 2)
    ever = company.list_alerts(f"max_over_time(ALERTS{{{ABOUT_APPLICATIONS}}}[{company.window}])")
    assert {alert for alert in ever if alert[1] == "critical"} == set()
    fired = f'max_over_time(ALERTS{{{ABOUT_APPLICATIONS},alertstate="firing"}}[{company.window}])'
    assert {subject for _name, _severity, subject in company.list_alerts(fired)} == {"glance"}
    wait_for("no other critical alert", 30, lambda: not company.list_alerts('ALERTS{severity="critical"}'))
    figure(
        f"{len(GROUPS)} groups for {company.window}: no critical alert pending, and warnings only for the abandoned one"
    )


def test_the_doctor_finds_only_the_abandoned_group(company):
    company.wait_for_alerts(("KafkaConsumerStalled", "warning", "glance"))
    visit = ask_doctor()
    assert (visit.report["problems"], visit.report["unchecked"]) == ([], [])
    about_groups = [
        item for item in visit.report["risks"] if item["rule"].startswith(("consumer_", "transaction_", "group_"))
    ]
    assert [item["what"] for item in about_groups] == ["consumer group glance is no longer running"]
    assert Path(about_groups[0]["runbook"]).read_text(encoding="utf-8").startswith("# KafkaConsumerGroupEmpty")


def test_an_alert_carries_its_first_step_and_a_link_to_this_host(company):
    company.wait_for_alerts(("KafkaConsumerStalled", "warning", "glance"))
    alerts = company.prometheus.api("alerts")["alerts"]
    notes = next(item["annotations"] for item in alerts if item["labels"]["alertname"] == "KafkaConsumerStalled")
    link, _equals, panel = notes["runbook_url"].partition("=")
    assert link == "http://monitor-1:3000/d/kafka-runbooks?viewPanel"
    assert notes["first_step"]
    assert panel in company.live.run("monitor-1", "cat /etc/grafana/dashboards/kafka/kafka-runbooks.json")
