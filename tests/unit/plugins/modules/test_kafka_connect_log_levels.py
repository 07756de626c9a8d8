"""A worker's log levels, against a server that treats loggers as Connect 3.9 does."""

from __future__ import annotations

import json
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.parse import unquote

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._connect import layout
from ansible_collections.kraftops.kafka.plugins.modules.internal import kafka_connect_log_levels


class Loggers(BaseHTTPRequestHandler):
    """Lists only loggers with a level of their own, and sets all whose names begin alike."""

    def find_level(self, name):
        return self.server.levels.get(name) or self.find_level(name.rpartition(".")[0] or "root")

    def answer(self, body, status=200):
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps(body).encode())

    def do_GET(self):
        name, levels = unquote(self.path.partition("loggers/")[2]), self.server.levels
        if name:
            self.answer({"level": self.find_level(name)}, 200 if name in levels else 404)
        else:
            self.answer({logger: {"level": level} for logger, level in levels.items() if level})

    def do_PUT(self):
        name = unquote(self.path.partition("loggers/")[2])
        level = json.loads(self.rfile.read(int(self.headers["Content-Length"])))["level"]
        self.server.levels.setdefault(name, None)
        for logger in sorted(self.server.levels.keys() - {"stuck"}, reverse=True):
            if (name == "root" or logger.startswith(name)) and self.find_level(logger) != level:
                self.server.levels[logger] = level
        self.answer([])


@pytest.fixture
def live(tmp_path, monkeypatch):
    with HTTPServer(("127.0.0.1", 0), Loggers) as server:
        server.levels = {"root": "INFO", "io.db.Reader$1": None, "io.dbx.Writer": None, "org.reflections": "ERROR"}
        worker = {"name": "w", "workers": {"w": f"http://127.0.0.1:{server.server_port}"}}
        (tmp_path / "worker.json").write_text(json.dumps(worker))
        monkeypatch.setattr(layout, "WORKER_FILE", str(tmp_path / "worker.json"))
        monkeypatch.setattr(layout, "FOLDER", str(tmp_path))
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield server.levels
        server.shutdown()


@pytest.fixture
def run(live, run_module):
    def run(levels, check=False, **more):
        options = {"levels": {"root": "INFO", "org.reflections": "ERROR", **levels}, **more}
        return run_module(kafka_connect_log_levels.main, options, check)

    return run


def test_a_level_reaches_only_its_children_and_ends_when_it_is_taken_out(run, live):
    assert run({"io.db": "DEBUG"})["changed"]
    assert (live["io.db.Reader$1"], live["io.dbx.Writer"]) == ("DEBUG", "INFO")
    assert run({})["lines"] == ["set INFO for io.db, io.db.Reader$1"]
    assert "DEBUG" not in live.values()


@pytest.mark.parametrize("levels", [{"root": "WARN", "io": "TRACE", "io.db.Reader$1": "OFF"}, {"unknown": "INFO"}])
def test_a_second_run_changes_nothing(run, live, levels):
    assert [run(levels)["changed"], run(levels)["changed"], live["org.reflections"]] == [True, False, "ERROR"]


@pytest.mark.parametrize(("check", "expected"), [(True, ("old", "INFO")), (False, ("new", "WARN"))])
def test_only_the_file_of_the_installed_version_is_written(run, live, tmp_path, check, expected):
    (tmp_path / "log4j.properties").write_text("old")
    assert run({"root": "WARN"}, check, files={"log4j.properties": "new", "log4j2.yaml": "new"})["changed"]
    assert ((tmp_path / "log4j.properties").read_text(), live["root"]) == expected
    assert not (tmp_path / "log4j2.yaml").exists()


def test_a_level_that_does_not_read_back_is_an_error(run):
    assert "did not keep the level DEBUG for the logger stuck" in run({"stuck": "DEBUG"})["msg"]
