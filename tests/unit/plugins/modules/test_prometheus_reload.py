"""Prometheus is reloaded when its files hold something else than it has loaded, and only then."""

from __future__ import annotations

import os
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._steps import prometheus_reload as _steps
from ansible_collections.kraftops.kafka.plugins.modules.internal import prometheus_reload
from tests.unit.plugins.clock import Clock
from tests.unit.plugins.programs import answer_programs

NOT_TAKEN = "{program} at {url} rejected its new files and continues with the previous ones. {said}"
# Recorded of Prometheus 3.13.4 after SIGHUP.
LOG = """\
time=2026-12-01T16:27:06.311Z level=INFO source=main.go:1684 msg="Loading configuration file" filename=p.yml
time=2026-12-01T16:27:06.311Z level=ERROR source=manager.go:262 msg="loading groups failed" err="a.yml: unclosed left parenthesis"
time=2026-12-01T16:27:06.312Z level=ERROR source=main.go:1374 msg="Error reloading config" err="one or more errors occurred"
"""
Reload = Callable[..., dict[str, Any]]


class Program:
    """A program that tells of its last reload. `takes` says what a reload does, `http` whether it lets itself be asked."""

    def __init__(self, name: str = "prometheus", http: bool = False) -> None:
        self.name, self.http = name, http
        self.when, self.good, self.takes = 1.7961424229149258e09, 1, "good"
        self.asked: list[str] = []
        self.journal, self.has_journal = "", True

    def __call__(self, request: Any) -> tuple[int, str]:
        if request.command == "GET":
            return 200, (
                f"{self.name}_config_last_reload_successful {self.good}\n"
                f"{self.name}_config_last_reload_success_timestamp_seconds {self.when!r}\n"
            )
        assert request.path == "/-/reload"
        if not self.http:
            return 403, "Lifecycle API is not enabled."  # as Prometheus says by default
        self.asked.append("http")
        self.reload()
        return (200, "") if self.takes == "good" else (500, "failed to reload config: a.yml: no such field\n")

    def reload(self) -> None:
        if self.takes == "nothing":
            return
        self.good = int(self.takes == "good")
        self.when += 60 * self.good
        self.journal += "" if self.good else LOG

    def run_command(self, command: list[str]) -> tuple[int, str, str]:
        if command[0] == "journalctl" and "--show-cursor" in command:
            return (
                (0, f"-- cursor: s={len(self.journal)}\n", "")
                if self.has_journal
                else (1, "", "No journal files were found.\n")
            )
        if command[0] == "journalctl":
            (start,) = [word.partition("=s=")[2] for word in command if word.startswith("--after-cursor")]
            assert f"--unit={self.name}.service" in command
            return 0, self.journal[int(start) :], ""
        assert command == ["systemctl", "reload", f"{self.name}.service"]
        self.asked.append("systemd")
        if self.takes == "no unit":
            return 1, "", f"Unit {self.name}.service not found.\n"
        self.reload()
        return 0, "", ""


@pytest.fixture(autouse=True)
def clock(monkeypatch: pytest.MonkeyPatch) -> Clock:
    return Clock(monkeypatch)


@pytest.fixture
def files(tmp_path: Path) -> list[str]:
    rules = tmp_path / "rules"
    rules.mkdir()
    (rules / "a.yml").write_text("groups: []\n", encoding="utf-8")
    return [str(rules), str(tmp_path / "absent.yml")]


