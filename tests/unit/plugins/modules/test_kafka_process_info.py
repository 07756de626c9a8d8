"""What the module says of a running process, of one without copies, of a stopped one, and without systemd."""

from __future__ import annotations

import hashlib
import os
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from ansible.module_utils import basic

from ansible_collections.kraftops.kafka.plugins.module_utils._base.secrets import digest_secret
from ansible_collections.kraftops.kafka.plugins.module_utils._host import process_report
from ansible_collections.kraftops.kafka.plugins.module_utils._host import process_state as _loaded_state
from ansible_collections.kraftops.kafka.plugins.modules import loaded_state
from ansible_collections.kraftops.kafka.plugins.modules.internal import kafka_process_info
from tests.unit.plugins.clock import stop_clocks
from tests.unit.plugins.programs import answer_programs

Run = Callable[..., dict[str, Any]]
SHOW = ["systemctl", "show", f"--property={process_report.SHOWN}", "--", "kafka.service"]


@pytest.fixture
def shown(monkeypatch: pytest.MonkeyPatch) -> dict[str, str]:
    stop_clocks(monkeypatch)
    values = {
        "ActiveState": "active",
        "MainPID": str(os.getpid()),
        "NRestarts": "2",
        "InvocationID": "this",
        "ExecMainStartTimestampMonotonic": str(int((time.monotonic() - 60) * 1e6)),
        "UnitFileState": "enabled",
    }

    def run_command(command: list[str]) -> tuple[int, str, str]:
        assert command == SHOW
        return int(values.get("code", "0")), "".join(f"{key}={value}\n" for key, value in values.items()), "no bus\n"

    answer_programs(monkeypatch, run_command)
    monkeypatch.setattr(
        basic.AnsibleModule, "get_bin_path", lambda _module, _name: values.get("path", "/bin/systemctl")
    )
    return values


@pytest.fixture
def state(
    shown: dict[str, str], tmp_path: Path, run_module: Run, monkeypatch: pytest.MonkeyPatch
) -> Callable[[], dict[str, Any]]:
    folder, config = tmp_path / "loaded", tmp_path / "etc"
    folder.mkdir()
    config.mkdir()
    monkeypatch.setattr(_loaded_state, "FOLDER", str(folder))
    monkeypatch.setattr(_loaded_state, "CONFIG_FOLDER", str(config))
    (folder / "state").write_text("invocation=this\njava_version=21.0.13\nkafka_version=4.3.1\nneed_daemon_reload=no\n")
    (folder / "server.properties").write_text("num.io.threads=8\n")
    (config / "server.properties").write_text("num.io.threads=16\n")

    def run() -> dict[str, Any]:
        result = run_module(kafka_process_info.main, {})
        found: dict[str, Any] = result.get("state", result)
        return found

    return run


def test_a_running_process(state: Callable[[], dict[str, Any]]) -> None:
    found = state()
    assert (found["running"], found["known"], found["why"], found["restarts"]) == (True, True, "", 2)
    assert found["properties"] == {"num.io.threads": "8"}
    assert found["disk"]["properties"] == {"num.io.threads": "16"}
    assert (found["java"]["version"], found["kafka"]["version"]) == ("21.0.13", "4.3.1")
    assert found["started"] == pytest.approx(time.time() - 60, abs=0.01)
    assert found["changed_files"] == []
    assert found["unit"]["state"] == "enabled"


def test_what_the_inventory_knows_as_a_secret(run_module: Run, state: Callable[[], dict[str, Any]]) -> None:
    """It came out of a vault, and its name does not tell: neither what is loaded nor what lies on the disk is shown."""
    state()
    found = run_module(kafka_process_info.main, {"secrets": ["num.io.threads"]})["state"]
    shown = (found["properties"]["num.io.threads"], found["disk"]["properties"]["num.io.threads"])
    assert shown == (digest_secret("num.io.threads", "8"), digest_secret("num.io.threads", "16"))


def test_a_process_of_another_installation_has_loaded_its_own_file(
    state: Callable[[], dict[str, Any]], monkeypatch: pytest.MonkeyPatch
) -> None:
    process = {"properties": {"num.io.threads": "4"}, "jvm_options": ["-Xmx1g"], "version": "3.9.2"}
    monkeypatch.setattr(process_report, "find_processes", lambda: {os.getpid(): ["java", "kafka.Kafka"]})
    monkeypatch.setattr(process_report, "describe_process", lambda _pid, _words: process)
    found = state()
    assert (found["running"], found["known"], found["jvm_options"]) == (True, True, ["-Xmx1g"])
    assert found["properties"] == {"num.io.threads": "4"}
    assert (found["java"], found["kafka"], found["changed_files"]) == (None, None, [])


@pytest.mark.parametrize(
    ("key", "value", "running", "why"),
    [
        ("InvocationID", "another", True, "the copies are from another start"),
        ("MainPID", "0", False, "no process is running"),
    ],
)
def test_copies_that_do_not_count(
    state: Callable[[], dict[str, Any]], shown: dict[str, str], key: str, value: str, running: bool, why: str
) -> None:
    shown[key] = value
    found = state()
    assert (found["running"], found["known"], found["why"]) == (running, False, why)
    keys = ("properties", "jvm_options", "log_config", "java", "kafka", "files", "changed_files")
    assert [found[key] for key in keys] == [None] * 7
    assert found["unit"]["process_read_older"] is None


def test_a_start_without_copies(state: Callable[[], dict[str, Any]], tmp_path: Path) -> None:
    (tmp_path / "loaded" / "state").unlink()
    assert state()["why"] == "there are no copies from its start"


def test_without_systemd(state: Callable[[], dict[str, Any]], shown: dict[str, str]) -> None:
    shown["path"] = ""
    found = state()
    assert (found["running"], found["pid"], found["started"], found["active_state"]) == (False, 0, 0.0, "")


def test_systemd_does_not_answer(state: Callable[[], dict[str, Any]], shown: dict[str, str]) -> None:
    shown["code"] = "1"
    assert state()["msg"] == f"{' '.join(SHOW)}: no bus"


def test_the_old_module_also_has_the_loggers_and_can_reveal_secrets(state, run_module, tmp_path):
    folder = tmp_path / "loaded"
    (folder / "server.properties").write_text("ssl.key.password=correct horse\n")
    text = 'Configuration:\n  Loggers:\n    Root:\n      level: INFO\n    Logger:\n      - name: "kafka.log"\n        level: DEBUG\n'
    (folder / "log4j2.yaml").write_text(text)
    given = {"folder": str(folder), "config_folder": str(folder)}
    found = run_module(loaded_state.main, given)["state"]
    assert found["log_config"]["loggers"] == {"root": "INFO", "kafka.log": "DEBUG"}
    assert found["log_config"]["sha256"] == hashlib.sha256(text.encode()).hexdigest()
    assert "correct horse" not in str(found)
    assert run_module(loaded_state.main, {**given, "reveal": True})["state"]["disk"]["properties"] == {
        "ssl.key.password": "correct horse"
    }
