"""Kafka's tools on a broker, called as operators call them."""

from __future__ import annotations

import json
import time

import pytest

from tests.lab.clients import CLIENTS, write
from tests.lab.wire import Wire


@pytest.fixture
def topic(live):
    name = f"claims-tools-{time.time_ns()}"
    live.run(live.brokers[0].name, f"kafka-topics --create --topic {name} --partitions 1")
    yield name
    with Wire(live.brokers[0].endpoint) as wire:
        wire.delete_topic(name)


def test_records_are_written_read_and_deleted(live, topic):
    host, offsets = live.brokers[0].name, f"/run/{topic}.json"
    load = "--num-records 100 --record-size 10 --throughput -1 --producer-props acks=all"
    assert "100 records sent" in live.run(host, f"kafka-producer-perf-test --topic {topic} {load}")
    read = live.run(host, f"kafka-consumer-perf-test --topic {topic} --group {topic} --messages 100 --timeout 120000")
    assert ", 100, " in read
    write(
        live, offsets, json.dumps({"version": 1, "partitions": [{"topic": topic, "partition": 0, "offset": 60}]}), host
    )
    assert "low_watermark: 60" in live.run(host, f"kafka-delete-records --offset-json-file {offsets} && rm {offsets}")


def test_the_address_for_applications_works_without_a_login(live):
    host = live.brokers[-1].name
    assert "Cluster ID" in live.run(host, f"kafka-cluster cluster-id --bootstrap-server {host}:{CLIENTS}")


def test_an_application_tries_its_login_without_sudo(live, topic):
    host, folder = live.brokers[0].name, f"/run/{topic}"
    live.run(host, f"echo hello | {live.kcat} -P -t {topic}")
    password = live.run(host, "sed -n 's/^sasl.password=//p' /root/.config/kcat.conf").strip()
    module = "org.apache.kafka.common.security.scram.ScramLoginModule"
    settings = [
        "security.protocol=SASL_SSL",
        "sasl.mechanism=SCRAM-SHA-512",
        f'sasl.jaas.config={module} required username="{live.user}" password="{password}";',
        "ssl.truststore.type=PEM",
        "ssl.truststore.location=/etc/kcat/ca.crt",
    ]
    live.run(host, f"mkdir {folder}")
    try:
        write(live, f"{folder}/login", "\n".join(settings), host)
        options = f"--consumer.config {folder}/login --topic {topic} --group {topic} --from-beginning --max-messages 1 --timeout-ms 120000"
        read = live.run(
            host,
            f"chown -R nobody {folder}; cd {folder}; runuser -u nobody -- /usr/local/bin/kafka-console-consumer {options}",
        )
        assert "hello" in read.splitlines()
    finally:
        live.run(host, f"rm -r {folder}")
