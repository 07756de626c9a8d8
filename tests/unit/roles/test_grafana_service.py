"""The role against a Grafana that runs: where it asks, as whom, and what a person reads when a data source does not work."""

from __future__ import annotations

import base64
import json
import os
import subprocess
import sys
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

import pytest

from tests.unit.plugins.clock import HANG

ROOT = Path(__file__).resolve().parents[3]
ANSIBLE_PLAYBOOK = Path(sys.executable).parent / "ansible-playbook"
PASSWORD = "correct horse"
LOGIN = f"Basic {base64.b64encode(f'root:{PASSWORD}'.encode()).decode()}"
REFUSED = 'Post "http://127.0.0.1:9090/api/v1/query": dial tcp 127.0.0.1:9090: connect: connection refused'
ANSWERS: dict[str, tuple[int, Any]] = {
    "/api/user": (200, {"login": "root"}),
    "/api/datasources/uid/kraftops-prometheus": (200, {"name": "Kafka Prometheus", "url": "http://127.0.0.1:9090"}),
    "/api/datasources/uid/kraftops-prometheus/health": (400, {"status": "ERROR", "message": REFUSED}),
}
SYSTEMCTL = """\
#!/bin/sh
printf 'LoadState=loaded\\nActiveState=active\\nUnitFileState=enabled\\nNeedDaemonReload=no\\n'
printf 'FragmentPath=\\nExecMainStartTimestampMonotonic=9999999999999999\\n'
"""
# What people set in grafana_settings, and where Grafana is asked then.
SETTINGS: list[tuple[dict[str, Any], str]] = [
    ({}, "http://[::1]:3000"),
    ({"protocol": "https", "http_port": 3443}, "https://[::1]:3443"),
    ({"protocol": "h2", "http_addr": "fd00::5"}, "https://[fd00::5]:3000"),
    ({"http_addr": ""}, "http://127.0.0.1:3000"),
    ({"root_url": "https://ops.example.com/grafana/"}, "http://[::1]:3000"),
    ({"root_url": "https://ops.example.com/grafana/", "serve_from_sub_path": True}, "http://[::1]:3000/grafana"),
    ({"root_url": "%(protocol)s://%(domain)s:%(http_port)s/a/b", "serve_from_sub_path": "on"}, "http://[::1]:3000/a/b"),
    ({"serve_from_sub_path": True}, "http://[::1]:3000"),
]


class Grafana(BaseHTTPRequestHandler):
    """Answers its administrator, whose name is root, under the path /grafana."""

    def do_GET(self) -> None:
        known = self.headers["Authorization"] == LOGIN
        status, data = (
            ANSWERS[self.path.partition("/grafana")[2]] if known else (401, {"message": "Invalid username or password"})
        )
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps(data).encode())

    def log_message(self, *_words: Any) -> None:
        """Say nothing."""


@pytest.fixture
def port() -> Iterator[int]:
    server = ThreadingHTTPServer(("127.0.0.1", 0), Grafana)
    threading.Thread(target=server.serve_forever, kwargs={"poll_interval": 0.02}, daemon=True).start()
    yield server.server_address[1]
    server.shutdown()
    server.server_close()


def play(port: int) -> list[dict[str, Any]]:
    """Return a play that runs the role's last tasks, and then shows where Grafana would be asked with other settings."""
    load = {
        "ansible.builtin.import_role": {"name": "kraftops.kafka.grafana", "tasks_from": "set_up.yml"},
        "when": False,
    }
    own = {"http_addr": "127.0.0.1", "http_port": port, "serve_from_sub_path": True}
    settings = {"server": own, "security": {"admin_user": "root"}}
    shown = [
        {
            "ansible.builtin.debug": {"msg": "asked: {{ __grafana_url }}"},
            "vars": {"grafana_settings": {"server": server}, "grafana_bind_address": "::"},
        }
        for server, _url in SETTINGS
    ]
    given = {
        "grafana_settings": settings,
        "grafana_root_url": "https://ops.example.com/grafana/",
        "__grafana_data_source_timeout": 0,
        "__kafka_model": {"monitoring_tls": None},
        "__grafana_artifact": {"available": True},
    }
    block = {
        "block": [{"kraftops.kafka.component": {"role": "grafana", "stage": "service"}, "vars": given}],
        "rescue": shown,
    }
    variables = {"grafana_admin_password": PASSWORD, "ansible_python_interpreter": sys.executable}
    return [
        {"hosts": "localhost", "connection": "local", "gather_facts": False, "vars": variables, "tasks": [load, block]}
    ]


def test_prometheus_does_not_answer_grafana(tmp_path: Path, port: int) -> None:
    (tmp_path / "systemctl").write_text(SYSTEMCTL)
    (tmp_path / "systemctl").chmod(0o755)
    (tmp_path / "ansible.cfg").write_text("[defaults]\n")
    (tmp_path / "play.json").write_text(json.dumps(play(port)))
    environment = {
        **os.environ,
        "PATH": f"{tmp_path}:{os.environ['PATH']}",
        "ANSIBLE_COLLECTIONS_PATH": str(ROOT / ".collections"),
        "ANSIBLE_CONFIG": str(tmp_path / "ansible.cfg"),
        "ANSIBLE_NOCOLOR": "1",
        "ANSIBLE_HOME": str(tmp_path / "home"),
        "ANSIBLE_CALLBACK_RESULT_FORMAT": "json",
    }
    command = [str(ANSIBLE_PLAYBOOK), "-vvv", "--inventory", "localhost,", str(tmp_path / "play.json")]
    done = subprocess.run(command, env=environment, capture_output=True, text=True, check=False, timeout=HANG)
    output = done.stdout + done.stderr
    reason = json.dumps(
        f"Check that Grafana can query Prometheus: Kafka Prometheus at http://127.0.0.1:9090 fails Grafana's test (status 400): {REFUSED}"
    )
    assert reason in output, output
    assert [line.split("asked: ")[1].strip('"') for line in output.splitlines() if '"msg": "asked: ' in line] == [
        url for _server, url in SETTINGS
    ]
    assert PASSWORD not in output
