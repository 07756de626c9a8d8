"""The gate before a restart: every way in which it says yes, and every way in which it says no."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.snapshot import Snapshot
from ansible_collections.kraftops.kafka.plugins.module_utils._rolling.gates import (
    Behind,
    Question,
    Target,
    Verdict,
    is_deadlocked,
    judge_before,
)
from tests.unit.plugins.module_utils.views import partition, quorum, snapshot


def ask(view: Snapshot, *node_ids: int, **more: Any) -> Verdict:
    return judge_before(view, Question(tuple(Target(node_id) for node_id in node_ids), **more))


def texts(verdict: Verdict) -> tuple[list[str], list[str]]:
    return [f"{one.code}: {one.text}" for one in verdict.reasons], [f"{one.code}: {one.text}" for one in verdict.notes]


FULL, WEAK = partition("11,12,13"), partition("11,12")
# ISR, min ISR, targets, unavailable, fenced, the reason
BLOCKED = [
    ("11,12", 2, (12,), (), (), "partition orders-3: ISR 11,12 (min 2) includes target 12"),
    ("12", 2, (12,), (), (), "partition orders-3: ISR 12 (min 2) includes target 12"),
    ("12", 1, (12,), (), (), "partition orders-3: ISR 12 (min 1) includes target 12"),
    ("11,12,13", 2, (12, 13), (), (), "partition orders-3: ISR 11,12,13 (min 2) includes targets 12,13"),
    ("11,12,13", 1, (11, 12, 13), (), (), "partition orders-3: ISR 11,12,13 (min 1) includes targets 11,12,13"),
    (
        "11,12,13",
        2,
        (12,),
        (13,),
        (),
        "partition orders-3: ISR 11,12,13 (min 2) includes target 12 (13 unavailable)",
    ),
    (
        "11,12,13",
        2,
        (12,),
        (),
        (13,),
        "partition orders-3: ISR 11,12,13 (min 2) includes target 12 (13 unavailable)",
    ),
    ("12,13", 2, (12,), (11,), (), "partition orders-3: ISR 12,13 (min 2) includes target 12"),
]


@pytest.mark.parametrize(("isr", "minimum", "targets", "unavailable", "fenced", "text"), BLOCKED)
def test_a_partition_says_no(
    isr: str, minimum: int, targets: tuple[int, ...], unavailable: tuple[int, ...], fenced: tuple[int, ...], text: str
) -> None:
    view = snapshot(partition(isr), min_isr={"orders": minimum}, fenced=fenced)
    verdict = ask(view, *targets, unavailable=frozenset(unavailable))
    assert not verdict.allowed
    assert texts(verdict)[0] == [f"below_min_isr: {text}"]


# ISR, min ISR, targets, unavailable, fenced
OPEN = [
    ("11,12,13", 2, (12,), (), ()),
    ("11,12,13", 1, (12, 13), (), ()),
    ("11,12", 1, (12,), (), ()),
    ("11,13", 2, (12,), (), ()),  # the target is out of the ISR: it takes nothing away
    ("11", 2, (12,), (), ()),
    ("", 2, (12,), (), ()),
    ("12", 2, (12,), (), (12,)),  # fenced, and last of the ISR: it serves nobody
    ("11,12", 2, (1,), (), ()),  # a controller holds no partition
    ("11,12,13", 2, (12,), (12,), ()),
]


@pytest.mark.parametrize(("isr", "minimum", "targets", "unavailable", "fenced"), OPEN)
def test_a_partition_says_yes(
    isr: str, minimum: int, targets: tuple[int, ...], unavailable: tuple[int, ...], fenced: tuple[int, ...]
) -> None:
    view = snapshot(partition(isr), min_isr={"orders": minimum}, fenced=fenced)
    assert ask(view, *targets, unavailable=frozenset(unavailable)).allowed


@pytest.mark.parametrize("replicas", ["11,12,13", "12"])
def test_a_partition_without_a_leader_does_not_keep_its_last_broker_from_a_restart(replicas):
    """Its directory has failed there, and only a restart brings it back."""
    view = snapshot(FULL, partition("12", "payments", replicas, leader=-1))
    assert texts(ask(view, 12, refuse_unsafe=True))[0] == []


def test_every_partition_counts() -> None:
    view = snapshot(FULL, partition("12,13", "payments"), FULL)
    assert texts(ask(view, 12))[0] == ["below_min_isr: partition payments-3: ISR 12,13 (min 2) includes target 12"]
    assert ask(view, 11).allowed


def test_a_broker_that_no_longer_follows_the_controllers_counts_as_down() -> None:
    view = snapshot(FULL, quorum=quorum({13: 5000}))
    reasons, notes = texts(ask(view, 12))
    assert reasons == ["below_min_isr: partition orders-3: ISR 11,12,13 (min 2) includes target 12 (13 unavailable)"]
    assert notes == ["broker_silent: brokers that do not follow the active controller: 13"]
    assert ask(snapshot(FULL, quorum=quorum({13: 4999})), 12).allowed


SINGLE, PAIR = partition("12", "single", "12"), partition("11,12", "pair", "11,12")
SINGLE_TEXT = "unsafe_topic: topic single: 1 replica, partitions 3 are unavailable during the restart, for reads too"
PAIR_TEXT = (
    "unsafe_topic: topic pair: 2 replicas with min ISR 2, partitions 3 accept no acks=all writes during the restart"
)


@pytest.mark.parametrize("one_of", [1, 2])
def test_topics_without_a_replica_to_spare(one_of: int) -> None:
    view = snapshot(FULL, SINGLE, PAIR, min_isr={"single": one_of})
    assert texts(ask(view, 12)) == ([], [PAIR_TEXT, SINGLE_TEXT])
    assert texts(ask(view, 12, refuse_unsafe=True)) == ([PAIR_TEXT, SINGLE_TEXT], [])
    assert texts(ask(view, 11, refuse_unsafe=True)) == ([PAIR_TEXT], [])
    assert texts(ask(view, 13, refuse_unsafe=True)) == ([], [])


PAIR_WAITS = "below_min_isr: partition pair-3: ISR 12 (min 2) includes target 12, and replica 11 is not in sync yet"
PAIR_DOWN = "below_min_isr: partition pair-3: ISR 11,12 (min 2) includes target 12 (11 unavailable)"
FULL_WAITS = "below_min_isr: partition full-3: ISR 11,12 (min 3) includes target 12, and replica 13 is not in sync yet"
FULL_TEXT = (
    "unsafe_topic: topic full: 3 replicas with min ISR 3, partitions 3 accept no acks=all writes during the restart"
)
# topic, replicas, min ISR, ISR, what is counted as down, reasons, notes
NOTHING_TO_SPARE: list[tuple[str, str, int, str, tuple[int, ...], list[str], list[str]]] = [
    ("pair", "11,12", 2, "11,12", (), [], [PAIR_TEXT]),
    ("pair", "11,12", 2, "12", (), [PAIR_WAITS], []),
    ("pair", "11,12", 2, "11,12", (11,), [PAIR_DOWN], []),
    ("pair", "11,12", 2, "11", (), [], []),  # the target is the one that is behind: it takes nothing away
    ("pair", "11,12", 3, "11,12", (), [], [PAIR_TEXT.replace("ISR 2", "ISR 3")]),
    ("pair", "11,12", 3, "12", (), [PAIR_WAITS.replace("min 2", "min 3")], []),
    ("full", "11,12,13", 3, "11,12,13", (), [], [FULL_TEXT]),
    ("full", "11,12,13", 3, "11,12", (), [FULL_WAITS], []),
    ("single", "12", 2, "12", (), [], [SINGLE_TEXT]),
    ("single", "12", 1, "12", (), [], [SINGLE_TEXT]),
]


@pytest.mark.parametrize(("topic", "replicas", "minimum", "isr", "down", "reasons", "notes"), NOTHING_TO_SPARE)
def test_a_replica_that_exists_and_is_not_in_sync_is_waited_for(
    topic: str, replicas: str, minimum: int, isr: str, down: tuple[int, ...], reasons: list[str], notes: list[str]
) -> None:
    view = snapshot(partition(isr, topic, replicas), min_isr={topic: minimum})
    found = texts(ask(view, 12, unavailable=frozenset(down)))
    assert (found[0], [one for one in found[1] if one.startswith("unsafe")]) == (reasons, notes)
    refused = ask(view, 12, unavailable=frozenset(down), refuse_unsafe=True)
    assert texts(refused)[0] == reasons + notes


def test_both_replicas_of_a_pair_are_not_taken_together() -> None:
    reason = "below_min_isr: partition pair-3: ISR 11,12 (min 2) includes targets 11,12"
    assert texts(ask(snapshot(PAIR), 11, 12))[0] == [reason]


@pytest.mark.parametrize(("count", "more"), [(10, ""), (11, ",..."), (12, ",...")])
def test_many_partitions_of_an_unsafe_topic_are_one_note(count: int, more: str) -> None:
    several = [SINGLE._replace(number=number) for number in range(count)]
    text = f"topic single: 1 replica, partitions 0,1,2,3,4,5,6,7,8,9{more} are unavailable during the restart, for reads too"
    assert texts(ask(snapshot(*several), 12))[1] == [f"unsafe_topic: {text}"]


UNDER = "under_replicated: 1 partitions are under-replicated, such as orders-3: ISR 11,12 of replicas 11,12,13"
MOVED = "reassignment: 1 partitions are being reassigned, such as orders-3"
FENCED = "broker_fenced: fenced brokers: 13"


def test_trouble_elsewhere_closes_only_a_strict_gate() -> None:
    view = snapshot(WEAK, min_isr={"orders": 1}, fenced=(13,), adding={"orders-3": (13,)})
    assert texts(ask(view, 12)) == ([], [UNDER, MOVED, FENCED])
    assert texts(ask(view, 12, strict=True)) == ([UNDER, MOVED, FENCED], [])
    assert texts(ask(view, 13, strict=True)) == ([MOVED], [])  # the rest is the target's own trouble
    assert ask(snapshot(FULL), 12, strict=True).allowed


LATE = "voter_behind: voter 3 is 2000 ms behind the leader"
UNSEEN = "voter_behind: voter 3 has not been seen by the leader"
DOWN = "voter_behind: voter 3 is unavailable"
# quorum, targets, more of the question, reasons, notes
QUORUM: list[tuple[Any, tuple[int, ...], dict[str, Any], list[str], list[str]]] = [
    (quorum(), (2,), {}, [], []),
    (quorum(), (1,), {}, [], []),
    (quorum(), (11,), {}, [], []),
    (quorum(), (1, 2), {}, ["quorum: voters 1,2,3: 2 must stay caught up, but without 1,2 only 1 would (3)"], []),
    (quorum({3: 1999}), (2,), {}, [], []),
    (
        quorum({3: 2000}),
        (2,),
        {},
        ["quorum: voters 1,2,3: 2 must stay caught up, but without 2 only 1 would (1)", LATE],
        [],
    ),
    (
        quorum({3: None}),
        (1,),
        {},
        ["quorum: voters 1,2,3: 2 must stay caught up, but without 1 only 1 would (2)", UNSEEN],
        [],
    ),
    (
        quorum(),
        (2,),
        {"unavailable": frozenset({3})},
        ["quorum: voters 1,2,3: 2 must stay caught up, but without 2 only 1 would (1)", DOWN],
        [],
    ),
    (quorum({3: 2000}), (3,), {}, [], []),  # it does not keep up: it takes nothing away
    (quorum({2: None, 3: 2000}), (2,), {}, [], [LATE]),
    (quorum({2: None, 3: 2000}), (2,), {"strict": True}, [LATE], []),
    (quorum({3: 2000}, voters=5), (2,), {}, [], [LATE]),
    (
        quorum({3: 2000}, voters=5),
        (2,),
        {"strict": True},
        ["quorum: voters 1,2,3,4,5: 4 must stay caught up, but without 2 only 3 would (1,4,5)", LATE],
        [],
    ),
    (quorum(voters=5), (2, 4), {"strict": True}, [], []),
    (
        quorum({3: 2000}, voters=5),
        (2, 4),
        {},
        ["quorum: voters 1,2,3,4,5: 3 must stay caught up, but without 2,4 only 2 would (1,5)", LATE],
        [],
    ),
    (quorum(leader=-1), (2,), {}, ["no_leader: the quorum has no leader"], []),
    (
        quorum(voters=1),
        (1,),
        {},
        [],
        ["small_quorum: the quorum has 1 voter and is unavailable during the restart"],
    ),
    (
        quorum(voters=2),
        (2,),
        {},
        [],
        ["small_quorum: the quorum has 2 voters and is unavailable during the restart"],
    ),
    (
        quorum({2: 3000}, voters=2),
        (1,),
        {},
        [
            "quorum: voters 1,2: 1 must stay caught up, but without 1 only 0 would (none)",
            "voter_behind: voter 2 is 3000 ms behind the leader",
        ],
        [],
    ),
]


@pytest.mark.parametrize(("view", "targets", "more", "reasons", "notes"), QUORUM)
def test_the_quorum(
    view: Any, targets: tuple[int, ...], more: dict[str, Any], reasons: list[str], notes: list[str]
) -> None:
    assert texts(ask(snapshot(quorum=view), *targets, **more)) == (reasons, notes)


def test_without_a_view_of_the_quorum_only_partitions_are_judged() -> None:
    assert ask(snapshot(FULL, quorum=None), 12).allowed
    assert not ask(snapshot(WEAK, quorum=None), 12).allowed


def test_the_clocks_of_leader_and_host_are_not_compared() -> None:
    """A leader whose clock is years off says the same of its voters."""
    view = quorum({3: 10})
    shifted = {node_id: row.__class__(row.node_id, "", 5000, 1, 1) for node_id, row in view.voters.items()}
    assert ask(snapshot(quorum=view.__class__(1, 1, 5000, shifted, {})), 2).allowed


# now, earlier, the reason
PROGRESS: list[tuple[Behind, Behind | None, str]] = [
    (Behind(3, 100), None, ""),
    (Behind(3, 100), Behind(3, 100), ""),
    (Behind(3, 101), Behind(3, 100), ""),
    (Behind(4, 10), Behind(3, 100), ""),
    (Behind(0, None), Behind(3, 100), ""),  # it is back
    (Behind(3, None), Behind(3, 100), ""),
    (Behind(2, 100), Behind(3, 100), "out of 2 ISRs, 100 records behind"),
    (Behind(3, 99), Behind(3, 100), "out of 3 ISRs, 99 records behind"),
    (Behind(0, None, 50, 7), Behind(0, None, 90, 7), "50 records behind the active controller"),
    (Behind(0, None, 50, 8), Behind(0, None, 90, 7), ""),  # another leader: not comparable
    (Behind(0, None, 90, 7), Behind(0, None, 90, 7), ""),
]


@pytest.mark.parametrize(("now", "earlier", "text"), PROGRESS)
def test_a_target_that_comes_back_by_itself_is_not_disturbed(now: Behind, earlier: Behind | None, text: str) -> None:
    verdict = ask(snapshot(FULL), 12, now={12: now}, earlier={12: earlier} if earlier else {})
    assert texts(verdict)[0] == ([f"catching_up: node 12 is catching up: {text}"] if text else [])


def test_a_target_that_recovers_its_logs_is_not_disturbed() -> None:
    verdict = judge_before(snapshot(partition("11,13")), Question((Target(12, recovering=True),)))
    assert texts(verdict)[0] == ["recovering: node 12 is recovering its logs"]


def test_a_combined_node_needs_both_gates() -> None:
    rows = quorum({2: 2000})
    view = snapshot(partition("1,3", replicas="1,2,3"), quorum=rows)
    view = Snapshot(**{**view.__dict__, "unfenced": frozenset({1, 2, 3})})
    codes = [one.code for one in judge_before(view, Question((Target(3, True, True),))).reasons]
    assert codes == ["below_min_isr", "quorum", "voter_behind"]


def test_a_quorum_does_not_speak_about_a_broker_alone() -> None:
    assert texts(ask(snapshot(FULL, quorum=quorum({3: 9000})), 12)) == ([], [])


def test_a_target_that_nobody_has_measured_is_not_behind() -> None:
    assert texts(ask(snapshot(FULL), 12, earlier={12: Behind(3, 100)})) == ([], [])


@pytest.mark.parametrize(
    ("degraded", "late", "recovering", "expected"),
    [
        ({1, 2}, {}, False, True),
        ({1}, {}, False, False),
        ({2, 3}, {}, False, False),
        ({1, 2}, {3: None}, False, False),
        ({1, 2}, {}, True, False),
    ],
)
def test_a_stop_by_hand_is_only_advised_if_failed_directories_alone_close_the_gate(
    degraded, late, recovering, expected
):
    view = snapshot(WEAK._replace(replicas=(1, 2, 3), isr=(1, 3), leader=1), quorum=quorum(late))
    view = replace(view, unfenced=frozenset((1, 2, 3)), degraded=frozenset(degraded))
    verdict = judge_before(view, Question((Target(1, is_controller=True, recovering=recovering),)))
    assert (verdict.allowed, is_deadlocked(view, [1], verdict)) == (False, expected)
