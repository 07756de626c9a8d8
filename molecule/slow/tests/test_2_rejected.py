"""Brokers reject writes and connections, and the doctor's first finding names the reason, the place and the setting."""

from __future__ import annotations

import json
import shlex
from contextlib import contextmanager

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.configs import ConfigsNode
from ansible_collections.kraftops.kafka.plugins.module_utils._canary.result import RESULT_FILE
from tests.lab.clients import CLIENTS
from tests.lab.doctor import ask_doctor, plant
from tests.lab.live import figure, wait_for
from tests.lab.metrics import Prometheus
from tests.lab.wire import Wire, library

MONITOR, OVERRIDES = "monitor-1", "max.connections.per.ip.overrides"


def run_client(live, name, script):
    """Repeat a script on the monitoring host while the context lasts."""
    loop = shlex.quote(f"while true; do {script}; sleep 0.5; done")
    start = f"systemd-run --collect --unit=client-{name} --setenv=HOME=/root bash -c {loop}"
    return plant(live, MONITOR, start, f"systemctl stop client-{name}")


@contextmanager
def write_to(live, topic, leader, config="retention.ms=600000"):
    """Keep writing messages of 2,000 bytes, without a key, to a new topic."""
    replicas = ":".join(str(node.node_id) for node in sorted(live.brokers, key=lambda node: node.name != leader))
    live.run(leader, f"kafka-topics --create --topic={topic} --replica-assignment={replicas} --config={config}")
    try:
        with run_client(live, topic, f"echo {'x' * 2000} | {live.kcat} -P -t {topic} -X message.timeout.ms=5000"):
            yield
    finally:
        with Wire(live.nodes[leader].endpoint) as wire:
            wire.delete_topic(topic)


def list_canary_failures(live):
    probes = json.loads(live.run(MONITOR, f"cat {RESULT_FILE.format(live.cluster)}"))["probes"]
    return [probe["broker"] for probe in probes if probe["state"] == "failed"]


@contextmanager
def set_limit(live, broker, key, value):
    """Set a property from this machine, which none of the limits locks out."""

    def alter(text):
        with ConfigsNode(live.nodes[broker].endpoint, library()) as wire:
            wire.alter(str(live.nodes[broker].node_id), [(key, text)], validate_only=False)

    alter(value)
    try:
        yield
    finally:
        alter(None)
        wait_for("a healthy canary", 60, lambda: not list_canary_failures(live))


def find_address(live, host):
    return live.run("controller-1", f"getent ahostsv4 {host}").split()[0]


def expect_first(fault, rule, host, *words):
    """Run the doctor, and return its first problem."""
    problems = ask_doctor().report["problems"]
    assert problems, fault
    first = problems[0]
    text = f"{', '.join(first['hosts'])}: {first['what']} ({'; '.join(first['evidence'])})"
    figure(f"{fault}: {text}")
    assert (first["rule"], first["hosts"]) == (rule, [host])
    assert [word for word in words if word not in text] == []
    return first


def test_messages_that_are_too_large_are_named_and_raise_an_alert(live):
    prometheus, alert = Prometheus(live), 'ALERTS{{alertname="KafkaTopicWritesRejected", topic="{}"}}'
    accepted = 'sum(kafka_server_brokertopicmetrics_messagesin_total{topic="healthy"})'
    with write_to(live, "large", "broker-1", "max.message.bytes=1000"), write_to(live, "healthy", "broker-1"):
        expect_first("too large", "writes_rejected", "broker-1", "to large ", "too large", "max.message.bytes=1000")
        wait_for("healthy traffic", 60, lambda: prometheus.number(accepted) > 0)
        wait_for("a pending or firing alert", 180, lambda: prometheus.query(alert.format("large")))
        assert not prometheus.query(alert.format("healthy"))


@pytest.mark.parametrize(
    ("topic", "leader", "config", "reason"),
    [
        ("keyless", "broker-2", "cleanup.policy=compact", "has no key"),
        ("late", "broker-3", "message.timestamp.before.max.ms=0", "timestamp is out of range"),
    ],
)
def test_invalid_messages_are_named(live, topic, leader, config, reason):
    with write_to(live, topic, leader, config):
        expect_first(f"{topic} messages", "writes_rejected", leader, f"to {topic} ", reason, config)


def test_a_denied_write_is_named(live):
    acl = f"--deny-principal=User:{live.user} --operation=Write --topic=denied"
    with (
        plant(live, "broker-1", f"kafka-acls --add {acl}", f"kafka-acls --remove --force {acl}"),
        write_to(live, "denied", "broker-1"),
    ):
        expect_first("a deny rule", "writing_denied", "broker-1", f"User:{live.user} may not WRITE topic denied")


def test_the_limit_of_an_address_explains_the_canary(live):
    address = find_address(live, MONITOR)
    with set_limit(live, "broker-2", OVERRIDES, f"{address}:0"):
        wait_for("a failing canary", 60, lambda: "broker-2" in list_canary_failures(live))
        first = expect_first("an address's limit", "connections_rejected", "broker-2", f"{OVERRIDES}={address}:0")
    assert "clients fail at the stage" in str(first["effects"])


def test_a_full_listener_is_named(live):
    key = "listener.name.client_tls.max.connections"
    leak = "exec " + " ".join(f"{number}<>/dev/tcp/broker-3/{CLIENTS}" for number in range(3, 9)) + "; sleep 600"
    with set_limit(live, "broker-3", key, "3"), run_client(live, "leak", leak):
        expect_first("a full listener", "connections_waiting", "broker-3", f"{key}=3", find_address(live, MONITOR))


def test_a_limit_that_locks_the_doctor_out_is_named(live):
    limits = f"{live.nodes['broker-1'].ip}:0,127.0.0.1:0"
    with set_limit(live, "broker-1", OVERRIDES, limits):
        expect_first("the doctor is locked out", "nodes_locked_out", "broker-1", f"{OVERRIDES}={limits}")


def test_the_rate_of_connections_is_named(live):
    key = "listener.name.client_tls.max.connection.creation.rate"
    storm = f"for attempt in 1 2 3 4; do true <>/dev/tcp/broker-2/{CLIENTS}; done"
    with set_limit(live, "broker-2", key, "1"), run_client(live, "storm", storm):
        expect_first("a storm of connections", "connections_waiting", "broker-2", f"{key}=1")
