"""Stopping without a quorum: a broker is killed, and systemd does not start it again."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.modules.internal import kafka_stop
from tests.unit.plugins.programs import answer_programs

Run = Callable[..., dict[str, Any]]


@pytest.fixture
def asked(monkeypatch: pytest.MonkeyPatch) -> list[str]:
    """Return what systemctl is asked; the first item is the state of the unit."""
    asked = ["active"]

    def run_command(command: list[str]) -> tuple[int, str, str]:
        if command[1] == "show":
            return 0, f"ActiveState={asked[0]}\n", ""
        asked.append(" ".join(command[1:-1]))
        return (1, "", "Job failed") if asked[0] == "broken" else (0, "", "")

    answer_programs(monkeypatch, run_command)
    return asked


@pytest.mark.parametrize(
    ("kill", "orders"), [(False, ["stop"]), (True, ["stop --no-block", "kill --signal=SIGKILL", "stop"])]
)
def test_the_job_to_stop_comes_before_the_signal(
    run_module: Run, asked: list[str], kill: bool, orders: list[str]
) -> None:
    assert run_module(kafka_stop.main, {"kill": kill})["changed"]
    assert asked[1:] == orders


@pytest.mark.parametrize("state", ["inactive", "failed"])
def test_a_stopped_unit_is_left_alone(run_module: Run, asked: list[str], state: str) -> None:
    asked[0] = state
    assert not run_module(kafka_stop.main, {})["changed"]
    assert asked == [state]


@pytest.mark.parametrize(
    ("unit", "orders"), [("activating\nMainPID=0\nNRestarts=4", ["stop"]), ("active\nMainPID=7\nNRestarts=0", [])]
)
def test_only_a_loop_is_ended_on_request(run_module: Run, asked: list[str], unit: str, orders: list[str]) -> None:
    asked[0] = unit
    result = run_module(kafka_stop.main, {"unless_running": True})
    assert (result["changed"], result["spared"]) == (bool(orders), not orders)
    assert asked[1:] == orders


def test_check_mode_stops_nothing(run_module: Run, asked: list[str]) -> None:
    assert run_module(kafka_stop.main, {}, check=True)["changed"]
    assert asked == ["active"]


def test_a_host_without_systemctl(run_module: Run, monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setenv("PATH", str(tmp_path))
    assert run_module(kafka_stop.main, {}, check=True)["msg"].startswith("systemctl: No such file or directory.")


def test_a_failure_has_the_message_of_systemd(run_module: Run, asked: list[str]) -> None:
    asked[0] = "broken"
    assert run_module(kafka_stop.main, {})["msg"] == "systemctl stop kafka.service: Job failed"
