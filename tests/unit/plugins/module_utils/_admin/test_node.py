"""The connection to one node: how it fails, and what it makes of answers."""

from __future__ import annotations

import builtins
import contextlib
import socket
import ssl
import subprocess
import sys
import sysconfig
import threading
from collections.abc import Callable, Iterator
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin import node as _admin
from ansible_collections.kraftops.kafka.plugins.module_utils._admin import tls as _tls
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import (
    AdminError,
    AdminNode,
    BehindError,
    QuorumView,
    Replica,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.voters import parse_directory
from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import SSL, Endpoint, Security
from tests.unit.plugins.authority import Authority
from tests.unit.plugins.clock import HANG, Clock
from tests.unit.plugins.module_utils import views

LIBRARY = sysconfig.get_path("purelib")
# How kafka-python loads its schemas is its own affair.
pytestmark = pytest.mark.filterwarnings("ignore:(read|open)_text is deprecated:DeprecationWarning")


@pytest.fixture
def closed_port() -> int:
    """Return a port that nobody listens on."""
    with socket.socket() as one:
        one.bind(("127.0.0.1", 0))
        port: int = one.getsockname()[1]
        return port


def test_without_the_library_only_its_use_fails() -> None:
    program = (
        "import sys; sys.path.insert(0, sys.argv[1]);"
        "from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import AdminNode;"
        "from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint; print('imported');"
        "AdminNode(Endpoint('127.0.0.1', 1), library='/nowhere')"
    )
    done = subprocess.run(
        [sys.executable, "-IS", "-c", program, str(Path(_admin.__file__).parents[6])],
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.stdout == "imported\n"
    said = "LibraryError: kafka-python is not installed in /nowhere. Run kraftops.kafka.site first."
    assert said in done.stderr.splitlines()[-1]


@pytest.mark.parametrize("question", ["cluster", "quorum"])
def test_a_closed_port(closed_port: int, question: str) -> None:
    with (
        AdminNode(Endpoint("127.0.0.1", closed_port), library=LIBRARY, timeout_ms=HANG * 1000) as node,
        pytest.raises(AdminError) as caught,
    ):
        getattr(node, question)()
    assert str(caught.value).startswith(f"127.0.0.1:{closed_port} did not answer: KafkaConnectionError")


class Server:
    """Takes one connection after the other on loopback, and answers the first bytes of each with `reply`; None is silence."""

    def __init__(self, reply: Callable[[bytes], bytes | None]) -> None:
        self.reply, self.kept = reply, list[socket.socket]()
        self.socket = socket.create_server(("127.0.0.1", 0))
        threading.Thread(target=self._serve, daemon=True).start()

    @property
    def endpoint(self) -> Endpoint:
        return Endpoint("127.0.0.1", self.socket.getsockname()[1])

    def _serve(self) -> None:
        with contextlib.suppress(OSError):
            while True:
                one = self.socket.accept()[0]
                answer = self.reply(one.recv(4096))
                one.sendall(answer or b"")
                self.kept.append(one)
                if answer == b"":
                    one.close()


# what a server sends first, and what that is called; a correlation id is in the bytes 8 to 12 of a request
WRONG_ANSWERS: list[tuple[Callable[[bytes], bytes], str]] = [
    (lambda _request: b"HTTP/1.1 400 Bad Request\r\n\r\n", "InvalidReceiveError"),
    (lambda _request: b"", "KafkaConnectionError"),
    (lambda _request: b"\0\0\0\x10" + b"\xff" * 16, "CorrelationIdError"),
    (lambda request: b"\0\0\0\x14" + request[8:12] + b"\xff" * 16, "UnknownError"),
]


@pytest.mark.parametrize(("reply", "name"), WRONG_ANSWERS)
def test_what_is_no_answer(reply: Callable[[bytes], bytes], name: str) -> None:
    server = Server(reply)
    with (
        AdminNode(server.endpoint, library=LIBRARY, timeout_ms=HANG * 1000) as node,
        pytest.raises(AdminError, match=rf"^{server.endpoint} did not answer: {name}"),
    ):
        node.cluster()


def serve_too_late(monkeypatch: pytest.MonkeyPatch, reply: Callable[[bytes], bytes | None]) -> Server:
    """Return a server at which the clock stands still until a request has arrived, and then jumps beyond its limit."""
    clock = Clock(monkeypatch)
    monkeypatch.setattr("time.monotonic", clock.monotonic)

    def reply_late(request: bytes) -> bytes | None:
        clock.sleep(HANG + 1)
        return reply(request)

    return Server(reply_late)


def test_an_answer_that_breaks_off_is_given_up(monkeypatch: pytest.MonkeyPatch) -> None:
    server = serve_too_late(monkeypatch, lambda request: b"\0\0\0\x06" + request[8:12] + b"\0\0")
    with (
        AdminNode(server.endpoint, library=LIBRARY, timeout_ms=HANG * 1000) as node,
        pytest.raises(AdminError, match=rf"^{server.endpoint} did not answer: RequestTimedOutError"),
    ):
        node.cluster()


@pytest.fixture
def authority(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Iterator[Authority]:
    """Give this host a certificate for its tools."""
    authority = Authority(tmp_path / "ca")
    monkeypatch.setattr(_tls, "TRUST_FILE", str(authority.folder / "ca.crt"))
    monkeypatch.setattr(_tls, "ADMIN_FILE", str(authority.issue(tmp_path / "admin.pem", name="kraftops-admin")))
    _tls.make_context.cache_clear()
    yield authority
    _tls.make_context.cache_clear()


@pytest.mark.usefixtures("authority")
@pytest.mark.parametrize(("security", "first"), [(Security(), b"\0"), (Security("SSL"), b"\x16")])
def test_a_connection_is_secured_as_its_endpoint_says(security: Security, first: bytes) -> None:
    """A request of Kafka begins with its length, a handshake of TLS with the type 22 (RFC 8446, section 5.1)."""
    received: list[bytes] = []

    def close(request: bytes) -> bytes:
        received.append(request[:1])
        return b""

    server = Server(close)
    endpoint = replace(server.endpoint, security=security)
    with AdminNode(endpoint, library=LIBRARY, timeout_ms=HANG * 1000) as node, pytest.raises(AdminError):
        node.cluster()
    assert set(received) == {first}


class SecuredServer(Server):
    """Accepts only those who have a certificate of an authority, and then closes."""

    def __init__(self, own: Path, trusted: Path) -> None:
        self.context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.context.load_cert_chain(own)
        self.context.load_verify_locations(trusted)
        self.context.verify_mode = ssl.CERT_REQUIRED
        super().__init__(lambda _request: b"")

    def _serve(self) -> None:
        while True:
            with contextlib.suppress(OSError):
                accepted = self.socket.accept()[0]
                connection = self.context.wrap_socket(accepted, server_side=True, do_handshake_on_connect=False)
                # Closed at once, the connection would be reset, and the reason of a refusal lost.
                self.kept.append(connection)
                connection.do_handshake()
                connection.recv(4096)
                connection.close()


@pytest.mark.parametrize(
    ("own", "trusted", "names", "said"),
    [
        ("ca", "ca", ["10.9.9.9"], "its certificate is not valid for us: IP address mismatch"),
        ("other", "ca", ["127.0.0.1"], "its certificate is not valid for us: "),
        ("ca", "other", ["127.0.0.1"], "it rejects our certificate in {admin}"),
        ("ca", "ca", ["127.0.0.1"], "KafkaConnectionError"),
    ],
)
def test_why_a_secured_node_does_not_answer(
    authority: Authority, tmp_path: Path, own: str, trusted: str, names: list[str], said: str
) -> None:
    other = Authority(tmp_path / "other")
    path = {"ca": authority, "other": other}[own].issue(tmp_path / "server.pem", names=names)
    server = SecuredServer(path, tmp_path / trusted / "ca.crt")
    with (
        AdminNode(replace(server.endpoint, security=SSL), library=LIBRARY, timeout_ms=HANG * 1000) as node,
        pytest.raises(AdminError) as caught,
    ):
        node.cluster()
    assert str(caught.value).startswith(
        f"{server.endpoint} did not answer: {said.format(admin=tmp_path / 'admin.pem')}"
    )


@pytest.mark.usefixtures("authority")
def test_a_frozen_host_accepts_a_connection_and_never_speaks(monkeypatch: pytest.MonkeyPatch) -> None:
    """The kernel completes the connection; the request must not wait for the handshake forever."""
    endpoint = replace(serve_too_late(monkeypatch, lambda _request: None).endpoint, security=SSL)
    with (
        AdminNode(endpoint, library=LIBRARY, timeout_ms=50) as node,  # meant to expire
        pytest.raises(AdminError, match="did not answer: KafkaTimeoutError"),
    ):
        node.cluster()


def test_a_host_without_a_certificate(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setattr(_tls, "TRUST_FILE", str(tmp_path / "none"))
    _tls.make_context.cache_clear()
    with pytest.raises(
        AdminError, match=r"^b-1:9096 needs a certificate, and this host's cannot be used: .+ Run kraftops.kafka.site$"
    ):
        AdminNode(Endpoint("b-1", 9096, SSL), library=LIBRARY)


@pytest.mark.parametrize("mistake", ["TypeError", "AttributeError", "IllegalStateError", "KafkaConfigurationError"])
def test_a_mistake_of_ours_is_not_called_a_silent_node(monkeypatch: pytest.MonkeyPatch, mistake: str) -> None:
    with AdminNode(Endpoint("127.0.0.1", 1), library=LIBRARY) as node:
        from kafka import errors

        kind = getattr(builtins, mistake, None) or getattr(errors, mistake)

        def run(*_arguments: Any) -> None:
            raise kind("ours")

        monkeypatch.setattr(node._manager, "run", run)
        with pytest.raises(kind, match="ours"):
            node.cluster()


def test_nodes_are_asked_at_the_same_time() -> None:
    """None of the threads goes on before all have begun."""
    begun = threading.Barrier(20, timeout=HANG)

    def ask(node_id: int, address: str) -> str:
        begun.wait()
        if node_id in (3, 4):
            raise AdminError(f"{address} did not answer")
        return f"{node_id} at {address}"

    found, silent = _admin.ask_all({node: f"b-{node}" for node in range(20)}, ask)
    assert list(found) == [0, 1, 2, *range(5, 20)]
    assert found[19] == "19 at b-19"
    assert silent == {3: "b-3 did not answer", 4: "b-4 did not answer"}
    assert _admin.ask_all({}, ask) == ({}, {})


def test_a_mistake_while_nodes_are_asked_is_raised() -> None:
    with pytest.raises(ZeroDivisionError):
        _admin.ask_all({1: "b-1", 2: "b-2"}, lambda node_id, _address: 1 // (node_id - 2))


class Brokers(Clock):
    """Stands in for connections: how many records each has yet to apply, one number a look, or why it does not answer."""

    def __init__(self, monkeypatch: pytest.MonkeyPatch, **behind: list[int] | str) -> None:
        self.behind, self.opened, self.closed = behind, list[str](), 0
        super().__init__(monkeypatch)

    def __call__(self, endpoint: Endpoint) -> AdminNode:
        self.opened.append(endpoint.host)
        brokers = self

        class Broker(AdminNode):
            def __init__(self) -> None:
                self.endpoint = endpoint

            def quorum(self) -> QuorumView:
                found = brokers.behind[endpoint.host]
                if isinstance(found, str):
                    raise AdminError(f"{endpoint} did not answer: {found}")
                return views.quorum()

            def applied(self) -> int:
                left = brokers.behind[endpoint.host]
                assert isinstance(left, list)
                return 4999 - (left.pop(0) if len(left) > 1 else left[0])

            def close(self) -> None:
                brokers.closed += 1

        return Broker()


def at(*hosts: str) -> list[Endpoint]:
    return [Endpoint(host, 9092) for host in hosts]


def test_the_first_broker_that_is_current(monkeypatch: pytest.MonkeyPatch) -> None:
    brokers: Any = Brokers(monkeypatch, dead="refused", late=[7], level=[0])
    assert _admin.first_current(brokers, at("dead", "late", "level")).endpoint.host == "level"
    assert (brokers.opened, brokers.closed, brokers.now) == (["dead", "late", "level"], 2, 0.0)


def test_brokers_that_are_all_behind_are_asked_again(monkeypatch: pytest.MonkeyPatch) -> None:
    brokers: Any = Brokers(monkeypatch, dead="refused", stuck=[99], slow=[40, 40, 5, 0])
    assert _admin.first_current(brokers, at("dead", "stuck", "slow")).endpoint.host == "slow"
    assert brokers.opened.count("dead") == 1


def test_no_broker_is_current(monkeypatch: pytest.MonkeyPatch) -> None:
    brokers: Any = Brokers(monkeypatch, dead="refused", stuck=[99])
    with pytest.raises(AdminError) as caught:
        _admin.first_current(brokers, at("dead", "stuck"))
    assert str(caught.value) == (
        "no broker has applied all committed metadata: dead:9092 did not answer: refused; "
        "stuck:9092 has not yet applied 99 records that active controller 1 has committed"
    )
    assert 60 < brokers.now < 61


@pytest.fixture
def asked(monkeypatch: pytest.MonkeyPatch) -> dict[str, Any]:
    """Answer every request with what the test puts under `answer`; the request itself is kept."""
    heard: dict[str, Any] = {}

    def ask(_self: AdminNode, request: Any) -> Any:
        heard["request"] = request
        return heard["answer"]

    monkeypatch.setattr(AdminNode, "_ask", ask)
    return heard


def broker(node_id: int) -> SimpleNamespace:
    return SimpleNamespace(broker_id=node_id, host=f"b-{node_id}", port=9092, rack=None)


@pytest.mark.usefixtures("authority")
@pytest.mark.parametrize("endpoint", [_admin.BROKERS, _admin.CONTROLLERS])
def test_cluster(asked: dict[str, Any], endpoint: int) -> None:
    asked["answer"] = SimpleNamespace(
        error_code=0, error_message=None, cluster_id="x", controller_id=2, brokers=[broker(11)]
    )
    security = Security("SSL")
    with AdminNode(Endpoint("127.0.0.1", 1, security), library=LIBRARY) as node:
        view = node.cluster(endpoint)
    assert (view.cluster_id, view.controller_id) == ("x", 2)
    assert view.nodes == {11: _admin.Registration(11, Endpoint("b-11", 9092, security), None)}
    assert asked["request"].endpoint_type == endpoint


ERRORS = [
    (6, "not the leader", "127.0.0.1:1 answered: not the leader (error 6)"),
    (6, None, "127.0.0.1:1 answered: NotLeaderForPartitionError (error 6)"),
    (6, "", "127.0.0.1:1 answered: NotLeaderForPartitionError (error 6)"),
]


@pytest.mark.parametrize(("code", "message", "text"), ERRORS)
@pytest.mark.parametrize("question", ["cluster", "quorum"])
def test_an_error_in_the_answer(asked: dict[str, Any], question: str, code: int, message: str, text: str) -> None:
    asked["answer"] = SimpleNamespace(error_code=code, error_message=message)
    with AdminNode(Endpoint("127.0.0.1", 1), library=LIBRARY) as node, pytest.raises(AdminError) as caught:
        getattr(node, question)()
    assert str(caught.value) == text


def replica(node_id: int, end: int) -> SimpleNamespace:
    return SimpleNamespace(
        replica_id=node_id,
        replica_directory_id=f"d{node_id}",
        log_end_offset=end,
        last_fetch_timestamp=5,
        last_caught_up_timestamp=6,
    )


def test_a_static_quorum_knows_no_directories() -> None:
    voter = replica(1, 9)
    voter.replica_directory_id = None
    assert parse_directory(_admin.read_replica(voter).directory_id).int == 0


def test_quorum(asked: dict[str, Any]) -> None:
    partition = SimpleNamespace(
        error_code=0,
        error_message=None,
        leader_id=1,
        leader_epoch=7,
        high_watermark=90,
        current_voters=[replica(1, 100), replica(2, 80), replica(3, -1)],
        observers=[replica(11, 99)],
    )
    listener = SimpleNamespace(name="CONTROLLER", host="controller-1", port=9093)
    asked["answer"] = SimpleNamespace(
        error_code=0,
        error_message=None,
        topics=[SimpleNamespace(partitions=[partition])],
        nodes=[SimpleNamespace(node_id=1, listeners=[listener])],
    )
    with AdminNode(Endpoint("127.0.0.1", 1), library=LIBRARY) as node:
        view = node.quorum()
        partition.error_code = 41
        # It is asked again: somebody will lead in a moment.
        with pytest.raises(BehindError, match=r"^127\.0\.0\.1:1 answered: NotControllerError \(error 41\)$"):
            node.quorum()
    assert (view.leader_id, view.leader_epoch, view.high_watermark) == (1, 7, 90)
    assert view.voters[2] == Replica(2, "d2", 80, 5, 6)
    assert list(view.observers) == [11]
    assert view.listeners == {1: {"CONTROLLER": ("controller-1", 9093)}}
    assert [view.lag(node_id) for node_id in (1, 2, 3)] == [0, 20, 100]


def test_log_levels(asked: dict[str, Any]) -> None:
    configs = [SimpleNamespace(name="kafka.server", value="INFO")]
    asked["answer"] = SimpleNamespace(results=[SimpleNamespace(error_code=0, error_message=None, configs=configs)])
    with AdminNode(Endpoint("127.0.0.1", 1), library=LIBRARY) as node:
        assert node.log_levels(11) == {"kafka.server": "INFO"}
        asked["answer"].results[0].error_code = 42
        with pytest.raises(AdminError, match=r"^127\.0\.0\.1:1 answered: InvalidRequestError \(error 42\)$"):
            node.log_levels(11)
    assert asked["request"].resources == [(8, "11", None)]


def test_a_view_is_not_changed() -> None:
    view = QuorumView(1, 1, 1, {}, {})
    with pytest.raises(AttributeError):
        view.leader_id = 2  # type: ignore[misc]
