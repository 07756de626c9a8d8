"""Slow is not down: three combined nodes, whose scrapes fail from the second minute on."""

from __future__ import annotations

from functools import cache

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.internal.monitoring import prometheus_rules
from ansible_collections.kraftops.kafka.plugins.filter.inventory_check import inventory_check
from tests.unit.plugins.staged import staged
from tools.rules import alert_cases, rule_render

DOWN, MISSING, NEAR = "KafkaNodeDown", "KafkaNodeMetricsMissing", "KafkaScrapeNearLimit"
LEADERLESS, AT_RISK, MIN_ISR = "KafkaNoActiveController", "KafkaControllerQuorumAtRisk", "KafkaUnderMinIsrPartitions"
ALERTS = DOWN, MISSING, LEADERLESS, AT_RISK, MIN_ISR
NODES, STEP, BEGIN, END = (1, 2, 3), 15, 120, 900
CONTROLLER = "kafka_controller_kafkacontroller_"
LAG, HOST = 'cluster="a",job="kafka_exporter",instance="m1"', 'cluster="a",job="node",instance="n1"'
EXTERNAL = {'kafka:cluster:external{cluster="a"}': "1x60"}


@cache
def render(**settings):
    hosts = {f"n{node}": {"kafka_cluster_name": "a", "kafka_node_id": node} for node in NODES}
    groups = {name: list(hosts) for name in ("kafka", "kafka_brokers", "kafka_controllers")}
    model = inventory_check(groups, hosts)["model"]
    rules = rule_render.rules(prometheus_rules(rule_render.sources(), model, rule_render.settings(**settings)))
    return sorted(rules, key=lambda rule: rule["file"] != "inventory.yml")


def sample(value):
    return " ".join(str(value(moment)) for moment in range(0, END + 1, STEP))


def change(before, after, at=BEGIN):
    return sample(lambda moment: before if moment < at else after)


def scrapes(failing, seconds=10, fenced=0):
    """Node 1 is the active controller."""
    series = {}
    for node in NODES:
        labels = f'cluster="a",job="kafka",role="combined",instance="n{node}",node_id="{node}"'
        at = BEGIN if node in failing else 2 * END
        state = "leader" if node == 1 else "follower"
        series |= {
            f"up{{{labels}}}": change(1, 0, at),
            f"scrape_duration_seconds{{{labels}}}": change(1, seconds, at),
            f"{CONTROLLER}activecontrollercount{{{labels}}}": change(int(node == 1), "stale", at),
            f'kafka_server_raftmetrics_current_state{{{labels},state="{state}"}}': change(1, "stale", at),
        }
        if node not in failing:
            series[f"{CONTROLLER}fencedbrokercount{{{labels}}}"] = change(0, fenced, BEGIN + STEP)
            series[f"{CONTROLLER}activebrokercount{{{labels}}}"] = change(3, 3 - fenced, BEGIN + STEP)
    return series


def builtin(silent=(), until=END):
    series = {
        f'kafka_lag_exporter_broker_up{{{LAG},id="{node}"}}': change(1, int(node not in silent), BEGIN + 2 * STEP)
        for node in NODES
    }
    read = sample(lambda moment: min(moment - STEP, until))
    return {
        **series,
        f"kafka_brokers{{{LAG}}}": "3x60",
        f"kafka_lag_exporter_last_update_timestamp_seconds{{{LAG}}}": read,
    }


def danielqsj(silent=()):
    """Its metadata keeps the silent brokers, as it does without a quorum."""
    series = {f"kafka_brokers{{{LAG}}}": sample(lambda moment: "_" if moment % 45 else 3)}
    for node in NODES:
        labels = f'{LAG},topic="t",partition="{node}"'
        series[f'kafka_broker_info{{{LAG},id="{node}"}}'] = "1x60"
        series[f"kafka_topic_partition_leader{{{labels}}}"] = f"{node}x60"
        series[f"kafka_topic_partition_current_offset{{{labels}}}"] = change(7, "stale" if node in silent else 7, 135)
    return series


