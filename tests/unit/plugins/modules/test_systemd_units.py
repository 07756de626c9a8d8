"""Units run what their files say."""

from __future__ import annotations

import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._steps import systemd_units as _steps
from ansible_collections.kraftops.kafka.plugins.modules.internal import systemd_units
from tests.unit.plugins.clock import HANG, Clock, stop_clocks
from tests.unit.plugins.power_cut import Disk
from tests.unit.plugins.programs import answer_programs

NAME = "node_exporter.service"


class Systemd:
    """Knows one unit and notes what it is told."""

    def __init__(self, **state: str) -> None:
        started = str(int((time.monotonic() - 100) * 1e6))
        self.state = {
            "LoadState": "loaded",
            "ActiveState": "active",
            "UnitFileState": "enabled",
            "NeedDaemonReload": "no",
            "FragmentPath": "",
            "ExecMainStartTimestampMonotonic": started,
            **state,
        }
        self.told: list[str] = []
        self.loaded: list[str] = []
        self.refuses = ""
        self.later: Iterator[dict[str, str]] = iter(())

    def run_command(self, command: list[str]) -> tuple[int, str, str]:
        if command[0] == "journalctl":
            return 0, "last words\n", ""
        verb = command[1]
        if verb == "show":
            self.state.update(next(self.later, {}))
            return 0, "\n".join(f"{key}={value}" for key, value in self.state.items()), ""
        if verb == "list-units":
            return 0, "\n".join(f"{name} loaded active running x" for name in self.loaded), ""
        self.told.append(" ".join(command[1:]))
        if verb == self.refuses:
            return 1, "", "no\n"
        if verb in ("start", "restart") and self.state["ActiveState"] != "failed":
            self.state["ActiveState"] = "active"
        if verb == "daemon-reload":
            self.state["LoadState"] = "loaded"
        return 0, "", ""


@pytest.fixture
def systemd(monkeypatch: Any) -> Any:
    def install(**state: str) -> Systemd:
        Clock(monkeypatch)
        fake = Systemd(**state)
        answer_programs(monkeypatch, fake.run_command)
        return fake

    return install


@pytest.mark.parametrize(
    ("state", "told"),
    [
        ({}, []),
        ({"ActiveState": "inactive", "UnitFileState": "disabled"}, [f"enable {NAME}", f"start {NAME}"]),
        ({"ActiveState": "activating"}, []),
        ({"NeedDaemonReload": "yes"}, ["daemon-reload", f"restart {NAME}"]),
        (
            {"LoadState": "not-found", "ActiveState": "inactive", "UnitFileState": ""},
            ["daemon-reload", f"enable {NAME}", f"start {NAME}"],
        ),
    ],
)
def test_state(run_module: Any, systemd: Any, state: dict[str, str], told: list[str]) -> None:
    fake = systemd(**state)
    result = run_module(systemd_units.main, {"units": [{"name": NAME}]})
    assert fake.told == told
    assert result["actions"] == [line for line in told if line != "daemon-reload"]
    assert result["changed"] == bool(result["actions"])


def test_files_newer_than_the_process(run_module: Any, systemd: Any, tmp_path: Path) -> None:
    (tmp_path / "conf").mkdir()
    (tmp_path / "conf" / "a.toml").write_text("", encoding="utf-8")
    arguments = {"units": [{"name": NAME, "files": [str(tmp_path / "conf"), str(tmp_path / "absent")]}]}
    fake = systemd()
    assert run_module(systemd_units.main, arguments, check=True)["actions"] == [f"restart {NAME}"]
    assert fake.told == []
    assert run_module(systemd_units.main, arguments)["actions"] == [f"restart {NAME}"]
    fake.state["ExecMainStartTimestampMonotonic"] = str(int((time.monotonic() + HANG) * 1e6))
    assert run_module(systemd_units.main, arguments)["actions"] == []


@pytest.mark.parametrize(("age", "verbs"), [(100, ["restart"]), (-HANG, [])])
def test_a_timer_has_no_process(run_module: Any, systemd: Any, tmp_path: Path, age: int, verbs: list[str]) -> None:
    """It runs what its file says when it became active after that was written."""
    unit_file = tmp_path / "probe.timer"
    unit_file.write_text("", encoding="utf-8")
    fake = systemd(FragmentPath=str(unit_file), ActiveEnterTimestampMonotonic=str(int((time.monotonic() - age) * 1e6)))
    del fake.state["ExecMainStartTimestampMonotonic"]
    result = run_module(systemd_units.main, {"units": [{"name": "probe.timer"}]})
    assert result["actions"] == [f"{verb} probe.timer" for verb in verbs]


def test_check_mode_on_a_bare_host(run_module: Any, systemd: Any) -> None:
    fake = systemd(LoadState="not-found", ActiveState="inactive", UnitFileState="")
    result = run_module(systemd_units.main, {"units": [{"name": NAME}]}, check=True)
    assert (result["changed"], fake.told) == (True, [])


def test_units_that_are_gone(run_module: Any, systemd: Any) -> None:
    fake = systemd()
    fake.loaded = ["kafka_exporter-a.service", "kafka_exporter-b.service"]
    arguments = {"units": [{"name": "kafka_exporter-a.service"}], "gone": "kafka_exporter-*.service"}
    assert run_module(systemd_units.main, arguments, check=True)["actions"] == ["remove kafka_exporter-b.service"]
    assert fake.told == []
    assert run_module(systemd_units.main, arguments)["actions"] == ["remove kafka_exporter-b.service"]
    assert fake.told == [f"{verb} kafka_exporter-b.service" for verb in ("stop", "disable", "reset-failed")]


