"""One restart job: what is asked of systemd, in which order, and what is said about it."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import Any

import pytest
from ansible.module_utils.basic import AnsibleModule

from ansible_collections.kraftops.kafka.plugins.modules.internal import kafka_restart
from tests.unit.plugins.clock import Clock
from tests.unit.plugins.programs import answer_programs

Run = Callable[..., dict[str, Any]]


class Systemd:
    """Answers systemctl; the process is another one after a restart, unless it is told otherwise."""

    def __init__(self) -> None:
        """A process runs."""
        self.asked: list[str] = []
        self.pid = 7
        self.fails = ""
        self.new_process = True

    def answer(self, command: list[str]) -> tuple[int, str, str]:
        """Stand in for a program."""
        words = " ".join(command)
        if command[1] == "show":
            return 0, f"MainPID={self.pid}\nExecMainStartTimestampMonotonic={self.pid}00\n", ""
        if command[0] == "journalctl":
            return 0, "the last words\n", ""
        self.asked.append(words)
        if self.fails and self.fails in words:
            return 1, "", "Job failed"
        self.pid += command[1] == "restart" and self.new_process
        return 0, "", ""


@pytest.fixture
def systemd(monkeypatch: pytest.MonkeyPatch) -> Systemd:
    """A systemd that does what it is asked."""
    systemd = Systemd()
    answer_programs(monkeypatch, systemd.answer)
    monkeypatch.setattr(AnsibleModule, "get_bin_path", lambda _module, name, **_options: f"/usr/bin/{name}")
    return systemd


def test_one_restart_job(run_module: Run, systemd: Systemd, monkeypatch: pytest.MonkeyPatch) -> None:
    Clock(monkeypatch, kafka_restart).sleep(100)
    result = run_module(kafka_restart.main, {})
    assert systemd.asked == [
        "systemctl daemon-reload",
        "systemctl reset-failed kafka.service",
        "systemctl restart kafka.service",
    ]
    assert (result["changed"], result["new_process"]) == (True, True)
    assert (result["seconds"], result["ended"]) == (0, 100)


def test_the_same_process_is_told(run_module: Run, systemd: Systemd) -> None:
    systemd.new_process = False
    assert run_module(kafka_restart.main, {})["new_process"] is False


def test_a_unit_that_never_failed_has_nothing_to_forget(run_module: Run, systemd: Systemd) -> None:
    systemd.fails = "reset-failed"
    assert run_module(kafka_restart.main, {})["new_process"] is True


@pytest.mark.parametrize("verb", ["daemon-reload", "restart kafka.service"])
def test_a_job_that_fails(run_module: Run, systemd: Systemd, verb: str) -> None:
    systemd.fails = verb
    result = run_module(kafka_restart.main, {})
    assert result["failed"] is True
    assert result["msg"] == f"systemctl {verb}: Job failed. End of its journal:\nthe last words"


def test_another_unit_is_replaced_by_systemd_itself(run_module: Run, systemd: Systemd) -> None:
    """So the node never runs twice, and comes up even if the module is killed between two steps."""
    options = {"replaces": "bus.service", "directories": ["/d 1", "/d2"]}
    assert run_module(kafka_restart.main, options)["changed"]
    [job] = [words for words in systemd.asked if words.startswith("systemd-run")]
    steps = [part.split(" --")[0].strip() for part in job.split("--property=ExecStartPre=")[1:]]
    programs = [re.sub(r"/\S+/", "", step) for step in steps]
    assert programs == [
        "systemctl disable bus.service",
        "systemctl stop bus.service",
        "chown -H",
        "systemctl enable kafka.service",
    ]
    assert "--recursive kafka: -- '/d 1' /d2" in job
    assert job.endswith("systemctl restart kafka.service")


def test_a_unit_of_the_same_name_stays_enabled(run_module: Run, systemd: Systemd) -> None:
    run_module(kafka_restart.main, {"replaces": "kafka.service", "user": "bus"})
    assert "disable" not in " ".join(systemd.asked)


def test_check_mode_touches_nothing(run_module: Run, systemd: Systemd) -> None:
    result = run_module(kafka_restart.main, {}, check=True)
    assert (result["changed"], result["seconds"], result["new_process"]) == (True, 0.0, False)
    assert systemd.asked == []
