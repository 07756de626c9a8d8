"""When a node is ready, and when waiting for it ends."""

from __future__ import annotations

import itertools
from collections.abc import Callable, Iterator
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import (
    BROKERS,
    CONTROLLERS,
    AdminError,
    ClusterView,
    QuorumView,
    Registration,
    Replica,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._base import waiting
from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint
from ansible_collections.kraftops.kafka.plugins.modules import kafka_node_ready
from ansible_collections.kraftops.kafka.plugins.modules.kafka_node_ready import NotReadyError, UnitState
from tests.unit.plugins.programs import answer_programs

Run = Callable[..., dict[str, Any]]
JOURNAL = "End of its journal:\nlast words"


class Cluster:
    """Controllers 1 to 3, led by 1, and the brokers 11 and 12; stands in for AdminNode."""

    def __init__(self) -> None:
        self.leader = 1
        self.controllers = {number: Registration(number, Endpoint(f"c-{number}", 9093), None) for number in (1, 2, 3)}
        self.brokers = {number: Registration(number, Endpoint(f"b-{number}", 9092), None) for number in (12, 11)}
        self.ends = {3: 5000, 1: 5000, 2: 5000}
        self.observers = {11: 5000, 12: 5000}
        self.fetched = {"observer": 0, "voter": 0}
        self.asked: list[str] = []
        self.error = ""

    def __call__(self, endpoint: Endpoint) -> Cluster:
        self.asked.append(str(endpoint))
        return self

    def __enter__(self) -> Cluster:
        return self

    def __exit__(self, *_arguments: Any) -> None:
        """Close nothing."""

    def cluster(self, endpoint: int) -> ClusterView:
        if self.error:
            raise AdminError(self.error)
        nodes = {BROKERS: self.brokers, CONTROLLERS: self.controllers}[endpoint]
        return ClusterView("the-id", self.leader, nodes)

    def quorum(self) -> QuorumView:
        def replicas(ends: dict[int, int], kind: str) -> dict[int, Replica]:
            return {number: Replica(number, "", end, self.fetched[kind], 0) for number, end in ends.items()}

        return QuorumView(self.leader, 1, 5000, replicas(self.ends, "voter"), replicas(self.observers, "observer"))


@pytest.fixture
def cluster(monkeypatch: pytest.MonkeyPatch) -> Cluster:
    made = Cluster()
    monkeypatch.setattr(kafka_node_ready, "AdminNode", made)
    return made


def test_a_controller_is_ready(cluster: Cluster) -> None:
    result = kafka_node_ready.check_controller(Endpoint("c-2", 9093), 2)
    assert result == {"cluster_id": "the-id", "leader_id": 1, "voters": [1, 2, 3], "brokers": []}
    assert cluster.asked == ["c-2:9093", "c-1:9093"]


def test_a_broker_is_ready(cluster: Cluster) -> None:
    result = kafka_node_ready.check_broker(Endpoint("b-11", 9092), 11)
    assert result == {"cluster_id": "the-id", "leader_id": 1, "voters": [1, 2, 3], "brokers": [11, 12]}
    assert cluster.asked == ["b-11:9092"]


@pytest.mark.parametrize("end", [4000, 5000])
def test_a_voter_that_is_nearly_caught_up_is_ready(cluster: Cluster, end: int) -> None:
    cluster.ends[2] = end
    assert kafka_node_ready.check_controller(Endpoint("c-2", 9093), 2)["leader_id"] == 1


def test_an_observer_that_fetches_is_ready(cluster: Cluster) -> None:
    cluster.observers[4] = 1
    assert kafka_node_ready.check_controller(Endpoint("c-4", 9093), 4)["voters"] == [1, 2, 3]


def no_leader(cluster: Cluster) -> None:
    cluster.leader = -1


def leader_without_address(cluster: Cluster) -> None:
    del cluster.controllers[1]


def behind(cluster: Cluster) -> None:
    cluster.ends[2] = 3999


def never_fetched(cluster: Cluster) -> None:
    cluster.ends.update({1: 500, 2: -1})


def unknown(cluster: Cluster) -> None:
    del cluster.ends[2]


NOT_READY = [
    (no_leader, "the quorum has no leader yet"),
    (leader_without_address, "controller 1 leads but has not registered its address yet"),
    (behind, "voter 2 is 1001 records behind leader 1"),
    (never_fetched, "voter 2 is 500 records behind leader 1"),
    (unknown, "controller 2 does not fetch from leader 1"),
]


@pytest.mark.parametrize(("happen", "text"), NOT_READY)
def test_a_controller_is_not_ready(cluster: Cluster, happen: Callable[[Cluster], None], text: str) -> None:
    happen(cluster)
    with pytest.raises(NotReadyError) as caught:
        kafka_node_ready.check_controller(Endpoint("c-2", 9093), 2)
    assert str(caught.value) == text


@pytest.mark.parametrize("happen", [behind, never_fetched])
def test_a_controller_with_a_new_disk_is_ready_although_its_lost_voter_is_behind(cluster, happen):
    """That voter is removed only afterwards. It is behind after some minutes, and unknown to a new leader."""
    happen(cluster)
    cluster.observers[2], cluster.fetched = 5000, {"observer": 9, "voter": 1}
    assert kafka_node_ready.check_controller(Endpoint("c-2", 9093), 2)["voters"] == [1, 2, 3]
    cluster.fetched = {"observer": 1, "voter": 9}
    with pytest.raises(NotReadyError, match="voter 2 is"):
        kafka_node_ready.check_controller(Endpoint("c-2", 9093), 2)


@pytest.mark.parametrize(("brokers", "text"), [([12], "[12]"), ([], "none")])
def test_a_fenced_broker_is_not_ready(cluster: Cluster, brokers: list[int], text: str) -> None:
    cluster.brokers = {number: cluster.brokers[number] for number in brokers}
    with pytest.raises(NotReadyError) as caught:
        kafka_node_ready.check_broker(Endpoint("b-11", 9092), 11)
    assert str(caught.value) == f"broker 11 is fenced (unfenced: {text})"


def test_a_combined_node_is_ready_in_both_roles(cluster: Cluster, run: Run) -> None:
    cluster.brokers[2] = Registration(2, Endpoint("n-2", 9092), None)
    both = {"controller": "n-2:9093", "broker": "n-2:9092", "node_id": 2}
    assert run(**both)["brokers"] == [2, 11, 12]
    assert cluster.asked == ["n-2:9093", "c-1:9093", "n-2:9092"]
    behind(cluster)
    assert "voter 2 is 1001 records behind leader 1" in run(**both)["msg"]


class Host:
    """A host whose unit and clock a test decides. A sleep takes as long as the test says, and no time."""

    def __init__(self, log: Path) -> None:
        self.log, self.now, self.step = log, 0.0, 0.5
        self.states: Iterator[UnitState] = itertools.repeat(UnitState("active", "a"))
        self.sleeps = 0
        self.grows = False

    def unit_state(self, _module: Any) -> UnitState:
        return next(self.states)

    def run_command(self, command: list[str]) -> tuple[int, str, str]:
        assert command == ["journalctl", "--quiet", "--unit=kafka.service", "--lines=200", "--output=cat"]
        return 0, "last words\n", ""

    def monotonic(self) -> float:
        return self.now

    def sleep(self, _seconds: float) -> None:
        self.sleeps += 1
        self.now += self.step
        if self.grows:
            with self.log.open("a") as stream:
                stream.write("line\n")


@pytest.fixture
def host(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> Host:
    made = Host(tmp_path / "server.log")
    monkeypatch.setattr(kafka_node_ready, "read_unit_state", made.unit_state)
    monkeypatch.setattr(kafka_node_ready, "time", made)
    monkeypatch.setattr(waiting, "time", made)
    answer_programs(monkeypatch, made.run_command)
    return made


@pytest.fixture
def run(run_module: Run, host: Host) -> Run:
    def call(check: bool = False, **more: Any) -> dict[str, Any]:
        arguments = {"node_id": 11, "broker": "b-11:9092", "log": str(host.log), "stall_timeout": 5, "timeout": 20}
        return run_module(kafka_node_ready.main, {**arguments, **more}, check=check)

    return call


def test_a_ready_node_is_not_waited_for(cluster: Cluster, host: Host, run: Run) -> None:
    result = run()
    assert (result["changed"], result["waited_seconds"], result["brokers"]) == (False, 0.0, [11, 12])
    assert host.sleeps == 0


@pytest.mark.parametrize(("since", "waited"), [(97.5, 2.5), (100.0, 0.0), (101.0, 0.0)])
def test_the_wait_counts_from_the_restart(cluster: Cluster, host: Host, run: Run, since: float, waited: float) -> None:
    """Its clock is the host's; of another one, as after a reboot, nothing is believed."""
    host.now = 100.0
    assert run(since=since)["waited_seconds"] == waited


def test_a_node_is_waited_for(cluster: Cluster, host: Host, run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    answers: Iterator[Any] = iter([AdminError("closed"), NotReadyError("fenced"), {"brokers": [11]}])

    def check(_module: Any) -> dict[str, Any]:
        answer = next(answers)
        if isinstance(answer, Exception):
            raise answer
        return dict(answer)

    monkeypatch.setattr(kafka_node_ready, "check_node", check)
    assert run()["waited_seconds"] == 1.0
    assert host.sleeps == 2


FIRST, SECOND, THIRD = (UnitState("active", invocation) for invocation in "abc")
FIRST_ENDED, SECOND_ENDED = (UnitState("activating", invocation, has_ended=True) for invocation in "ab")
STATES = [
    ([FIRST, UnitState("failed", "a")], None, "failed"),
    ([FIRST, FIRST, UnitState("inactive", "a")], None, "inactive"),
    ([FIRST, FIRST_ENDED], 0.0, "activating"),
    ([FIRST, FIRST, SECOND], 0.0, "active"),
    ([FIRST, FIRST_ENDED, SECOND, SECOND_ENDED], None, "activating"),
    ([FIRST_ENDED, SECOND_ENDED], None, "activating"),
    ([FIRST, SECOND, THIRD], None, "active"),
]


@pytest.mark.parametrize(
    "states",
    [
        [FIRST, FIRST, UnitState("deactivating", "a", has_ended=True), FIRST_ENDED, SECOND, SECOND],
        [FIRST_ENDED, FIRST_ENDED, SECOND],
    ],
)
def test_a_broker_may_give_up_on_its_quorum_once_more(cluster: Cluster, host: Host, run: Run, states) -> None:
    def come_up() -> Iterator[UnitState]:
        yield from states
        cluster.error = ""
        yield SECOND

    cluster.error, host.states = "connection refused", come_up()
    assert run().get("brokers") == [11, 12]


@pytest.mark.parametrize(("states", "since", "last"), STATES)
def test_a_process_that_ends_is_not_waited_for(
    cluster: Cluster, host: Host, run: Run, states: list[UnitState], since: float | None, last: str
) -> None:
    cluster.error = "b-11:9092 did not answer: closed"
    host.states = iter(states)
    # Frames of a stack trace do not push out what it is about.
    frames = "".join(f"\tat a.B.c(B.java:{number})\n" for number in range(30)) + "\t... 7 more\n"
    host.log.write_text("".join(f"line {number}\n" for number in range(20)) + frames)
    result = run() if since is None else run(since=since)
    shown = "\n".join(f"line {number}" for number in range(10, 20))
    why = f"the process of kafka.service ended ({last}); b-11:9092 did not answer: closed"
    assert result["failed"]
    assert result["msg"] == f"node 11 is not ready: {why}. {JOURNAL}\nEnd of {host.log}:\n{shown}"


@pytest.mark.parametrize(
    ("grows", "reason", "sleeps"), [(False, "no progress for 5 s", 10), (True, "timed out after 20 s", 40)]
)
def test_waiting_ends(cluster: Cluster, host: Host, run: Run, grows: bool, reason: str, sleeps: int) -> None:
    cluster.brokers = {}
    host.grows = grows
    result = run()
    shown = JOURNAL + (f"\nEnd of {host.log}:\n" + "\n".join(["line"] * 10) if grows else "")
    assert result["msg"] == f"node 11 is not ready: {reason}; broker 11 is fenced (unfenced: none). {shown}"
    assert host.sleeps == sleeps


def test_a_stall_is_named_when_both_limits_are_reached(cluster: Cluster, host: Host, run: Run) -> None:
    cluster.brokers = {}
    assert "not ready: no progress for 5 s;" in run(timeout=5)["msg"]


UNCLEAN = "Loading logs from log dirs\nRecovering 3 logs from /data since no clean shutdown file was found\n"


def test_a_recovery_that_stands_still_is_named(cluster: Cluster, host: Host, run: Run) -> None:
    cluster.brokers = {}
    host.log.write_text(UNCLEAN + "Completed load of a-0 (1/3 completed in /data)\n")
    said = "recovering its logs after an unclean stop: 1 of 3 done in /data"
    assert f"(unfenced: none); {said}. {JOURNAL}" in run()["msg"]


def test_a_recovery_that_has_ended_is_told(cluster: Cluster, host: Host, run: Run) -> None:
    assert run()["recovery"] is None
    host.log.write_text(UNCLEAN + "(3/3 completed in /data)\nLoaded 3 logs in 1500ms\n")
    assert run()["recovery"] == {
        "recovering": False,
        "logs": 3,
        "recovered": 3,
        "directories": ["/data"],
        "seconds": 1.5,
    }


def test_only_a_recovery_is_waited_for(cluster: Cluster, host: Host, run: Run) -> None:
    """A node that recovers is waited for until it serves; one that does not is not even asked."""
    cluster.brokers = {}
    assert run(only_recovery=True)["recovering"] is False
    host.log.write_text(UNCLEAN + "(3/3 completed in /data)\nLoaded 3 logs in 1500ms\n")
    assert run(only_recovery=True)["recovering"] is False
    assert cluster.asked == []
    host.log.write_text(UNCLEAN)
    result = run(only_recovery=True)
    assert (result.get("failed", False), result["recovering"], host.sleeps) == (False, True, 10)
    cluster.brokers = {11: Registration(11, Endpoint("b-11", 9092), None)}
    assert (run(only_recovery=True)["recovering"], cluster.asked[-1]) == (False, "b-11:9092")


def test_a_process_that_has_ended_recovers_nothing(cluster: Cluster, host: Host, run: Run) -> None:
    host.states = itertools.repeat(UnitState("failed", "a"))
    host.log.write_text(UNCLEAN)
    assert run(only_recovery=True)["recovering"] is False


def test_check_mode_does_not_wait_for_what_does_not_run(cluster: Cluster, host: Host, run: Run) -> None:
    host.states = itertools.repeat(UnitState("inactive", "a"))
    result = run(check=True)
    assert result["msg"] == "kafka.service is not running; check mode does not wait for it"
    assert (result["changed"], cluster.asked) == (False, [])


def test_check_mode_asks_what_runs(cluster: Cluster, host: Host, run: Run) -> None:
    assert run(check=True)["cluster_id"] == "the-id"


def test_an_address_is_needed(run_module: Run) -> None:
    result = run_module(kafka_node_ready.main, {"node_id": 1, "log": "/x"})
    assert result["msg"] == "controller and broker are both empty; set the address of at least one"


@pytest.mark.parametrize(
    ("out", "expected"),
    [
        ("ActiveState=active\nSubState=running\nInvocationID=a\n", FIRST),
        ("", UnitState("", "")),
        ("ActiveState=activating\nSubState=start-pre\nInvocationID=a\n", UnitState("activating", "a")),
        ("ActiveState=activating\nSubState=auto-restart\nInvocationID=a\n", FIRST_ENDED),
        ("ActiveState=activating\nSubState=auto-restart-queued\nInvocationID=a\n", FIRST_ENDED),
        ("ActiveState=deactivating\nSubState=stop-sigterm\nInvocationID=a\n", UnitState("deactivating", "a", True)),
    ],
)
def test_unit_state(monkeypatch: pytest.MonkeyPatch, out: str, expected: UnitState) -> None:
    def run_command(command: list[str]) -> tuple[int, str, str]:
        assert command == ["systemctl", "show", "--property=ActiveState,SubState,InvocationID", "--", "bus.service"]
        return 0, out, ""

    answer_programs(monkeypatch, run_command)
    module: Any = SimpleNamespace(params={"unit": "bus.service"})
    assert kafka_node_ready.read_unit_state(module) == expected
