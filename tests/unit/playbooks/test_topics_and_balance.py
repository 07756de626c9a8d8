"""playbooks/topics.yml and balance.yml without Kafka: hosts that do not answer, variables of a wrong type, and next steps."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

from tests.lab.answers import Record
from tests.lab.next_steps import read_commands

ROOT = Path(__file__).resolve().parents[3]
EXAMPLE = ROOT / "inventories" / "example"


@pytest.mark.parametrize("playbook", ["topics", "users", "balance"])
def test_nobody_answers(validate: Any, playbook: str) -> None:
    outcome = validate(EXAMPLE, playbook=str(ROOT / "playbooks" / f"{playbook}.yml"))
    assert outcome.code == 2
    assert "No broker of cluster orders can be reached. Nothing was changed." in outcome.output


WRONG: dict[str, tuple[dict[str, Any], list[str]]] = {
    "topics": (
        {
            "kafka_topics": [{"name": "a", "partitions": "many"}, {"partition": 3}, {"name": "b", "partition": 3}],
            "kafka_topics_allow_delete": {"perhaps": True},
        },
        [
            "partitions is not a whole number",
            "missing name",
            "'partition': 3",
            "kafka_topics_allow_delete = {'perhaps': true}",
        ],
    ),
    "balance": (
        {"kafka_balance_execute": {"perhaps": True}, "kafka_balance_tolerance": "little", "kafka_balance_batch": "few"},
        ["kafka_balance_execute", "kafka_balance_tolerance", "kafka_balance_batch"],
    ),
}


@pytest.mark.parametrize("playbook", WRONG)
def test_types(validate: Any, playbook: str) -> None:
    variables, said = WRONG[playbook]
    where = ["--extra-vars", json.dumps(variables)]
    outcome = validate(EXAMPLE, *where, playbook=str(ROOT / "playbooks" / f"{playbook}.yml"))
    assert outcome.code == 2
    told = " ".join(outcome.output.split())
    assert "No host was contacted" in told
    assert [text for text in said if text not in told] == []


def read_command(run):
    """Return the only command that a run has printed, from its playbook on."""
    (words,) = read_commands(run.output)
    return words[5:]


def test_a_higher_minimum_leads_to_a_balance_that_is_executed(replay):
    was_one = Record("kafka_config_info", ["*"], {"configs": {"min.insync.replicas": {"value": "1"}}})
    weak = {"topics": {"__consumer_offsets": {"replicas": 2, "min_isr": 1, "own": False}}}
    run = replay(
        "site.yml", "--limit", "controller-1", changes=[was_one, Record("kafka_replication_info", ["*"], weak)]
    )
    assert (run.code, run.orders(), run.locked) == (2, [], []), run.output
    assert "__consumer_offsets (2 replicas)" in run.said
    playbook, *arguments = read_command(run)
    assert playbook == "kraftops.kafka.balance"
    run = replay("playbooks/balance.yml", *arguments, changes=[was_one])
    asked = run.orders("kafka_partition_balance")[0].arguments
    assert (run.code, str(asked["execute"]), int(asked["replication_factor"])) == (0, "True", 3)
    assert read_commands(run.output) == []


def test_the_topics_are_not_read_while_the_minimum_stays(replay):
    run = replay("playbooks/plan.yml", "--limit", "broker-1")
    assert (run.code, [call for call in run.calls if call.module == "kafka_replication_info"]) == (0, [])


def test_a_report_ends_with_the_command_that_executes_its_plan(replay):
    given = ("-e", '{"kafka_balance_drain": ["broker-2", "broker-3"]}', "-e", "kafka_balance_throttle=5MB", "--check")
    run = replay("playbooks/balance.yml", *given, changes=[Record("kafka_partition_balance", ["*"], {"planned": True})])
    assert (run.code, "also had" in run.said) == (0, False)
    assert " ".join(read_command(run)) == (
        'kraftops.kafka.balance -e {"kafka_balance_drain": ["broker-2", "broker-3"]} -e kafka_balance_throttle=5MB '
        "-e kafka_balance_execute=orders --check"
    )
    assert "run this without --check" in run.said


def test_a_balance_that_fails_ends_with_its_next_step(replay):
    failure = Record("kafka_partition_balance", ["*"], {"failed": True, "msg": "no broker answered"})
    run = replay("playbooks/balance.yml", "-e", "kafka_balance_execute=true", changes=[failure])
    assert (run.code, read_command(run), run.locked) == (2, ["kraftops.kafka.doctor"], [])
    assert "no broker answered" in run.said


@pytest.mark.parametrize("has_step", [True, False])
def test_refused_topics_fail_the_run(replay, has_step):
    step = {"text": "To accept it", "playbook": "again", "variables": {"kafka_topics_allow_delete": "orders:old"}}
    answer = {"failed": True, "msg": "old: would be deleted", **({"next_steps": [step]} if has_step else {})}
    run = replay("playbooks/topics.yml", changes=[Record("kafka_topics", ["*"], answer)])
    assert (run.code, run.locked, "old: would be deleted" in run.said) == (2, [], True)
    assert [words[-1] for words in read_commands(run.output)] == ["kafka_topics_allow_delete=orders:old"] * has_step
