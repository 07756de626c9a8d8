"""Runs playbooks for real: where a connection that is tried leaves a trace, or where recorded answers stand for the hosts."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
from collections.abc import Callable, Iterable, Iterator
from dataclasses import asdict, dataclass, field
from pathlib import Path
from typing import Any

import pytest
from ansible.release import __version__ as ansible_core

from tests.lab.answers import Call, Record, read_calls, read_lines, read_recording
from tests.unit.playbooks.operations import OPERATIONS

ROOT = Path(__file__).resolve().parents[3]
PREFORK = "tests.unit.playbooks.prefork"
RECAP = re.compile(r"^(\S+) +: ok=\d+ +changed=(\d+)", re.MULTILINE)
NEWEST, OLDEST = "kafka-4.3.2", "kafka-3.9.2"
INVENTORIES = {NEWEST: ROOT / "inventories/example", OLDEST: ROOT / "inventories/kafka39"}
NODES = ["controller-1", "controller-2", "controller-3", "broker-1", "broker-2", "broker-3"]
EVERYWHERE = [*NODES, "monitor-1"]
OLDER_CORE = tuple(map(int, ansible_core.split(".")[:2])) < (2, 19)


@dataclass
class Outcome:
    """How a run of the playbook ended."""

    code: int
    output: str
    lines: list[str]
    connected: bool


@pytest.fixture(scope="session")
def zip_cache(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Return a folder for PYTHONPATH, with which modules that run on this machine find their bytecode (tools/hosts/zip_cache.py)."""
    folder = tmp_path_factory.mktemp("zip_cache")
    (folder / "zip_cache.py").symlink_to(ROOT / "tools/hosts/zip_cache.py")
    (folder / "sitecustomize.py").write_text(f"import zip_cache; zip_cache.install({str(folder)!r})\n")
    return folder


@pytest.fixture
def environment(tmp_path: Path, zip_cache: Path) -> dict[str, str]:
    """Return an environment in which nothing of this machine's configuration counts."""
    ssh, configuration = tmp_path / "ssh", tmp_path / "ansible.cfg"
    ssh.write_text(f"#!/bin/sh\ntouch {tmp_path}/connected\nexit 255\n")
    ssh.chmod(0o755)
    # By default the main process looks for results a thousand times a second.
    configuration.write_text("[defaults]\ninternal_poll_interval = 0.01\n")
    return {
        **os.environ,
        "ANSIBLE_CONFIG": str(configuration),
        "ANSIBLE_COLLECTIONS_PATH": str(ROOT / ".collections"),
        "ANSIBLE_CALLBACK_RESULT_FORMAT": "json",
        "ANSIBLE_NOCOLOR": "1",
        "ANSIBLE_SSH_EXECUTABLE": str(ssh),
        "ANSIBLE_HOME": str(tmp_path / "home"),
        "PYTHONPATH": str(zip_cache),
    }


@pytest.fixture(scope="session")
def prefork() -> Iterator[subprocess.Popen[str]]:
    """Start the process that runs the playbooks."""
    with subprocess.Popen(
        [sys.executable, "-m", PREFORK],
        cwd=ROOT,
        stdin=subprocess.PIPE,
        stdout=subprocess.PIPE,
        stderr=subprocess.DEVNULL,
        text=True,
    ) as process:
        yield process
        process.communicate()


@dataclass
class Replayed:
    """How a run against recorded answers ended, and what it asked of whom."""

    code: int
    output: str
    calls: list[Call]

    @property
    def said(self) -> str:
        """What it printed, in one line."""
        return " ".join(self.output.split())

    @property
    def hosts(self) -> set[str]:
        """The hosts that were told to do something."""
        return {call.host for call in self.orders()}

    @property
    def changed(self) -> list[str]:
        """The hosts that Ansible calls changed."""
        return sorted((name for name, count in RECAP.findall(self.output) if count != "0"), key=EVERYWHERE.index)

    @property
    def locked(self) -> list[str]:
        """The hosts that were told to hold a lock, and not to release it."""
        states = {call.host: call.arguments["state"] for call in self.calls if call.module == "kafka_cluster_lock"}
        return [host for host, state in states.items() if state != "released"]

    def hosts_told(self, task: str) -> list[str]:
        """The hosts that were told to do a task, in the order of the inventory."""
        told = {call.host for call in self.orders() if call.task == task}
        return [host for host in EVERYWHERE if host in told]

    def orders(self, *modules: str) -> list[Call]:
        """What hosts were told to do, in order; of some modules, or of all but those that keep the lock."""
        return [
            call
            for call in self.calls
            if not call.reads and (call.module in modules if modules else call.module != "kafka_cluster_lock")
        ]


