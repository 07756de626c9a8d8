"""The alerts of a cluster that is only monitored, and so has none of the collection's own checks."""

from __future__ import annotations

import re

from ansible_collections.kraftops.kafka.plugins.filter.internal.monitoring import prometheus_rules
from tests.unit.plugins.module_utils._inventory.test_external_input import check
from tests.unit.plugins.staged import staged
from tests.unit.rules.test_alerts import ALERTS, CHECKS, EITHER_EXPORTER, NEW, OLD, ROOT, needs, recorded, rendered
from tools.rules import alert_cases, rule_render

# The role node_exporter writes these.
OF_THE_HOST = {"kafka_log_dir_info", "kafka_host_network_speed_bytes"}


def test_the_page_lists_the_alerts_that_are_off():
    missing, present = recorded(*CHECKS) - OF_THE_HOST, recorded(*OLD, *NEW, *EITHER_EXPORTER)
    causes = {name: rendered(name)["expr"].partition("unless")[0] for name in ALERTS}
    used = {name: {item for item in needs(cause) if item.startswith("kafka_")} for name, cause in causes.items()}
    off = {name for name, metrics in used.items() if metrics & missing and not metrics & present}
    page = (
        (ROOT / "docs/monitor_existing_cluster.md").read_text(encoding="utf-8").partition("## Alerts that are off")[2]
    )
    table = "".join(line for line in page.splitlines() if line.startswith("|"))
    assert set(re.findall(r"`(\w+)`", table)) == off


def assert_firing(series, minute, expected):
    """Compare the alerts with those expected, by cluster; orders is run by the collection, and bus is only monitored."""
    model = check({"kafka_exporter_port": 9309}, ours=["kafka-1"])["model"]
    rules = rule_render.rules(prometheus_rules(rule_render.sources(), model, rule_render.settings()))
    jobs = [
        alert_cases.Job(
            alert,
            alert_cases.needed(alert, rules),
            [
                {
                    "name": alert,
                    "interval": "1m",
                    "input_series": [{"series": name, "values": values} for name, values in series.items()],
                    "promql_expr_test": [
                        {
                            "expr": f'group by (cluster) (ALERTS{{alertname="{alert}",alertstate="firing"}})',
                            "eval_time": f"{minute}m",
                            "exp_samples": [{"labels": f'{{cluster="{name}"}}', "value": 1} for name in clusters],
                        }
                    ],
                }
            ],
        )
        for alert, clusters in expected.items()
    ]
    red, said = alert_cases.run(str(staged("prometheus", "promtool")), jobs)
    assert red == set(), said


def test_missing_checks_raise_an_alert_only_where_they_should_run():
    hosts = {"bus-1": "bus", "bus-2": "bus", "kafka-1": "orders"}
    series = {f'up{{job="node",cluster="{cluster}",instance="{host}"}}': "1x40" for host, cluster in hosts.items()}
    expected = {"KafkaProbeStale": ["orders"], "KafkaLogCheckFailing": ["orders"], "KafkaNodeDown": ["bus", "orders"]}
    assert_firing(series, 30, expected)


def test_a_deleted_topic_is_not_missed():
    """Without the cluster probe, only the brokers tell klag-exporter's deleted topics from those that it has lost."""
    up = {f'up{{job="kafka",cluster="bus",role="combined",instance="bus-{number}"}}': "1x20" for number in (1, 2)}
    series = {
        **up,
        'kafka_partition_latest_offset{cluster="bus",topic="old",partition="0"}': "5x4 stale",
        'kafka_log_log_size{cluster="bus",topic="other"}': "9x20",
    }
    size = 'kafka_log_log_size{cluster="bus",topic="old"}'
    assert_firing({**series, size: "9x20"}, 13, {"KafkaExporterMissesPartitions": ["bus"]})
    assert_firing({**series, size: "9x4 stale"}, 13, {"KafkaExporterMissesPartitions": []})
