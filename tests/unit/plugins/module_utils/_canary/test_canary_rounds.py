"""Rounds of the canary: against real sockets that are no brokers, and against a scripted cluster for moments that are hard to hit."""

from __future__ import annotations

import socket
import ssl
import threading
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.client import RefusalError, TopicView
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.topics import Partition
from ansible_collections.kraftops.kafka.plugins.module_utils._base.canary import TOPIC
from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint
from ansible_collections.kraftops.kafka.plugins.module_utils._canary import probe, result
from ansible_collections.kraftops.kafka.plugins.module_utils._canary.metrics import Tally
from ansible_collections.kraftops.kafka.plugins.module_utils._canary.result import Probe, Round
from ansible_collections.kraftops.kafka.plugins.module_utils._canary.service import find_pause
from ansible_collections.kraftops.kafka.plugins.module_utils._canary.settings import Broker, Settings
from ansible_collections.kraftops.kafka.plugins.module_utils._canary.verdict import judge_round
from ansible_collections.kraftops.kafka.plugins.module_utils._files.textfile import render_metrics
from tools.dashboards import metrics

NOT_LEADER, COORDINATOR_NOT_AVAILABLE, NOT_ENOUGH_REPLICAS = 6, 15, 19
SETTINGS = Settings("orders", [Broker(number, f"b{number}", f"b{number}:9092") for number in (1, 2, 3)])


@dataclass
class Cluster:
    """Brokers that advertise other addresses than the settings have. A fault is by stage and broker."""

    leaders: list[int] = field(default_factory=lambda: [1, 2, 3])
    faults: dict[tuple[str, int], Exception] = field(default_factory=dict)
    next_leaders: list[int] = field(default_factory=list)
    """The leaders after the first fault."""
    committed: dict[int, int] = field(default_factory=dict)
    written: list[Endpoint] = field(default_factory=list)
    loses: bool = False

    def meet(self, stage: str, node_id: int) -> None:
        if (stage, node_id) in self.faults:
            self.leaders = self.next_leaders or self.leaders
            raise self.faults[stage, node_id]


class Connection:
    def __init__(self, cluster: Cluster, endpoint: Endpoint) -> None:
        self.cluster, self.endpoint, self.node_id, self.value = cluster, endpoint, int(endpoint.host[-1]), b""
        cluster.meet("connect", self.node_id)

    def close(self) -> None:
        pass

    def describe_topic(self, topic: str) -> TopicView:
        listed = (Partition(topic, at, leader, (at + 1,), ()) for at, leader in enumerate(self.cluster.leaders))
        brokers = {number: Endpoint(f"advertised{number}", 9092) for number in {1, 2, 3, *self.cluster.leaders} - {-1}}
        return TopicView(brokers, tuple(listed))

    def find_coordinator(self, _group: str) -> int:
        self.cluster.meet("coordinator", 0)
        return 3

    def produce(self, _topic: str, _partition: int, value: bytes) -> int:
        self.cluster.written.append(self.endpoint)
        self.cluster.meet("produce", self.node_id)
        self.value = value
        return 7

    def fetch(self, _topic: str, _partition: int, offset: int) -> dict[int, bytes]:
        self.cluster.meet("fetch", self.node_id)
        return {offset: b"another" if self.cluster.loses else self.value}

    def commit(self, _group: str, _topic: str, offsets: Mapping[int, int]) -> None:
        self.cluster.meet("commit", self.node_id)
        self.cluster.committed.update(offsets)


@pytest.fixture
def cluster(monkeypatch: pytest.MonkeyPatch) -> Cluster:
    scripted = Cluster()
    monkeypatch.setattr(probe, "PAUSE", 0)
    monkeypatch.setattr(probe, "ClientConnection", lambda endpoint, *_more: Connection(scripted, endpoint))
    return scripted


def run_round(visit: int | None = None) -> list[str]:
    return [item.stage or item.state for item in probe.Canary(SETTINGS, "").run_round(visit).probes]


def test_it_writes_at_the_advertised_addresses_and_commits_the_next_offsets(cluster: Cluster) -> None:
    assert run_round() == ["ok", "ok", "ok"]
    assert sorted(endpoint.host for endpoint in cluster.written) == ["advertised1", "advertised2", "advertised3"]
    assert cluster.committed == {0: 8, 1: 8, 2: 8}


