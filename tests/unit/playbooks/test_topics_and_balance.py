"""playbooks/topics.yml and balance.yml: hosts that do not answer, and variables of a wrong type. No Kafka is needed for that."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest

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
