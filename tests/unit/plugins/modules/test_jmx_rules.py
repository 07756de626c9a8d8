"""The rules land only when the agent takes them."""

from __future__ import annotations

import os
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest
import yaml

from ansible_collections.kraftops.kafka.plugins.modules.internal import jmx_rules
from tests.unit.plugins.clock import Clock
from tests.unit.plugins.kafka_process import run_as

NOBODY = "http://127.0.0.1:1/metrics"
OLD, NEW = "rules: []\n", "lowercaseOutputName: true\nrules: []\n"


@pytest.fixture(autouse=True)
def clock(monkeypatch: pytest.MonkeyPatch) -> Clock:
    return Clock(monkeypatch)


def arguments(path: Path, url: str, content: str = NEW) -> dict[str, Any]:
    return {
        "path": str(path),
        "content": content,
        "rules": yaml.safe_load(content),
        "agent_url": url,
        "owner": str(os.getuid()),
        "group": str(os.getgid()),
        "timeout": 1,
    }


class Agent:
    """Answers as the agent does: it reads the file at a scrape."""

    def __init__(self, path: Path, takes: str) -> None:
        self.path, self.takes = path, takes
        self.loaded = path.read_text(encoding="utf-8")
        self.success = self.failure = 0

    def __call__(self, _request: Any) -> tuple[int, str]:
        text = self.path.read_text(encoding="utf-8")
        if text != self.loaded and self.takes != "nothing":
            self.loaded = text
            if self.takes == "all" or text == OLD:
                self.success += 1
            else:
                self.failure += 1
        counters = (
            f"jmx_config_reload_failure_total {self.failure}.0\njmx_config_reload_success_total {self.success}.0\n"
        )
        return 200, counters


@pytest.fixture
def kafka(tmp_path: Path) -> Iterator[None]:
    """Run a Kafka whose agent was started with rules.yml, through a file of options as in the collection's unit."""
    (tmp_path / "jvm.options").write_text(f"-javaagent:/opt/agent.jar=0.0.0.0:9404:{tmp_path}/rules.yml\n")
    with run_as("java", f"@{tmp_path}/jvm.options", "kafka.Kafka"):
        yield


@pytest.mark.parametrize("earlier", [None, OLD], ids=["first run", "after an interrupted takeover"])
def test_the_agent_of_another_installation_is_not_waited_for(
    run_module: Any, tmp_path: Path, web: Any, earlier: str | None
) -> None:
    path, theirs = tmp_path / "rules.yml", tmp_path / "old-rules.yml"
    theirs.write_text(OLD, encoding="utf-8")
    if earlier:
        path.write_text(earlier, encoding="utf-8")
    web.answer = Agent(theirs, "all")
    with run_as("java", f"-javaagent:/opt/agent.jar=7071:{theirs}", "kafka.Kafka"):
        result = run_module(jmx_rules.main, arguments(path, f"{web.url}/metrics"))
    assert result["proof"] == "the running agent reads another file; Kafka loads the rules at its next start"
    assert path.read_text(encoding="utf-8") == NEW


@pytest.mark.usefixtures("kafka")
def test_a_file_that_was_missing_is_not_deleted_again(run_module: Any, tmp_path: Path, web: Any) -> None:
    web.answer = lambda _request: (200, "jmx_config_reload_failure_total 0\njmx_config_reload_success_total 0\n")
    result = run_module(jmx_rules.main, arguments(tmp_path / "rules.yml", f"{web.url}/metrics"))
    assert "there are no previous rules to restore" in result["msg"]
    assert "proof" not in result
    assert (tmp_path / "rules.yml").read_text(encoding="utf-8") == NEW


def test_without_an_agent_the_file_is_only_written(run_module: Any, tmp_path: Path) -> None:
    path = tmp_path / "etc" / "rules.yml"
    first = run_module(jmx_rules.main, arguments(path, NOBODY))
    assert (first["changed"], first["proof"]) == (True, "no agent answers; Kafka loads the rules at its next start")
    assert path.read_text(encoding="utf-8") == NEW
    second = run_module(jmx_rules.main, arguments(path, NOBODY))
    assert (second["changed"], second["proof"]) == (False, "unchanged")


def test_check_mode_writes_nothing_and_shows_the_difference(run_module: Any, tmp_path: Path) -> None:
    path = tmp_path / "rules.yml"
    result = run_module(jmx_rules.main, arguments(path, NOBODY), check=True)
    assert result["changed"]
    assert result["diff"]["after"] == NEW
    assert not path.exists()


@pytest.mark.usefixtures("kafka")
def test_a_reload_is_proven(run_module: Any, tmp_path: Path, web: Any) -> None:
    path = tmp_path / "rules.yml"
    path.write_text(OLD, encoding="utf-8")
    web.answer = Agent(path, "all")
    result = run_module(jmx_rules.main, arguments(path, f"{web.url}/metrics"))
    assert (result["changed"], result["proof"]) == (True, "the agent reloaded the rules")


@pytest.mark.parametrize(
    ("takes", "reason"),
    [
        ("old", "the agent could not load them (see the log of its process)"),
        ("nothing", "the agent did not report a reload within 1 s"),
    ],
)
@pytest.mark.usefixtures("kafka")
def test_rules_that_do_not_load_are_taken_back(
    run_module: Any, tmp_path: Path, web: Any, takes: str, reason: str
) -> None:
    path = tmp_path / "rules.yml"
    path.write_text(OLD, encoding="utf-8")
    web.answer = Agent(path, takes)
    result = run_module(jmx_rules.main, arguments(path, f"{web.url}/metrics"))
    assert result["failed"]
    assert result["msg"] == f"{path}: restored the previous rules: {reason}."
    assert path.read_text(encoding="utf-8") == OLD


def test_something_else_on_the_port_is_no_agent(run_module: Any, tmp_path: Path, web: Any) -> None:
    web.answer = lambda _request: (200, "go_goroutines 1\n")
    result = run_module(jmx_rules.main, arguments(tmp_path / "rules.yml", f"{web.url}/metrics"))
    assert result["proof"] == "no agent answers; Kafka loads the rules at its next start"


def test_wrong_rules_are_refused_before_anything_is_written(run_module: Any, tmp_path: Path) -> None:
    path = tmp_path / "rules.yml"
    result = run_module(jmx_rules.main, arguments(path, NOBODY, "rulez: []\n"))
    assert result["msg"] == f"{path}: invalid rules, nothing was written: rulez: unknown key"
    assert not path.exists()


@pytest.mark.parametrize("mode", ["0640", "u=rw,g=r,o="])
def test_another_mode(run_module, tmp_path, mode):
    given = {**arguments(tmp_path / "rules.yml", NOBODY), "mode": mode}
    assert [run_module(jmx_rules.main, given)["changed"] for _run in range(2)] == [True, False]
    assert (tmp_path / "rules.yml").stat().st_mode & 0o777 == 0o640