@pytest.mark.parametrize(
    ("stage", "node_id", "states"),
    [
        ("connect", 1, ["connect", "ok", "ok"]),  # the first one to be asked for the leaders
        ("connect", 3, ["ok", "ok", "connect"]),  # the coordinator
        ("produce", 2, ["ok", "produce", "ok"]),
        ("fetch", 2, ["ok", "fetch", "ok"]),
        ("commit", 3, ["ok", "ok", "commit"]),
    ],
)
def test_a_fault_names_only_its_broker(cluster: Cluster, stage: str, node_id: int, states: list[str]) -> None:
    cluster.faults[stage, node_id] = TimeoutError("timed out")
    assert run_round() == states


def test_a_broker_that_leads_nothing_is_not_probed_unless_it_is_visited(cluster: Cluster) -> None:
    cluster.leaders = [2, 2, 3]
    assert run_round() == run_round(visit=1) == ["not probed", "ok", "ok"]
    cluster.faults["connect", 1] = ConnectionRefusedError()
    assert run_round() == ["not probed", "ok", "ok"]
    assert run_round(visit=1) == ["connect", "ok", "ok"]


@pytest.mark.parametrize("fault", [("produce", RefusalError(NOT_LEADER)), ("connect", ConnectionRefusedError())])
def test_a_leader_that_moves_during_a_round_is_no_failure(cluster: Cluster, fault: tuple[str, Exception]) -> None:
    cluster.faults[fault[0], 2], cluster.next_leaders = fault[1], [1, 3, 3]
    assert run_round() == ["ok", "not probed", "ok"]


def test_other_failures_get_no_second_try(cluster: Cluster) -> None:
    cluster.faults["produce", 2] = RefusalError(NOT_ENOUGH_REPLICAS)
    [failure] = probe.Canary(SETTINGS, "").run_round().failures
    assert str(failure) == "b2: failed at produce (advertised2:9092): NOT_ENOUGH_REPLICAS (error 19)"
    assert len(cluster.written) == 3


def test_a_message_that_does_not_come_back_fails(cluster: Cluster) -> None:
    cluster.loses = True
    assert run_round() == ["fetch"] * 3
    assert cluster.committed == {}


def test_a_partition_without_a_leader_fails_for_its_broker(cluster: Cluster) -> None:
    cluster.leaders = [1, -1, 3]
    [failure] = probe.Canary(SETTINGS, "").run_round().failures
    assert (failure.broker, failure.stage, failure.error) == ("b2", "metadata", f"{TOPIC}-1 has no leader")


def test_no_broker_is_blamed_for_a_missing_coordinator(cluster: Cluster) -> None:
    cluster.faults["coordinator", 0] = RefusalError(COORDINATOR_NOT_AVAILABLE)
    found = probe.Canary(SETTINGS, "").run_round()
    assert [(item.broker, item.stage) for item in found.failures] == [("group coordinator", "commit")]


def test_a_broker_that_the_settings_lack_is_probed(cluster: Cluster) -> None:
    cluster.leaders = [1, 2, 3, 4]
    assert str(probe.Canary(SETTINGS, "").run_round().probes[-1]) == "broker 4: ok"


@pytest.fixture
def listener() -> Iterator[socket.socket]:
    with socket.create_server(("127.0.0.1", 0)) as server:
        yield server


def ask_port(port: int, **security: Any) -> Probe:
    [found] = (
        probe.Canary(Settings("orders", [Broker(1, "b1", f"127.0.0.1:{port}")], **security), "x").run_round().probes
    )
    return found


def answer_once(server: socket.socket, answer: bytes) -> None:
    def serve() -> None:
        with server.accept()[0] as connection:
            connection.recv(4096)
            connection.sendall(answer)

    threading.Thread(target=serve, daemon=True).start()


def test_a_closed_port_fails_at_connect(listener: socket.socket) -> None:
    port = listener.getsockname()[1]
    listener.close()
    assert str(ask_port(port)) == f"b1: failed at connect (127.0.0.1:{port}): Connection refused"


