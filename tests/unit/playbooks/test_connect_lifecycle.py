"""Playbooks for Kafka on a cluster with two Connect workers, one of which shares its host with a broker."""

from __future__ import annotations

import json

import pytest

from tests.lab.answers import Record
from tests.unit.playbooks.conftest import ROOT

UNINSTALL = ("playbooks/uninstall.yml", "-e", "kafka_uninstall=orders")
ANSWERS = [
    *(Record(module, ["*"], {}) for module in ("systemd_units", "systemd_service", "config_files")),
    Record("kafka_connect_log_levels", ["*"], {"lines": ["set DEBUG for io.debezium"]}),
    Record("kafka_connect_trust_info", ["*"], {"lines": ["the connector archive"]}),
    Record("find", ["*"], {"files": [{"path": "/opt/kafka_connect/plugins/abc/plugin"}]}),
    Record("stat", ["*"], {"stat": {"exists": True}}, {"path": "/run/kafka/loaded"}),
    Record("kafka_users", ["*"], {"summary": ["create user kraftops-connect"], "new_passwords": [], "why_untried": ""}),
    Record(
        "kafka_topics",
        ["*"],
        {"created": ["__connect_configs"]},
        {"create_only": True, "check": False, "task": "Connect | Create the internal topics"},
    ),
]


@pytest.fixture
def run(replay, tmp_path):
    group = {
        "hosts": {"worker-1": {}, "broker-3": {}},
        "vars": {"kafka_cluster_name": "orders", "kafka_connectors": {}},
    }
    (tmp_path / "workers.json").write_text(json.dumps({"kafka_connect": group}))
    return lambda *words, **more: replay(*words, f"--inventory={tmp_path}/workers.json", added=ANSWERS, **more)


def write_play(folder, host, tasks, **variables):
    """Return a playbook that runs one task file of the role."""
    task = {"include_role": {"name": "kraftops.kafka.kafka_connect", "tasks_from": tasks}, "vars": variables}
    plays = [
        {"import_playbook": f"{ROOT}/playbooks/stages/check_inventory.yml"},
        {"hosts": host, "gather_facts": False, "tasks": [task]},
    ]
    (folder / "play.yml").write_text(json.dumps(plays))
    return str(folder / "play.yml")


def list_losing_kafka(done):
    return {call.host for call in done.orders("installed_files") if "/opt/kafka" in call.arguments["directories"]}


@pytest.mark.parametrize(
    ("option", "hosts"), [("--limit=worker-1", {"worker-1"}), ("--tags=connect", {"worker-1", "broker-3"})]
)
def test_workers_are_uninstalled_without_their_cluster(run, option, hosts):
    done = run(*UNINSTALL, option)
    assert (done.code, done.hosts, done.locked, list_losing_kafka(done)) == (0, hosts, [], {"worker-1"}), done.output
    assert "kafka.service" not in [call.arguments["gone"] for call in done.orders("systemd_units")]


def test_a_refused_uninstall_of_the_cluster_leaves_the_workers(run):
    done = run(*UNINSTALL, "--limit=worker-1,broker-3")
    assert (done.code, done.hosts) == (2, set()), done.output


def test_a_worker_that_stays_keeps_its_programs(run):
    done = run(*UNINSTALL, "--skip-tags=connect")
    assert (done.code, list_losing_kafka(done) & {"broker-2", "broker-3"}) == (0, {"broker-2"}), done.output


def test_a_worker_that_is_down_does_not_keep_the_levels_from_the_others(run):
    done = run(
        "playbooks/log_levels.yml",
        "--limit=kafka_connect",
        dies={"worker-1": "Connect | Set the log levels, and read them back"},
    )
    assert (done.code, done.locked) == (2, []), done.output
    assert "worker-1: the Connect worker was skipped" in done.said and "set DEBUG for io.debezium" in done.said


def test_access_is_set_up_through_a_broker_that_answers(run, tmp_path):
    password = "Zq8vN2xLr7Tk4w"
    secured = f"kafka_security=tls+scram kafka_connect_password={password} kafka_tls_dir={tmp_path}/ca"
    done = run(
        write_play(tmp_path, "worker-1", "access.yml"),
        "-e",
        secured,
        dies={"broker-1": "Connect | Find a broker that runs"},
    )
    assert (done.code, done.hosts) == (0, {"broker-2"}), done.output
    assert done.orders("kafka_users")[0].arguments["users"] == {"kraftops-connect": {"password": password}}
    assert "create topic __connect_configs create user kraftops-connect" in done.said and password not in done.output


@pytest.mark.parametrize(
    "answer",
    [{"failed": True, "msg": "It timed out."}, {"new_passwords": ["kraftops-connect"], "why_untried": "It timed out."}],
)
def test_a_password_that_cannot_be_compared_stays_while_a_worker_is_missing(run, tmp_path, answer):
    secured = f"kafka_security=tls+scram kafka_connect_password=Zq8vN2xLr7Tk4w kafka_tls_dir={tmp_path}/ca"
    trial = Record("kafka_users", ["*"], answer, {"task": "Connect | Compare the passwords, if a worker is missing"})
    done = run(write_play(tmp_path, "worker-1", "access.yml"), "-e", secured, changes=[trial])
    assert (done.code, done.orders("kafka_users")) == (2, []), done.output
    assert "It timed out." in done.said


def test_workers_that_are_behind_or_down_hold_up_a_new_authority(run, tmp_path):
    (tmp_path / "ca.crt").write_text("certificates")
    play = write_play(
        tmp_path, "broker-1", "check_trust.yml", __kafka_authority={"cluster": "orders", "folder": str(tmp_path)}
    )
    done = run(play, dies={"worker-1": "Authority | Read which authorities the workers trust"})
    assert done.code == 2 and "worker-1, broker-3: not ready" in done.said, done.output
    assert "kraftops.kafka.connect" in done.said
