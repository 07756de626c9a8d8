"""The cluster that site.yml has set up serves a client, and Prometheus sees all of it."""

from __future__ import annotations

import time

from tests.lab.change import wait_until_whole
from tests.lab.live import wait_for
from tests.lab.metrics import Prometheus
from tests.lab.wire import Wire


def test_the_services_run_and_start_at_boot(live):
    def all_run():
        states = live.unit_states("ActiveState,UnitFileState").values()
        return all(state == {"ActiveState": "active", "UnitFileState": "enabled"} for state in states)

    wait_for("every service to run and be enabled", 30, all_run)


def test_a_client_reads_what_it_wrote(live):
    wait_until_whole(live)
    topic, client = f"first-{int(time.time())}", live.monitors[0]
    with Wire(live.brokers[0].endpoint) as wire:
        wire.create_topic(topic, 1)
    try:
        if live.hosts[client].exists("kcat"):
            write, read = f"{live.kcat} -P -t {topic} -X acks=all", f"{live.kcat} -C -q -t {topic} -o beginning -c 1"
        else:  # a distribution's own image
            client, write = live.brokers[0].name, f"kafka-console-producer --topic {topic}"
            read = f"kafka-console-consumer --topic {topic} --from-beginning --max-messages 1"
        live.run(client, f"echo hello | {write}")
        assert "hello" in live.run(client, f"timeout 120 {read}").splitlines()
    finally:
        with Wire(live.brokers[0].endpoint) as wire:
            wire.delete_topic(topic)


def test_prometheus_scrapes_every_node(live):
    prometheus = Prometheus(live)
    wait_for("a scrape of every node", 90, lambda: prometheus.number('sum(up{job="kafka"})') == len(live.nodes))
