"""A Connect worker as the probe and the doctor find it: its files, and a server on this host with its answers."""

from __future__ import annotations

import json
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from threading import Thread

from ansible_collections.kraftops.kafka.plugins.module_utils._connect import layout

SECRET = "PLANTED-one\n\tPLANTED-two"
TRACE = f"ConnectException: outer\n\tat a.B\nCaused by: PSQLException: {SECRET} was refused\n\tat c.D"


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        worker, status, text = self.server, 500, json.dumps({"message": f"cannot use {SECRET}"})
        if self.path == "/metrics":
            status, text = 200, worker.scrapes.pop(0)
        elif self.path == "/health" and worker.is_healthy:
            status, text = 200, "{}"
        elif self.path.startswith("/connectors?"):
            status, text = 200, json.dumps(worker.connectors)
        self.send_response(status)
        self.end_headers()
        self.wfile.write(text.encode())

    def do_POST(self):
        self.server.posted.append(self.path)
        self.send_response(404 if "deleted" in self.path else 204)
        self.end_headers()

    def log_message(self, *_words):
        """Say nothing."""


class ProbedWorker(ThreadingHTTPServer):
    def __init__(self):
        super().__init__(("127.0.0.1", 0), Handler)
        self.place, self.is_healthy = f"127.0.0.1:{self.server_port}", True
        self.connectors, self.posted, self.scrapes = {}, [], []

    def put(self, name, state, *tasks, config=None, place=None):
        def describe(found):
            return {"state": found, "worker_id": place or self.place, "trace": TRACE if found == "FAILED" else None}

        statuses = [{"id": number, **describe(task)} for number, task in enumerate(tasks)]
        self.connectors[name] = {
            "info": {"config": config or {}, "tasks": [{"task": number} for number in range(len(tasks))]},
            "status": {"connector": describe(state), "tasks": statuses},
        }


@contextmanager
def serve_worker(folder, monkeypatch):
    for name, path in (("STATE", folder), ("SECRETS", folder / "secrets"), ("WORKER_FILE", folder / "worker.json")):
        monkeypatch.setattr(layout, name, str(path))
    (folder / "secrets").mkdir()
    (folder / "secrets/database").write_text(SECRET)
    with ProbedWorker() as worker:
        (folder / "worker.json").write_text(json.dumps({"name": "w", "workers": {"w": f"http://{worker.place}"}}))
        Thread(target=worker.serve_forever, kwargs={"poll_interval": 0.02}, daemon=True).start()
        yield worker
        worker.shutdown()
