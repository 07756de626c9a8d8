"""Whole runs in which broker-1 still is a combined node, and the inventory has it only as a broker."""

import uuid

from tests.lab.answers import Record, read_recording
from tests.lab.next_steps import read_commands
from tests.unit.playbooks.conftest import NEWEST

CONFIRM = ["-e", "kafka_change_roles=broker-1"]
ROLES = {"properties": {"process.roles": "broker,controller"}}
COMBINED = Record("kafka_process_info", ["broker-1"], {"state": {**ROLES, "disk": ROLES}})
STEPS = ("kafka_quorum_voter", "kafka_restart_gate", "kafka_restart", "kafka_registration", "kafka_configs")


def voting():
    recorded = next(record for record in read_recording(NEWEST)[1] if record.module == "kafka_cluster_info")
    voters = recorded.answer["summary"]["quorum"]["voters"]
    own = {**voters[0], "node_id": 11, "directory_id": str(uuid.UUID(int=11))}
    return Record("kafka_cluster_info", ["*"], {"summary": {"quorum": {"leader_id": 11, "voters": [*voters, own]}}})


def list_steps(run):
    return [call.arguments.get("gate", call.module) for call in run.calls if call.module in STEPS]


def test_the_printed_command_takes_the_vote_before_the_restart(replay):
    refused = replay("site.yml", changes=[COMBINED, voting()])
    assert (refused.code, refused.orders(), refused.locked) == (2, [], []), refused.output
    (command,) = read_commands(refused.output)
    assert command[-2:] == CONFIRM
    run = replay("site.yml", *command[-2:], changes=[COMBINED, voting()])
    assert run.code == 0, run.output
    assert list_steps(run) == ["kafka_quorum_voter", "before", "kafka_restart", "after", "kafka_registration"]
    vote, registration = (call.arguments for call in run.orders("kafka_quorum_voter", "kafka_registration"))
    assert (int(vote["node_id"]), vote["state"], list(map(int, registration["controllers"]))) == (11, "absent", [11])


def test_a_node_keeps_running_if_the_quorum_needs_its_vote(replay):
    needed = Record("kafka_quorum_voter", ["*"], {"failed": True, "msg": "Bring the others back first"})
    run = replay("site.yml", *CONFIRM, changes=[COMBINED, voting(), needed])
    assert (run.code, list_steps(run), run.locked) == (2, ["kafka_quorum_voter"], []), run.output


def test_a_registration_that_is_left_over_is_removed_without_a_restart(replay):
    left = Record("kafka_cluster_info", ["*"], {"summary": {"controllers": [1, 2, 3, 11]}})
    run = replay("site.yml", changes=[left])
    assert (run.code, list_steps(run)) == (0, ["kafka_registration"]), run.output
    assert run.orders("kafka_registration")[0].arguments["controllers"] == [11]
