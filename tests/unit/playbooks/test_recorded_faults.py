"""Whole runs against recorded answers, in which something is broken and the run must still lead somewhere."""

from __future__ import annotations

import pytest

from tests.lab.answers import Record
from tests.lab.next_steps import read_commands
from tests.unit.playbooks.test_matrix import partitions
from tests.unit.playbooks.test_recorded_runs import BLANK, EMPTY, HOST, report

RECOVER, STOP = "playbooks/recover_quorum.yml", "Recovery | Stop Kafka on all controllers"
NEW = ["controller-2", "controller-3"]


def keeps_its_log(number):
    return report(f"controller-{number}", directories={"0": {"meta": {"directory_id": f"directory-{number}"}}})


def test_new_hosts_are_set_up_before_a_recovery_stops_a_controller(replay):
    changes = [
        keeps_its_log(1),
        report("controller-[23]", **BLANK, directories={"0": EMPTY}, users=[]),
        Record("kafka_metadata_info", NEW, {"log": None}),
    ]
    # The copy of the log takes a real connection, so the run is ended before it.
    run = replay(RECOVER, "-e", "kafka_recover_from=controller-1", changes=changes, dies={"controller-1": STOP})
    tasks = [call.task for call in run.orders()]
    assert run.hosts_told(HOST) == NEW, run.output
    assert list(dict.fromkeys(tasks))[:2] == [HOST, STOP]


def test_a_node_in_maintenance_is_not_replaced_in_silence(replay):
    run = replay(
        "playbooks/replace.yml", "-e", "kafka_replace=broker-3", hosts={"broker-3": {"kafka_maintenance": True}}
    )
    assert (run.code, run.orders()) == (2, []), run.output
    [command] = read_commands(run.output)
    assert " ".join(command).endswith("playbooks/replace.yml -e kafka_replace=broker-3")


def test_a_removal_closes_no_rule_before_its_successor_is_open(replay):
    options = ("-e", "kafka_remove=broker-3", "-e", "kafka_firewall_enabled=true", "--check")
    run = replay("playbooks/remove.yml", *options, changes=[partitions(most_replicas=2)])
    asked = [call.arguments for call in run.calls if call.module == "firewall_rules"]
    assert [(item["open"], item["needs_successors"]) for item in asked] == [(False, True)] * 6, run.output


def roll(replay, **differing):
    options = ("-e", "kafka_canary_enabled=true", "--limit", "broker-1")
    return replay("playbooks/rolling_restart.yml", *options, **differing)


NO_PYTHON = {"ansible_connection": "local", "ansible_become": False, "ansible_python_interpreter": "/bin/false"}
BROKEN = {
    "the module fails": ({"hosts": {"monitor-1": NO_PYTHON}}, "module"),
    # As when a module cannot be copied to a full disk: Ansible then evaluates no failed_when.
    "Ansible raises an error": ({"hosts": {"monitor-1": {"ansible_connection": "planted"}}}, "planted"),
    "it is down": ({"dies": {"monitor-1": "Canary | Probe the brokers as a client"}}, "no route to host"),
}


@pytest.mark.parametrize(("fault", "why"), BROKEN.values(), ids=BROKEN)
def test_a_broken_monitoring_host_stops_no_roll(replay, fault, why):
    run = roll(replay, **fault)
    assert (run.code, len(run.orders("kafka_restart"))) == (0, 1), run.output
    assert why in run.said.partition("canary: cannot run on monitor-1, so nothing was checked: ")[2][:200].lower()


@pytest.mark.parametrize(("gate", "restarts"), [("before", 0), ("back", 1)])
def test_a_broker_that_clients_cannot_use_stops_a_roll(replay, gate, restarts):
    verdict = {"failed": True, "msg": "The canary cannot use the cluster", "failing": [12]}
    run = roll(replay, changes=[Record("kafka_canary_gate", ["*"], verdict, {"gate": gate})])
    assert (run.code, len(run.orders("kafka_restart"))) == (2, restarts), run.output
    assert verdict["msg"] in run.said


def test_a_resumed_turn_is_rolled_back_and_names_the_files(replay):
    kept = {"path": "/etc/kafka/jvm.options", "copy_of": "/var/lib/kraftops/previous/etc/kafka/jvm.options"}
    write, restore = "Restart | Write the files", "Rollback | Restore the previous files"
    changes = [
        Record("kafka_process_info", ["*"], {"state": {"invocation": "start-1"}}),
        Record("config_files", ["*"], {"previous": [kept]}, {"task": write, "keep_for": "start-1"}),
        Record(
            "config_files", ["*"], {"written": [{"path": kept["path"], "text": ""}]}, {"files.path": [kept["path"]]}
        ),
        Record("kafka_restart_gate", ["*"], {"failed": True, "msg": "not in sync"}, {"gate": "after"}),
    ]
    run = replay("playbooks/rolling_restart.yml", "--limit", "broker-1", changes=changes)
    assert (run.code, run.hosts_told(restore)) == (2, ["broker-1"]), run.output
    assert "Reverted: /etc/kafka/jvm.options" in run.said


def test_a_recovery_does_not_succeed_while_the_controllers_are_recorded_elsewhere(replay):
    voters = {str(n - 1): {"endpoints": [{"name": "CONTROLLER", "host": f"old-{n}", "port": 9093}]} for n in (1, 2, 3)}
    changes = [*map(keeps_its_log, (1, 2, 3)), Record("kafka_metadata_info", ["*"], {"log": {"voters": voters}})]
    run = replay(RECOVER, changes=changes)
    assert (run.code, run.orders()) == (2, []), run.output
    assert "controller-3: kafka_address is controller-3, but the metadata log has old-3" in run.said