@dataclass(frozen=True)
class Case:
    """A run on a cluster that is set up: how it is started, what differs from the recording, and what must come of it.

    `told` has the hosts that were told to do a task; without any task, no host may be told anything.
    """

    playbook: str
    code: int
    said: list[str]
    told: dict[str, list[str]] = field(default_factory=dict)
    changed: list[str] = field(default_factory=list)
    arguments: tuple[str, ...] = ()
    changes: list[Record] = field(default_factory=list)
    dies: dict[str, str] = field(default_factory=dict)
    hosts: dict[str, dict[str, Any]] = field(default_factory=dict)
    recording: str = NEWEST
    # Whether a play fails for all its hosts: older versions of ansible-core then end the whole run, without the report.
    ends_early: bool = False

    def check(self, replay: Callable[..., Replayed]) -> None:
        """Do the run, and compare."""
        differing = {"changes": self.changes, "dies": self.dies, "hosts": self.hosts}
        run = replay(self.playbook, *self.arguments, **differing, recording=self.recording)
        # For a run with unreachable hosts, older versions end with 2 if its last task failed, not with 4.
        assert run.code == self.code or (OLDER_CORE and (run.code, self.code) == (2, 4)), run.output
        if not (self.ends_early and OLDER_CORE):
            assert [text for text in self.said if text not in run.said] == [], run.output
        assert {task: run.hosts_told(task) for task in self.told} == self.told, run.output
        assert self.told or run.orders() == []
        assert run.changed == self.changed
        assert (run.orders("kafka_restart", "kafka_configs"), run.locked) == ([], [])


@pytest.fixture
def validate(tmp_path: Path, environment: dict[str, str], prefork: subprocess.Popen[str]) -> Callable[..., Outcome]:
    """Return a runner: `validate(inventory, *arguments, playbook=…)`."""

    def run(inventory: Path | None, *arguments: str, playbook: str = "", replay: Any = None) -> Outcome:
        stdout, stderr = tmp_path / "stdout", tmp_path / "stderr"
        request = {
            "arguments": [playbook or str(ROOT / "playbooks" / "validate.yml"), *arguments],
            "environment": environment,
            "folder": str(tmp_path),
            "stdout": str(stdout),
            "stderr": str(stderr),
        }
        if replay:
            request["replay"] = replay
        if inventory:
            request["arguments"] += ["--inventory", str(inventory)]  # type: ignore[operator]
        assert prefork.stdin and prefork.stdout
        print(json.dumps(request), file=prefork.stdin, flush=True)
        code = int(prefork.stdout.readline())
        output = stdout.read_text(encoding="utf-8")
        return Outcome(
            code=code,
            output=output + stderr.read_text(encoding="utf-8"),
            lines=_lines(output),
            connected=(tmp_path / "connected").exists(),
        )

    return run


def make_artifacts(base: Path, manifest: dict[str, Any]) -> Path:
    """Make a folder of artifacts that are empty: no host asks for one."""
    folder = base / "artifacts"
    for one in manifest["artifacts"]:
        (folder / one["file"]).parent.mkdir(parents=True, exist_ok=True)
        (folder / one["file"]).touch()
    (folder / "manifest.json").write_text(json.dumps(manifest))
    return folder


@pytest.fixture
def replay(tmp_path: Path, validate: Callable[..., Outcome]) -> Callable[..., Replayed]:
    """Return a runner: `replay(playbook, *arguments, changes=[…], dies={host: task}, hosts={host: variables})`."""

    def run(
        playbook: str,
        *arguments: str,
        changes: Iterable[Record] = (),
        dies: dict[str, str] | None = None,
        hosts: dict[str, dict[str, Any]] | None = None,
        recording: str = NEWEST,
        twins: dict[str, str] | None = None,
        added: Iterable[Record] = (),
    ) -> Replayed:
        journal = tmp_path / "journal"
        journal.unlink(missing_ok=True)
        given = {
            "recording": recording,
            "journal": str(journal),
            "changes": [asdict(change) for change in changes],
            "dies": dies or {},
            "added": [asdict(record) for record in (*added, *OPERATIONS)],
            "twins": twins,
        }
        more, origin = tmp_path / "more.json", read_recording(recording)[0]
        variables = {**origin["variables"], "kafka_artifacts": str(make_artifacts(tmp_path, origin["manifest"]))}
        # The recorded clusters have no TLS, whatever the inventories say today.
        open_to_all = {"kafka_security": "plaintext", "kafka_users": {}}
        more.write_text(json.dumps({"all": {"vars": variables, "hosts": hosts or {}}, "kafka": {"vars": open_to_all}}))
        inventories = (f"--inventory={path}" for path in (INVENTORIES[recording], more))
        done = validate(None, *inventories, *arguments, playbook=str(ROOT / playbook), replay=given)
        assert [line["problem"] for line in read_lines(journal) if "problem" in line] == [], done.output
        assert not done.connected, done.output
        assert "will be removed from ansible-core" not in " ".join(done.output.split()), done.output
        return Replayed(done.code, done.output, read_calls(journal))

    return run


def _lines(output: str) -> list[str]:
    """Return the lines that the task `Show the findings` prints, those whole again that go on in the next one."""
    shown = output.partition("TASK [Validate | Show the findings]")[2].partition("\n\n")[2]
    found: list[str] = []
    for line in shown.partition("\nok: [")[0].splitlines():
        if line.startswith("    "):
            found[-1] += f" {line.strip()}"
        else:
            found.append(line)
    return found
