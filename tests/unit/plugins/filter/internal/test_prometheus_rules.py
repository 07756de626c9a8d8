"""Rule files from sources: what the profile and the inventory make of them, and every mistake said."""

from __future__ import annotations

import re
from collections import Counter
from typing import Any

import pytest
import yaml

from ansible_collections.kraftops.kafka.plugins.filter.internal.monitoring import prometheus_rules
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring import rule_text as text
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.rule_first_step import find_first_step
from ansible_collections.kraftops.kafka.plugins.module_utils._monitoring.runbook_links import find_panel_id
from tests.unit.plugins.inventories import read_plain
from tests.unit.plugins.module_utils.views import as_fact
from tools.rules import rule_render

SOURCE = """
thresholds:
  lag: {default: 100, unit: messages, says: lag}
  free: {default: 0.2, unit: ratio, says: free room}
groups:
  - name: own
    interval: 1m
    rules:
      - {record: expected, each: cluster, expr: 'vector([[ controllers ]])'}
      - {record: node, each: node, expr: vector(1)}
      - {record: rate, expr: 'delta(x{y=~"[0-9]+"}[5m]) / [[ seconds 5m ]] + max_over_time(z[1h:30s]) offset 1d'}
      - alert: Core
        profile: core
        severity: warning
        since: "3.9"
        dashboard: kafka-overview
        expr: lag > [[ lag ]]
        for: 10m
        keep_firing_for: 5m
        labels: {team: kafka}
        annotations: {note: mine}
        summary: "{{ $labels.topic }}"
        description: more than [[ lag ]], [[ percent free ]].
      - {alert: Full, profile: full, severity: info, since: "3.9", dashboard: d, expr: y, summary: s, description: d.}
      - {alert: Watched, needs: watched_topics, expr: 'x{topic=~"[[ watched_topics ]]"}'}
"""


def made(source: str = SOURCE, **changes: Any) -> dict[str, Any]:
    """Return what the filter makes of a source, in the core profile."""
    return rule_render.render({"own.yml": source}, **{"profile": "core", "watched_topics": "", **changes})


def rules(**changes: Any) -> dict[str, dict[str, Any]]:
    """Return the rules by their names; the last of equal ones."""
    return {rule.get("alert") or rule["record"]: rule for rule in rule_render.rules(made(**changes))}


def test_an_alert() -> None:
    alert = rules()["Core"]
    del alert["file"]
    assert alert == {
        "alert": "Core",
        "expr": "lag > 100",
        "for": "10m",
        "keep_firing_for": "5m",
        "labels": {"severity": "warning", "team": "kafka"},
        "annotations": {
            "summary": "{{ $labels.topic }}",
            "description": "more than 100, 20 %.",
            "dashboard": "http://grafana:3000/d/kafka-overview?var-cluster={{ $labels.cluster }}",
            "note": "mine",
        },
    }


def test_the_profile_and_what_is_watched_choose() -> None:
    assert "Full" not in rules()
    assert "Full" in rules(profile="full")
    assert "Watched" not in rules()
    assert rules(watched_topics=r'a\.b"c')["Watched"]["expr"] == r'x{topic=~"a\\.b\"c"}'


def test_without_grafana_there_is_no_link_to_it() -> None:
    assert "dashboard" not in rules(dashboard_url="")["Core"]["annotations"]


@pytest.mark.parametrize(
    ("alert", "changes", "link"),
    [
        ("KafkaNodeDown", {}, f"http://grafana:3000/d/kafka-runbooks?viewPanel={find_panel_id('KafkaNodeDown')}"),
        ("KafkaNodeDown", {"dashboard_url": ""}, None),
        ("KafkaNodeDown", {"runbook_url": "https://wiki/kafka/"}, "https://wiki/kafka/KafkaNodeDown.md"),
        ("Mine", {}, None),
        ("Mine", {"runbook_url": "https://wiki/kafka"}, "https://wiki/kafka/Mine.md"),
    ],
)
def test_an_alert_links_only_to_a_runbook_that_can_exist(alert: str, changes: dict[str, str], link: Any) -> None:
    found = rule_render.rules(made(SOURCE.replace("Core", alert), **changes))
    (notes,) = (rule["annotations"] for rule in found if rule.get("alert") == alert)
    assert notes.get("runbook_url") == link
    assert ("first_step" in notes) == (alert != "Mine")


@pytest.mark.parametrize(
    ("items", "step"),
    [
        ("- `df -h` on the\n  [host](../hosts.md).\n- More.", "df -h on the host."),
        ("- `grep '[a](b)'`:\n  - first", "grep '[a](b)':"),
        ("- `docker ps --format {{.ID}}`.", 'docker ps --format {{ "{{" }}.ID}}.'),
    ],
)
def test_the_first_step_is_plain_text(items: str, step: str) -> None:
    assert find_first_step(f"## Impact\n\n- None.\n\n## Look at\n\n{items}\n\n## Do\n\n1. Act.\n") == f"Look at: {step}"


