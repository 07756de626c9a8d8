"""Each kind of loss that a start could cause, and the way out that its refusal names."""

from __future__ import annotations

from dataclasses import replace

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._guard.actions import Copies, Copy, Disks, Known, Start
from ansible_collections.kraftops.kafka.plugins.module_utils._guard.starts import (
    Kind,
    find_losses,
    must_start_unclean,
    select_exposed,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._guard.verdict import judge_action
from ansible_collections.kraftops.kafka.plugins.module_utils._recovery.start_order import Candidate, plan_round

NAMES = {11: "broker-1", 12: "broker-2", 13: "broker-3"}
HEALTHY = Copies("orders", 0, 11, (11, 12, 13), (11, 12, 13), 2)
LAST = HEALTHY._replace(leader=-1, isr=(), elr=(13,), last_known=(13,))
ELIGIBLE = LAST._replace(last_known=(12,))
FOLLOWER = LAST._replace(elr=(12,), last_known=(12,))
WHOLE, SHORT = Copy(3, 100), Copy(3, 60)
CUT, LEFT = WHOLE._replace(start=50, is_cut=True), WHOLE._replace(left_in="/old")


def ask(copies, partition=LAST, unfenced=(11, 12), confirmed=(), runs=False, is_clean=False, is_recorded=False):
    """Broker 13 starts. A copy is None if the disks have none, and left out if they were not read."""
    disks = {node: Disks({"orders-0": copy} if copy else {}, is_clean) for node, copy in copies.items()}
    known = Known("c", (partition,), frozenset(unfenced), names=NAMES, is_recorded=is_recorded)
    return Start(13, disks, frozenset(confirmed), runs), known


def among(own, other=WHOLE):
    return {11: other, 12: other, 13: own}


ELECT, CONFIRM = "recover_partitions kafka_recover_without=broker-3", "again kafka_confirm_data_loss=broker-3"
# The question, the kind, words of the refusal, and its command.
LOSSES = [
    (ask(among(None), HEALTHY), Kind.COUNTED, "still counts on its copy of orders-0", "again"),
    (ask(among(None)), Kind.BETTER_SERVES, "must not start empty", ELECT),
    (ask(among(SHORT)), Kind.BETTER_SERVES, "ends at offset 60 there, while broker-1 ends at offset 100", ELECT),
    (ask(among(CUT)), Kind.BETTER_SERVES, "lacks the segments before offset 50", ELECT),
    (ask(among(LEFT)), Kind.BETTER_SERVES, "orders-0 is missing there", ELECT),
    (ask(among(SHORT), confirmed=["broker-3"]), Kind.BETTER_SERVES, "ends at offset 60", ELECT),
    (ask({13: None}), Kind.BETTER_SERVES, "broker-1 may have it", ELECT),
    (ask(among(SHORT), confirmed=["orders"]), Kind.BETTER_SERVES, "", f"{ELECT} kafka_confirm_data_loss=orders"),
    (
        ask(among(None), HEALTHY._replace(leader=13, isr=(13,)), unfenced=NAMES, runs=True),
        Kind.BETTER_SERVES,
        "Stop Kafka on broker-3",
        "site",
    ),
    (ask(among(SHORT), unfenced=()), Kind.BETTER_STOPPED, "Start Kafka on broker-1 too", "site"),
    (ask(among(SHORT), LAST._replace(offline=(11, 12))), Kind.BETTER_STOPPED, "Repair its failed directories", "site"),
    (ask(among(LEFT, SHORT)), Kind.LEFT, "Put /old back into kafka_log_dirs of broker-3", "again"),
    (ask(among(LEFT, SHORT), confirmed=["broker-3"]), Kind.LEFT, "is in /old on broker-3", "again"),
    (ask(among(LEFT, SHORT), HEALTHY._replace(isr=(11,)), (), is_recorded=True), Kind.LEFT, "is in /old", "again"),
    (
        ask({11: None, 12: CUT, 13: SHORT._replace(left_in="/old")}, FOLLOWER),
        Kind.LEFT,
        "Put /old back into kafka_log_dirs of broker-3",
        "again",
    ),
    (ask({13: None}, unfenced=()), Kind.UNREAD, "broker-1, broker-2, which were not read", CONFIRM),
    (ask({13: CUT}, unfenced=()), Kind.UNREAD, "which were not read", CONFIRM),
    (ask({13: SHORT._replace(committed=90)}, unfenced=()), Kind.UNREAD, "which were not read", CONFIRM),
    (ask(among(None, None)), Kind.GONE, "no other broker has a copy", CONFIRM),
    (ask(among(CUT, SHORT), LAST._replace(min_isr=1)), Kind.CUT, "file ownership: orders-0 from broker-1", "site"),
    (ask(among(CUT, SHORT), LAST._replace(min_isr=1), confirmed=["broker-3"]), Kind.CUT, "old segments", "site"),
    (ask({11: SHORT, 12: CUT, 13: None}), Kind.CUT, "were deleted on broker-2", "site"),
    (
        ask(among(CUT, Copy(3, 20)), LAST._replace(min_isr=1)),
        Kind.CUT,
        "that no copy has are given up",
        "site kafka_confirm_data_loss=orders",
    ),
    (ask(among(None), FOLLOWER, unfenced=(11,)), Kind.WAITS, "Kafka waits for broker-2", "site"),
    (ask({11: SHORT, 12: SHORT, 13: WHOLE}, ELIGIBLE), Kind.LETS_LEAD, "Stop Kafka on broker-2", "site"),
    (ask({11: WHOLE, 12: SHORT, 13: None}, ELIGIBLE), Kind.LETS_LEAD, "let broker-2 lead orders-0", "site"),
]
SAFE = {
    "whole": ask(among(WHOLE)),
    "the longest": ask(among(WHOLE, SHORT)),
    "whole, and the others were not read": ask({13: WHOLE}, unfenced=()),
    "clean, and the others have only what was not committed": ask(among(SHORT), is_clean=True),
    "out of sync while another leads": ask(among(None), HEALTHY._replace(isr=(11, 12))),
    "short, and not awaited": ask(among(SHORT), FOLLOWER, unfenced=(11,)),
    "empty, and a whole last leader waits for it": ask(among(None), ELIGIBLE),
    "gone, and its host confirmed": ask(among(None, None), confirmed=["broker-3"]),
    "left, and its topic confirmed": ask(among(LEFT, None), confirmed=["orders"]),
    "cut, and its topic confirmed": ask(among(CUT, SHORT), LAST._replace(min_isr=1), confirmed=["orders"]),
    "leads, and was read first": ask(among(SHORT), HEALTHY._replace(leader=13, isr=(13,)), NAMES, runs=True),
}


@pytest.mark.parametrize(("question", "kind", "words", "command"), LOSSES)
def test_a_loss_and_its_way_out(question, kind, words, command):
    assert [loss.kind for loss in find_losses(*question)] == [kind]
    (refusal,) = judge_action(*question)
    assert words in str(refusal)
    assert " ".join([refusal.step.playbook, *map("=".join, refusal.step.variables.items())]) == command


def test_every_kind_has_a_case():
    assert {case[1] for case in LOSSES} == set(Kind)


@pytest.mark.parametrize("case", SAFE)
def test_a_safe_start(case):
    assert judge_action(*SAFE[case]) == []


def test_a_short_eligible_replica_loses_its_mark_of_a_clean_shutdown():
    assert must_start_unclean(*ask(among(None), ELIGIBLE, is_clean=True))
    assert not must_start_unclean(*ask(among(WHOLE), ELIGIBLE, is_clean=True))


def test_the_canary_is_not_compared():
    assert select_exposed(Known(partitions=(LAST._replace(topic="__kraftops_canary"), LAST)), 13, False) == [LAST]


def test_the_step_that_gives_up_messages_comes_last():
    single = Copies("logs", 0, -1, (11,), (11,))
    action, _known = ask(among(None))
    known = Known("c", (single, LAST), frozenset({12}), names=NAMES)
    planned = plan_round(known, action.disks, {11: Candidate(), 13: Candidate()}, frozenset())
    assert [list(refusal.step.variables) for refusal in planned.refusals] == [
        ["kafka_recover_without"],
        ["kafka_confirm_data_loss"],
    ]


def test_brokers_that_wait_for_each_other_are_told_what_to_copy():
    first, second = Copies("a", 0, -1, (11, 12), (11,)), Copies("b", 0, -1, (11, 12), (12,))
    disks = {11: Disks({"b-0": WHOLE}), 12: Disks({"a-0": WHOLE})}
    planned = plan_round(
        Known("c", (first, second), names=NAMES), disks, dict.fromkeys(disks, Candidate()), frozenset()
    )
    assert planned.starting == []
    assert "of broker-1, in place of its own: a-0 from broker-2" in planned.refusals[0].step.text


@pytest.mark.parametrize(("controllers", "warns"), [({11, 12, 13}, True), ({1, 2, 11}, False)])
def test_only_the_stop_of_a_combined_node_warns_about_the_quorum(controllers, warns):
    action, known = ask({11: SHORT, 12: SHORT, 13: WHOLE}, ELIGIBLE)
    (refusal,) = judge_action(action, replace(known, controllers=frozenset(controllers)))
    assert refusal.step.text.startswith("Stop Kafka on broker-2")
    assert ("the quorum is lost" in refusal.step.text) is warns


@pytest.mark.parametrize(
    ("own", "words"), [(None, "is missing there"), (LEFT, "is missing there"), (CUT, "lacks the segments")]
)
def test_deleted_files_are_named_before_copies_that_only_end_earlier(own, words):
    """After any crash under traffic, some copies lack a few messages that were never acknowledged."""
    busy = [LAST._replace(topic="busy", number=number) for number in range(4)]
    action, known = ask(among(own))
    disks = {
        node: Disks({**found.copies, **{item.name: SHORT if node == 13 else WHOLE for item in busy}})
        for node, found in action.disks.items()
    }
    (refusal,) = judge_action(replace(action, disks=disks), replace(known, partitions=(*busy, LAST)))
    assert "copy of orders-0, busy-0" in refusal.reason
    assert f"but orders-0 {words}" in refusal.reason
