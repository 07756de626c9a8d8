"""Roles in a play of the user's own: they work, or say what to do."""

from __future__ import annotations

import json

import pytest
import yaml

from tests.lab.answers import Record
from tests.lab.pages import ROOT, read_blocks
from tests.unit.playbooks.conftest import INVENTORIES, NEWEST

SURFACE = yaml.safe_load((ROOT / "meta/surface.yml").read_text(encoding="utf-8"))
EXAMPLE = INVENTORIES[NEWEST]
VALIDATE = {"ansible.builtin.import_playbook": "kraftops.kafka.validate"}
BEN = {"run": "b", "who": "ben", "host": "ops-2", "what": "site.yml", "pid": 12, "since": 1.8e9, "until": 1.8e9 + 400}
LOCKED = {"held": False, "refused": {**BEN, "age_seconds": 100, "left_seconds": 300}}


def write_readme_play(folder, role):
    [block] = read_blocks((ROOT / "roles" / role / "README.md").read_text(encoding="utf-8"))
    (folder / block.path).write_text(block.text, encoding="utf-8")
    return str(folder / block.path)


def try_roles(validate, folder, roles, hosts, before=(), **variables):
    """Name each role in a play, and return the message with which it stops."""
    note = {"ansible.builtin.copy": {"content": "{{ ansible_failed_result.msg }}", "dest": "{{ note }}"}}
    tasks = [
        {
            "block": [{"ansible.builtin.import_role": {"name": f"kraftops.kafka.{role}"}}],
            "rescue": [{**note, "delegate_to": "localhost", "vars": {"note": str(folder / f"{role}.txt")}}],
        }
        for role in roles
    ]
    play = {"hosts": hosts, "gather_facts": False, "vars": variables, "tasks": tasks}
    (folder / "mine.yml").write_text(yaml.safe_dump([*before, play]))
    outcome = validate(EXAMPLE, playbook=str(folder / "mine.yml"))
    assert (outcome.code, outcome.connected) == (0, False), outcome.output
    return {role: (folder / f"{role}.txt").read_text() for role in roles}


def test_internal_roles_name_a_playbook(validate, tmp_path):
    roles = [role for role in SURFACE["internal"]["role"] if role != "kafka_common"]  # it has no tasks
    for role, message in try_roles(validate, tmp_path, roles, "broker-1").items():
        start, _run, playbook = message.partition(" Run kraftops.kafka.")
        assert start == f"The role {role} is part of a playbook and cannot run on its own."
        assert (ROOT / "playbooks" / f"{playbook}yml").is_file()


@pytest.mark.parametrize("role", ["kafka_status", "kafka_backup"])
def test_internal_roles_that_need_only_the_model_run_after_validate_as_in_earlier_releases(replay, tmp_path, role):
    play = {"hosts": "broker-1", "gather_facts": False, "roles": [f"kraftops.kafka.{role}"]}
    (tmp_path / "mine.yml").write_text(yaml.safe_dump([VALIDATE, play]))
    run = replay(str(tmp_path / "mine.yml"))
    assert run.code == 0, run.output
    assert {"kafka_node_info", "kafka_backup"} & {call.module for call in run.calls}


def test_validate_does_not_open_roles_that_need_more(validate, tmp_path):
    found = try_roles(validate, tmp_path, ["kafka", "kafka_uninstall"], "broker-1", [VALIDATE])
    assert found["kafka"].endswith("Run kraftops.kafka.kafka.")
    assert found["kafka_uninstall"].endswith("Run kraftops.kafka.uninstall.")


@pytest.mark.parametrize("host", ["broker-1", "monitor-1"])
def test_public_roles_ask_for_validate_or_another_host(validate, tmp_path, host):
    for role, message in try_roles(validate, tmp_path, SURFACE["public"]["role"], host).items():
        on_monitor = role in ("alertmanager", "grafana", "kafka_exporter", "prometheus")
        if role == "node_exporter" or on_monitor == (host == "monitor-1"):
            assert "import_playbook: kraftops.kafka.validate` before this play" in message
        else:
            assert message.startswith(f"{host}: the role {role} is for hosts of the group ")


def test_a_play_cannot_move_a_port_behind_the_back_of_prometheus(validate, tmp_path):
    variables = {"node_exporter_port": 9101, "mtail_port": 3903, "kafka_topics": []}
    [message] = try_roles(validate, tmp_path, ["kafka_topics"], "broker-1", [VALIDATE], **variables).values()
    assert message == (
        "broker-1: node_exporter_port is set by the play, but other roles and hosts read it from the inventory. "
        "Set it in the inventory, or with -e."
    )


@pytest.mark.parametrize(
    ("arguments", "dies", "asked"),
    [
        ((), {}, "broker-1"),
        (("--limit", "broker-3"), {}, "broker-3"),
        ((), {"controller-1": "Reach | Read this host", "broker-1": "Reach | Read this host"}, "broker-2"),
    ],
)
def test_topics_go_through_one_broker_under_the_lock(replay, tmp_path, arguments, dies, asked):
    run = replay(write_readme_play(tmp_path, "kafka_topics"), *arguments, dies=dies)
    assert run.code == 0, run.output
    assert [call.host for call in run.orders("kafka_topics")] == [asked]
    steps = [call.arguments.get("state", "topics") for call in run.orders("kafka_topics", "kafka_cluster_lock")]
    assert list(dict.fromkeys(steps)) == ["held", "topics", "released"]


@pytest.mark.parametrize("role", ["kafka_topics", "kafka_users"])
def test_the_lock_of_another_run_stops_all_hosts(replay, tmp_path, role):
    run = replay(write_readme_play(tmp_path, role), changes=[Record("kafka_cluster_lock", ["*"], LOCKED)])
    assert run.code == 2
    assert "ben@ops-2" in run.said
    assert run.orders() == []
    assert "has no TLS" not in run.said


def test_only_two_playbooks_take_an_inventory_without_a_cluster_of_ours(validate, tmp_path):
    page = read_blocks((ROOT / "docs/monitor_existing_cluster.md").read_text(encoding="utf-8"))
    (tmp_path / "hosts.yml").write_text(page[0].text, encoding="utf-8")
    assert "The inventory is valid." in validate(tmp_path / "hosts.yml").output
    for name in ("site", "rolling_restart", "uninstall"):
        outcome = validate(tmp_path / "hosts.yml", playbook=str(ROOT / "playbooks" / f"{name}.yml"))
        assert (outcome.code, outcome.connected) == (2, False)
        assert "only monitored: run kraftops.kafka.monitoring." in outcome.output


def test_site_monitors_an_external_cluster_without_contacting_it(replay, tmp_path):
    page = read_blocks((ROOT / "docs/monitor_existing_cluster.md").read_text(encoding="utf-8"))
    external = yaml.safe_load(page[0].text)["kafka_external"]
    external["vars"]["kafka_exporter_port"] = 9309
    (tmp_path / "external.yml").write_text(yaml.safe_dump({"kafka_external": external}))
    run = replay("site.yml", f"--inventory={tmp_path / 'external.yml'}")
    assert run.code == 0, run.output
    assert "bus-1" not in {call.host for call in run.calls}
    given = json.dumps([call.arguments for call in run.calls if call.host == "monitor-1"])
    assert [text for text in ("bus-1:9404", "kafka_exporter-bus", "kafka_exporter-orders") if text not in given] == []


def test_users_need_tls(replay, tmp_path):
    run = replay(write_readme_play(tmp_path, "kafka_users"))
    assert (run.code, run.orders(), run.locked) == (0, [], [])
    assert run.said.count("orders: has no TLS, so it has no users; nothing was changed.") == 1
