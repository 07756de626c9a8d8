"""playbooks/logs.yml as people run it: a host that answers (this machine) beside hosts that do not, and times that mean nothing."""

from __future__ import annotations

import getpass
import json
import sys
import tempfile
from collections.abc import Iterator
from pathlib import Path
from typing import Any

import pytest

from tools.hosts.docker_cli import CACHE

ROOT = Path(__file__).resolve().parents[3]
EXAMPLE = ROOT / "inventories" / "example"
PLAYBOOK = str(ROOT / "playbooks" / "logs.yml")
LINE = "[2026-11-27T12:00:00,100Z] ERROR id {} lost (kafka.server.X)\njava.io.IOException: x\n"


@pytest.fixture
def logs() -> Iterator[Path]:
    """Return a folder outside /tmp, which the inventory refuses. The checkout may be there."""
    CACHE.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=CACHE) as name:
        yield Path(name)


def test_a_host_that_does_not_answer_is_named_and_the_rest_goes_on(validate: Any, tmp_path: Path, logs: Path) -> None:
    (logs / "server.log").write_text(LINE.format(1) + LINE.format(2))
    local = tmp_path / "local.yml"
    local.write_text(
        f"all: {{vars: {{kafka_app_log_dir: {logs}}}, hosts: {{broker-2: {{ansible_connection: local, "
        f"ansible_python_interpreter: {sys.executable}, ansible_become: false}}}}}}\n"
    )
    asked = {"kafka_logs_since": "2026-11-27T11:59Z", "kafka_logs_file": f"{tmp_path}/all.log"}
    words = [word for key, value in asked.items() for word in ("--extra-vars", f"{key}={value}")]
    done = validate(EXAMPLE, "--inventory", str(local), "--limit", "broker-1,broker-2", *words, playbook=PLAYBOOK)
    assert done.code == 2
    assert "broker-1: MISSING, host unreachable" in done.output
    assert "broker-2: 2 events, 2 ERROR" in done.output
    assert "2 x ERROR kafka.server.X on broker-2" in done.output
    assert "The logs of 1 hosts are missing (reasons above): broker-1." in done.output
    assert "controller-1: " not in done.output.partition("Collect the logs")[2].partition("PLAY RECAP")[0]
    assert (tmp_path / "all.log").read_text().count("broker-2: java.io.IOException: x\n") == 2


@pytest.mark.parametrize("on_command_line", [False, True])
def test_ansible_become_calls_no_sudo_on_the_control_node(
    validate: Any, environment: dict[str, str], tmp_path: Path, on_command_line: bool
) -> None:
    # Another user than root, because Ansible skips sudo if the tests run as the user to become.
    become = {"ansible_become": True, "ansible_become_user": "nobody", "ansible_become_exe": "/bin/false"}
    (tmp_path / "become.json").write_text(json.dumps({"all": {"vars": become}}))
    environment["USER"] = getpass.getuser() if on_command_line else ""
    options = ["--inventory=become.json", "--limit=broker-1", "-e", f"kafka_logs_file={tmp_path}/all.log"]
    done = validate(EXAMPLE, *options, *(["-e", "ansible_become=true"] if on_command_line else []), playbook=PLAYBOOK)
    assert "broker-1: MISSING, host unreachable" in done.output
    assert (tmp_path / "all.log").owner() == getpass.getuser()


def test_a_range_that_means_nothing_is_refused_before_anybody_is_asked(validate: Any, tmp_path: Path) -> None:
    done = validate(EXAMPLE, "--extra-vars", "kafka_logs_since=17:00", playbook=PLAYBOOK)
    assert done.code == 2
    assert "kafka_logs_since = 17:00: must be a time with an offset from UTC" in done.output
    assert not done.connected
