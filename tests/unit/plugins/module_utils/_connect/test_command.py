"""The command kafka-connectors, where a real worker cannot be made to fail at the right moment. The scenario manuals has the rest."""

from __future__ import annotations

import json
import re
import shlex
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._connect import layout
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.command import run_command

OLD = [{"partition": {"table": "stock"}, "offset": {"id": 7}}]
STATES = {"stop": "STOPPED", "pause": "PAUSED", "resume": "RUNNING"}
RESET = ["reset-offsets", "stock", "--confirm", "stock"]


class Handler(BaseHTTPRequestHandler):
    def answer(self):
        worker, last, code, body = self.server, self.path.rpartition("/")[2], 200, {"message": "Done."}
        if "expand" in last:
            tasks = (
                [] if worker.state == "STOPPED" else [{"task": 0, "id": 0, "state": worker.state, "worker_id": "a:1"}]
            )
            status = {"connector": {"state": worker.state, "worker_id": "a:1"}, "tasks": tasks}
            body = {
                worker.name: {"info": {"config": {"connector.class": worker.kind}, "tasks": tasks}, "status": status}
            }
        elif last in STATES:
            worker.state = STATES[last]
        elif self.command == "GET":
            body = {"offsets": worker.offsets}
        elif worker.state != "STOPPED" or worker.refusal:
            code, body = worker.refusal or 400, {"message": "The offset is not valid."}
        else:
            sent = self.rfile.read(int(self.headers.get("Content-Length", 0)))
            changes = json.loads(sent)["offsets"] if self.command == "PATCH" else []
            listed = [item["partition"] for item in changes]
            kept = [item for item in worker.offsets if changes and item["partition"] not in listed]
            worker.offsets = kept + [item for item in changes if item["offset"]]
        self.send_response(code)
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())

    do_GET = do_PUT = do_PATCH = do_DELETE = answer  # noqa: N815 (http.server calls them so)

    def log_message(self, *_arguments):
        pass


@pytest.fixture
def worker(tmp_path, monkeypatch):
    server = HTTPServer(("127.0.0.1", 0), Handler)
    vars(server).update(name="stock", kind="JdbcSource", state="RUNNING", offsets=OLD, refusal=None)
    file = tmp_path / "worker.json"
    file.write_text(json.dumps({"name": "a", "workers": {"a": f"http://127.0.0.1:{server.server_port}"}}), "utf-8")
    (tmp_path / "secrets").mkdir()
    paths = {"WORKER_FILE": file, "CERTIFICATE_FILE": file, "SAVED_OFFSETS": tmp_path, "SECRETS": tmp_path / "secrets"}
    for name, path in paths.items():
        monkeypatch.setattr(layout, name, str(path))
    threading.Thread(target=server.serve_forever, args=(0.01,)).start()
    yield server
    server.shutdown()
    server.server_close()


def type_again(text):
    """Run the command that a text ends a line with."""
    return run_command(shlex.split(re.search(r"run: kafka-connectors (.*)", text)[1]))


@pytest.mark.parametrize("state", STATES.values())
@pytest.mark.parametrize("name", ["stock", "made by/hand"])
def test_a_reset_keeps_the_state_and_prints_the_way_back(worker, capsys, state, name):
    worker.name, worker.state = name, state
    assert run_command(["reset-offsets", name, "--confirm", name]) == 0
    assert (worker.offsets, worker.state) == ([], state)
    assert type_again(capsys.readouterr().out) == 0
    assert (worker.offsets, worker.state) == (OLD, state)


@pytest.mark.parametrize("old", [OLD, []])
def test_the_way_back_deletes_an_offset_that_is_new(worker, capsys, tmp_path, old):
    worker.offsets, new = old, [{"partition": {"table": "prices"}, "offset": {"id": 9}}]
    (tmp_path / "new").write_text(json.dumps({"offsets": new}), "utf-8")
    assert run_command(["move-offsets", "stock", f"{tmp_path}/new", "--confirm", "stock"]) == 0
    assert worker.offsets == old + new
    assert (type_again(capsys.readouterr().out), worker.offsets) == (0, old)


