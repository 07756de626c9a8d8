"""The module kafka_restart_gate: what it asks, what it says when the gate is closed, and when it stops waiting."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

import pytest
from ansible.module_utils.basic import AnsibleModule

from ansible_collections.kraftops.kafka.plugins.module_utils._base import waiting as base_waiting
from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint
from ansible_collections.kraftops.kafka.plugins.module_utils._rolling import waiting
from ansible_collections.kraftops.kafka.plugins.module_utils._rolling.collect import NoViewError, Peers, Sample
from ansible_collections.kraftops.kafka.plugins.module_utils._rolling.gates import (
    Behind,
    GateFinding,
    Question,
    Target,
    Verdict,
)
from ansible_collections.kraftops.kafka.plugins.modules import kafka_restart_gate
from tests.unit.plugins.module_utils.views import partition, snapshot

Run = Callable[..., dict[str, Any]]
NODES: list[dict[str, Any]] = [
    {"name": "controller-1", "node_id": 1, "controller": "c-1:9093"},
    {"name": "broker-1", "node_id": 11, "broker": "b-11:9092"},
    {"name": "broker-2", "node_id": 12, "broker": "b-12:9092"},
    {"name": "both", "node_id": 13, "broker": "b-13:9092", "controller": "b-13:9093", "available": False},
]


class Stage:
    """What the probe sees, one entry a look: how far the target is behind, why no view counts, or what a view lacks."""

    def __init__(self) -> None:
        self.looks: list[Behind | str | int] = [Behind()]
        self.notes: tuple[GateFinding, ...] = ()
        self.partitions = [partition("11,12,13")]
        self.now = 0.0
        self.peers: Peers | None = None
        self.question = Question()
        self.judged: list[tuple[str, bool]] = []

    def __call__(self, peers: Peers, question: Question) -> Stage:
        self.peers, self.question = peers, question
        return self

    def __enter__(self) -> Stage:
        return self

    def __exit__(self, *_arguments: Any) -> None:
        """Close nothing."""

    def sample(self) -> Sample:
        look = self.looks.pop(0) if len(self.looks) > 1 else self.looks[0]
        if isinstance(look, (str, int)):
            raise NoViewError("nobody is level", look) if isinstance(look, int) else NoViewError(look)
        return Sample(snapshot(*self.partitions), {12: look})

    def needs_another(self, _gate: str, now: Sample) -> bool:
        return now.behind[12].is_behind

    def judge(self, gate: str, now: Sample, earlier: Sample | None) -> Verdict:
        self.judged.append((gate, earlier is not None))
        count = now.behind[12].partitions
        return Verdict(tuple(GateFinding("not_in_isr", f"{number}") for number in range(count)), self.notes)

    def monotonic(self) -> float:
        return self.now

    def sleep(self, seconds: float) -> None:
        self.now += seconds


@pytest.fixture
def stage(monkeypatch: pytest.MonkeyPatch) -> Stage:
    made = Stage()
    monkeypatch.setattr(kafka_restart_gate, "Probe", made)
    monkeypatch.setattr(kafka_restart_gate, "time", made)
    monkeypatch.setattr(waiting, "time", made)
    monkeypatch.setattr(base_waiting, "time", made)
    return made


@pytest.fixture
def run(run_module: Run) -> Run:
    def call(**arguments: Any) -> dict[str, Any]:
        return run_module(
            kafka_restart_gate.main, {"nodes": NODES, "gate": "after", "targets": ["broker-2"], **arguments}, check=True
        )

    return call


def test_who_is_asked_and_about_whom(stage: Stage, run: Run) -> None:
    run(gate="before")
    assert stage.peers == Peers(
        {node_id: Endpoint(f"b-{node_id}", 9092) for node_id in (11, 12, 13)},
        {1: Endpoint("c-1", 9093), 13: Endpoint("b-13", 9093)},
    )
    assert stage.question == Question((Target(12),), frozenset({13}))
    run(targets=["both", "controller-1"], recovering=True, new_process=False, strict=True, unsafe_topics="refuse")
    targets = Target(13, True, True, True, False), Target(1, False, True, True, False)
    assert stage.question == Question(targets, frozenset({13}), True, True)


def test_partitions_without_a_leader_are_counted(stage, run):
    assert run(gate="before")["offline"] == 0
    stage.partitions += [partition("12", leader=-1), partition("")]
    assert run(gate="before")["offline"] == 2


def test_an_open_gate(stage: Stage, run: Run, monkeypatch: pytest.MonkeyPatch) -> None:
    """What is worth knowing is a warning, and names the node that is about to restart."""
    warnings: list[str] = []
    monkeypatch.setattr(AnsibleModule, "warn", lambda _module, text: warnings.append(text))
    stage.notes = (GateFinding("small_quorum", "the quorum has 1 voter"),)
    result = run(gate="before")
    assert (result["changed"], result["allowed"], result["reasons"], result["leader_id"]) == (False, True, [], 1)
    assert result["notes"] == [{"code": "small_quorum", "text": "the quorum has 1 voter"}]
    assert warnings == ["broker-2: the quorum has 1 voter"]


def test_a_closed_gate_fails_with_its_reasons(stage: Stage, run: Run) -> None:
    stage.looks = [Behind(2, 7)]
    result = run(gate="before")
    assert (result["failed"], result["allowed"], result["reason_counts"]) == (True, False, {"not_in_isr": 2})
    assert result["msg"] == "Not restarting broker-2 now (left unchanged): 0; 1"
    assert result["behind"] == {"12": {"partitions": 2, "records": 7, "voter_records": None, "epoch": -1}}
    assert stage.judged == [("before", True)]
    assert stage.now == 2.0  # two looks, compared
    assert run(gate="after")["msg"] == "broker-2 did not come back after the restart: 0; 1"


def test_without_an_answer_the_gate_is_closed(stage: Stage, run: Run) -> None:
    stage.looks = ["b-11:9092 did not answer"]
    result = run(gate="before")
    assert (result["allowed"], result["leader_id"], result["behind"]) == (False, -1, {})
    assert result["reasons"] == [{"code": "no_view", "text": "b-11:9092 did not answer"}]
    assert result["msg"] == "Not restarting broker-2 now (left unchanged): b-11:9092 did not answer"


@pytest.mark.parametrize(
    ("targets", "message"),
    [
        ([], "targets: empty; must be one or more of controller-1, broker-1, broker-2, both"),
        (["broker-1", "x"], "targets: x; must be one or more of controller-1, broker-1, broker-2, both"),
    ],
)
def test_targets_must_be_nodes(stage: Stage, run: Run, targets: list[str], message: str) -> None:
    result = run(targets=targets)
    assert (result["failed"], result["msg"]) == (True, message)


def test_an_address_that_cannot_be_read(stage: Stage, run: Run) -> None:
    result = run(nodes=[{"name": "broker-2", "node_id": 12, "broker": "b-12"}])
    assert result["msg"] == "nodes, broker-2, broker: 'b-12' is not host:port: it has no port from 1 to 65535"


# what is seen, whether the gate opens, after how many seconds
WAITS: list[tuple[list[Behind | str | int], bool, float]] = [
    ([Behind()], True, 0.0),
    ([Behind(3), Behind(3), Behind(2), Behind(0)], True, 3.0),
    ([Behind(3)], False, 6.0),
    ([Behind(3, 9), Behind(3, 9), Behind(3, 9), Behind(3, 9), Behind(3, 8), Behind(3, 8)], False, 9.0),
    ([Behind(3), Behind(3), Behind(4)], False, 6.0),  # growing is no progress
    (["closed", "closed", Behind(0)], True, 2.0),
    (["closed"], False, 5.0),
    ([900, 900, 900, 900, 20, 20, 20, Behind(0)], True, 7.0),  # views that come nearer are progress
    ([900], False, 5.0),
]


@pytest.mark.parametrize(("looks", "allowed", "seconds"), WAITS)
def test_waiting_is_by_progress(
    stage: Stage, run: Run, looks: list[Behind | str | int], allowed: bool, seconds: float
) -> None:
    stage.looks = looks
    result = run(gate="after", stall_timeout=5)
    assert (result["allowed"], result.get("failed", False)) == (allowed, not allowed)
    assert result["waited_seconds"] == seconds


def test_before_a_restart_more_time_lies_between_two_looks(stage: Stage, run: Run) -> None:
    stage.looks = [Behind(2), Behind(1), Behind(1), Behind(0)]
    assert run(gate="before", stall_timeout=9)["waited_seconds"] == 6.0
