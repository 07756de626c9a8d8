"""Slow is not down, on a cluster with 4,000 partitions. The rules run at their usual pace."""

from __future__ import annotations

import time
from contextlib import ExitStack

from tests.lab.change import partitions, wait_until_whole
from tests.lab.live import figure, wait_for
from tests.lab.metrics import Prometheus
from tests.lab.outage import pause


def list_nodes(prometheus, query):
    return {item["metric"]["instance"] for item in prometheus.query(query)}


def restore_leaders(live):
    """Otherwise, Kafka would move a third of the leaders back while another test runs."""
    wait_until_whole(live)
    live.run(live.brokers[0].name, "kafka-leader-election --election-type preferred --all-topic-partitions")
    wait_for("the preferred leaders", 60, lambda: all(item.leader == item.replicas[0] for item in partitions(live)))


def test_the_probe_finishes_and_every_witness_sees_every_node(live):
    prometheus, started = Prometheus(live), time.monotonic()
    live.run(live.brokers[0].name, "systemctl start kafka-probe.service")
    figure(f"the probe took {time.monotonic() - started:.1f} s")
    for witness in ("controller", "exporter", "probe"):
        query = f"abs(time() - kafka:node:seen_by_{witness}:timestamp) < 120"
        wait_for(f"the {witness} as a witness", 30, lambda query=query: len(list_nodes(prometheus, query)) == 3)


def test_of_three_nodes_whose_scrapes_time_out_only_the_frozen_one_pages(live):
    prometheus = Prometheus(live)
    *slow, frozen = (node.name for node in live.brokers)
    rule = f"to {live.ips[live.monitors[0]]} ipproto tcp sport 9404 blackhole"

    def list_firing(alert):
        return list_nodes(prometheus, f'ALERTS{{alertname="{alert}",alertstate="firing"}}')

    wait_for("a scrape of every node", 60, lambda: prometheus.number('sum(up{job="kafka"})') == 3)
    with ExitStack() as stack:
        stack.callback(restore_leaders, live)
        for name in slow:
            live.run(name, f"ip rule add {rule}")
            stack.callback(live.run, name, f"ip rule del {rule}")
        stack.enter_context(pause(live, frozen))
        started = time.monotonic()
        wait_for("the page", 165, lambda: frozen in list_firing("KafkaNodeDown"))
        figure(f"a frozen node among slow ones paged after {time.monotonic() - started:.0f} s")
        wait_for("the warnings", 30, lambda: list_firing("KafkaNodeMetricsMissing") >= set(slow))
        assert list_firing("KafkaNodeDown") == {frozen}
        assert prometheus.query('ALERTS{alertname="KafkaNoActiveController",alertstate="firing"}') == []
        # It was not excused once while the alert waited.
        assert list_nodes(prometheus, "max_over_time(kafka:node:over_limit[130s])") == set(slow)
