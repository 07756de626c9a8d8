"""Whom the probe asks, and whose answers it does not believe."""

from __future__ import annotations

import json
from collections.abc import Callable
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import (
    AdminError,
    AdminNode,
    ClusterView,
    QuorumView,
    Registration,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.topics import Metadata, Partition
from ansible_collections.kraftops.kafka.plugins.module_utils._base import waiting
from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint
from ansible_collections.kraftops.kafka.plugins.module_utils._rolling import collect as _health
from ansible_collections.kraftops.kafka.plugins.module_utils._rolling.collect import NoViewError, Peers, Probe
from ansible_collections.kraftops.kafka.plugins.module_utils._rolling.gates import Behind, Question, Target
from tests.unit.plugins.module_utils.views import BROKERS, partition, quorum

Partitions = tuple[Partition, ...]
BEHIND = json.loads((Path(__file__).resolve().parents[4] / "fixtures" / "wire" / "behind-4.3.1.json").read_text())


class Cluster:
    """Stands in for every connection; addresses are b-11 to b-13 and c-1 to c-3."""

    def __init__(self) -> None:
        self.down: set[str] = set()
        self.view: QuorumView = quorum()
        self.partitions: Partitions = (partition("11,12,13"),)
        self.unfenced = set(BROKERS)
        self.ends: dict[str, dict[str, int]] = {}
        self.opened: list[str] = []
        self.closed = 0
        self.applied: dict[str, list[int]] = {}
        """The offset that a broker answers from, by address, one a look; the last one stays. Otherwise it is current."""

    def connect(self, endpoint: Endpoint, library: str, timeout_ms: int) -> Connection:
        assert (library, timeout_ms) == ("/library", 5000)
        self.opened.append(str(endpoint))
        return Connection(self, endpoint)


class AppliedNode(AdminNode):
    """The real arithmetic, with an offset that is given."""

    def __init__(self, endpoint: Endpoint, offset: int) -> None:
        self.endpoint, self.offset = endpoint, offset

    def applied(self) -> int:
        return self.offset


class Connection:
    """One connection."""

    def __init__(self, cluster: Cluster, endpoint: Endpoint) -> None:
        self.cluster_, self.endpoint, self.address = cluster, endpoint, str(endpoint)

    def __enter__(self) -> Connection:
        return self

    def __exit__(self, *_arguments: Any) -> None:
        self.cluster_.closed += 1

    def check(self) -> Cluster:
        if self.address in self.cluster_.down:
            raise AdminError(f"{self.address} did not answer")
        return self.cluster_

    def quorum(self) -> QuorumView:
        return self.check().view

    def cluster(self, _endpoint: int) -> ClusterView:
        view = self.check().view
        return ClusterView(
            "the-id", view.leader_id, {one: Registration(one, Endpoint(f"c-{one}", 9093), None) for one in (1, 2, 3)}
        )

    def check_current(self, view: QuorumView, committed: int | None) -> None:
        cluster = self.check()
        applied = cluster.applied.get(self.address, [view.high_watermark - 1])
        AppliedNode(self.endpoint, applied.pop(0) if len(applied) > 1 else applied[0]).check_current(view, committed)

    def known_metadata(self) -> Metadata:
        cluster = self.check()
        brokers = {one: Registration(one, Endpoint(f"b-{one}", 9092), None) for one in sorted(cluster.unfenced)}
        return Metadata("the-id", brokers, cluster.partitions)

    def registered(self) -> dict[int, Registration]:
        return {one: Registration(one, Endpoint(f"b-{one}", 9092), None) for one in BROKERS}

    def min_isr(self, topics: Any) -> dict[str, int]:
        return dict.fromkeys(topics, 2)

    def reassignments(self) -> dict[Any, Any]:
        return {}

    def log_ends(self, _wanted: Any) -> dict[str, int]:
        return self.check().ends[self.address]


class Clock:
    """Time that passes only by sleeping."""

    now = 0.0
    slept: Callable[[], None] | None = None

    def monotonic(self) -> float:
        return self.now

    def sleep(self, seconds: float) -> None:
        self.now = round(self.now + seconds, 3)
        if self.slept is not None:
            self.slept()


PEERS = Peers(
    {one: Endpoint(f"b-{one}", 9092) for one in BROKERS},
    {one: Endpoint(f"c-{one}", 9093) for one in (1, 2, 3)},
    5000,
    "/library",
)


@pytest.fixture
def cluster(monkeypatch: pytest.MonkeyPatch) -> Cluster:
    made = Cluster()
    monkeypatch.setattr(_health, "BrokerNode", made.connect)
    monkeypatch.setattr(_health, "AdminNode", made.connect)
    return made


def probe(*targets: Target, unavailable: tuple[int, ...] = (), peers: Peers = PEERS) -> Probe:
    return Probe(peers, Question(targets, frozenset(unavailable)))


# targets, unavailable, the order of asking
ORDER: list[tuple[tuple[Target, ...], tuple[int, ...], list[int]]] = [
    ((), (), [11, 12, 13]),
    ((Target(11),), (), [12, 13]),
    ((Target(11),), (12,), [13, 12]),
    ((Target(11), Target(13)), (), [12]),
    ((Target(11), Target(12), Target(13)), (), [11, 12, 13]),  # there is nobody else
]


@pytest.mark.parametrize(("targets", "unavailable", "expected"), ORDER)
def test_a_target_is_not_asked_about_itself(
    targets: tuple[Target, ...], unavailable: tuple[int, ...], expected: list[int]
) -> None:
    assert probe(*targets, unavailable=unavailable).order(PEERS.brokers) == expected


def test_one_connection_for_all_samples(cluster: Cluster) -> None:
    with probe(Target(11)) as one:
        first = one.sample()
        one.sample()
    assert (cluster.opened, cluster.closed) == (["b-12:9092"], 1)
    assert first.snapshot.asked == "b-12:9092"
    assert (first.snapshot.cluster_id, first.snapshot.min_isr) == ("the-id", {"orders": 2})
    assert first.behind == {11: Behind()}


def test_who_does_not_answer_is_passed_over(cluster: Cluster) -> None:
    cluster.down = {"b-11:9092"}
    with probe() as one:
        assert one.sample().snapshot.asked == "b-12:9092"
        cluster.down = {"b-12:9092"}
        assert one.sample().snapshot.asked == "b-11:9092"
        cluster.down = {str(one) for one in PEERS.brokers.values()}
        with pytest.raises(NoViewError) as caught:
            one.sample()
    expected = "b-11:9092 did not answer; b-12:9092 did not answer; b-13:9092 did not answer"
    assert str(caught.value) == expected
    assert cluster.closed == len(cluster.opened)


@pytest.mark.parametrize("late", [5000, None])
def test_a_broker_that_does_not_follow_the_controllers_is_not_believed(cluster: Cluster, late: int | None) -> None:
    cluster.view = quorum({11: late})
    with probe() as one:
        assert one.sample().snapshot.asked == "b-12:9092"
    cluster.view = quorum({11: late, 12: late, 13: late})
    with probe() as one, pytest.raises(NoViewError, match=r"^b-11:9092 does not follow the active controller 1; b-12"):
        one.sample()


def test_the_kept_connection_is_checked_each_time(cluster: Cluster) -> None:
    with probe() as one:
        one.sample()
        cluster.view = quorum({11: 9000})
        assert one.sample().snapshot.asked == "b-12:9092"


@pytest.mark.parametrize("recorded", BEHIND["looks"])
def test_a_view_counts_when_all_that_was_committed_is_applied(
    cluster: Cluster, monkeypatch: pytest.MonkeyPatch, recorded: dict[str, Any]
) -> None:
    """Recorded from two brokers that had fetched everything, agreed with each other, and knew 300 of 2,100 partitions."""
    monkeypatch.setattr(waiting, "time", Clock())
    late = dict(zip((11, 12), recorded["late_ms"]))
    cluster.view = replace(quorum(late), high_watermark=recorded["high_watermark"])
    cluster.applied = {f"b-{node}:9092": [offset] for node, offset in zip((11, 12), recorded["applied"])}
    peers = Peers({node: Endpoint(f"b-{node}", 9092) for node in (11, 12)}, {}, 5000, "/library")
    if recorded["partitions"] == [BEHIND["partitions"]] * 2:
        with probe(peers=peers) as one:
            assert one.sample().snapshot.asked == "b-11:9092"
        return
    with probe(peers=peers) as one, pytest.raises(NoViewError) as caught:
        one.sample()
    lacks = [recorded["high_watermark"] - 1 - offset for offset in recorded["applied"]]
    assert str(caught.value) == "; ".join(
        f"b-{node}:9092 has not yet applied {records} records that active controller 1 has committed"
        for node, records in zip((11, 12), lacks)
    )
    assert caught.value.records == min(lacks)
    assert cluster.closed == len(cluster.opened)


def test_one_that_is_behind_is_passed_over(cluster: Cluster) -> None:
    cluster.applied = {"b-12:9092": [4998]}
    with probe(Target(11)) as one:
        assert one.sample().snapshot.asked == "b-13:9092"


def test_the_only_other_broker_is_asked_again_until_it_is_level(
    cluster: Cluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    clock = Clock()
    monkeypatch.setattr(waiting, "time", clock)
    cluster.down = {"b-13:9092"}
    cluster.applied = {"b-12:9092": [4000, 4500, 4999]}
    with probe(Target(11)) as one:
        assert one.sample().snapshot.asked == "b-12:9092"
    assert cluster.opened == ["b-12:9092", "b-13:9092", "b-12:9092", "b-12:9092"]  # the dead one once, the target never
    assert clock.now == 1.0


def test_what_is_committed_after_the_question_began_is_not_waited_for(
    cluster: Cluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    """On a busy cluster there is always one record more."""
    clock = Clock()
    monkeypatch.setattr(waiting, "time", clock)
    cluster.down = {"b-13:9092"}
    cluster.applied = {"b-12:9092": [4990, 4995, 4999]}
    clock.slept = lambda: setattr(
        cluster, "view", replace(cluster.view, high_watermark=cluster.view.high_watermark + 5)
    )
    with probe(Target(11)) as one:
        found = one.sample().snapshot.quorum
    assert (clock.now, found and found.high_watermark) == (1.0, 5010)


def test_a_leader_without_followers_proves_nothing(cluster: Cluster, monkeypatch: pytest.MonkeyPatch) -> None:
    """Another one may lead by now, and have committed more."""
    monkeypatch.setattr(waiting, "time", Clock())
    cluster.view = quorum({2: 2000, 3: None})
    with probe() as one, pytest.raises(NoViewError) as caught:
        one.sample()
    assert str(caught.value).startswith(
        "b-11:9092 cannot confirm the committed metadata: no majority of the voters 1,2,3 follows controller 1; b-12"
    )
    cluster.view = quorum({2: 1999, 3: None})
    with probe() as one:
        one.sample()
    cluster.view = replace(quorum(), high_watermark=-1)  # it has just been elected
    with probe() as one, pytest.raises(NoViewError):
        one.sample()


CONTROLLER = Target(2, is_broker=False, is_controller=True)


def test_for_controllers_no_broker_is_asked(cluster: Cluster) -> None:
    cluster.down = {"c-1:9093"}
    cluster.view = quorum(leader=3)
    with probe(CONTROLLER) as one:
        sample = one.sample()
    assert cluster.opened == ["c-1:9093", "c-3:9093", "c-3:9093"]
    assert (sample.snapshot.asked, sample.snapshot.partitions) == ("c-3:9093", ())
    assert sample.behind == {2: Behind(epoch=7)}


def test_no_controller_leads(cluster: Cluster) -> None:
    cluster.view = quorum(leader=-1)
    cluster.down = {"c-3:9093"}
    with probe(CONTROLLER) as one, pytest.raises(NoViewError) as caught:
        one.sample()
    assert str(caught.value) == "c-1:9093 knows no active controller; c-3:9093 did not answer"


def test_nobody_to_ask(cluster: Cluster) -> None:
    empty = Peers({}, {}, 5000, "/library")
    with probe(peers=empty) as one, pytest.raises(NoViewError, match=r"^no broker to ask$"):
        one.sample()
    with probe(CONTROLLER, peers=empty) as one, pytest.raises(NoViewError, match=r"^no controller to ask$"):
        one.sample()


# the ends of the logs on node 11, who is asked, and on node 12, the target; the lag
LAGS: list[tuple[dict[str, int], dict[str, int], int]] = [
    ({"orders-3": 100}, {"orders-3": 40}, 60),
    ({"orders-3": 100}, {"orders-3": 140}, 0),
    ({}, {"orders-3": 40}, 0),
]


@pytest.mark.parametrize(("reference", "own", "records"), LAGS)
def test_a_target_out_of_the_isr_says_how_far_its_logs_are(
    cluster: Cluster, reference: dict[str, int], own: dict[str, int], records: int
) -> None:
    cluster.partitions = (partition("11,13"),)
    cluster.ends = {"b-11:9092": reference, "b-12:9092": own}
    with probe(Target(12)) as one:
        assert one.sample().behind == {12: Behind(1, records)}
        cluster.down = {"b-12:9092"}
        assert one.sample().behind == {12: Behind(1, None)}
        cluster.unfenced = {11, 13}
        opened = len(cluster.opened)
        assert one.sample().behind == {12: Behind(1, None)}
        assert len(cluster.opened) == opened  # a fenced broker is not asked


def test_judgements(cluster: Cluster) -> None:
    cluster.partitions = (partition("11,12"),)
    with probe(Target(12), CONTROLLER) as one:
        now = one.sample()
        assert [item.code for item in one.judge("before", now, None).reasons] == ["below_min_isr"]
        assert [item.code for item in one.judge("after", now, None).reasons] == ["not_fetching"]
        assert (one.needs_another("before", now), one.needs_another("after", now)) == (False, True)
        assert not one.needs_another("none", now)
    cluster.partitions = (partition("11,13"),)
    cluster.ends = {"b-11:9092": {}, "b-12:9092": {}}
    with probe(Target(12)) as one:
        now = one.sample()
        earlier = _health.Sample(now.snapshot, {12: Behind(2, 0)})
        assert (one.needs_another("before", now), one.needs_another("after", now)) == (True, False)
        assert [item.code for item in one.judge("before", now, earlier).reasons] == ["catching_up"]
        assert one.judge("before", now, None).allowed
