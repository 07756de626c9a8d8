"""load_test.yml with answers in place of hosts."""

from __future__ import annotations

import json
from pathlib import Path

from tests.lab.answers import Record
from tests.lab.next_steps import read_commands
from tests.unit.plugins.load_results import make_rounds, make_survey

ROOT = Path(__file__).resolve().parents[3]
BOOK = "playbooks/load_test.yml"


def answer(**changes):
    steps = {"clean": {"removed": []}, "survey": make_survey(), "flush": {"flush": {"median_ms": 1, "worst_ms": 2}}}
    steps.update({"start": {"changed": True}, "finish": make_rounds(), **changes})
    records = [Record("kafka_load_test", ["*"], result, {"step": step}) for step, result in steps.items()]
    return [*records, Record("config_files", ["*"], {"changed": True})]


def list_steps(run, host):
    return [call.arguments["step"] for call in run.calls if (call.module, call.host) == ("kafka_load_test", host)]


def test_a_whole_run_writes_the_report(replay, tmp_path):
    run = replay(BOOK, "-e", f"kafka_load_test_file={tmp_path}/load.json", added=answer())
    assert run.code == 0, run.output
    assert list_steps(run, "broker-3") == ["clean", "survey", *["start", "finish"] * 3, "clean"]
    figures = json.loads((tmp_path / "load.json").read_text())["clusters"]["orders"]
    assert (figures["bytes_per_second"], len(figures["flush"])) == (90e6, 3)


def test_no_round_follows_the_loss_of_a_host(replay):
    run = replay(BOOK, added=answer(), dies={"broker-1": "Load test | Wait for the round replicated"})
    assert list_steps(run, "broker-3") == ["clean", "survey", "start", "finish", "clean"], run.output
    assert (run.code, "The test of orders has stopped" in run.output) == (2, True), run.output


def test_the_advice_keeps_the_options_and_check_mode_starts_nothing(replay):
    busy = answer(survey=make_survey(busy_topics=["orders"]))
    [command] = read_commands(replay(BOOK, "--check", "-e", "kafka_load_test_seconds=5", added=busy).output)
    assert command[-5:] == ["-e", "kafka_load_test_seconds=5", "-e", "kafka_confirm_load_test=orders", "--check"]
    run = replay(BOOK, *command[-5:], added=busy)
    assert (run.code, list_steps(run, "broker-1"), list_steps(run, "controller-1")) == (0, ["clean", "survey"], [])


def test_bad_options_are_named_together_before_any_contact(validate):
    options = "kafka_load_test_seconds=0 kafka_load_test_max_bytes=1MB"
    done = validate(ROOT / "inventories/example", "-e", options, playbook=str(ROOT / BOOK))
    assert (done.code, done.connected, "has 2 problem(s)" in done.output) == (2, False, True), done.output


def test_it_ends_in_words_when_no_host_answers(validate):
    done = validate(ROOT / "inventories/example", playbook=str(ROOT / BOOK))
    assert "No broker of cluster orders can be reached" in done.output
    assert "undefined" not in done.output
