"""log_levels.yml against recorded answers: what differs on some nodes, and what the run says and does about it."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Any

import pytest

from tests.lab.answers import Record
from tests.lab.options import declare, override
from tests.unit.playbooks.conftest import NODES, OLDEST, Case, Replayed

BUSY = "cannot write /etc/kafka/log4j2.yaml: Device or resource busy"
REFUSAL = "Invalid config value for resource broker logger"
OTHER_ID = "Unexpected broker id, expected 12 or an empty string, but received 99"
RAFT, MANAGER = "org.apache.kafka.raft", "kafka.server.ReplicaManager"
BROKERS = ("--limit", "kafka_brokers")
NOBODY_HAS_IT = "no node of this run has this logger, and a temporary level cannot create it. Similar loggers"
MISSING = {"kafka.sever": ["kafka.server"], "RequestChannel": ["kafka.network.RequestChannel$"]}
SKIPPED = "1 node(s) were skipped, listed above. All other nodes have the requested levels."
RAISED = {"changed": True, "changes": [{"logger": RAFT, "live": "INFO", "declared": "DEBUG", "temporary": False}]}


def answer(host: str, said: dict[str, Any], **asked: Any) -> Record:
    """Return what nodes say of their levels instead of what was recorded."""
    return Record("kafka_log_levels", [host], said, asked)


def silent(reason: str) -> dict[str, Any]:
    """Return the answer of a host that cannot ask its node."""
    return {"answered": False, "set_up": False, "reason": reason, "loaded": None, "missing_loggers": {}}


def run(code: int, said: list[str], asked: Sequence[str] = (), **others: Any) -> Case:
    """Return a run; `asked` are the nodes whose levels were to be set."""
    told = {"Log levels | Set the levels and read them back": list(asked)} if asked else {}
    return Case("playbooks/log_levels.yml", code, said, told, **others)


CASES = {
    "a logger that nobody has": run(
        2,
        [
            f"kafka_log_level_override[kafka.sever] = TRACE: {NOBODY_HAS_IT}: kafka.server",
            f"kafka_log_level_override[RequestChannel] = DEBUG: {NOBODY_HAS_IT}: kafka.network.RequestChannel$",
            "2 problem(s) found, listed above. Nothing was changed.",
        ],
        arguments=(*override({"kafka.sever": "TRACE", "RequestChannel": "DEBUG", "kafka.network": "TRACE"}), *BROKERS),
        changes=[answer("broker-*", {"missing_loggers": MISSING})],
    ),
    "a logger that only a broker has": run(
        0,
        [f"controller-1: skipped {MANAGER}, which exists only on a broker"],
        ["controller-1", "broker-2"],
        arguments=(*override({MANAGER: "TRACE"}), "--limit", "broker-2,controller-1"),
        changes=[answer("controller-1", {"missing_loggers": {MANAGER: []}})],
    ),
    "a file that cannot be written": run(
        2,
        [f"broker-2: skipped, {BUSY}", SKIPPED],
        NODES,
        changed=NODES,
        arguments=declare({RAFT: "DEBUG"}),
        changes=[answer("*", RAISED), answer("broker-2", silent(BUSY), check=False)],
    ),
    "a broker that refuses at its step": run(
        2,
        [
            f"broker-2 refused: {REFUSAL}",
            "Applied on broker-1; not applied on broker-2, broker-3. Stopped before changing any other node.",
        ],
        ["broker-1", "broker-2"],
        arguments=BROKERS,
        changes=[answer("broker-2", {"failed": True, "reason": REFUSAL}, check=False)],
    ),
    "another node at the address": run(
        2,
        [
            "broker-2: cannot read its log levels: Unexpected broker id, expected 12",
            "1 problem(s) found, listed above. Nothing was changed.",
        ],
        arguments=declare({RAFT: "DEBUG"}),
        changes=[answer("*", {"reason": OTHER_ID}, node_id=99)],
        hosts={"broker-2": {"kafka_node_id": 99}},
    ),
    "a host that dies before its turn": run(
        2,
        ["broker-3: skipped, host unreachable", SKIPPED],
        NODES,
        dies={"broker-3": "Log levels | Set the levels and read them back"},
    ),
    "log files that Kafka 3.9 reads only when it starts": run(
        0,
        ["controller-1, broker-1: levels are set live; changed log files need a restart"],
        ["controller-1", "broker-1"],
        arguments=("-e", "kafka_log_file_count=3"),
        changes=[answer("*", {"loaded": False})],
        recording=OLDEST,
    ),
    "nothing differs": run(0, ["6 of 6 nodes have the declared levels"], NODES),
}


@pytest.mark.parametrize("case", CASES.values(), ids=CASES)
def test_a_run_says_and_does(replay: Callable[..., Replayed], case: Case) -> None:
    case.check(replay)


def test_nodes_that_wait_for_an_upgrade_keep_the_log_configuration_of_their_version(
    replay: Callable[..., Replayed],
) -> None:
    """Nodes that still run 3.9 get levels for log4j 1, although the inventory names a newer version."""
    run = replay("playbooks/log_levels.yml", "-e", "kafka_version=4.3.2", recording=OLDEST)
    assert run.code == 0, run.output
    told = run.orders("kafka_log_levels")
    assert {call.host for call in told} == {"controller-1", "broker-1"}
    assert {call.arguments["path"] for call in told} == {"/etc/kafka/log4j.properties"}
    assert all(call.arguments["content"].startswith("log4j.") for call in told)
