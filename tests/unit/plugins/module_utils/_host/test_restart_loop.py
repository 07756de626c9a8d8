"""A node that systemd starts again and again counts as stopped, whether or not it has a process at the moment."""

from __future__ import annotations

import socket
from types import SimpleNamespace

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._host import process_state, restart_loop

NOW = 1000


@pytest.fixture
def ports(monkeypatch, tmp_path):
    """Return the sockets of a combined node's two listeners, which do not listen yet."""
    monkeypatch.setattr(process_state, "FOLDER", str(tmp_path))
    monkeypatch.setattr(restart_loop, "time", SimpleNamespace(monotonic=lambda: NOW))
    with socket.socket() as controller, socket.socket() as broker:
        controller.bind(("127.0.0.1", 0))
        broker.bind(("127.0.0.1", 0))
        listeners = f"CONTROLLER://[::1]:{controller.getsockname()[1]},CLIENT://:{broker.getsockname()[1]}"
        (tmp_path / "server.properties").write_text(f"listeners={listeners}\n")
        yield [controller, broker]


def show(pid, restarts, age):
    started = (NOW - age) * 10**6
    return {"MainPID": str(pid), "NRestarts": str(restarts), "ExecMainStartTimestampMonotonic": str(started)}


@pytest.mark.parametrize(
    ("unit", "listening", "expected"),
    [
        pytest.param(show(0, 3, 65), 0, 0, id="between two attempts"),
        pytest.param(show(7, 3, 50), 0, 0, id="waits for the quorum again"),
        pytest.param(show(7, 3, 50), 1, 0, id="only its controller is up"),
        pytest.param(show(7, 3, 50), 2, 7, id="has come up"),
        pytest.param(show(7, 0, 5), 0, 7, id="first attempt"),
        pytest.param(show(7, 1, 600), 0, 7, id="long recovery after a crash"),
        pytest.param({}, 0, 0, id="no answer from systemd"),
    ],
)
def test_which_process_counts(ports, unit, listening, expected):
    for port in ports[:listening]:
        port.listen()
    assert restart_loop.find_running_pid(unit) == expected


def test_the_process_of_another_installation_counts(ports, tmp_path):
    (tmp_path / "server.properties").unlink()
    assert restart_loop.find_running_pid(show(7, 3, 50)) == 7
