"""Rejected writes and connections, from log lines, scrapes and sockets to the first finding."""

from __future__ import annotations

import socket
import struct
from contextlib import ExitStack
from dataclasses import replace

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import AdminError
from ansible_collections.kraftops.kafka.plugins.module_utils._config.listener import read_listeners
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor import read_rejections as reader
from ansible_collections.kraftops.kafka.plugins.module_utils._host import process_state
from ansible_collections.kraftops.kafka.plugins.module_utils._logs.events import Event
from ansible_collections.kraftops.kafka.plugins.module_utils._logs.rejections import (
    count_denied_writes,
    count_rejections,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._usage.series import ScrapePair
from tests.unit.plugins.clock import wait_until
from tests.unit.plugins.module_utils._doctor.faults import call, examine, put
from tests.unit.plugins.module_utils._doctor.slow_faults import serve, use, watch
from tests.unit.plugins.patient import NOW

B1, B2, CLIENT = "broker-1", "broker-2", "10.0.0.50"
PER_IP, OVERRIDES = "max.connections.per.ip", "max.connections.per.ip.overrides"
CONFIGS = {
    "max.message.bytes": "2000",
    "segment.bytes": "1000",
    "cleanup.policy": "compact",
    "message.timestamp.after.max.ms": "60",
    "min.insync.replicas": "3",
}
CHANNEL = f"/{CLIENT} (channelId=10.0.0.12:9094-{CLIENT}:5123-0-7)"
APPEND = "Error processing append operation on partition {}-0 (kafka.server.ReplicaManager)\norg.apache.kafka.common.{}"
NO_KEY = APPEND.format(
    "A-b_c:orders",
    "InvalidRecordException: One or more records have been rejected due to 1 record errors in total, and only showing the "
    "first three errors at most: [RecordError(batchIndex=0, message='Compacted topic cannot accept message without key",
)
LIMITED = "Rejected connection from /{}, address already has the configured maximum of 3 connections. (logger)"
RECEIVE = (
    f"Unexpected error from {CHANNEL}; closing connection (logger)\nx: Invalid receive (size = {{}} larger than 100)"
)
LOGIN = f"Failed authentication with {CHANNEL} ({{}}) (logger)"
DENIAL = f"Principal = User:shop is Denied operation = {{}} from host = {CLIENT} on resource = Topic:LITERAL:pay for request = {{}} with"
BYTES = 'kafka_server_brokertopicmetrics_bytesrejected_total{topic="orders"} 4096.0\n'
KEYLESS = (
    'kafka_server_brokertopicmetrics_failedproducerequests_total{topic="orders"} 4\n'
    "kafka_server_brokertopicmetrics_nokeycompactedtopicrecords_total 4\n"
)


def errors(code, count=40, request="Produce"):
    return f'kafka_network_requestmetrics_errors_total{{error="{code}",request="{request}"}} {count}\n'


def reject(*lines, age=0, before="", after="", settings=(), rates=(), **load):
    """Return a fault after which broker-2 has logged some lines, and has two scrapes and a listener."""
    events = [Event(NOW - age, "INFO", line) for line in lines]
    idle = {"name": "CLIENT_TLS", "port": 9094, "security": "SASL_SSL", "is_for_controllers": False, "open": 0}
    idle |= {"waiting": 0, "clients": {}, "arrivals": {}, "delay_ms": 0, "address_delay_ms": 0}
    rejections = {
        **reader.count_errors(ScrapePair(before, after, 5)),
        "seconds": 5,
        "logged": count_rejections(events, NOW),
        "denials": count_denied_writes(events, NOW),
        "listeners": [{**idle, **load}],
        "settings": dict(settings),
        "topics": {"orders": CONFIGS},
        "address_rates": dict(rates),
    }
    return put(B2, rejections=rejections)


FULL = reject(settings={"max.connections": "9"}, open=10, waiting=51, clients={CLIENT: 10})
LOCKED_OUT = reject(LIMITED.format("10.0.0.12"), settings={PER_IP: "3"})
OVERRIDDEN = reject(LIMITED.format(CLIENT), age=8, settings={OVERRIDES: f"{CLIENT}:3"}, clients={CLIENT: 3})
# By rule, a fault and the words of its finding.
FAULTS = {
    "writes_rejected": [
        (reject(after=errors("MESSAGE_TOO_LARGE") + BYTES), "to orders", "too large", "max.message.bytes=2000"),
        (reject(after=errors("RECORD_LIST_TOO_LARGE")), "to orders", "segment.bytes=1000"),
        (reject(NO_KEY), "to orders", "has no key", "cleanup.policy=compact"),
        (reject(after=errors("INVALID_RECORD") + KEYLESS), "to orders", "has no key"),
        (reject(APPEND.format("orders", "errors.InvalidTimestampException: One")), "to orders", "after.max.ms=60"),
        (reject(APPEND.format("a-1", "errors.InvalidProducerEpochException: Epoch")), "to a-1 ", "fenced"),
        (reject(after=errors("CORRUPT_MESSAGE", 1)), "corrupt", "not recorded the topic"),
        (reject(after=errors("UNKNOWN_TOPIC_ID"), settings={"auto.create.topics.enable": "false"}), "enable=false"),
        (reject(after=errors("INVALID_REQUIRED_ACKS")), "answers INVALID_REQUIRED_ACKS"),
    ],
    "writing_denied": [
        (reject(DENIAL.format("WRITE", "Produce"), after=errors("TOPIC_AUTHORIZATION_FAILED")), "WRITE topic pay"),
        (reject(DENIAL.format("DESCRIBE", "Metadata")), "User:shop", CLIENT),
    ],
    "connections_waiting": [
        (FULL, "max.connections=9", f"10 from {CLIENT}"),
        (reject(settings={"listener.name.client_tls.max.connections": "2"}, open=3), "client_tls.max.connections=2"),
        (reject(settings={"max.connection.creation.rate": "1"}, delay_ms=900, waiting=4), "rate=1", "900 ms"),
    ],
    "nodes_locked_out": [(LOCKED_OUT, "10.0.0.12", f"{PER_IP}=3")],
    "connections_rejected": [
        (OVERRIDDEN, f"{OVERRIDES}={CLIENT}:3"),
        (reject(LIMITED.format("fd00:0:0:0:0:0:0:5"), settings={PER_IP: "3"}), "from fd00::5 ", f"{PER_IP}=3"),
        (reject(rates={"*": 2}, arrivals={CLIENT: 9, "10.9.9.9": 1}, address_delay_ms=900), CLIENT, "creation_rate=2"),
    ],
    "requests_too_large": [
        (reject(RECEIVE.format(500)), CLIENT, "socket.request.max.bytes=100"),
        (reject(RECEIVE.format(369295617)), "it speaks TLS"),
    ],
    "logins_rejected": [(reject(LOGIN.format("invalid credentials")), CLIENT, "invalid credentials", "uses SASL_SSL")],
}
HARMLESS = {
    "old counts": reject(before=errors("MESSAGE_TOO_LARGE") + BYTES, after=errors("MESSAGE_TOO_LARGE") + BYTES),
    "old lines": reject(NO_KEY, RECEIVE.format(500), LOGIN.format("no"), DENIAL.format("WRITE", "Produce"), age=1),
    "a leader has moved": reject(
        after=errors("NONE") + errors("NOT_LEADER_OR_FOLLOWER") + errors("OUT_OF_ORDER_SEQUENCE_NUMBER", 4)
    ),
    "a new topic": reject(after=errors("UNKNOWN_TOPIC_OR_PARTITION", 3)),
    "a consumer": reject(
        DENIAL.format("DESCRIBE", "OffsetFetch"), after=errors("OFFSET_OUT_OF_RANGE", request="Fetch")
    ),
    "a raised limit": reject(LIMITED.format(CLIENT), age=1, settings={PER_IP: "30"}, clients={CLIENT: 3}),
    "a client that has left": reject(LIMITED.format(CLIENT), age=1, settings={PER_IP: "3"}),
    "removed rates": reject(delay_ms=900, address_delay_ms=900, arrivals={CLIENT: 9}, waiting=1),
    "room for one more": reject(settings={"max.connections": "9"}, open=8),
}


@pytest.mark.parametrize(("rule", "case"), [(rule, case) for rule, cases in FAULTS.items() for case in cases])
def test_the_only_finding_names_reason_place_and_setting(rule, case):
    fault, *words = case
    report = examine([fault])
    [finding] = [*report["problems"], *report["risks"]]
    assert (finding["rule"], finding["hosts"]) == (rule, [B2])
    assert [word for word in words if word not in f"{finding['what']} {finding['evidence']}"] == []


@pytest.mark.parametrize(
    "rule", ["writes_rejected", "writing_denied", "connections_rejected", "requests_too_large", "logins_rejected"]
)
def test_a_busy_broker_is_not_the_cause_of_what_it_rejects(rule):
    report = examine([watch, use(B2, kafka=950, user=500), FAULTS[rule][0][0]])
    assert [item["rule"] for item in report["problems"]] == [rule]
    assert [(item["rule"], item["effects"]) for item in report["risks"]] == [("cpu_saturated", [])]


@pytest.mark.parametrize("rule", ["writes_rejected", "writing_denied", "requests_too_large"])
def test_what_a_client_sends_is_no_effect_of_a_slow_broker(rule):
    problems = examine([watch, serve(B2, 900), FAULTS[rule][0][0]])["problems"]
    assert [(item["rule"], item["effects"]) for item in problems] == [("node_slow", []), (rule, [])]


@pytest.mark.parametrize("name", HARMLESS)
def test_what_is_normal_or_over_is_no_finding(name):
    report = examine([HARMLESS[name]])
    assert (report["problems"], report["risks"]) == ([], [])


def test_a_port_scan_is_only_a_risk():
    report = examine([reject(RECEIVE.format(1195725856), LOGIN.format("SSL handshake failed"))])
    assert (report["problems"], len(report["risks"])) == ([], 2)


LAG_SCRAPE = {"job": "kafka_exporter", "cluster": "orders", "instance": "monitor-1", "error": "", "seconds": 1}
LAG_SCRAPE |= {"timeout": 45, "samples": 9, "sample_limit": 0}
MISSES_OFFSETS = put("monitor-1", scrapes={"targets": [LAG_SCRAPE], "gaps": [{"cluster": "orders"}]})


def fail_canary(patient):
    patient.model = replace(patient.model, clusters={"orders": replace(patient.model.clusters["orders"], canary=True)})
    probe = {"node_id": 12, "broker": B2, "state": "failed", "stage": "tls"}
    patient.hosts["monitor-1"]["canaries"] = {"orders": {"time": NOW, "probes": [probe]}}
    patient.reports[B2]["names"]["monitor-1"] = {"addresses": [CLIENT], "error": ""}


@pytest.mark.parametrize(
    ("faults", "cause", "effect"),
    [
        ([OVERRIDDEN, fail_canary], "connections_rejected", "clients fail at the stage tls"),
        ([OVERRIDDEN, fail_canary, MISSES_OFFSETS], "connections_rejected", "is missing offsets"),
        ([FULL, fail_canary, call("block", "broker-2:9094", B1)], "connections_waiting", "at the stage tls"),
        ([watch, use(B2, kafka=950, user=500), fail_canary], "cpu_saturated", "at the stage tls"),
        ([LOCKED_OUT, put(B2, "answer", error="connection reset")], "nodes_locked_out", "does not answer"),
        (
            [call("stop", B1), reject(*[APPEND.format("orders", "NotEnoughReplicasException: x")] * 20)],
            "kafka_stopped",
            "writes to orders are rejected: too few replicas",
        ),
        (
            [
                put(B1, pauses={"seconds": 60, "paused": 40, "longest": 9, "count": 9, "live_bytes": 1}),
                reject(after=errors("REQUEST_TIMED_OUT")),
            ],
            "gc_time_high",
            "do not confirm",
        ),
    ],
)
def test_the_cause_comes_first(faults, cause, effect):
    first = examine(faults)["problems"][0]
    assert first["rule"] == cause
    assert effect in str(first["effects"])


@pytest.fixture
def crowded():
    """A listener that has accepted one of three connections, as the property `listeners`."""
    with ExitStack() as stack:
        server = stack.enter_context(socket.create_server(("127.0.0.1", 0)))
        for _client in range(3):
            stack.enter_context(socket.create_connection(server.getsockname()))
        stack.enter_context(server.accept()[0])
        listeners = f"CLIENT://:{server.getsockname()[1]}"
        wait_until(lambda: reader.read_load(read_listeners({"listeners": listeners})[0], "")["waiting"] == 2)
        yield listeners


def test_waiting_connections_are_not_counted_as_open(crowded):
    scrape = f'{reader.DELAY.format("ip_connection")}{{listener="CLIENT"}} NaN\n'
    scrape += f'{reader.DELAY.format("connection")}{{listener="CLIENT"}} 70.0\n'
    load = reader.read_load(read_listeners({"listeners": crowded})[0], scrape)
    assert (load["open"], load["clients"], load["delay_ms"], load["address_delay_ms"]) == (1, {"127.0.0.1": 1}, 70, 0)


def encode(*texts):
    return b"".join(b"\0" if text is None else bytes([len(text) + 1]) + text.encode() for text in texts)


def write_log(folder, values):
    """Write a metadata log with one batch of records, each of less than 58 bytes."""
    records = b"".join(bytes([2 * len(value) + 12, 0, 0, 0, 1, 2 * len(value)]) + value + b"\0" for value in values)
    header = struct.pack(">qiibIhi", 0, 49 + len(records), 1, 2, 0, 0, len(values) - 1).ljust(61, b"\0")
    (folder / "__cluster_metadata-0").mkdir()
    (folder / "__cluster_metadata-0" / f"{0:020}.log").write_bytes(header + records)


def test_a_doctor_that_is_locked_out_reads_the_limits_from_the_disk(crowded, tmp_path, monkeypatch):
    def refuse(*_arguments):
        raise AdminError("timed out")

    configs = [("12", PER_IP, "3"), ("", PER_IP, "8"), ("13", PER_IP, "9"), ("12", "ssl.key.password", "s3same")]
    configs += [("12", "max.connections", "7"), ("12", "max.connections", None)]
    quota = b"\1\x0e\0\2" + encode("ip", None, None, reader.RATE_QUOTA) + struct.pack(">d?", 2, False)
    write_log(tmp_path, [*(b"\1\4\0\4" + encode(*config) for config in configs), quota])
    (tmp_path / process_state.PROPERTIES).write_text(f"listeners={crowded}\nmax.connections=1\n{PER_IP}=50\n")
    monkeypatch.setattr(process_state, "FOLDER", str(tmp_path))
    monkeypatch.setattr(reader, "SettingsNode", refuse)
    node = {"node_id": 12, "broker": "broker-2:9092", "log_dir": str(tmp_path), "metadata_log_dir": str(tmp_path)}
    rejections = reader.read_rejections(node, None, NOW)
    assert (rejections["settings"], rejections["address_rates"]) == ({"max.connections": "1", PER_IP: "3"}, {"*": 2})