def test_a_short_secret_garbles_neither_a_command_nor_a_number(worker, capsys, tmp_path):
    for secret in ("stock", "7", "offset"):
        (tmp_path / "secrets" / secret).write_text(secret, "utf-8")
    assert run_command(["offsets", "stock"]) == 0
    assert json.loads(capsys.readouterr().out)["offsets"] == [{"partition": {"table": "********"}, "offset": {"id": 7}}]
    assert run_command(RESET) == 0
    assert (type_again(capsys.readouterr().out), worker.offsets) == (0, OLD)


def test_offsets_with_a_hidden_secret_are_refused_and_the_saved_ones_are_complete(worker, capsys, tmp_path):
    (tmp_path / "secrets/table").write_text("stock", "utf-8")
    run_command(["offsets", "stock"])
    (tmp_path / "edited").write_text(capsys.readouterr().out, "utf-8")
    assert run_command(["move-offsets", "stock", f"{tmp_path}/edited", "--confirm", "stock"]) == 1
    assert (type_again(capsys.readouterr().err), worker.offsets) == (0, OLD)
    saved = Path(capsys.readouterr().out.strip())
    assert (json.loads(saved.read_text("utf-8")), saved.stat().st_mode & 0o777) == ({"offsets": OLD}, 0o600)


@pytest.mark.parametrize("text", ["[]", '{"offsets": null}', '{"offsets": [7]}', '{"offsets": [{"offset": {}}]}'])
def test_a_file_of_another_format_does_not_stop_the_connector(worker, capsys, tmp_path, text):
    (tmp_path / "edited").write_text(text, "utf-8")
    assert run_command(["move-offsets", "stock", f"{tmp_path}/edited", "--confirm", "stock"]) == 1
    said = capsys.readouterr()
    assert (said.out, "has no offsets" in said.err, worker.offsets) == ("", True, OLD)


@pytest.mark.parametrize(
    ("arguments", "said"),
    [
        (RESET[:2], "add: --confirm stock"),
        ([*RESET[:3], "other"], "add: --confirm stock"),
        (["reset-offsets", "stok", "--confirm", "stok"], "There is no connector stok. There are: stock."),
        (["move-offsets", "stock", "", "--confirm", "stock"], "has no offsets"),
    ],
)
def test_a_refusal_changes_nothing(worker, capsys, arguments, said):
    assert (run_command(arguments), worker.offsets, worker.state) == (1, OLD, "RUNNING")
    assert said in capsys.readouterr().err


@pytest.mark.parametrize(("status", "names_the_log"), [(400, False), (500, True)])
def test_the_connector_runs_again_if_connect_refuses(worker, capsys, status, names_the_log):
    worker.refusal = status
    assert (run_command(RESET), worker.offsets, worker.state) == (1, OLD, "RUNNING")
    said = capsys.readouterr().err
    assert ("The offset is not valid." in said, f"{layout.LOGS}/connect.log" in said) == (True, names_the_log)


def test_offsets_that_cannot_be_saved_are_not_changed(worker, capsys, monkeypatch):
    monkeypatch.setattr(layout, "SAVED_OFFSETS", layout.WORKER_FILE)
    assert (run_command(RESET), worker.offsets, worker.state) == (1, OLD, "RUNNING")
    assert "cannot be saved" in capsys.readouterr().err


def test_a_mirror_keeps_its_offsets(worker, capsys):
    worker.name, worker.kind = "mirror-paris-source", "org.apache.kafka.connect.mirror.MirrorSourceConnector"
    assert (run_command(["reset-offsets", worker.name, "--confirm", worker.name]), worker.offsets) == (1, OLD)
    assert "belongs to a mirror" in capsys.readouterr().err


def test_a_worker_that_is_down_is_named(worker, capsys):
    worker.shutdown()
    worker.server_close()
    assert run_command(["list"]) == 1
    assert "systemctl start kafka_connect.service" in capsys.readouterr().err