@pytest.mark.parametrize(("tls", "user", "stage"), [(True, "u", "tls"), (False, "u", "login"), (False, "", "metadata")])
@pytest.mark.parametrize("answer", [None, b"", b"HTTP/1.1 400 Bad Request\r\n\r\n"])
def test_what_is_no_broker_fails_at_the_first_stage_that_talks(
    listener: socket.socket, monkeypatch: pytest.MonkeyPatch, answer: bytes | None, tls: bool, user: str, stage: str
) -> None:
    """It is frozen, closes the connection, or speaks another protocol."""
    monkeypatch.setattr(probe, "_make_context", lambda _settings: ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT))
    if answer is None:
        monkeypatch.setattr(probe, "TIMEOUT", 0.05)
    else:
        answer_once(listener, answer)
    found = ask_port(listener.getsockname()[1], trust="trust.pem" if tls else "", user=user)
    assert (found.state, found.stage, bool(found.error)) == ("failed", stage, True)


def make_round(*states: str) -> Round:
    """Return a round of the brokers 1, 2 and so on; a state other than ok and not probed is the stage that failed."""
    probes = [
        Probe(at, f"b{at}", *(("failed", "", state, "why") if state in result.STAGES else (state,)))
        for at, state in enumerate(states, 1)
    ]
    return Round("orders", 1000.5, probes)


@pytest.mark.parametrize(
    ("gate", "target", "states", "before", "counted"),
    [
        ("before", 1, ("ok", "connect"), [], [2]),
        ("before", 1, ("not probed", "connect"), [], [2]),
        ("before", 1, ("tls", "tls"), [], []),  # its restart may be the repair
        ("before", 9, ("ok", "connect"), [], []),  # a dedicated controller
        ("back", 1, ("login", "connect"), [], [1]),
        ("back", 1, ("login", "ok"), [1], []),  # not because of its new files
        ("back", 1, ("produce", "ok"), [], []),  # perhaps because of a follower
        ("after", 1, ("connect", "ok"), [1], [1]),
        ("after", 1, ("ok", "tls"), [1, 2], []),  # a repair goes on to the next broker
        ("after", 9, ("ok", "produce"), [], [2]),
    ],
)
def test_gates(gate: str, target: int, states: tuple[str, ...], before: list[int], counted: list[int]) -> None:
    assert [item.node_id for item in judge_round(make_round(*states), gate, target, before)] == counted


def test_metrics_count_probes_and_never_show_an_old_success() -> None:
    tally = Tally()
    first = render_metrics(tally.add_round(make_round("ok", "ok", "ok")))
    assert 'kafka_canary_failures_total{kafka_cluster="orders",broker="b2",stage="tls"} 0\n' in first
    lines = render_metrics(tally.add_round(make_round("ok", "tls", "not probed"))).splitlines()
    shown = {line.replace('kafka_cluster="orders",', "").removeprefix("kafka_canary_") for line in lines}
    assert {line for line in shown if not line.startswith("#") and '"b1"' not in line and not line.endswith(" 0")} == {
        'probes_total{broker="b2"} 2',
        'probes_total{broker="b3"} 1',
        'failures_total{broker="b2",stage="tls"} 1',
        'probed{broker="b2"} 1',
        'failed{broker="b2",stage="tls"} 1',
        'last_round_timestamp_seconds{kafka_cluster="orders"} 1000',
    }
    assert 'probed{broker="b3"} 0' in shown
    assert [line for line in shown if line.startswith("round_trip")] == ['round_trip_seconds{broker="b1"} 0']
    names = {line.partition("{")[0] for line in lines if not line.startswith("#")}
    assert names == metrics.recorded(metrics.RECORDED / "kafka-canary.txt")


def test_the_latest_round_is_read_back(tmp_path: Any, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(result, "RESULT_FILE", f"{tmp_path}/{{}}.json")
    assert result.read_round("orders") is None
    result.write_round(make_round("ok", "tls"))
    assert result.read_round("orders") == make_round("ok", "tls")


@pytest.mark.parametrize(("seconds", "cpu", "pause"), [(1, 0.02, 9), (11, 0.02, 0), (1, 0.4, 49)])
def test_rounds_that_cost_more_come_less_often(seconds: float, cpu: float, pause: float) -> None:
    assert find_pause(seconds, cpu) == pytest.approx(pause)
