"""What a recording keeps of a run, and what a replay makes of it; without Ansible."""

from __future__ import annotations

from dataclasses import asdict
from typing import Any

import pytest

from tests.lab.answers import Call, Record, UnknownQuestionError, find_answer, merge_answers, read_times, write_times
from tools.record.answers import condense_answers

NOW = 1_800_000_000.0
UP = Record(
    "kafka_node_info", ["broker-*"], {"status": {"state": "active running", "disks": [{"free": 1}, {"free": 2}]}}
)


def line(host: str, answer: dict[str, Any], module: str = "ping", **arguments: Any) -> dict[str, Any]:
    """Return a line of the journal."""
    return {"call": asdict(Call(host, module, arguments)), "answer": answer}


def test_hosts_that_answer_alike_share_a_record_and_the_first_answer_counts() -> None:
    lines = [
        line("b", {"ping": "pong"}),
        line("a", {"ping": "pong"}),
        line("c", {"ping": "no"}),
        line("a", {"ping": "no"}),
    ]
    assert condense_answers(lines) == [
        Record("ping", ["c"], {"ping": "no"}),
        Record("ping", ["a", "b"], {"ping": "pong"}),
    ]


def test_questions_that_are_answered_differently_are_told_apart() -> None:
    lines = [line("a", {"stat": path == "/"}, "stat", path=path, follow=True) for path in ("/", "/none")]
    assert [record.asked for record in condense_answers(lines)] == [{"path": "/"}, {"path": "/none"}]


def test_noise_and_long_answers_that_nobody_reads_are_left_out() -> None:
    (record,) = condense_answers([line("a", {"status": {"Id": "x"}, "state": {"pid": 4711}}, "systemd_service")])
    assert record.answer == {"state": {"pid": 1}}


def test_a_change_is_merged_into_what_was_recorded() -> None:
    change = Record("kafka_node_info", ["broker-2"], {"status": {"disks": {"1": {"free": 0}}}})
    assert find_answer([UP], [change], Call("broker-1", "kafka_node_info", {})) == UP.answer
    found = find_answer([UP], [change], Call("broker-2", "kafka_node_info", {}))
    assert found == {"status": {"state": "active running", "disks": [{"free": 1}, {"free": 0}]}}
    assert merge_answers([1, 2], [3]) == [3]


@pytest.mark.parametrize(
    ("call", "change", "problem"),
    [
        (Call("controller-1", "kafka_node_info", {}, task="Read"), {}, "No recording has an answer of controller-1"),
        (Call("broker-1", "kafka_node_info", {}), {"statsu": {}}, "kafka_node_info answers no statsu"),
    ],
    ids=["a question", "a key"],
)
def test_what_no_recording_has_is_an_error(call: Call, change: dict[str, Any], problem: str) -> None:
    with pytest.raises(UnknownQuestionError, match=problem):
        find_answer([UP], [Record("kafka_node_info", ["*"], change)], call)


def test_a_time_is_as_old_whenever_it_is_read() -> None:
    written = write_times({"started": NOW - 60, "port": 9092, "on": True}, NOW)
    assert written == {"started": "seconds ago: 60", "port": 9092, "on": True}
    assert read_times(written, NOW + 1000) == {"started": NOW + 940, "port": 9092, "on": True}
