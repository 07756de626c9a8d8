"""The statuses of tasks, read from workers that disagree."""

from __future__ import annotations

import json
import threading
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._connect import layout
from ansible_collections.kraftops.kafka.plugins.module_utils._connect.rest import Rest


@pytest.fixture
def group(tmp_path, monkeypatch):
    """Return a function that starts a worker for each set of states of two tasks, or a broken one for None."""
    servers = []

    def start_worker(states):
        class Handler(BaseHTTPRequestHandler):
            def do_GET(self):
                self.server.requests += 1
                tasks = [{"id": task, "state": state, "worker_id": "a:1"} for task, state in (states or {}).items()]
                status = {"connector": {"state": "RUNNING", "worker_id": "a:1"}, "tasks": tasks}
                info = {"config": {}, "tasks": [{"task": 0}, {"task": 1}]}
                self.send_response(500 if states is None else 200)
                self.end_headers()
                self.wfile.write(json.dumps({"archive": {"info": info, "status": status}}).encode())

        server = HTTPServer(("127.0.0.1", 0), Handler)
        server.requests = 0
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        servers.append(server)
        return f"http://127.0.0.1:{server.server_port}"

    def start(*states):
        workers = {f"worker-{number}": start_worker(own) for number, own in enumerate(states)}
        (tmp_path / "worker.json").write_text(json.dumps({"name": "worker-0", "workers": workers}), "utf-8")
        monkeypatch.setattr(layout, "WORKER_FILE", str(tmp_path / "worker.json"))
        return servers

    yield start
    for server in servers:
        server.shutdown()
        server.server_close()


@pytest.mark.parametrize(
    ("known", "expected", "requests"),
    [
        ([{}, None, {1: "FAILED"}, {0: "RUNNING", 1: "RUNNING"}, {}], ["RUNNING", "FAILED"], [1, 1, 1, 1, 0]),
        ([{0: "UNASSIGNED", 1: "RUNNING"}, {0: "RUNNING", 1: "FAILED"}], ["UNASSIGNED", "RUNNING"], [1, 0]),
        ([{0: "RUNNING"}, {0: "FAILED"}], ["RUNNING", "UNASSIGNED"], [1, 1]),
    ],
    ids=["forgotten", "complete", "unknown to all"],
)
def test_other_workers_are_asked_only_for_the_statuses_that_one_lacks(group, known, expected, requests):
    servers = group(*known)
    assert [task.state for task in Rest.local().read_connectors()["archive"].tasks.values()] == expected
    assert [server.requests for server in servers] == requests