def probe(silent=(), since=BEGIN):
    """Its host's clock is ten minutes ahead."""
    series = {f"node_time_seconds{{{HOST}}}": "600+15x60"}
    for node in NODES:
        last = since if node in silent else END
        seen = sample(lambda moment, last=last: 600 + min(moment // 75 * 75, last))
        series[f'kafka_cluster_member_seen_timestamp_seconds{{{HOST},member_id="{node}"}}'] = seen
    return series


def assert_checks(rules, series, **checks):
    inputs = [{"series": name, "values": values} for name, values in series.items()]
    test = {"name": "slow", "interval": f"{STEP}s", "input_series": inputs, **checks}
    red, said = alert_cases.run(str(staged("prometheus", "promtool")), [alert_cases.Job("slow", rules, [test])])
    assert not red, said


def assert_fired(series, moment, expected):
    """Compare the number of alerts of each name that have fired at any time up to a moment."""
    needed = [rule for alert in ALERTS for rule in alert_cases.needed(alert, render())]
    check = {
        "expr": 'count by (alertname) (max_over_time(ALERTS{alertstate="firing"}[1h]))',
        "eval_time": f"{moment}s",
        "exp_samples": [{"labels": f'{{alertname="{name}"}}', "value": count} for name, count in expected.items()],
    }
    assert_checks([rule for rule in render() if rule in needed], series, promql_expr_test=[check])


@pytest.mark.parametrize(
    ("slow", "witness"),
    [
        ([3], {}),
        ([2, 3], {}),
        ([1, 2], builtin()),
        ([1], danielqsj()),
        (NODES, probe()),
        (NODES, builtin() | EXTERNAL),
        (NODES, danielqsj() | EXTERNAL),
    ],
)
def test_slow_nodes_only_warn(slow, witness):
    assert_fired(scrapes(slow) | witness, END, {MISSING: len(slow)})


FAULTS = {
    "frozen": (scrapes([3], fenced=1) | builtin([3]) | probe([3]), {DOWN: 1}),
    "refuses connections": (scrapes([3], seconds=0.01) | builtin(), {DOWN: 1}),
    "cut off": (scrapes([1]) | builtin() | {f"up{{{HOST}}}": change(1, 0)}, {DOWN: 1}),
    "no witness": (scrapes([1]), {DOWN: 1}),
    "one frozen, two slow": (scrapes(NODES) | builtin([3]) | probe([3]), {DOWN: 1, MISSING: 2}),
    "two frozen, one slow": (scrapes(NODES) | danielqsj([1, 2]) | EXTERNAL, {DOWN: 2, MISSING: 1, LEADERLESS: 1}),
    "all frozen": (scrapes(NODES) | builtin(until=BEGIN) | probe(NODES), {DOWN: 3, LEADERLESS: 1}),
}


@pytest.mark.parametrize("fault", FAULTS)
def test_other_nodes_page_two_minutes_after_the_first_failed_scrape(fault):
    series, expected = FAULTS[fault]
    assert_fired(series, BEGIN + 120, expected)


def test_a_frozen_quorum_pages_after_one_minute():
    assert_fired(FAULTS["all frozen"][0], BEGIN + 60, {LEADERLESS: 1})


def test_a_slow_node_that_freezes_pages():
    series = scrapes([1]) | probe([1], since=300)
    assert_fired(series, 540, {MISSING: 1, DOWN: 1})
    listed = {
        f'kafka_broker_info{{{LAG},id="1"}}': change(1, "stale", 315),
        f'kafka_broker_info{{{LAG},id="2"}}': "1x60",
    }
    assert_fired(series | listed, 435, {MISSING: 1, DOWN: 1})


def test_slow_scrapes_hide_neither_a_lost_leader_nor_rejected_writes():
    assert_fired(scrapes(NODES) | builtin() | probe(NODES, since=300), 540, {MISSING: 3, LEADERLESS: 1})
    rejected = {f'kafka_partitions_unhealthy{{{HOST},state="under_min_isr"}}': "4x60"}
    assert_fired(scrapes(NODES) | probe() | rejected, 540, {MISSING: 3, MIN_ISR: 1})


DURATION, SAMPLES, POLL = (
    "scrape_duration_seconds",
    "scrape_samples_post_metric_relabeling",
    "kafka_lag_exporter_scrape_duration_seconds",
)
SWITCH = "Set kafka_exporter_implementation: builtin. If it is set, raise prometheus_scrape_timeout."
BEYOND = "limit. Beyond the limit, their metrics are missing."
TEXTS = {
    "timeout": f"Scrapes of kafka_exporter on m1 use {{}}% of their time {BEYOND} {SWITCH}",
    "samples": f"Scrapes of kafka_exporter on m1 use {{}}% of their sample {BEYOND} Raise prometheus_sample_limit.",
    "poll": f"The polls of klag-exporter for a fail, or use {{}}% of their time {BEYOND} {SWITCH}",
}


@pytest.mark.parametrize(
    ("settings", "metric", "values", "expected"),
    [
        ({}, DURATION, "35x60", {}),
        ({}, DURATION, "45x60", {"timeout": 100}),
        ({"lag_exporter": "builtin"}, DURATION, "9x60", {"timeout": 90}),
        ({}, SAMPLES, "160000x60", {}),
        ({}, SAMPLES, "300000x60", {"samples": 150}),
        ({"sample_limit": 0}, SAMPLES, "300000x60", {}),
        ({}, POLL, "9x60", {"poll": 90}),
        ({"poll_interval": "30s"}, POLL, "9x60", {}),
        ({"poll_interval": "0.25m"}, POLL, "9x60", {"poll": 90}),
        ({}, "kafka_lag_exporter_up", "1x8 0 " * 7, {"poll": 100}),
        ({}, "kafka_lag_exporter_up", "1x20 0x8 1x40", {}),
    ],
)
def test_a_lag_exporter_near_a_limit_names_the_setting(settings, metric, values, expected):
    *records, alert = alert_cases.needed(NEAR, render(**settings))
    alert = {**alert, "annotations": {"description": alert["annotations"]["description"]}}
    labels = {"cluster": "a", "job": "kafka_exporter", "instance": "m1", "severity": "warning"}
    alerts = [
        {"exp_labels": {**labels, "limit": limit}, "exp_annotations": {"description": TEXTS[limit].format(percent)}}
        for limit, percent in expected.items()
    ]
    check = {"alertname": NEAR, "eval_time": f"{END}s", "exp_alerts": alerts}
    assert_checks([*records, alert], {f"{metric}{{{LAG}}}": values.strip()}, alert_rule_test=[check])
