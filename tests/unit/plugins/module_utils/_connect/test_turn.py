"""A worker's turn, against a local server that answers like Connect."""

from __future__ import annotations

import json
import threading
import zipfile
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from types import SimpleNamespace

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._base import waiting
from ansible_collections.kraftops.kafka.plugins.module_utils._connect import layout, turn
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.turn import Turn, TurnError

CLASS = "com.example.ShopConnector"


class Handler(BaseHTTPRequestHandler):
    """Paths below /sick stand for another worker, which is not healthy."""

    def do_GET(self):
        group = self.server
        task = {"id": 0, "state": group.state, "worker_id": group.owner, "trace": "Outer\nCaused by: no disk\n\tat x"}
        status = {"connector": {"state": "RUNNING", "worker_id": group.address}, "tasks": [task]}
        answers = {
            "/health": {},
            "/connectors": {"shop": {"info": {"config": group.config, "tasks": [{"task": 0}]}, "status": status}},
            "/connector-plugins": [{"class": name} for name in group.classes],
        }
        answer = answers.get(self.path.partition("?")[0])
        self.send_response(503 if answer is None else 200)
        self.end_headers()
        self.wfile.write(json.dumps(answer).encode())

    def do_POST(self):
        self.server.state = self.server.restarts.pop()
        self.send_response(202)
        self.end_headers()


@pytest.fixture
def group(tmp_path, monkeypatch):
    server, pauses = HTTPServer(("127.0.0.1", 0), Handler), []
    server.address = server.owner = f"127.0.0.1:{server.server_port}"
    server.url, server.sick = f"http://{server.address}", f"http://{server.address}/sick"
    server.state, server.classes, server.restarts = "RUNNING", [CLASS], ["FAILED"]
    server.config = {"connector.class": "Shop", "password": f"${{kraftops:{layout.SECRETS}:old}}"}
    server.unit = {"InvocationID": "1", "ActiveState": "active"}
    for name in ("PROPERTIES", "LOGIN", "LOADED_PROPERTIES", "LOADED_DIGESTS", "RECORD"):
        monkeypatch.setattr(turn, name, str(tmp_path / name))
    monkeypatch.setattr(waiting, "time", SimpleNamespace(sleep=pauses.append, monotonic=lambda: 5 * len(pauses)))
    monkeypatch.setattr(turn, "show_unit", lambda *_words, **_options: server.unit)
    monkeypatch.setattr(turn, "read_messages", lambda *_words: "Bad option\n\tat frame")
    loaded = {"listener": "http", "host.name": "127.0.0.1", "port": server.server_port}
    Path(turn.LOADED_PROPERTIES).write_text(
        "".join(f"rest.advertised.{key}={value}\n" for key, value in loaded.items()), "utf-8"
    )
    Path(turn.LOGIN).write_text("old", "utf-8")
    Path(turn.LOADED_DIGESTS).write_text(f"{turn.file_digest(turn.LOGIN)}  {turn.LOGIN}\n", "utf-8")
    threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
    yield server
    server.shutdown()
    server.server_close()


def make_turn(*workers, state=""):
    return Turn(workers, [{"name": "shop", "state": state, "config": {}}] if state else [], 30)


@pytest.mark.usefixtures("group")
def test_only_a_loaded_file_needs_a_restart():
    assert make_turn().read_need(["/etc/other"], [])["need"] == ""
    assert make_turn().read_need([turn.LOGIN], [])["need"] == "restart"
    Path(turn.LOGIN).write_text("new", "utf-8")
    assert make_turn().read_need([], [])["need"] == "restart"


def test_the_gate_needs_the_others_unless_the_password_has_changed(group):
    with pytest.raises(TurnError, match="another worker is not healthy"):
        make_turn(group.sick).begin()
    Path(turn.LOGIN).write_text("new", "utf-8")
    assert make_turn(group.sick).begin()


def test_a_dead_worker_does_not_wait_for_another(group):
    Path(turn.LOADED_PROPERTIES).unlink()
    assert make_turn(group.sick).read_need([], [])["need"] == "start"
    assert make_turn(group.sick).begin()


def test_an_unassigned_task_closes_the_gate_until_it_is_declared_stopped(group):
    group.state = "UNASSIGNED"
    with pytest.raises(TurnError, match="no worker has taken task 0 of shop"):
        make_turn(group.url).begin()
    assert make_turn(group.url, state="stopped").begin()


def test_the_next_run_knows_what_ran_before_a_killed_turn(group):
    first = make_turn().begin()
    group.state = "FAILED"
    assert make_turn().read_need([], [])["need"] == "resume"
    assert make_turn().begin() == first
    with pytest.raises(TurnError, match=r"task 0 of shop is FAILED .*no disk"):
        make_turn().verify()
    turn.end_turn()
    assert make_turn().begin() != first
    make_turn().verify()


def test_a_task_that_failed_in_the_move_is_restarted(group):
    make_turn().begin()
    group.state, group.restarts = "FAILED", ["RUNNING"]
    make_turn().verify()
    assert group.state == "RUNNING"


def test_a_task_with_an_outdated_secret_is_left_to_its_update(group):
    make_turn().begin()
    group.state = "FAILED"
    make_turn(state="running").verify()
    assert group.restarts == ["FAILED"]


def test_a_task_on_a_dead_worker_does_not_count_as_running(group):
    make_turn().begin()
    group.owner += "/sick"
    with pytest.raises(TurnError, match="on a worker that is not healthy"):
        make_turn().verify()


def test_a_plugin_that_does_not_load_fails_the_turn(group):
    make_turn().begin()
    group.classes = []
    with pytest.raises(TurnError, match="could not load the plug-ins of shop"):
        make_turn().verify()


def test_a_process_that_ends_fails_the_turn_with_its_words(group):
    make_turn().begin()
    group.unit["ActiveState"] = "activating"
    with pytest.raises(TurnError, match=r"printed: Bad option \(see"):
        make_turn().verify()


@pytest.mark.usefixtures("group")
def test_a_plugin_in_use_leaves_only_with_a_successor_or_its_connector(tmp_path):
    for version in ("old", "new"):
        (tmp_path / version).mkdir()
        with zipfile.ZipFile(tmp_path / version / "shop.jar", "w") as jar:
            jar.writestr("com/example/ShopConnector.class", "")
    Path(turn.PROPERTIES).write_text(f"plugin.path={tmp_path}/old", "utf-8")
    with pytest.raises(TurnError, match=r"shop \(Shop\)"):
        make_turn().read_need([], [])
    assert make_turn().read_need([], [f"{tmp_path}/new"])
    assert make_turn(state="absent").read_need([], [])


def test_a_worker_outside_the_inventory_is_named(group):
    group.owner = "old.invalid:8083"
    assert make_turn().read_need([], [])["strangers"] == ["old.invalid"]
