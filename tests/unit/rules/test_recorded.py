"""The rules give the right answers for what kafka_exporter 1.9.0 has reported on real clusters.

The recordings come from the scenarios `outage` and `applications`; see tests/lab/recording.py.
"""

from __future__ import annotations

import json

import pytest
import yaml

from tests.lab.outage import GRAPHS
from tests.unit.plugins.staged import staged
from tools.rules import alert_cases, rule_render

RECORDINGS = rule_render.ROOT / "tests" / "fixtures" / "recordings"
# Records come before the rules that use them.
FILES = ("inventory.yml", "offsets.yml", "consumers.yml")
APPLICATIONS = rule_render.ROOT / "molecule/applications/inventory/hosts.yml"
# Prometheus sees a scrape when it has ended. promtool sees it from its timestamp on, and so sees the future while a slow one lasts.
SCRAPING = 'time() - timestamp(scrape_duration_seconds) < scrape_duration_seconds{job="kafka_exporter"}'
STOPPED = ("batch", "counts-classic", "counts-streams", "manual", "payments", "profiles", "queue")


def read_recording(name):
    """Return a recording, with the name of the cluster for which the rules are rendered."""
    text = (RECORDINGS / f"{name}.json").read_text(encoding="utf-8")
    return json.loads(text.replace(r"cluster=\"orders\"", r"cluster=\"a\""))


def render_rules(policies=(), **settings):
    rules = rule_render.rules(rule_render.render(None, policies, **settings))
    return [rule for name in FILES for rule in rules if rule["file"] == name]


def replay(recording, rules, checks):
    """Check triples of a query, a second, and the label sets that the query must return with the value 1."""
    test = {
        "name": "recorded",
        "interval": f"{recording['step']}s",
        "input_series": [{"series": name, "values": values} for name, values in recording["series"].items()],
        "promql_expr_test": [
            {"expr": expr, "eval_time": f"{second}s", "exp_samples": [{"labels": item, "value": 1} for item in labels]}
            for expr, second, labels in checks
        ],
    }
    red, said = alert_cases.run(staged("prometheus", "promtool"), [alert_cases.Job("recorded", rules, [test])])
    assert red == set(), said


@pytest.mark.parametrize("graph", GRAPHS)
def test_a_graph_stays_right_while_brokers_are_away(graph):
    """The bounds are those of the scenario: 5 % from what was true within a minute, and no gap above 90 seconds."""
    recording, shown, true = read_recording("outage"), GRAPHS[graph], f'true{{graph="{graph}"}}[60s]'
    too_high, too_low = (f"1.05 * sum(max_over_time({true}))", f"0.95 * sum(min_over_time({true}))")
    checks = []
    # A rate needs five minutes from the first scrape in the recording, which is within the first 45 seconds.
    for second in range(300 + 45, recording["end"], recording["step"]):
        wrong = f"sum({shown}) > {too_high} or sum({shown}) < {too_low}"
        checks.append((f"({wrong}) unless on () ({SCRAPING})", second, []))
        checks.append((f"group(last_over_time({shown}[90s])) and on () last_over_time({true})", second, ["{}"]))
    replay(recording, alert_cases.needed(shown.partition("{")[0], render_rules()), checks)


def test_applications_page_when_they_stop_and_not_before():
    recording = read_recording("applications")
    stopped, end = recording["moments"]["stopped"], recording["end"]
    firing = 'group by (alertname, consumergroup) (ALERTS{alertstate="firing",alertname=~"%s",severity="%s"})'
    stalled = '{alertname="KafkaConsumerStalled",consumergroup="%s"}'
    stuck = '{alertname="KafkaConsumerPartitionStuck",consumergroup="modern"}'
    # `glance` once read five messages, which is worth a warning and never a page.
    warnings = [stalled % "minor", stalled % "glance", stuck]
    checks = [
        (f'last_over_time(ALERTS{{alertname=~"KafkaConsumer.*",severity="critical"}}[{stopped}s])', stopped, []),
        (firing % ("KafkaConsumer.*", "critical"), end, [stalled % group for group in STOPPED]),
        (firing % ("KafkaConsumer(Stalled|PartitionStuck)", "warning"), end, warnings),
        (f'last_over_time(ALERTS{{consumergroup="mirrored-eu"}}[{end}s])', end, []),
    ]
    policies = yaml.safe_load(APPLICATIONS.read_text(encoding="utf-8"))["kafka"]["vars"]["kafka_consumer_policies"]
    replay(recording, render_rules(policies, time_scale=0.05, scrape_interval="60s", scrape_timeout="60s"), checks)
