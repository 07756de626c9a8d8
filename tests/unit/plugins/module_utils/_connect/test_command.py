"""The command kafka-connectors, where a real worker cannot be made to fail at the right moment. The scenario manuals has the rest."""

from __future__ import annotations

import json
import shlex
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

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
        elif worker.state != "STOPPED" or worker.refuses:
            code, body = 400, {"message": "The offset is not valid."}
        else:
            sent = self.rfile.read(int(self.headers.get("Content-Length", 0)))
            worker.offsets = json.loads(sent)["offsets"] if self.command == "PATCH" else []
        self.send_response(code)
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())

    do_GET = do_PUT = do_PATCH = do_DELETE = answer  # noqa: N815 (http.server calls them so)

    def log_message(self, *_arguments):
        pass


@pytest.fixture
def worker(tmp_path, monkeypatch):
    server = HTTPServer(("127.0.0.1", 0), Handler)
    vars(server).update(name="stock", kind="JdbcSource", state="RUNNING", offsets=OLD, refuses=False)
    file = tmp_path / "worker.json"
    file.write_text(json.dumps({"name": "a", "workers": {"a": f"http://127.0.0.1:{server.server_port}"}}), "utf-8")
    for name, path in {"WORKER_FILE": file, "CERTIFICATE_FILE": file, "SAVED_OFFSETS": tmp_path}.items():
        monkeypatch.setattr(layout, name, str(path))
    threading.Thread(target=server.serve_forever, args=(0.01,)).start()
    yield server
    server.shutdown()
    server.server_close()


@pytest.mark.parametrize("state", STATES.values())
@pytest.mark.parametrize("name", ["stock", "made by/hand"])
def test_a_reset_keeps_the_state_and_prints_the_way_back(worker, capsys, state, name):
    worker.name, worker.state = name, state
    assert run_command(["reset-offsets", name, "--confirm", name]) == 0
    assert (worker.offsets, worker.state) == ([], state)
    back = capsys.readouterr().out.splitlines()[0].partition("run: ")[2]
    assert run_command(shlex.split(back)[1:]) == 0
    assert (worker.offsets, worker.state) == (OLD, state)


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


def test_the_connector_runs_again_if_connect_refuses(worker, capsys):
    worker.refuses = True
    assert (run_command(RESET), worker.offsets, worker.state) == (1, OLD, "RUNNING")
    assert "The offset is not valid." in capsys.readouterr().err


def test_offsets_that_cannot_be_saved_are_not_changed(worker, capsys, monkeypatch):
    monkeypatch.setattr(layout, "SAVED_OFFSETS", layout.WORKER_FILE)
    assert (run_command(RESET), worker.offsets, worker.state) == (1, OLD, "RUNNING")
    assert "cannot be saved" in capsys.readouterr().err


def test_a_mirror_keeps_its_offsets(worker, capsys):
    worker.name, worker.kind = "mirror-paris-source", "org.apache.kafka.connect.mirror.MirrorSourceConnector"
    assert (run_command(["reset-offsets", worker.name, "--confirm", worker.name]), worker.offsets) == (1, OLD)
    assert "kafka_copy_again" in capsys.readouterr().err


def test_a_worker_that_is_down_is_named(worker, capsys):
    worker.shutdown()
    worker.server_close()
    assert run_command(["list"]) == 1
    assert "systemctl start kafka_connect.service" in capsys.readouterr().err
