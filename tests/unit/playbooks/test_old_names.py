"""Old names in a user's play, through Ansible itself. The scenario `release` calls those that need a cluster."""

from __future__ import annotations

import sys

import pytest
import yaml

from tests.unit.playbooks.conftest import ROOT
from tests.unit.plugins.files import find_plugins

EXAMPLE = ROOT / "inventories/example"
LINE = "[2026-01-01T00:00:10.000+0000] ERROR It broke (kafka.server.Thing)\n"


@pytest.fixture
def play(tmp_path, validate):
    def run(tasks, *arguments, hosts="broker-1", **keywords):
        local = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
        own = {"hosts": hosts, "gather_facts": False, "vars": local, "tasks": tasks, **keywords}
        path = tmp_path / "own.yml"
        path.write_text(yaml.safe_dump([{"import_playbook": "kraftops.kafka.validate"}, own]))
        done = validate(EXAMPLE, *arguments, playbook=str(path))
        assert done.code == 0, done.output
        return " ".join(done.output.split())

    return run


def check(*conditions):
    return {"ansible.builtin.assert": {"that": list(conditions)}}


def test_old_modules_and_filters_work_and_name_their_successor(play, tmp_path):
    (tmp_path / "server.log").write_text(LINE)
    logs, merged = str(tmp_path / "logs"), tmp_path / "merged.log"
    fetch = {"directory": str(tmp_path), "logs": ["server.log"], "since": 0, "dest": logs}
    merge = {"folder": logs, "dest": str(merged), "since": 0, "fetched": {"broker-1": "{{ fetched }}"}}
    said = play(
        [
            {"kraftops.kafka.log_fetch": fetch, "register": "fetched"},
            {"kraftops.kafka.log_merge": merge},
            {"kraftops.kafka.node_report": {"directories": [str(tmp_path)]}, "register": "host"},
            {"kraftops.kafka.cluster_lock": {"state": "held", "path": str(tmp_path / "lock.json")}, "check_mode": True},
            check(
                "host.report.clock.asked > 0",
                "(kafka_model | kraftops.kafka.listeners('broker-1')).controller_listener_names | length > 0",
                "(groups | kraftops.kafka.inventory_check(hostvars, {'mtail_port': 4000})).model.nodes['broker-1'].mtail_port == 4000",
            ),
        ]
    )
    assert "It broke" in merged.read_text()
    successors = ("kafka_log_fetch", "kafka_log_merge", "host_info", "kafka_cluster_lock", "server_properties")
    assert [name for name in successors if f"Use kraftops.kafka.{name}." not in said] == []
    assert "The argument defaults of kraftops.kafka.inventory_check is deprecated" in said


def test_a_play_without_old_names_gets_no_warning(play):
    assert "DEPRECATION" not in play([check("(kafka_model | kraftops.kafka.quorum).clusters.orders.tolerated == 1")])


def test_every_filter_is_found_by_its_short_name(play):
    play([check(*(f"'kraftops.kafka.{name}' is filter" for name in find_plugins("filter")))])


@pytest.mark.parametrize("name", ["host_info", "node_report"])
def test_the_defaults_of_an_internal_module_apply_under_both_its_names(play, tmp_path, name):
    tasks = []
    for called in ("host_info", "node_report"):
        tasks += [{f"kraftops.kafka.{called}": {}, "register": "host"}, check("'set-once' in host.report | to_json")]
    play(tasks, module_defaults={f"kraftops.kafka.{name}": {"directories": [str(tmp_path / "set-once")]}})


def test_the_action_group_reaches_a_module_behind_an_action_plugin_or_a_redirect(play):
    """Also by its old name. The address is invalid, so each module names it without connecting."""
    calls = {
        "kafka_topics": {"topics": []},
        "kafka_offline_info": {},
        "kafka_partition_balance": {},
        "partition_balance": {},
    }
    tasks = [
        task
        for name, options in calls.items()
        for task in (
            {f"kraftops.kafka.{name}": options, "register": "result", "ignore_errors": True},
            check("'set-once' in result.msg"),
        )
    ]
    play(tasks, module_defaults={"group/kraftops.kafka.bootstrap": {"bootstrap": ["set-once"]}})
