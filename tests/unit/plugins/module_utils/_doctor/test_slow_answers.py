"""A broker or a metrics page that is slow is read to the end, and one that is silent is given up."""

from __future__ import annotations

import contextlib
import socket
import ssl
import struct
import sysconfig
import threading
from http.server import BaseHTTPRequestHandler
from socketserver import StreamRequestHandler, ThreadingTCPServer

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin import node as admin
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.groups import GroupsNode
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import AdminError
from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint
from ansible_collections.kraftops.kafka.plugins.module_utils._base.heartbeat import PINGS
from ansible_collections.kraftops.kafka.plugins.module_utils._base.local_http import get_slow_answer
from ansible_collections.kraftops.kafka.plugins.module_utils._doctor.read_connection import SILENT_SECONDS
from tests.unit.plugins.clock import HANG, Clock

pytestmark = pytest.mark.filterwarnings("ignore:(read|open)_text is deprecated:DeprecationWarning")
LIST_GROUPS, API_VERSIONS, DESCRIBE_QUORUM = 16, 18, 55


class Server(ThreadingTCPServer):
    """Holds its answer until it has had some connections. So many pings take longer than the silence that is allowed."""

    daemon_threads = True

    def __init__(self, handler, connections=PINGS + 4, freezes=False):
        super().__init__(("127.0.0.1", 0), handler)
        self.left, self.freezes, self.is_frozen, self.ready = connections, freezes, False, threading.Event()
        self.endpoint = Endpoint(*self.server_address)
        threading.Thread(target=self.serve_forever, args=(0.01,), daemon=True).start()

    def verify_request(self, *_arguments):
        self.left -= 1
        if self.left == 0:
            self.ready.set()
        return True

    def __exit__(self, *_arguments):
        self.ready.set()
        self.shutdown()
        self.server_close()


class Kafka(StreamRequestHandler):
    def handle(self):
        ranges = ((LIST_GROUPS, 4), (API_VERSIONS, 4), (DESCRIBE_QUORUM, 2))
        versions = b"\0\0\4" + b"".join(struct.pack(">hhhb", key, 0, last, 0) for key, last in ranges) + bytes(5)
        groups = bytes(7) + b"\x02\x08billing\x01\x06Empty\0\0"
        with contextlib.suppress(OSError):
            while size := self.rfile.read(4):
                request = self.rfile.read(int.from_bytes(size, "big"))
                if request[1] != API_VERSIONS or self.server.is_frozen:
                    self.server.is_frozen = self.server.freezes
                    self.server.ready.wait(HANG)
                answer = request[4:8] + (versions if request[1] == API_VERSIONS else groups)
                self.wfile.write(len(answer).to_bytes(4, "big") + answer)


class Exporter(BaseHTTPRequestHandler):
    def do_GET(self):
        if self.path == "/metrics":
            self.server.ready.wait(HANG)
        self.send_response(200 if self.path == "/metrics" else 404)
        self.end_headers()
        self.wfile.write(b"up 1\n")


def connect(endpoint, silence, longest=HANG):
    return GroupsNode(endpoint, sysconfig.get_path("purelib"), 1000 * silence, 1000 * longest)


def test_a_slow_broker_is_read_to_the_end():
    with Server(Kafka) as server, connect(server.endpoint, SILENT_SECONDS) as node:
        assert [list(node.list_groups()) for _request in range(2)] == [["billing"]] * 2


def test_a_broker_that_freezes_is_waited_for_once():
    with Server(Kafka, -1, freezes=True) as server, connect(server.endpoint, SILENT_SECONDS) as node:
        for words in ("no sign of life for 8 s", "an earlier request has timed out"):
            with pytest.raises(AdminError, match=words):
                node.list_groups()


@pytest.mark.parametrize("scheme", ["", "SSL://"])
@pytest.mark.parametrize("listens", [True, False], ids=["frozen", "closed"])
def test_a_broker_that_never_greets_is_given_up(monkeypatch, scheme, listens):
    monkeypatch.setattr(admin, "make_context", ssl.create_default_context)
    with socket.socket() as port:
        port.bind(("127.0.0.1", 0))
        if listens:
            port.listen()
        with connect(Endpoint.parse(f"{scheme}127.0.0.1:{port.getsockname()[1]}"), 1) as node:
            for _request in range(2):
                with pytest.raises(AdminError, match="did not answer"):
                    node.list_groups()


def test_an_answer_that_never_comes_is_given_up_although_the_broker_lives():
    with (
        Server(Kafka, -1) as server,
        connect(server.endpoint, 1, 2) as node,
        pytest.raises(AdminError, match="did not answer"),
    ):
        node.list_groups()


def test_a_request_for_a_lost_quorum_gets_no_more_time():
    with Server(Kafka) as server, connect(server.endpoint, 1) as node:
        with pytest.raises(AdminError, match="did not answer"):
            node.quorum()
        assert not server.ready.is_set()


def test_a_slow_page_is_read_to_the_end():
    with Server(Exporter) as server:
        assert get_slow_answer(f"http://{server.endpoint}/metrics", SILENT_SECONDS, HANG) == (200, "up 1\n")


def test_a_silent_page_costs_only_the_limit_for_silence(monkeypatch):
    clock = Clock(monkeypatch)
    monkeypatch.setattr(threading.Thread, "join", lambda _thread, seconds: clock.sleep(seconds))
    with socket.create_server(("127.0.0.1", 0)) as frozen:
        answer = get_slow_answer(f"http://127.0.0.1:{frozen.getsockname()[1]}/metrics", SILENT_SECONDS, HANG)
    assert (answer, clock.now) == (None, SILENT_SECONDS)
