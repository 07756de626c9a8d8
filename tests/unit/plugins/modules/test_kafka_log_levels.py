"""The module kafka_log_levels: its file, its results, and the ways in which a node says no."""

from __future__ import annotations

import errno
import os
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.configs import RefusedError
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import AdminError, LibraryError
from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint
from ansible_collections.kraftops.kafka.plugins.module_utils._logging import temporary as temporary_levels
from ansible_collections.kraftops.kafka.plugins.module_utils._logging.declared_file import (
    read_declared_levels,
    render_declared_levels,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._logging.node_levels import Outcome, Request
from ansible_collections.kraftops.kafka.plugins.modules.internal import kafka_log_levels

Run = Callable[..., dict[str, Any]]
CHANGE = {"logger": "kafka.server", "live": "INFO", "declared": "DEBUG", "temporary": False}
DECLARED = {"root": "INFO", "kafka.server": "DEBUG"}
MARKER = "kraftops.loaded.0123456789ab"
NEW = {"logger": "a.B", "live": None, "declared": "TRACE", "temporary": True}
RESULT = {
    "answered": True,
    "changed": False,
    "changes": [],
    "diff": [],
    "file_changed": False,
    "loaded": True,
    "reason": "",
    "set_up": True,
    "temporary": [],
    "missing_loggers": {},
    "version": "4.3.1",
}


class Node:
    """Stands in for the node behind the admin API."""

    def __init__(self) -> None:
        self.asked: list[tuple[tuple[Endpoint, int], Request]] = []
        self.arm: Callable[[float], None] = lambda _until: None
        self.outcome = Outcome(answered=True, loaded=True, version="4.3.1")
        self.errors: list[Exception] = []

    def __call__(self, node: tuple[Endpoint, int], request: Request, arm: Callable[[float], None]) -> Node:
        self.asked.append((node, request))
        self.arm = arm
        return self

    def apply(self, now: float) -> Outcome:
        assert now > 1e9
        for error in self.errors:
            raise error
        if self.asked[-1][1].temporary:
            self.arm(now + self.asked[-1][1].ttl)
        return self.outcome


@pytest.fixture
def node(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Node:
    made = Node()
    monkeypatch.setattr(kafka_log_levels, "NodeLevels", made)
    monkeypatch.setattr(temporary_levels, "lock_state", lambda: (tmp_path / "lock").open("w"))
    return made


@pytest.fixture
def host(tmp_path: Path) -> Path:
    """Return the folder of the log configuration, on a host that is set up."""
    (tmp_path / "log4j2.yaml").write_text("a\n")
    (tmp_path / "loggers.json").write_text(render_declared_levels(DECLARED))
    return tmp_path


@pytest.fixture
def run(run_module: Run, tmp_path: Path) -> Run:
    def call(check: bool = False, **arguments: Any) -> dict[str, Any]:
        path = str(tmp_path / "log4j2.yaml")
        if "content" in arguments:
            arguments = {"declared": DECLARED, **arguments}
        found = run_module(
            kafka_log_levels.main, {"address": "b-11:9092", "node_id": 11, "path": path, **arguments}, check
        )
        found.pop("invocation", None)
        return found

    return call


def test_nothing_differs(node: Node, run: Run, host: Path) -> None:
    assert run(content="a\n") == {**RESULT, "why": "", "unlisted": {}}
    assert node.asked == [((Endpoint("b-11", 9092), 11), Request(str(host / "log4j2.yaml"), DECLARED))]


@pytest.mark.parametrize("check", [False, True])
def test_a_file_that_differs_is_written(node: Node, run: Run, host: Path, check: bool) -> None:
    declared = {**DECLARED, "kafka": "WARN"}
    text = f"new {MARKER}\n"
    result = run(content=text, declared=declared, check=check)
    assert (result["changed"], result["file_changed"]) == (True, True)
    assert [(diff["before"], diff["after"]) for diff in result["diff"]] == [("a\n", text)]
    assert (host / "log4j2.yaml").read_text() == ("a\n" if check else text)
    assert read_declared_levels(str(host)) == (DECLARED if check else declared)
    request = node.asked[0][1]
    assert (request.declared, request.marker, request.check_mode) == (declared, MARKER, check)


def test_declared_levels_that_the_host_has_lost_are_written_again(node: Node, run: Run, host: Path) -> None:
    (host / "loggers.json").unlink()
    result = run(content="a\n")
    assert (result["changed"], result["file_changed"], result["diff"]) == (True, False, [])
    assert read_declared_levels(str(host)) == DECLARED


def test_the_time_of_the_file_changes_only_with_its_text(node: Node, run: Run, tmp_path: Path) -> None:
    file = tmp_path / "log4j2.yaml"
    assert run(content="a\n")["file_changed"] is True
    assert (file.stat().st_mode & 0o777) == 0o644
    before = file.stat()
    run(content="a\n")
    assert (file.stat().st_ino, file.stat().st_mtime_ns) == (before.st_ino, before.st_mtime_ns)


def test_a_file_that_cannot_be_written_is_told_like_a_node_that_is_down(
    node: Node, run: Run, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    def full(_from: str, to: str) -> None:
        raise OSError(errno.ENOSPC, "No space left on device", to)

    monkeypatch.setattr(os, "rename", full)
    found = run(content="a\n")
    assert "failed" not in found
    assert found["reason"] == f"cannot write {tmp_path}/log4j2.yaml: No space left on device"
    assert (found["answered"], found["set_up"], found["changed"], node.asked) == (False, False, False, [])
    assert list(tmp_path.iterdir()) == []


def test_without_declared_levels_those_on_the_host_count(node: Node, run: Run, host: Path) -> None:
    (host / "log4j2.yaml").write_text(f"here {MARKER}\n")
    assert run()["file_changed"] is False
    assert (node.asked[0][1].declared, node.asked[0][1].marker) == (DECLARED, MARKER)


@pytest.mark.parametrize("option", [{"content": "a\n"}, {"declared": DECLARED}])
def test_a_log_configuration_comes_with_its_levels(run_module: Run, host: Path, option: dict[str, Any]) -> None:
    """Otherwise the host would bring the node back to other levels than those in its file."""
    node = {"address": "b-11:9092", "node_id": 11, "path": str(host / "log4j2.yaml")}
    result = run_module(kafka_log_levels.main, {**node, **option})
    assert result["msg"] == "parameters are required together: content, declared"


def test_what_the_logs_lie_on_is_told_where_it_is_asked_for(node: Node, run: Run, host: Path) -> None:
    assert "log_filesystem" not in run()
    for node.errors in ([], SILENT[:1]):
        found = run(log_dir=str(host / "not" / "yet"))["log_filesystem"]
        assert (found["path"], found["size_bytes"] > 0) == (str(host / "not" / "yet"), True)


def test_changes_are_shown_by_logger(node: Node, run: Run, host: Path) -> None:
    node.outcome = Outcome(answered=True, changes=[CHANGE, NEW])
    found = run()
    assert found["changed"] is True
    assert found["diff"] == [
        {
            "before_header": "live levels",
            "after_header": "live levels",
            "before": "kafka.server=INFO\na.B=(new)\n",
            "after": "kafka.server=DEBUG\na.B=TRACE (temporary)\n",
        }
    ]


def test_the_end_of_temporary_levels_is_a_change(node: Node, run: Run, host: Path) -> None:
    node.outcome = Outcome(answered=True, temporary_changed=True)
    assert run(temporary={})["changed"] is True
    assert node.asked[0][1].temporary == {}


SILENT = [
    AdminError("b-11:9092 did not answer: KafkaConnectionError"),
    LibraryError("kafka-python is not installed"),
]


@pytest.mark.parametrize("error", SILENT)
def test_a_node_that_is_silent_gets_its_file(node: Node, run: Run, tmp_path: Path, error: Exception) -> None:
    node.errors = [error]
    found = run(content="new\n")
    assert "failed" not in found
    assert (found["answered"], found["reason"], found["changed"], found["loaded"]) == (False, str(error), True, None)
    assert (tmp_path / "log4j2.yaml").read_text() == "new\n"


def test_what_else_cannot_be_imported_is_no_silent_node(node: Node, run: Run, host: Path) -> None:
    node.errors = [ModuleNotFoundError("No module named 'ours'", name="ours")]
    with pytest.raises(ModuleNotFoundError, match="ours"):
        run()


def test_a_host_that_is_not_set_up_is_left_alone(node: Node, run: Run, tmp_path: Path) -> None:
    for path, wish in ((tmp_path / "none" / "log4j2.yaml", {"content": "new\n"}), (tmp_path / "log4j2.yaml", {})):
        found = run(path=str(path), **wish)
        assert (found["answered"], found["set_up"], found["changed"], node.asked) == (False, False, False, [])
        assert found["reason"] == f"{path} does not exist; run kraftops.kafka.site to set up this host"
        assert not path.exists()
    assert not (tmp_path / "none").exists()


def test_a_node_that_answers_and_refuses(node: Node, run: Run, host: Path) -> None:
    node.errors = [RefusedError(Endpoint("b-11", 9092), "Cluster authorization failed.", 31)]
    found = run()
    assert (found["failed"], found["answered"]) == (True, True)
    assert (found["msg"], found["reason"]) == (
        "refused: Cluster authorization failed.",
        "Cluster authorization failed.",
    )


def test_a_node_that_refuses_keeps_its_files(node: Node, run: Run, host: Path) -> None:
    """It would load the new levels from them some seconds later, although the run says that it does not have them."""
    before = {path.name: path.read_text() for path in host.iterdir()}
    node.errors = [RefusedError(Endpoint("b-11", 9092), "Cluster authorization failed.", 31)]
    assert run(content="new\n", declared={"root": "INFO", "kafka.server": "TRACE"})["failed"]
    assert {name: (host / name).read_text() for name in before} == before


def test_a_level_that_is_not_read_back(node: Node, run: Run, host: Path) -> None:
    node.outcome = Outcome(answered=True, changes=[CHANGE], refused=["kafka.server is INFO, not DEBUG"])
    found = run()
    assert (found["failed"], found["msg"]) == (True, "refused: kafka.server is INFO, not DEBUG")
    assert found["reason"] == "kafka.server is INFO, not DEBUG"


def test_without_the_command_that_ends_them_there_are_no_temporary_levels(
    node: Node, run: Run, monkeypatch: pytest.MonkeyPatch, host: Path
) -> None:
    monkeypatch.setattr(kafka_log_levels, "UNIT", "no-such-unit@{}.service")
    found = run(temporary={"kafka.server": "DEBUG"}, ttl=60)
    assert found["msg"] == (
        "/etc/systemd/system/no-such-unit@.service does not exist, so nothing would end temporary levels. Run kraftops.kafka.site first."
    )


@pytest.mark.parametrize(("command", "failed"), [(["true"], False), (["sh", "-c", "echo no bus >&2; exit 1"], True)])
def test_the_timer(
    node: Node, run: Run, monkeypatch: pytest.MonkeyPatch, host: Path, command: list[str], failed: bool
) -> None:
    (host / "unit").write_text("")
    monkeypatch.setattr(kafka_log_levels, "UNIT", f"../../..{host}/unit{{}}")
    monkeypatch.setattr(kafka_log_levels, "build_timer_command", lambda _until, _now: command)
    found = run(temporary={"kafka.server": "DEBUG"}, ttl=60)
    assert found.get("failed", False) is failed
    if failed:
        assert found["msg"] == "Cannot start the timer that ends temporary levels; no level was set: no bus"
