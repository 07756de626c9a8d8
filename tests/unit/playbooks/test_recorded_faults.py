"""Whole runs against recorded answers, in which something is broken and the run must still lead somewhere."""

from __future__ import annotations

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