@pytest.mark.parametrize("string", [r'"[5m] \" offset 1h"', "'[5m]\"'", "`\\[5m]\\`"])
def test_no_string_is_scaled(string: str) -> None:
    written = f"x{{a=~{string}}}[%s] # it's\n + y{{b='c'}} offset %s"
    assert text.scale_expression(written % ("5m", "1h"), 2) == written % ("600s", "7200s")


def list_consumer_rules(policies: list[dict[str, Any]], **changes: Any) -> list[dict[str, Any]]:
    """Return the collection's rules about consumers under some policies."""
    return rule_render.rules(rule_render.render({"c.yml": rule_render.sources()["consumers.yml"]}, policies, **changes))


def test_without_policies_no_rule_reads_them() -> None:
    found = list_consumer_rules([])
    assert [rule for rule in found if "kafka:consumer:known" in f"{rule.get('record')} {rule['expr']}"] == []
    twice = {name for name, count in Counter(rule.get("alert") for rule in found).items() if name and count > 1}
    assert twice == {f"KafkaConsumer{name}" for name in ("Stalled", "NearDataLoss", "LostData", "BlockedByTransaction")}


def test_each_pause_is_looked_up_once_and_scaled() -> None:
    policies = [{"group": name, "max_pause": pause} for name, pause in (("a", "8d"), ("b", "26h"), ("c", "8d"))]
    found = list_consumer_rules(policies, time_scale=0.5)
    overdue = [rule["expr"] for rule in found if rule.get("record") == "kafka:group_partition:overdue"]
    assert re.findall(r"offset (\w+)", " ".join(overdue)) == ["46800s", "345600s"]


def test_a_policy_applies_only_to_its_cluster() -> None:
    model = read_plain(rule_render.model([{"group": "g", "ignore": True}]))
    del model["consumer_policies"]["a"]
    found = rule_render.rules(prometheus_rules(rule_render.sources(), as_fact(model), rule_render.settings()))
    (declared,) = (rule["expr"] for rule in found if rule.get("record") == "kafka:consumer:declared_severity")
    assert re.findall(r'cluster="(\w+)"', declared) == ["b"]


def test_one_rule_for_each_cluster_and_node() -> None:
    found = rule_render.rules(made())
    assert [(one["labels"], one["expr"]) for one in found if one.get("record") == "expected"] == [
        ({"cluster": "a"}, "vector(3)"),
        ({"cluster": "b"}, "vector(1)"),
    ]
    nodes = [one["labels"] for one in found if one.get("record") == "node"]
    assert nodes[0] == {"cluster": "a", "instance": "c1", "role": "controller", "node_id": "1"}
    assert len(nodes) == 7


def test_a_node_with_a_rack_has_it_as_its_targets_have() -> None:
    model = read_plain(rule_render.model())
    model["nodes"]["c1"]["rack"] = "r1"
    found = prometheus_rules({"own.yml": SOURCE}, as_fact(model), rule_render.settings())
    assert [one["labels"].get("rack") for one in rule_render.rules(found) if one.get("record") == "node"][:2] == [
        "r1",
        None,
    ]


def test_thresholds_of_the_inventory() -> None:
    assert rules(thresholds={"lag": 5})["Core"]["expr"] == "lag > 5"
    assert rules(thresholds={"free": 0.125})["Core"]["annotations"]["description"] == "more than 100, 12.5 %."


@pytest.mark.parametrize(
    ("scale", "expr", "hold", "interval"),
    [
        (1, 'delta(x{y=~"[0-9]+"}[5m]) / 300 + max_over_time(z[1h:30s]) offset 1d', "10m", "1m"),
        ("0.1", 'delta(x{y=~"[0-9]+"}[30s]) / 30 + max_over_time(z[360s:3s]) offset 8640s', "60s", "6s"),
        (2, 'delta(x{y=~"[0-9]+"}[600s]) / 600 + max_over_time(z[7200s:60s]) offset 172800s', "1200s", "120s"),
    ],
)
def test_every_duration_is_scaled(scale: Any, expr: str, hold: str, interval: str) -> None:
    result = made(time_scale=scale)
    found = {rule.get("alert") or rule["record"]: rule for rule in rule_render.rules(result)}
    assert found["rate"]["expr"] == expr
    assert found["Core"]["for"] == hold
    assert yaml.safe_load(result["files"]["own.yml"])["groups"][0]["interval"] == interval


