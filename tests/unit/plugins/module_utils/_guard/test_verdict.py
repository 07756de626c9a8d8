"""What the guard refuses, and the way out that it names."""

from __future__ import annotations

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._guard.actions import (
    Copies,
    Disks,
    ElectUnclean,
    Erase,
    Format,
    Known,
    Reassign,
    Restore,
    Start,
    Stop,
    Unregister,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._guard.verdict import judge_action

NAMES = {1: "controller-1", 11: "broker-1", 12: "broker-2", 13: "broker-3", 14: "broker-4"}
HEALTHY = Copies("orders", 0, 11, (11, 12, 13), (11, 12, 13), 2)
WITHOUT_13 = HEALTHY._replace(isr=(11, 12))
LAST_IN_ISR = HEALTHY._replace(leader=-1, isr=(13,))
LAST_IN_ELR = HEALTHY._replace(leader=-1, isr=(), elr=(13,), last_known=(13,))
LAST_KNOWN = HEALTHY._replace(leader=-1, isr=(), last_known=(13,))
SINGLE = Copies("logs", 0, -1, (13,), (13,))
EMPTY = Format({13: frozenset()})


def know(*partitions, unfenced=(11, 12), voters=(True, True, True)):
    return Known(
        "c", partitions, frozenset(unfenced), dict(enumerate(voters, 1)), names=NAMES, brokers=frozenset((11, 12, 13))
    )


UNREAD = Known(reason="refused", names=NAMES, brokers=frozenset((11, 12, 13)))
ALL_EMPTY = dict.fromkeys((11, 12, 13), frozenset())
CASES = [
    (EMPTY, know(WITHOUT_13), ""),
    (EMPTY, know(HEALTHY), "Kafka still counts on its copy of orders-0"),
    *(
        (EMPTY, know(last), "it has the last in-sync copy of orders-0")
        for last in (LAST_IN_ISR, LAST_IN_ELR, LAST_KNOWN)
    ),
    (
        Format({13: frozenset()}, confirmed=frozenset({"broker-3", "orders"})),
        know(LAST_IN_ELR),
        "run kraftops.kafka.recover_partitions",
    ),
    (Format({13: frozenset({"orders-0"})}), know(LAST_IN_ELR), ""),
    (Format({11: frozenset()}), know(LAST_IN_ELR, unfenced=(12,)), "Kafka waits for broker-3"),
    (EMPTY, know(LAST_IN_ELR, unfenced=(14,)), "could delete the copies on broker-1, broker-2, which were not read"),
    (Format({11: frozenset()}), know(LAST_KNOWN._replace(elr=(11,)), unfenced=(12, 13)), ""),
    (Start(13, {13: Disks()}), UNREAD, "neither a broker nor a controller's disk could be asked (refused)"),
    (Start(13, {13: Disks()}), know(WITHOUT_13), ""),
    (Start(13, {13: Disks()}), know(SINGLE), "kafka_confirm_data_loss=broker-3"),
    (EMPTY, know(SINGLE), "no other broker has a copy of logs-0"),
    (Format({13: frozenset()}, confirmed=frozenset({"logs"})), know(SINGLE), ""),
    (Format({13: frozenset()}, confirmed=frozenset({"broker-2"})), know(SINGLE), "kafka_confirm_data_loss=broker-3"),
    (Format({13: frozenset()}, confirmed=frozenset({"broker-3"})), UNREAD, "no broker could be asked (refused)"),
    (Format(ALL_EMPTY), UNREAD, "kafka_confirm_data_loss=broker-1,broker-2,broker-3"),
    (Format(ALL_EMPTY, confirmed=frozenset(NAMES.values())), UNREAD, ""),
    (
        Format({13: frozenset()}, cluster_id="other"),
        know(WITHOUT_13),
        "belong to cluster c, but the disks to cluster other",
    ),
    (Format(controllers=frozenset({1})), know(voters=(False, True, True)), ""),
    (
        Format(controllers=frozenset({1})),
        know(voters=(False, False, True)),
        "2 other voters must keep up with the quorum, and 1 do",
    ),
    (Format(controllers=frozenset({4})), know(voters=(False, True, True)), ""),
    (Format(controllers=frozenset({1})), UNREAD, "run kraftops.kafka.recover_quorum"),
    (Stop(frozenset({14}), frozenset({4})), know(HEALTHY), ""),
    (Stop(frozenset({11})), know(HEALTHY), "broker-1 must not stop for good: it still has replicas of orders-0"),
    (Stop(frozenset({14})), UNREAD, "no other broker could be asked"),
    (Stop(controllers=frozenset({1})), know(), "it is still a voter"),
    (Stop(controllers=frozenset({1})), UNREAD, "no active controller could be asked"),
    (Unregister(frozenset({14})), know(HEALTHY), ""),
    (Unregister(frozenset({12})), know(), "it still runs"),
    (Unregister(frozenset({13})), know(WITHOUT_13), "it still has replicas of orders-0"),
    (Reassign({"orders-0": (11, 12, 14)}), know(WITHOUT_13), ""),
    (Reassign({"orders-0": (11,)}), know(HEALTHY), "1 replica would be too few for min.insync.replicas 2"),
    (Reassign({"orders-0": (11, 12)}), know(HEALTHY._replace(min_isr=1)), ""),
    (
        Reassign({"orders-0": (11, 13)}),
        know(WITHOUT_13._replace(min_isr=1)),
        "a replica that would stay is not in sync",
    ),
    (Reassign({"orders-0": (14, 11, 12)}), know(HEALTHY._replace(replicas=(14, 11, 12, 13), adding=(14,))), ""),
    (Reassign({"logs-0": (11,)}), know(SINGLE), "logs-0: no leader to copy from"),
    (Reassign({"orders-0": (11, 12, 14)}), UNREAD, "no replica can be moved"),
    (ElectUnclean({"orders-0": 12}, frozenset({13})), know(LAST_IN_ELR), ""),
    (
        ElectUnclean({"orders-0": 12}, frozenset({13})),
        know(LAST_IN_ELR, unfenced=(12,)),
        "broker-1 does not serve its copy",
    ),
    (
        ElectUnclean({"orders-0": 12}, frozenset({12, 13})),
        know(LAST_IN_ELR._replace(offline=(12,))),
        "best copy of orders-0 does not run",
    ),
    (Erase("c", "c", False), Known(), ""),
    (Erase("c", "other", False), Known(), "belongs to cluster other, not c"),
    (Restore("c", {"broker-1": "c"}), Known(), ""),
    (Restore("c", {"broker-1": "other"}), Known(), "broker-1 has metadata of another cluster"),
]


@pytest.mark.parametrize(("action", "known", "why"), CASES)
def test_verdict(action, known, why):
    refusals = [
        " ".join([str(refusal), *map("=".join, refusal.step.variables.items())])
        for refusal in judge_action(action, known)
    ]
    assert why in refusals[0] if why else refusals == []
