"""Rolling restarts in batches, on recorded answers: seven brokers, of which the first goes alone and the others in pairs."""

from __future__ import annotations

import json
from itertools import groupby

import pytest

from tests.lab.answers import Record

RACKS = {"broker-4": "a", "broker-5": "b", "broker-6": "c", "broker-7": "a"}
TWINS = {host: f"broker-{'abc'.index(rack) + 1}" for host, rack in RACKS.items()}
PAIRS = [["broker-4", "broker-7"], ["broker-2", "broker-5"], ["broker-3", "broker-6"]]
RESTART, READY = "Restart | Restart Kafka", "Restart | Wait until the node is ready"
RESTORE = "Rollback | Restore the previous files"


def form(*groups, why="", **asked):
    batches = [{"hosts": hosts, "rack": "a", "why": why, "partitions": 9} for hosts in groups]
    return Record("kafka_restart_batches", ["*"], {"batches": batches}, asked)


def differ(host):
    """Return what makes a twin a node of its own."""
    node_id = 10 + int(host[-1])
    disks = {str(place): {"meta": {"node_id": node_id}} for place in (0, 1)}
    report = {"identity": {"boot_id": host, "machine_id": host}, "manifest": {"node_id": node_id}, "directories": disks}
    properties = {"properties": {"node.id": str(node_id)}}
    return [
        Record("host_info", [host], {"report": report}),
        Record("kafka_process_info", [host], {"state": {**properties, "disk": properties}}),
    ]


@pytest.fixture
def roll(replay, tmp_path):
    hosts = {host: {"kafka_node_id": 10 + int(host[-1]), "kafka_rack": rack} for host, rack in RACKS.items()}
    (tmp_path / "brokers.json").write_text(json.dumps({"kafka_brokers": {"hosts": hosts}}))
    names = {host: {"addresses": [f"10.9.0.{host[-1]}"], "error": ""} for host in RACKS}
    common = [
        Record("host_info", ["*"], {"report": {"names": names}}),
        *(item for host in RACKS for item in differ(host)),
    ]
    answers = [
        Record("kafka_link_info", ["*"], {"links": {}}),
        form(*PAIRS, gate=False),
        *(form(pair, gate=True, candidates=pair) for pair in PAIRS),
    ]

    def run(*arguments, playbook="playbooks/rolling_restart.yml", changes=(), **differing):
        options = ("-i", str(tmp_path / "brokers.json"), "-e", "kafka_roll_batch_size=rack", "--limit", "kafka_brokers")
        return replay(
            playbook, *options, *arguments, changes=[*common, *changes], added=answers, twins=TWINS, **differing
        )

    return run


def find_turns(run):
    """Return the hosts that were restarted between two waits."""
    calls = (call for call in run.calls if call.task in (RESTART, READY))
    return [
        sorted(call.host for call in group) for task, group in groupby(calls, lambda call: call.task) if task == RESTART
    ]


def test_the_plan_shows_the_batches(roll, tmp_path):
    run = roll(
        "-e", "kafka_restart_all=true", "-e", f"kafka_plan_file={tmp_path}/plan.json", playbook="playbooks/plan.yml"
    )
    assert (run.code, run.orders()) == (0, []), run.output
    assert (
        "orders: 4 turns for 7 nodes (kafka_roll_batch_size: rack): broker-1: alone, because the first broker proves"
        in run.said
    )
    assert "broker-4, broker-7: together in rack a; 9 partitions without one replica; busiest link 0% now" in run.said
    assert "Duration of 4 turns" in run.said
    assert [text for text in ("one at a time", "in waves") if text in run.said] == []
    plan = json.loads((tmp_path / "plan.json").read_text())
    assert [batch["hosts"] for batch in plan["batches"]] == PAIRS
    assert plan["turns"] == ["broker-1", *(host for pair in PAIRS for host in pair)]


def test_a_batch_that_no_longer_fits_restarts_singly_at_the_end(roll):
    run = roll(changes=[form(["broker-2"], ["broker-5"], why="of a new topic", candidates=PAIRS[1])])
    assert (run.code, run.locked) == (0, []), run.output
    assert find_turns(run) == [["broker-1"], PAIRS[0], PAIRS[2], ["broker-2"], ["broker-5"]]
    assert "broker-2, broker-5: taken out of this batch to restart alone later, because of a new topic." in run.said
    gates = [
        call for call in run.calls if call.module == "kafka_restart_gate" and call.arguments["targets"][0] in PAIRS[0]
    ]
    assert len({call.host for call in gates} - set(PAIRS[0])) == 2


FAULTS = {
    "its gate is closed": (
        {"changes": [Record("kafka_restart_gate", ["*"], {"failed": True, "msg": "no"}, {"targets": ["broker-7"]})]},
        [],
        [],
    ),
    "it does not start": (
        {"changes": [Record("kafka_node_ready", ["broker-7"], {"failed": True, "msg": "no"}, {"task": READY})]},
        [PAIRS[0]],
        ["broker-7"],
    ),
    "it becomes unreachable before": ({"dies": {"broker-7": "Gate | Wait for the node's log recovery"}}, [], []),
    "it becomes unreachable after": ({"dies": {"broker-7": READY}}, [PAIRS[0]], []),
}


@pytest.mark.parametrize(("fault", "turns", "restored"), FAULTS.values(), ids=FAULTS)
def test_a_fault_of_one_broker_stops_the_run_and_rolls_no_other_back(roll, tmp_path, fault, turns, restored):
    run = roll("-e", f"kafka_report_file={tmp_path}/report.json", **fault)
    assert (run.code != 0, run.locked) == (True, []), run.output
    assert find_turns(run) == [["broker-1"], *turns], run.output
    assert [call.host for call in run.calls if call.task == RESTORE] == restored
    assert "Rolling restart stopped at broker-7 (details above)" in run.said, run.output
    assert [call.host for call in run.orders("kafka_leader_election")] == ["broker-1", *["broker-4"] * len(turns)]
    restarted = json.loads((tmp_path / "report.json").read_text())["clusters"]["orders"]["restarted"]
    assert restarted == ["broker-1", *["broker-4"] * len(turns)]


def test_no_batch_follows_one_whose_brokers_are_all_gone(roll):
    run = roll(dies=dict.fromkeys(PAIRS[0], READY))
    assert (run.code != 0, find_turns(run)) == (True, [["broker-1"], PAIRS[0]]), run.output


def test_without_an_answer_about_the_placement_brokers_go_alone(roll):
    run = roll(
        "--check",
        "-e",
        "kafka_roll_max_nodes=3",
        dies={"broker-4": "Batch | Find the brokers that can restart together"},
    )
    assert "broker-4, broker-7: one at a time, because the placement could not be read:" in run.said, run.output


def test_the_plan_says_when_ansible_has_too_few_forks(roll):
    run = roll("-e", "kafka_restart_all=true", "--forks", "1", playbook="playbooks/plan.yml")
    assert "so a batch restarts in waves. Use --forks 2 to avoid that." in run.said, run.output


def test_hosts_reboot_alone(roll):
    run = roll("--check", "-e", "kafka_roll_max_nodes=3", playbook="playbooks/reboot.yml")
    assert "broker-1, broker-4, broker-7: one at a time, because hosts reboot alone" in run.said, run.output
    assert "kafka_restart_batches" not in {call.module for call in run.calls}