@pytest.mark.parametrize(
    ("scale", "expected"), [(1, ("15s", "10s")), (0.1, ("1500ms", "1s")), (0.02, ("1s", "1s")), (4, ("60s", "40s"))]
)
def test_scrapes_keep_pace(scale: float, expected: tuple[str, str]) -> None:
    found = made(time_scale=scale)
    assert (found["scrape_interval"], found["scrape_timeout"]) == expected


def test_rules_of_somebody_else_stay_as_they_are() -> None:
    plain = {"groups": [{"name": "mine", "rules": [{"alert": "A", "expr": "up == 0", "labels": {"severity": "page"}}]}]}
    assert yaml.safe_load(made(yaml.safe_dump(plain))["files"]["own.yml"]) == plain


def test_a_file_without_rules_is_not_written() -> None:
    source = "groups: [{name: g, rules: [{alert: A, profile: full, expr: up}]}]"
    assert made(source)["files"] == {}
    assert made("")["files"] == {}


UNKNOWN = "unknown threshold."
LISTED = "docs/alerts.md lists all thresholds with unit and default."


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        (
            {"thresholds": {"lagg": 3}},
            f"prometheus_alert_thresholds[lagg] = 3: {UNKNOWN} Did you mean lag? {LISTED}",
        ),
        ({"thresholds": {"zzz": 3}}, f"prometheus_alert_thresholds[zzz] = 3: {UNKNOWN} {LISTED}"),
        (
            {"thresholds": {"lag": "many"}},
            "prometheus_alert_thresholds[lag] = many: must be a number above 0. Use a number (messages).",
        ),
        (
            {"thresholds": {"lag": True}},
            "prometheus_alert_thresholds[lag] = true: must be a number above 0. Use a number (messages).",
        ),
        (
            {"thresholds": {"lag": 0}},
            "prometheus_alert_thresholds[lag] = 0: must be a number above 0. Use a number (messages).",
        ),
        (
            {"thresholds": {"free": 20}},
            "prometheus_alert_thresholds[free] = 20: must be at most 1, because it is a ratio. Use 0.2 for 20 %.",
        ),
        ({"thresholds": [1]}, "prometheus_alert_thresholds = [1]: must be a mapping. Write it as `name: number`."),
        ({"profile": "all"}, "prometheus_alert_profile = all: unknown profile. Use one of core, full."),
        (
            {"time_scale": 0},
            "prometheus_time_scale = 0: must be between 0.02 and 10. Use a number from 0.02 to 10; 1 is the default pace.",
        ),
        (
            {"time_scale": "slow"},
            "prometheus_time_scale = slow: must be between 0.02 and 10. Use a number from 0.02 to 10; 1 is the default pace.",
        ),
        (
            {"watched_topics": "("},
            "prometheus_watched_topics = (: not a regular expression (missing ), unterminated subpattern at position 0). Fix it.",
        ),
        (
            {"watched_topics": "^(?!__)"},
            "prometheus_watched_topics = ^(?!__): a regular expression with a lookaround or backreference, which this program does not "
            "support. Fix it.",
        ),
        (
            {"scrape_interval": "often"},
            "prometheus_scrape_interval = often: not a duration. Use a duration such as 15s or 1m.",
        ),
        (
            {"scrape_timeout": "1m"},
            "prometheus_scrape_timeout = 1m: must not be above the scrape interval. Lower it to the interval or less.",
        ),
    ],
)
def test_mistakes(changes: dict[str, Any], expected: str) -> None:
    assert made(**changes)["lines"] == [expected]


def test_all_mistakes_at_once() -> None:
    found = made(thresholds={"lag": -1, "other": 1}, profile="x", time_scale=True)
    assert [one["variable"] for one in found["problems"]] == [
        "prometheus_alert_thresholds[lag]",
        "prometheus_alert_thresholds[other]",
        "prometheus_alert_profile",
        "prometheus_time_scale",
    ]


def test_a_name_that_no_file_declares() -> None:
    found = made("groups: [{name: g, rules: [{alert: A, expr: 'up > [[ nothing ]]'}]}]")
    assert found["lines"] == ["own.yml: A: [[ nothing ]] is undefined. Declare it under `thresholds` of a rule file."]


@pytest.mark.parametrize(
    ("duration", "scale", "expected"),
    [("1h30m", 1, "1h30m"), ("1h30m", 0.5, "2700s"), ("15s", 0.1, "1500ms"), ("1ms", 0.1, "1ms")],
)
def test_durations(duration: str, scale: float, expected: str) -> None:
    assert text.scale_duration(duration, scale) == expected


def test_no_duration() -> None:
    with pytest.raises(ValueError, match="soon"):
        text.parse_duration("soon")
