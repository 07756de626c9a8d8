"""What the doctor makes of logs and secrets."""

from __future__ import annotations

import itertools
import queue
import socket
import tarfile
import threading
from types import SimpleNamespace

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._doctor import read_host
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.ask_hosts import list_questions
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.bundle_archive import write_bundle
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.bundle_files import (
    ENVIRONMENT,
    collect_files,
    keep_end,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.bundle_redaction import (
    list_secret_values,
    redact_text,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.read_host import read_parts, try_connections
from ansible_collections.kraftops.kafka.plugins.module_utils._inventory.secret_texts import list_secret_texts
from ansible_collections.kraftops.kafka.plugins.module_utils._logs import recent
from ansible_collections.kraftops.kafka.plugins.module_utils._logs.events import group_events
from tests.unit.plugins.clock import HANG
from tests.unit.plugins.module_utils._host.test_metadata_log import FIRST, SEGMENT, VOTER
from tests.unit.plugins.patient import make_model

AT = "[2026-12-26T05:00:00,000Z]"


def test_the_last_words_are_the_first_fatal_error_with_its_root():
    lines = [
        f"{AT} ERROR Earlier (a)",
        f"{AT} ERROR Exiting Kafka due to fatal exception (kafka.Kafka)",
        "java.lang.RuntimeException: outer",
        "\tat Main",
        "Caused by: java.io.IOException: No space left on device",
        "\t... 3 more",
        f"{AT} ERROR Later (a)",
    ]
    said = recent.find_last_words(group_events(lines, 0))
    assert (
        said
        == "ERROR Exiting Kafka due to fatal exception (kafka.Kafka) / java.io.IOException: No space left on device"
    )


def test_last_words_without_a_stack_trace_get_that_of_the_error_before():
    lines = [
        f"{AT} ERROR Error while appending (a)",
        "java.io.IOException: No space",
        f"{AT} ERROR Shutdown broker because all failed (b)",
    ]
    assert recent.find_last_words(group_events(lines, 0)).endswith("all failed (b) / java.io.IOException: No space")


def test_denials_and_failed_logins_are_counted():
    denial = "Principal = User:shop is Denied operation = WRITE from host = 10.0.0.9 on resource = Topic:LITERAL:pay for request = Produce"
    login = "[SocketServer] Failed authentication with /10.0.0.9 (channelId=10.0.0.1:9094-10.0.0.9:5-7) (invalid credentials)"
    events = list(group_events([f"{AT} INFO {text} (logger)" for text in (denial, denial, login)], 0))
    request = {"user": "User:shop", "address": "10.0.0.9", "operation": "WRITE", "kind": "Topic", "name": "pay"}
    assert recent.count_denials(events) == [{**request, "count": 2, "last": events[0].time}]
    assert recent.count_failed_logins(events) == [("from 10.0.0.9: invalid credentials", 1)]


def test_a_part_that_hangs_or_fails_costs_no_other(tmp_path, monkeypatch):
    never, ending = threading.Event(), queue.Queue()

    def read(name):
        ending.put(threading.current_thread())
        return int((tmp_path / name).read_text())

    def tell_time():
        """The time is up when the two parts that can end have ended."""
        yield 0
        for _part in range(2):
            ending.get(timeout=HANG).join()
        yield from itertools.repeat(2)

    (tmp_path / "one").write_text("1")
    monkeypatch.setattr(read_host, "time", SimpleNamespace(monotonic=tell_time().__next__))
    parts = {
        "hangs": lambda _asked: never.wait(),
        "fails": lambda _asked: read("no"),
        "works": lambda _asked: read("one"),
    }
    found = read_parts(parts, {"timeout": 2})
    never.set()
    assert (found["works"], found["unread"]["hangs"]) == (1, "no answer within 2 s")
    assert "No such file" in found["unread"]["fails"]


def test_a_closed_port_has_a_reason():
    with socket.create_server(("127.0.0.1", 0)) as server, socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        targets = [f"127.0.0.1:{item.getsockname()[1]}" for item in (server, closed)]
        assert list(try_connections({"targets": targets}).values()) == ["", "connection refused"]


@pytest.mark.parametrize(
    "text",
    [
        "ssl.key.password = PLANTED and more",
        '{"saltedPassword":"PLANTED"}',
        '{\\"api_key\\": \\"PLANTED\\"}',
        "Record(name='a', salt=[PLANTED], storedKey=[PLANTED])",
        "Authorization: Basic PLANTED",
        "ExecStart=/bin/x --sasl-password PLANTED",
        "https://me:PLANTED@example.org/",
        "-----BEGIN EC PRIVATE KEY-----\nPLANTED\nPLANTED\n-----END EC PRIVATE KEY-----",
        "-----BEGIN PRIVATE KEY-----\\nPLANTED",
        "PLANTED".ljust(64, "A"),
    ],
)
def test_what_looks_like_a_secret_is_hidden(text):
    found = redact_text(f"[before]\n{text}\n[after]", [])
    assert "PLANTED" not in found
    assert (found[:8], found[-7:]) == ("[before]", "[after]")


def test_the_type_of_a_request_is_no_secret():
    assert redact_text("RequestHeader(apiKey=FETCH, apiVersion=2)", []) == "RequestHeader(apiKey=FETCH, apiVersion=2)"


def test_known_secrets_are_hidden_in_each_form():
    properties = {
        "sasl.jaas.config": 'X required password="in jaas/1";',
        "log.dirs": "/var/lib/a",
        "broker.rack": "vaulted",
    }
    secrets = list_secret_values(properties, ["-Dtoken=an-option", "-Xmx1000m"], ["broker.rack"])
    text = "in jaas/1 in%20jaas%2F1 aW4gamFhcy8x vaulted an-option /var/lib/a -Xmx1000m"
    assert redact_text(text, secrets) == "(hidden) " * 5 + "/var/lib/a -Xmx1000m"


def test_the_environment_of_a_unit_is_hidden():
    unit = "[Service]\n Environment = A=b \\\n  C=d\n#Environment=OLD=e\nEnvironmentFile=/etc/x\n"
    assert ENVIRONMENT.sub(r"\1", unit) == "[Service]\n Environment =\n#Environment=\nEnvironmentFile=/etc/x\n"


def test_the_secrets_of_an_inventory():
    variables = {
        "kafka_users": {"shop": {"password": "one", "produce": ["orders"]}},
        "alertmanager_receivers": [{"name": "ops", "slack_configs": [{"api_url": "two"}]}],
        "grafana_admin_password": "three",
        "grafana_root_url": "https://grafana",
    }
    assert list_secret_texts({"a": variables, "b": {}}, "ab", list(variables)) == {"one", "two", "three"}
    added = {
        "prometheus_remote_write": [{"url": "https://store/push", "headers": {"X-Id": "four"}}],
        "prometheus_alert_rules": [{"labels": {"token": "not read"}}],
    }
    assert list_secret_texts({"a": added}, "a", list(added)) == {"four"}


def test_only_whole_lines_are_kept():
    assert [keep_end("ä1\nä2\nä3\n", size) for size in (0, 7, 12)] == ["", "ä3\n", "ä1\nä2\nä3\n"]


def test_a_hosts_part_has_only_listed_files_within_its_size(tmp_path, monkeypatch):
    monkeypatch.setenv("PATH", "")  # none of this machine's journal
    (tmp_path / "server.log").write_text(
        "".join(f"{AT} INFO event {number} (a)\n" for number in range(9000)).replace("2026", "2126")
    )
    (tmp_path / "heap-dump.hprof").write_text("PLANTED")
    for link in ("gc.log", "controller.log"):
        (tmp_path / link).symlink_to(tmp_path / "heap-dump.hprof")
    asked = {"seconds": 60, "secrets": [], "units": [], "metrics": {}, "node": {"log_dir": str(tmp_path)}}
    files, gaps = collect_files(asked, 50_000)
    assert "PLANTED" not in "".join(files.values())
    assert sum(len(text.encode()) for text in files.values()) <= 50_000
    assert files["logs/server.log"].endswith("event 8999 (a)\n")
    assert any(gap.startswith("logs") and "too large" in gap for gap in gaps)


def test_no_name_leads_out_of_the_archive(tmp_path):
    write_bundle(str(tmp_path / "bundle"), [("host/../../etc/x", "a long-secret")], {"long-secret"})
    with tarfile.open(tmp_path / "bundle") as archive:
        assert [(item.name, archive.extractfile(item).read()) for item in archive] == [
            ("kafka-bundle/host/etc/x", b"a (hidden)")
        ]


@pytest.mark.parametrize(
    ("host", "quorum", "voters"),
    [("controller-1", None, [VOTER]), ("controller-1", {"leader_id": 1}, None), ("broker-1", None, None)],
)
def test_a_controller_without_a_quorum_reads_the_voters_from_its_disk(tmp_path, monkeypatch, host, quorum, voters):
    (tmp_path / "__cluster_metadata-0").mkdir()
    (tmp_path / "__cluster_metadata-0" / FIRST).write_bytes(SEGMENT)
    for part in ("units", "disks", "kernel", "certificates", "process", "logs", "last_words", "gc_log"):
        monkeypatch.setattr(read_host, f"read_{part}", lambda _asked: {})
    monkeypatch.setattr(read_host, "ask_exporter", lambda _asked, keep_pair: {})
    monkeypatch.setattr(read_host, "ask_node", lambda _asked: {"quorum": quorum})
    asked = {**list_questions(make_model(), host), "targets": [], "timeout": HANG}
    assert asked["node"]["metadata_log_dir"] == "/var/lib/kafka/metadata"
    found = read_host.read_host({**asked, "node": {**asked["node"], "metadata_log_dir": str(tmp_path)}})
    assert (found.get("metadata_log", {}).get("voters"), found["unread"]) == (voters, {})


def test_questions_of_an_earlier_release_skip_the_parts_that_need_newer_keys(monkeypatch):
    for part in ("units", "disks", "kernel", "certificates", "process", "logs", "last_words", "gc_log"):
        monkeypatch.setattr(read_host, f"read_{part}", lambda _options: {})
    monkeypatch.setattr(read_host, "_find_pid", lambda: 1)
    monkeypatch.setattr(read_host, "ask_node", lambda _options: {"quorum": None})
    questions = list_questions(make_model(), "controller-1")
    node = {key: questions["node"][key] for key in ("node_id", "role", "broker", "controller", "log_dir")}
    symptoms = read_host.read_host({**questions, "node": node, "targets": [], "timeout": HANG})
    assert (symptoms["answer"], symptoms["unread"]) == ({"quorum": None}, {})


def test_the_last_words_of_a_broker_without_a_quorum_say_so():
    lines = [
        "[2026-01-01T10:00:00,000Z] ERROR [BrokerLifecycleManager id=11] Shutting down because we were unable to register "
        "with the controller quorum. (kafka.server.BrokerLifecycleManager)",
        "[2026-01-01T10:00:09,000Z] ERROR Exiting Kafka due to fatal exception during startup. (kafka.Kafka$)",
        "java.util.concurrent.CancellationException",
    ]
    assert "unable to register with the controller quorum" in recent.find_last_words(group_events(lines, 0))
