"""What keeps the rules cheap on a large cluster: inline records, and groups that do not run at every scrape."""

from __future__ import annotations

import pytest
import yaml

from tools.rules import alert_cases, rule_render

SOURCES = {name: rule_render.sources()[name] for name in ("offsets.yml", "consumers.yml")}
BACKLOG = "kafka:group_partition:backlog"


def list_records(rendered):
    return {rule["record"] for rule in rule_render.rules(rendered) if "record" in rule}


def test_no_rule_or_dashboard_reads_a_record_that_is_not_recorded():
    rendered = rule_render.render(policies=[{"group": "nightly", "max_pause": "26h"}])
    groups = [group for text in SOURCES.values() for group in yaml.safe_load(text)["groups"]]
    inline = {rule["record"] for group in groups for rule in group["rules"] if rule.get("inline")}
    boards = [path.read_text() for path in rule_render.ROOT.glob("templates/dashboards/*.json")]
    assert BACKLOG in inline
    assert inline & set(alert_cases.RECORD.findall(" ".join([*rendered["files"].values(), *boards]))) == set()


def test_an_inline_record_is_recorded_for_the_user_s_own_rule():
    added = {"added.yml": f"expr: {BACKLOG}_start > 5"}
    rendered = rule_render.prometheus_rules(SOURCES, rule_render.model(), rule_render.settings(), added=added)
    assert list_records(rendered) - list_records(rule_render.render(SOURCES)) == {f"{BACKLOG}_start"}


@pytest.mark.parametrize(("scrape", "scale", "slow"), [("15s", 1, "60s"), ("10s", 1, "40s"), ("60s", 0.05, "3s")])
def test_the_costly_groups_run_at_every_fourth_scrape_but_at_least_once_a_minute(scrape, scale, slow):
    files = rule_render.render(SOURCES, scrape_interval=scrape, time_scale=scale)["files"].values()
    intervals = {group["name"]: group.get("interval") for text in files for group in yaml.safe_load(text)["groups"]}
    assert intervals == {"kafka_offsets": None, "kafka_commits": slow, "kafka_consumers": slow}
