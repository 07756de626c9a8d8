"""A step's command really runs: its output is kept, its limit holds."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest

from tests.unit.plugins.clock import HANG, Clock
from tools.runner import execute as module
from tools.runner.claims import read_plan
from tools.runner.execute import TIMED_OUT, execute
from tools.runner.repeat import plan_repetitions, tell
from tools.runner.schedule import FAILED, NO_TIME, PASSED, POSTPONED, Step


@pytest.fixture(autouse=True)
def output(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Keep the output of steps in a folder of the test, and let them take no time."""
    Clock(monkeypatch, module)
    monkeypatch.setattr(module, "OUTPUT", tmp_path)
    return tmp_path


def test_of_a_step_that_passes_only_figures_are_shown(output: Path, capsys: pytest.CaptureFixture[str]) -> None:
    step = Step("a b", "test", ["printf", r"\033[32m│\033[0m quiet\n│ figure: 7 s\n"])
    result = execute(step, 1)
    assert (result.word, result.lines) == (PASSED, ("quiet", "figure: 7 s"))
    assert "quiet" in (output / "a-b.log").read_text()
    told = capsys.readouterr().out.splitlines()
    assert told[:2] == ["=== a b: started", "figure: 7 s"]
    assert told[2].startswith("=== a b: passed after 0 s")


def test_of_a_step_that_fails_everything_is_shown(capsys: pytest.CaptureFixture[str]) -> None:
    result = execute(Step("a", "test", ["sh", "-c", "echo why; exit 3"]), 1)
    assert result.word == FAILED
    told = capsys.readouterr().out
    assert "\nwhy\n" in told
    assert "failed after 0 s with exit code 3" in told
    assert told.endswith("=== To repeat a: sh -c 'echo why; exit 3'\n")


def test_a_step_is_stopped_at_its_limit(capsys: pytest.CaptureFixture[str]) -> None:
    result = execute(Step("a", "test", ["sleep", str(HANG)], limit=0.1 / 60), 0.1 / 60)
    assert result.word == FAILED
    assert "stopped at its limit of 0 minutes" in capsys.readouterr().out


@pytest.mark.parametrize(
    ("printed", "own_limit", "word"),
    [("..s.", 10, POSTPONED), ("..F.", 10, FAILED), ("..s.", 4, FAILED), ("ERROR: Found 2 pylint issues", 10, FAILED)],
)
def test_the_end_of_the_run_is_no_failure_of_a_scenario_that_was_going_well(printed, own_limit, word):
    step = Step("a", "test", ["sh", "-c", f"echo {printed}; exit {TIMED_OUT}"], limit=own_limit, can_wait=True)
    assert execute(step, 5).word == word


def test_a_step_that_cannot_wait_and_is_stopped_by_the_end_of_the_run_had_no_time(capsys):
    assert execute(Step("a", "test", ["sh", "-c", f"echo so far; exit {TIMED_OUT}"]), 5).word == NO_TIME
    assert "so far" in capsys.readouterr().out


def test_a_claim_is_repeated_on_a_kept_cluster_unless_it_needs_a_new_one() -> None:
    claims = {claim.name: claim for claim in read_plan().claims}
    steps = plan_repetitions(claims["change"], 3)
    assert [step.name for step in steps] == ["change 1 of 3", "change 2 of 3", "change 3 of 3"]
    assert {tuple(step.command) for step in steps} == {("tools/molecule", "test", "-s", "change", "--destroy=never")}
    assert plan_repetitions(claims["combined"], 1)[0].command == ["tools/molecule", "test", "-s", "combined"]


def test_repetitions_are_summed_up() -> None:
    results = [
        execute(Step(f"x {number} of 2", "repeat", [command]), 1) for number, command in enumerate(("true", "false"), 1)
    ]
    assert tell(results)[1:] == [
        "x 1 of 2: passed after 0.0 min",
        "x 2 of 2: failed after 0.0 min",
        "1 passed, 1 failed",
    ]


def test_a_failed_test_is_shown_while_the_step_runs_with_a_command_that_repeats_it(tmp_path, monkeypatch):
    """The step cannot end before the command has been printed."""
    shown = tmp_path / "shown"
    (tmp_path / "test_it.py").write_text("def test_bad(): assert 1 == 2\ndef test_good(): pass\n")

    def keep_command(*lines):
        if lines[0].startswith("failure: to repeat it, run "):
            shown.write_text(lines[0].partition(" run ")[2])

    monkeypatch.setattr(module, "say", keep_command)
    script = (
        'cd "$1"; PYTHONPATH=$OLDPWD "$0" -m pytest -p tools.runner.failures; until [ -s shown ]; do sleep 0.1; done'
    )
    assert execute(Step("a", "test", ["sh", "-c", script, sys.executable, str(tmp_path)]), HANG / 60).word == PASSED
    repeated = subprocess.run(["sh", shown], cwd=tmp_path, capture_output=True, text=True, check=False)
    assert "= 1 failed in " in repeated.stdout
