"""No playbook stops a node that would miss a file, or tiered storage, at its next start."""

from __future__ import annotations

import pytest

from tests.lab.answers import Record
from tests.unit.playbooks.test_matrix import empty_disk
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