@pytest.fixture
def program(web: Any, monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Program:
    web.answer = running = Program()
    answer_programs(monkeypatch, running.run_command)
    monkeypatch.setattr(_steps, "RECORDS", str(tmp_path / "reloaded"))
    return running


@pytest.fixture
def reload(run_module: Any, web: Any, files: list[str], program: Program) -> Reload:
    def call(check: bool = False, **arguments: Any) -> dict[str, Any]:
        words = {"url": web.url + "/", "paths": files, "program": program.name, "timeout": 2, **arguments}
        result: dict[str, Any] = run_module(prometheus_reload.main, words, check=check)
        return result

    return call


def test_once_and_then_never_again(reload: Reload, program: Program) -> None:
    first, second = reload(), reload()
    assert (first["changed"], second["changed"], program.asked) == (True, False, ["systemd"])
    assert first["reloaded_at"] == second["reloaded_at"] == program.when


@pytest.mark.parametrize("when", [0, 4102444800])
def test_the_time_of_a_file_says_nothing(reload: Reload, program: Program, files: list[str], when: int) -> None:
    """A file from the future, of a clock that was ahead; or from the past, copied with its time."""
    path = Path(files[0]) / "a.yml"
    reload()
    for place in (path, path.parent):
        os.utime(place, (when, when))
    assert (reload()["changed"], program.asked) == (False, ["systemd"])
    path.write_text("groups: [] # other\n")
    os.utime(path, (when, when))
    assert (reload()["changed"], reload()["changed"], program.asked) == (True, False, ["systemd"] * 2)


@pytest.mark.parametrize("change", ["added", "removed", "renamed", "other"])
def test_what_the_files_hold_counts(reload: Reload, program: Program, files: list[str], change: str) -> None:
    path = Path(files[0]) / "a.yml"
    reload()
    if change == "added":
        Path(files[1]).write_text("global: {}\n")
    elif change == "removed":
        path.unlink()
    elif change == "renamed":
        path.rename(path.with_name("b.yml"))
    else:
        path.write_text("groups: [ ]\n")
    assert reload(check=True)["changed"] is True
    assert (reload()["changed"], reload()["changed"], len(program.asked)) == (True, False, 2)


def test_a_start_or_a_reload_that_nobody_saw(reload: Reload, program: Program) -> None:
    """Somebody changed a file, reloaded by hand and put it back: the files are right and the process is not."""
    reload()
    program.when -= 3.5
    assert (reload()["changed"], reload()["changed"], len(program.asked)) == (True, False, 2)


def test_a_run_that_died_before_its_reload_is_made_good(reload: Reload, program: Program) -> None:
    program.good = 0
    assert reload()["changed"] is True
    assert (program.good, reload()["changed"]) == (1, False)


def test_check_mode_reloads_and_remembers_nothing(reload: Reload, program: Program, tmp_path: Path) -> None:
    assert reload(check=True)["changed"] is True
    assert (program.asked, (tmp_path / "reloaded").exists()) == ([], False)


def test_what_is_remembered_is_for_root_alone(reload: Reload, tmp_path: Path) -> None:
    """It is a digest of secrets too."""
    reload()
    (record,) = (tmp_path / "reloaded").iterdir()
    assert (record.name, oct(record.stat().st_mode & 0o777)) == ("prometheus.service.json", "0o600")


@pytest.mark.parametrize("good", [1, 0])
def test_a_refusal_is_told_at_once_with_its_reason(
    reload: Reload, program: Program, web: Any, good: int, clock: Clock
) -> None:
    """Also where the last reload was refused too, and the metrics do not change."""
    program.good, program.takes = good, "bad"
    program.journal = "level=ERROR of yesterday Error reloading config\n"
    result = reload(timeout=60)
    assert clock.now < 5
    said = "Its error: " + " ".join(line for line in LOG.splitlines() if "level=ERROR" in line)
    assert result["msg"] == NOT_TAKEN.format(program="Prometheus", url=web.url, said=said)


def test_a_refusal_without_a_journal_is_told_by_the_metrics(
    reload: Reload, program: Program, web: Any, clock: Clock
) -> None:
    program.takes, program.has_journal = "bad", False
    result = reload(timeout=60)
    assert clock.now < 5
    said = "See `journalctl -u prometheus.service` for the reason."
    assert result["msg"] == NOT_TAKEN.format(program="Prometheus", url=web.url, said=said)


@pytest.mark.parametrize(
    ("takes", "message"),
    [
        (
            "nothing",
            "{program} at {url} has not reported the end of its reload. "
            "See `journalctl -u prometheus.service` for what it is doing, and run again.",
        ),
        (
            "no unit",
            "{url}/-/reload returns status 403, and prometheus.service could not be reloaded: Unit prometheus.service not found.",
        ),
    ],
)
def test_a_reload_that_did_not_take(
    reload: Reload, program: Program, web: Any, takes: str, message: str, clock: Clock
) -> None:
    clock.shortest_sleep = 10  # or the wait makes thousands of requests
    program.takes = takes
    result = reload()
    assert result["failed"]
    assert result["msg"] == message.format(program="Prometheus", url=web.url)
    assert reload(check=True)["changed"] is True


@pytest.mark.parametrize("name", ["prometheus", "alertmanager"])
def test_a_program_that_can_be_asked_says_itself_why_not(reload: Reload, program: Program, web: Any, name: str) -> None:
    program.name, program.http, program.takes = name, True, "bad"
    result = reload()
    said = "Its error: failed to reload config: a.yml: no such field (status 500)"
    assert result["msg"] == NOT_TAKEN.format(program=name.capitalize(), url=web.url, said=said)
    program.takes = "good"
    assert (reload()["changed"], reload()["changed"], program.asked) == (True, False, ["http", "http"])


def test_the_metrics_of_another_program(reload: Reload, program: Program, web: Any) -> None:
    """Alertmanager's have its own name, and so has its unit."""
    program.name = "alertmanager"
    assert reload()["changed"] is True
    assert reload(program="prometheus")["msg"] == (
        f"{web.url}/metrics returns status 200, but not the metrics of Prometheus. Check which program has this port."
    )


def test_nobody_answers(run_module: Any, files: list[str]) -> None:
    arguments = {"url": "http://127.0.0.1:1", "paths": files, "timeout": 0}
    assert run_module(prometheus_reload.main, arguments)["msg"] == "Prometheus does not answer at http://127.0.0.1:1."
    assert run_module(prometheus_reload.main, arguments, check=True)["changed"] is True


def test_a_reload_that_waits_for_a_removed_remote_write(
    reload: Reload, program: Program, web: Any, clock: Clock
) -> None:
    program.takes, started = "nothing", program.when

    def answer(request: Any) -> tuple[int, str]:
        program.when = started + (125 if clock.now > 125 else 0)
        return program(request)

    web.answer = answer
    assert reload(timeout=60)["reloaded_at"] == started + 125
