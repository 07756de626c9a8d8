"""No playbook stops a node that would miss a file, or tiered storage, at its next start."""

from __future__ import annotations

import pytest

from tests.lab.answers import Record
from tests.unit.playbooks.test_matrix import empty_disk
from tests.unit.playbooks.test_recorded_faults import NEW, STOP, keeps_its_log
from tests.unit.playbooks.test_recorded_runs import BLANK, EMPTY, report
from tests.unit.playbooks.test_ways_out import read_steps, start

MISSING = "/etc/kafka/jmx_exporter.yml does not exist (named by -javaagent)"
TIERED = Record("kafka_cluster_info", ["*"], {"summary": {"tiered": {"topics": ["audit"], "metadata_partitions": 50}}})


@pytest.mark.parametrize("command", ["rolling_restart --limit controller-1", "reboot --limit broker-3"])
def test_a_missing_file_ends_the_run_before_the_node_stops(replay, command):
    host = command.split()[-1]
    run = start(replay, command, changes=[Record("kafka_start_info", [host], {"problems": [MISSING]})])
    assert (run.code, run.locked, read_steps(run)) == (2, [], [f"site --limit {host}", command]), run.output
    assert f"Kafka on {host} was not stopped, because it could not start again: {MISSING}" in run.said
    assert [call.task for call in run.calls if call.task.startswith(("Restart |", "Reboot |", "Rollback |"))] == []


@pytest.mark.parametrize(
    ("command", "changes"),
    [("reboot --limit broker-3", []), ("replace -e kafka_replace=broker-1", empty_disk("broker-1"))],
    ids=["reboot", "replace"],
)
def test_no_broker_starts_without_the_tiered_storage_of_a_topic(replay, command, changes):
    run = start(replay, command, changes=[TIERED, *changes])
    assert (run.code, run.orders(), run.locked) == (2, [], []), run.output
    assert read_steps(run) == [command, "topics -e kafka_confirm_data_loss=orders:audit"]


def test_a_recovery_stops_no_controller_until_the_survivor_has_its_files(replay):
    command = "recover_quorum -e kafka_recover_from=controller-1"
    lost = [
        keeps_its_log(1),
        report("controller-[23]", **BLANK, directories={"0": EMPTY}),
        Record("kafka_metadata_info", NEW, {"log": None}),
    ]
    # The copy of the log takes a real connection, so the runs are ended before it.
    dies = {"controller-1": STOP}
    lacking = Record("kafka_start_info", ["controller-1"], {"problems": [MISSING]})
    refused = start(replay, command, changes=[*lost, lacking], dies=dies)
    assert (refused.code, refused.hosts_told(STOP), read_steps(refused)) == (2, [], [command]), refused.output
    assert MISSING in refused.said
    blank = Record("kafka_start_info", NEW, {"problems": [MISSING]})
    again = start(replay, command, changes=[*lost, blank], dies=dies)
    assert set(NEW) <= set(again.hosts_told(STOP)), again.output
