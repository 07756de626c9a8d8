"""Whole runs with two Connect workers, whose hosts answer like the recorded monitoring host."""

from __future__ import annotations

import json

import pytest

from tests.lab.answers import Record, read_recording
from tests.unit.playbooks.conftest import NEWEST

ROLES = ("monitoring", "node_exporter", "kafka_connect", "kafka_firewall")
COMPARED = {role: {"changed": False, "lines": [], "steps": {}} for role in ROLES}
RESTART = "Connect | Restart the worker"
ANSWERS = {
    "kafka_connect_worker": {"need": "restart", "why": "new jvm.options", "strangers": [], "turn": "1"},
    "kafka_connect_log_levels": {"lines": []},
    "kafka_connect_secrets": {"healthy": True, "files": []},
    "kafka_connectors": {"lines": [], "problems": [], "next_steps": []},
    "kafka_mirror_info": {"notes": []},
    "kafka_mirror_ledger": {"lines": [], "held": [], "marks": {}, "problems": [], "next_steps": []},
    "component_info": {"components": COMPARED},
    "config_files": {"previous": [{"path": "/etc/kafka_connect/jvm.options", "copy_of": "/kept"}]},
    "systemd_service": {},
}


@pytest.fixture
def run(replay, tmp_path):
    variables = {"kafka_cluster_name": "orders", "kafka_connectors": {}, "kafka_connect_java_options": ["-Dname=a b"]}
    group = {"hosts": {"worker-1": {}, "worker-2": {}}, "vars": variables}
    (tmp_path / "workers.json").write_text(json.dumps({"kafka_connect": group}))
    host = next(item for item in read_recording(NEWEST)[1] if item.module == "host_info" and "monitor-1" in item.hosts)
    added = [Record(module, ["worker-*"], answer) for module, answer in {**ANSWERS, "host_info": host.answer}.items()]
    added += [
        Record("stat", ["*"], {"stat": {"exists": True}}, {"path": "/run/kafka/loaded"}),
        Record("kafka_topics", ["*"], {"created": []}, {"task": "Connect | Create the internal topics"}),
    ]
    return lambda playbook, *arguments, **options: replay(
        f"playbooks/{playbook}.yml", f"--inventory={tmp_path}/workers.json", *arguments, added=added, **options
    )


def list_restarts(done):
    return [call.host for call in done.calls if call.task == RESTART]


@pytest.mark.parametrize("need", ["start", "resume"])
def test_a_dead_or_unfinished_worker_goes_first(run, need):
    done = run(
        "connect", changes=[Record("kafka_connect_worker", ["worker-2"], {"need": need, "strangers": ["old-1"]})]
    )
    assert (done.code, list_restarts(done), done.locked) == (0, ["worker-2", "worker-1"], []), done.output
    assert "not in the group kafka_connect, but running tasks: old-1" in done.said


def test_a_failed_turn_is_rolled_back_and_ends_the_roll(run):
    asked = {"task": "Connect | Wait until the worker serves and the tasks run"}
    done = run("connect", changes=[Record("kafka_connect_worker", ["*"], {"failed": True, "msg": "It ended."}, asked)])
    assert (done.code, list_restarts(done), done.locked) == (2, ["worker-1"], []), done.output
    assert done.orders("config_files")[-1].arguments["files"] == ANSWERS["config_files"]["previous"]
    end = done.said.partition("Unlock | Release")[2]
    assert "It ended. Rolled back worker-1 to its previous files; it is serving again" in end
    assert "undo the change of the workers" in end


def test_site_limited_to_a_worker_takes_the_lock(run):
    done = run("site", "--limit=worker-1")
    assert (done.code, list_restarts(done), done.locked) == (0, ["worker-1"], []), done.output
    assert (done.calls[0].module, done.calls[0].arguments["state"]) == ("kafka_cluster_lock", "held")
    assert "Kafka Connect: 1 worker restarted." in done.said
    _properties, options, unit = (file["content"] for file in done.orders("config_files")[0].arguments["files"])
    assert '"-Dname=a b"' in options.splitlines()
    assert "ProtectSystem=strict" in unit.splitlines()
    assert "MemoryDenyWriteExecute" not in unit


def test_an_unreachable_worker_is_reported_at_the_end(run):
    done = run("connect", dies={"worker-1": "Connect | Read the worker's host"})
    assert (done.code, list_restarts(done), done.locked) == (2, ["worker-2"], []), done.output
    assert "Make worker-1 reachable" in done.said.partition("Unlock | Release")[2]


def test_the_plan_changes_nothing(run):
    done = run("plan", "--limit=worker-2")
    assert (done.code, done.orders()) == (0, []), done.output
    assert "worker-2: restart the worker: new jvm.options" in done.said
    assert "kafka_connectors" in [call.module for call in done.calls], done.output


def test_a_run_without_a_worker_is_refused(run):
    done = run("connect", "--limit=broker-1")
    assert (done.code, done.calls) == (2, []), done.output
    assert "This run has no worker" in done.said
