"""The playbook switch_over with answers in place of hosts: the order of its steps, and when it lifts the denial."""

from __future__ import annotations

import json
from dataclasses import asdict

import pytest

from tests.lab.answers import Record, read_calls, read_recording
from tests.lab.next_steps import read_commands
from tests.unit.playbooks.conftest import NEWEST, ROOT, make_artifacts

BOOK = str(ROOT / "playbooks/switch_over.yml")
LOCK, STOP = (
    "Lock | Take or renew the lock of each cluster in this run",
    "Switch-over | Wait for the last messages, and stop the mirror",
)
CANCEL = "kafka_switch_over_cancel=west"
REFUSED = {"passed": False, "phase": "copying", "msg": "No.", "next_steps": [{"text": "Later", "playbook": "again"}]}


@pytest.fixture
def switch(validate, tmp_path):
    nodes = {"hosts": {f"{name}-1": {"kafka_cluster_name": name} for name in ("east", "north", "west")}}
    origin = read_recording(NEWEST)[0]
    single = {
        "kafka_node_id": 1,
        "kafka_quorum_sizes": [1],
        "kafka_replication_factor": 1,
        "kafka_min_insync_replicas": 1,
    }
    mirror = {"from": "east", "password": "the-mirror-password", "topics": ["orders"]}
    inventory = {
        "all": {"vars": {**origin["variables"], "kafka_artifacts": str(make_artifacts(tmp_path, origin["manifest"]))}},
        "kafka": {"children": {"kafka_controllers": nodes, "kafka_brokers": nodes}, "vars": single},
        "kafka_connect": {
            "hosts": {"worker-1": {}, "worker-2": {}},
            "vars": {
                "kafka_cluster_name": "west",
                "kafka_connect_password": "the-connect-password",
                "kafka_mirrors": {"old": mirror},
            },
        },
    }
    (tmp_path / "hosts.json").write_text(json.dumps(inventory))

    def run(*arguments, dies=None, **changes):
        records = [
            Record("kafka_write_denial", ["*"], {"passed": True, "acls": []}),
            Record("kafka_cluster_lock", ["*"], {"held": True}),
        ]
        for step, phase in {
            "read": "",
            "inspect": "copying",
            "stop": "halted",
            "commit": "done",
            "cancel": "copying",
        }.items():
            answer = {
                "passed": True,
                "phase": phase,
                "is_lost": False,
                "fence": ["orders"],
                "lines": [step],
                **changes.get(step, {}),
            }
            records.append(Record("kafka_switch_over", ["*"], answer, {"step": step}))
        journal = tmp_path / "journal"
        journal.unlink(missing_ok=True)
        replay = {
            "recording": NEWEST,
            "journal": str(journal),
            "changes": [],
            "dies": dies or {},
            "added": [*map(asdict, records)],
        }
        done, steps = validate(tmp_path / "hosts.json", *arguments, playbook=BOOK, replay=replay), []
        for call in read_calls(journal):
            assert call.host != "north-1"
            if call.arguments.get("step", "read") != "read":
                steps.append(call.arguments["step"])
            elif call.module == "kafka_write_denial" and call.arguments.keys() & {"state", "topics"}:
                assert call.host == "east-1"
                steps.append("lift" if "state" in call.arguments else "deny")
        assert bool(read_commands(done.output)) == bool(done.code), done.output
        return " ".join(steps), done

    return run


@pytest.mark.parametrize(
    ("arguments", "changes", "expected", "code"),
    [
        ([], {"dies": {"worker-1": "Switch-over | Find the workers that answer"}}, "inspect deny stop commit", 0),
        ([], {"dies": {"east-1": LOCK}, "inspect": {"is_lost": True}}, "inspect stop commit", 0),
        (["--check"], {}, "inspect", 0),
        ([], {"inspect": {"phase": "done"}, "stop": {**REFUSED, "phase": "done"}}, "inspect deny stop", 2),
        (["-e", CANCEL], {"cancel": {**REFUSED, "phase": "halted", "is_used": True}}, "cancel", 2),
        ([], {"stop": REFUSED}, "inspect deny stop lift", 2),
        (["--limit", "worker-1"], {}, "", 2),
        (["-e", "kafka_switch_over_mirror=new"], {}, "", 2),
    ],
)
def test_the_steps_of_a_run(switch, arguments, changes, expected, code):
    steps, done = switch(*arguments, **changes)
    assert (steps, done.code) == (expected, code), done.output


def test_the_denial_outlasts_a_lost_worker_until_the_switch_over_is_cancelled(switch):
    steps, done = switch(dies={"worker-1": STOP})
    assert (steps, read_commands(done.output)[-1][-1]) == ("inspect deny stop", CANCEL), done.output
    dead = dict.fromkeys(["worker-1", "worker-2"], "Switch-over | Find the workers that answer")
    assert switch("-e", CANCEL, dies=dead)[0] == "cancel lift"