def test_ready(run_module: Any, systemd: Any, web: Any) -> None:
    systemd(ActiveState="inactive")
    assert run_module(systemd_units.main, {"units": [{"name": NAME, "ready_url": web.url}]})["changed"]


def test_not_ready(run_module: Any, systemd: Any, web: Any) -> None:
    web.answer = lambda _request: (503, "")
    systemd(ActiveState="failed")
    result = run_module(systemd_units.main, {"units": [{"name": NAME, "ready_url": web.url}], "timeout": 1})
    said = f"its state is failed, and {web.url} returns status 503. End of its journal:\nlast words"
    assert result["msg"] == f"{NAME} did not become ready: {said}"


def test_a_unit_that_fails_at_once(run_module: Any, systemd: Any) -> None:
    systemd(ActiveState="failed")
    result = run_module(systemd_units.main, {"units": [{"name": NAME}]})
    assert result["msg"] == f"{NAME} did not become ready: its state is failed. End of its journal:\nlast words"


def test_systemd_refuses(run_module: Any, systemd: Any) -> None:
    systemd(ActiveState="inactive").refuses = "start"
    assert run_module(systemd_units.main, {"units": [{"name": NAME}]})["msg"] == f"systemctl start {NAME}: no"


MARK = "ExecStart=/opt/kraftops_kafka/bin/"


def test_a_timer_that_is_gone_and_ours(
    run_module: Any, systemd: Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Only what starts a command of ours goes, with its service; a timer of somebody else, or of systemd-run, stays."""
    monkeypatch.setattr(_steps, "FOLDER", str(tmp_path))
    fake = systemd()
    fake.loaded = ["kafka-probe.timer", "kafka-old.timer", "kafka-backup.timer", "kafka-log-levels-7.timer"]
    texts = {"old": f"[Service]\n{MARK}kafka-old\n", "backup": "[Service]\nExecStart=/usr/local/bin/backup\n"}
    for name, text in texts.items():
        (tmp_path / f"kafka-{name}.timer").write_text("[Timer]\n")
        (tmp_path / f"kafka-{name}.service").write_text(text)
    arguments = {"units": [{"name": "kafka-probe.timer"}], "gone": "kafka-*.timer", "gone_mark": MARK}
    assert run_module(systemd_units.main, arguments, check=True)["actions"] == ["remove kafka-old.timer"]
    assert run_module(systemd_units.main, arguments)["actions"] == ["remove kafka-old.timer"]
    assert sorted(path.name for path in tmp_path.glob("kafka-*")) == ["kafka-backup.service", "kafka-backup.timer"]


def ended_after(seconds: float, **state: str) -> dict[str, str]:
    """Return what systemd shows while it waits to start a process again."""
    times = {
        "ExecMainStartTimestampMonotonic": "1000",
        "ExecMainExitTimestampMonotonic": str(int(1000 + seconds * 1e6)),
    }
    return {"ActiveState": "activating", "SubState": "auto-restart", "NRestarts": "2", **times, **state}


@pytest.mark.parametrize("with_url", [False, True])
def test_a_service_that_ends_at_every_start(run_module: Any, systemd: Any, web: Any, with_url: bool) -> None:
    """Also if nothing has changed since the run that left it so."""
    web.answer = lambda _request: (503, "")
    systemd().later = (ended_after(number / 100) for number in range(100))
    arguments = {"units": [{"name": NAME, "ready_url": web.url if with_url else None}]}
    assert run_module(systemd_units.main, arguments, check=True)["actions"] == [f"restart {NAME}"]
    assert (
        "did not become ready: it exits every time it starts. End of"
        in run_module(systemd_units.main, arguments)["msg"]
    )


def test_a_service_that_is_found_in_the_moment_before_it_ends_again(
    run_module: Any, systemd: Any, monkeypatch: Any
) -> None:
    stop_clocks(monkeypatch)
    young = {"SubState": "running", "ExecMainStartTimestampMonotonic": str(int(time.monotonic() * 1e6))}
    systemd().later = iter([young, young, ended_after(0.2)])
    arguments = {"units": [{"name": NAME, "ready_url": "http://127.0.0.1:1/"}]}
    assert run_module(systemd_units.main, arguments, check=True)["actions"] == [f"restart {NAME}"]


def test_a_service_that_has_crashed_once_is_left_to_systemd(run_module: Any, systemd: Any) -> None:
    systemd(**ended_after(600))
    assert run_module(systemd_units.main, {"units": [{"name": NAME}]})["actions"] == []


def test_a_service_that_starts_again_and_again_without_opening_its_port(
    run_module: Any, systemd: Any, web: Any
) -> None:
    systemd(NRestarts="7")
    for url, actions in ((web.url, []), ("http://127.0.0.1:1/", [f"restart {NAME}"])):
        assert run_module(systemd_units.main, {"units": [{"name": NAME, "ready_url": url}]}, True)["actions"] == actions


def test_only_a_run_that_has_changed_a_unit_flushes_the_links(
    run_module: Any, systemd: Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(_steps, "FOLDER", str(tmp_path))
    fake, disk = systemd(), Disk(tmp_path, monkeypatch)
    fake.loaded = ["kafka-old.timer"]
    arguments = {"units": [], "gone": "kafka-*.timer"}
    run_module(systemd_units.main, {"units": []})
    run_module(systemd_units.main, arguments, check=True)
    assert not disk.flushed
    run_module(systemd_units.main, arguments)
    assert disk.list_unsafe(tmp_path) == []
