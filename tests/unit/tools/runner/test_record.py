"""`make long` skips what has passed on the same code, and nothing else."""

from __future__ import annotations

import subprocess

import pytest

from tools.runner import __main__ as runner
from tools.runner.claims import LONG, REST, read_plan
from tools.runner.schedule import FAILED, NO_TIME, PASSED, POSTPONED, Result

PLAN = read_plan()
WANTED = ("cluster", "cluster long", "getting_started", "upgrade")
PARTS = [part for name in WANTED for part in PLAN.find_parts(REST, LONG) if part.name == name]
CHECKS = ["playbook tests", *WANTED]


class Checkout:
    """A git repository for `make long`. The test sets the result of each step."""

    def __init__(self, root, monkeypatch):
        self.root, self.record, self.monkeypatch = root / "clone", root / "cache/long.json", monkeypatch
        self.write("roles/kafka/steps.yml")
        for command in ("init", "add .", "-c user.name=t -c user.email=t@example.com commit -m first"):
            subprocess.run(["git", *command.split()], cwd=self.root, check=True, capture_output=True)
        monkeypatch.setattr(runner, "ROOT", self.root)

    def write(self, name, text="a"):
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text)

    def run(self, **endings):
        """Return the checks that have run. An ending is a word, or a function that returns one."""

        def execute(step, _limit):
            ending = endings.get(step.name, PASSED)
            return Result(step, ending() if callable(ending) else ending, 90)

        self.monkeypatch.setattr(runner, "execute", execute)
        self.steps, run, earlier = runner.continue_long(PLAN, ["playbooks", "long"], PARTS, self.record)
        self.results = {result.step.name: result for result in [*(run(step, 100) for step in self.steps), *earlier]}
        return [step.name for step in self.steps if step.name in CHECKS]


@pytest.fixture
def checkout(tmp_path, monkeypatch):
    return Checkout(tmp_path, monkeypatch)


def test_a_second_run_starts_no_cluster_and_reports_the_earlier_results(checkout):
    assert checkout.run() == CHECKS
    first = checkout.results
    assert checkout.run() == []
    assert [step.name for step in checkout.steps] == ["artifacts"]
    assert [checkout.results[name] for name in CHECKS] == [first[name] for name in CHECKS]


def test_a_killed_run_is_continued_on_a_shared_cluster_that_is_set_up_again(checkout):
    def kill():
        raise KeyboardInterrupt

    with pytest.raises(KeyboardInterrupt):
        checkout.run(**{"cluster long": kill})
    assert checkout.run() == ["cluster long", "getting_started", "upgrade"]
    assert {"containers", "set up K1"} <= checkout.results.keys()


@pytest.mark.parametrize(
    ("file", "again"),
    [
        ("roles/kafka/steps.yml", WANTED),
        ("plugins/modules/not_committed.py", WANTED),
        ("tests/lab/live.py", WANTED),
        ("molecule/cluster/converge.yml", WANTED),
        ("docs/runbooks/Watchdog.md", WANTED),
        ("molecule/upgrade/tests/test_upgrade.py", ["upgrade"]),
        ("docs/getting_started.md", ["getting_started"]),
        ("docs/performance.md", []),
        ("molecule/claims.yml", []),
        ("tools/bench/runs.py", []),
    ],
)
def test_a_change_repeats_the_steps_that_read_the_file(checkout, file, again):
    checkout.run()
    checkout.write(file, "b")
    assert checkout.run() == ["playbook tests", *again]


def test_other_settings_repeat_everything(checkout, monkeypatch):
    checkout.run()
    monkeypatch.setenv("KRAFTOPS_IMAGE", "another")
    assert checkout.run() == CHECKS


def test_after_a_fix_the_failed_scenario_comes_first(checkout):
    checkout.run(upgrade=FAILED)
    checkout.write("roles/kafka/steps.yml", "b")
    assert checkout.run()[1] == "upgrade"
    assert "FAILED" not in checkout.results["upgrade"].note


@pytest.mark.parametrize("word", [FAILED, NO_TIME, POSTPONED])
def test_a_pass_after_a_failure_on_the_same_code_is_pointed_out(checkout, word):
    checkout.run(upgrade=word)
    assert checkout.run() == ["upgrade"]
    checkout.run()
    assert ("FAILED" in checkout.results["upgrade"].note) is (word == FAILED)


def test_a_step_during_which_a_file_changed_has_shown_nothing(checkout):
    checkout.run(upgrade=lambda: checkout.write("roles/kafka/steps.yml", "b") or PASSED)
    assert checkout.results["upgrade"].note == "NOT RECORDED, because these files changed: roles/kafka/steps.yml"
    checkout.write("roles/kafka/steps.yml")
    assert checkout.run() == ["upgrade"]


def test_a_file_that_a_step_leaves_in_the_checkout_is_named(checkout):
    checkout.run(upgrade=lambda: checkout.write("left.log") or PASSED)
    assert checkout.results["upgrade"].note == "NOT RECORDED, because these files changed: left.log"


def test_a_damaged_record_counts_as_none(checkout):
    checkout.run()
    checkout.record.write_text('{"upgrade": ')
    assert checkout.run() == CHECKS


def test_named_scenarios_run_with_their_long_tests():
    options = runner.parse(["long", "--only", "upgrade", "cluster"])
    names = {part.name for part in runner.find_long_parts(PLAN, options.only)}
    assert names == {"cluster", "cluster long", "upgrade"}


@pytest.mark.parametrize(
    ("arguments", "message"),
    [("long --only upgrades", "has no scenario upgrades"), ("more --only upgrade", "needs the group long")],
)
def test_a_selection_that_would_be_ignored_is_refused(arguments, message, capsys):
    with pytest.raises(SystemExit):
        runner.parse(arguments.split())
    assert message in capsys.readouterr().err
