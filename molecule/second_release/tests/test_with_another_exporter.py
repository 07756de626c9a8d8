"""A switch from the lag exporter of the earlier releases to the built-in one, and back, at the usual pace."""

from __future__ import annotations

import time
from itertools import pairwise

from tests.lab.live import figure, playbook, wait_for
from tests.lab.load import Load

GRAPHS = ("topic:messages_in:rate5m", "topic:partitions", "group_topic:lag", "group_topic:messages_consumed:rate5m")
BUILTIN = ("-e", "kafka_exporter_implementation=builtin")


def set_up_monitoring(*options):
    play = playbook("playbooks/monitoring.yml", *options)
    assert play.code == 0, play.output
    return play.total("changed")


def test_a_switch_leaves_no_gap_above_a_minute_and_fires_no_alert(live, request):
    monitor, load = live.monitors[0], Load(live)
    prometheus, graphs = load.prometheus, [f'kafka:{name}{{topic="{load.topic}"}}' for name in GRAPHS]

    def wait_for_new_values():
        newer = time.time() + 30
        wait_for("new values", 180, lambda: all(prometheus.query(f"timestamp({graph}) > {newer}") for graph in graphs))

    set_up_monitoring()
    load.start()
    request.addfinalizer(load.remove)
    wait_for("the graphs", 180, lambda: all(prometheus.query(graph) for graph in graphs))
    began = time.time()
    try:
        assert set_up_monitoring(*BUILTIN, "--check") > 0
        set_up_monitoring(*BUILTIN)
        wait_for_new_values()
        assert prometheus.query("kafka_lag_exporter_reading_seconds")
        assert "kafka_exporter_check" not in live.run(monitor, "systemctl list-timers --all")
    finally:
        set_up_monitoring()
    wait_for_new_values()
    load.wait()
    assert live.run(monitor, "find /opt/kafka_lag_exporter /etc/kafka_exporter -name '*.py' -o -name '*.json'") == ""

    window = f"{time.time() - began:.0f}s"
    for graph in graphs:
        (line,) = prometheus.query(f"{graph}[{window}:1s]")
        gap = max(later[0] - earlier[0] for earlier, later in pairwise([(int(began),), *line["values"]])) - 1
        figure(f"{graph}: the longest gap is {gap} s")
        assert gap <= 60
    alerts = 'ALERTS{alertstate="firing", alertname=~"Kafka(Exporter|Consumer|Scrape|Topic).*|Prometheus.*"}'
    assert prometheus.query(f"{alerts}[{window}]") == []
