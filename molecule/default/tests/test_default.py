"""The cluster that site.yml has set up serves a client, and Prometheus sees all of it."""

from __future__ import annotations

import time

from tests.lab.change import wait_until_whole
from tests.lab.live import wait_for
from tests.lab.metrics import Prometheus
from tests.lab.wire import Wire

testinfra_hosts = ["ansible://all"]


def test_the_services_run_and_start_at_boot(host, live):
    units = [host.service(unit) for unit in live.units(host.backend.get_hostname())]
    assert [unit.name for unit in units if not (unit.is_running and unit.is_enabled)] == []


def test_a_client_reads_what_it_wrote(live):
    wait_until_whole(live)
    topic, client = f"first-{int(time.time())}", live.monitors[0]
    with Wire(live.brokers[0].endpoint) as wire:
        wire.create_topic(topic, 1)
    try:
        live.run(client, f"echo hello | {live.kcat} -P -t {topic} -X acks=all")
        assert live.run(client, f"timeout 120 {live.kcat} -C -t {topic} -o beginning -c 1") == "hello\n"
    finally:
        with Wire(live.brokers[0].endpoint) as wire:
            wire.delete_topic(topic)


def test_prometheus_scrapes_every_node(live):
    prometheus = Prometheus(live)
    wait_for("a scrape of every node", 90, lambda: prometheus.number('sum(up{job="kafka"})') == len(live.nodes))
