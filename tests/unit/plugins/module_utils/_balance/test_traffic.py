"""Plans by traffic: the goal is reached by leaders first, the hard goals hold, and noise moves nothing."""

from __future__ import annotations

import random

import pytest
from hypothesis import given, settings

from ansible_collections.kraftops.kafka.plugins.module_utils._balance.cluster import (
    MIB,
    Broker,
    Disk,
    Layout,
    Placed,
    Wishes,
    crowded_racks,
    rack_rule,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._balance.fair_shares import taking_part
from ansible_collections.kraftops.kafka.plugins.module_utils._balance.metrics import measure_layout
from ansible_collections.kraftops.kafka.plugins.module_utils._balance.plan import apply_plan, plan_moves
from ansible_collections.kraftops.kafka.plugins.module_utils._balance.traffic_text import Traffic, describe_traffic
from tests.unit.plugins.module_utils._balance.test_plan import MANY, clusters
from tools.bench.balance import busiest, filled, loaded, remeasured, thirds

ANY = Wishes()
ROWS = [(1, 2, 3), (2, 3, 1), (3, 1, 2)]


def build(racks: str, rows: list[tuple[int, ...]], rates: list[float]) -> Layout:
    """Return a cluster with one topic; rates are in MiB/s."""
    brokers = {node: Broker(node, f"broker-{node}", rack) for node, rack in enumerate(racks, 1)}
    placed = [
        Placed("clicks", n, row[0], row, MIB, rate=int(rate * MIB)) for n, (row, rate) in enumerate(zip(rows, rates))
    ]
    return Layout(brokers, tuple(placed))


def settle(layout: Layout, wishes: Wishes = ANY) -> Layout:
    return apply_plan(layout, plan_moves(layout, wishes))


def describe(layout: Layout) -> list[str]:
    return describe_traffic(Traffic(layout, ANY), Traffic(settle(layout), ANY), ANY)


@pytest.mark.parametrize("seed", range(16))
def test_the_goal_is_reached_or_a_partition_is_named_and_a_second_plan_is_empty(seed: int) -> None:
    dice = random.Random(seed)  # noqa: S311 a test
    layout = loaded(filled(thirds(dice.choice((3, 6))), 120, dice), dice)
    after = settle(remeasured(layout, 0.03, dice))
    mean = sum(placed.rate for placed in after.partitions) / len(after.brokers)
    largest = max(after.partitions, key=lambda placed: placed.rate)
    if largest.rate > 1.15 * mean:
        assert f"the partition {largest.name}," in " ".join(describe(after))
    else:
        assert max(busiest(after)) <= 0.15
    assert not any(crowded_racks(after, placed, rack_rule(after, ANY)) for placed in after.partitions)
    assert plan_moves(remeasured(after, 0.03, dice), ANY).empty


@settings(MANY, max_examples=100)
@given(clusters())
def test_traffic_breaks_no_hard_goal_in_any_cluster(cluster: tuple[Layout, Wishes]) -> None:
    idle, wishes = cluster
    layout = loaded(idle, random.Random(1)) if idle.partitions else idle  # noqa: S311 a test
    plan = plan_moves(layout, wishes)
    after, by_count = apply_plan(layout, plan), settle(idle, wishes)
    assert plan == plan_moves(layout._replace(partitions=layout.partitions[::-1]), wishes)
    rule, taking = rack_rule(layout, wishes), set(taking_part(layout, wishes))
    for old, new, usual in zip(layout.partitions, after.partitions, by_count.partitions):
        assert len(set(new.replicas)) == len(new.replicas) == len(usual.replicas)
        assert set(new.replicas) - set(old.replicas) <= taking
        assert not crowded_racks(after, new, rule) or crowded_racks(by_count, usual, rule)
        assert new.replicas == usual.replicas or not wishes.leaves(old.topic)
    lines = describe_traffic(Traffic(layout, wishes), Traffic(after, wishes), wishes)
    assert not lines or len(lines) >= len(layout.brokers)


def test_leaders_suffice_and_the_report_says_what_each_broker_receives() -> None:
    layout = build("abc", ROWS * 3, [2, 0, 0] * 3)
    assert describe(layout)[0] == (
        "broker-1 receives 6 MiB/s from producers and carries 18 MiB/s with replication; "
        "after the plan it receives 2 MiB/s from producers and carries 10 MiB/s with replication"
    )
    assert measure_layout(settle(layout), ANY)["off"] == []


@pytest.mark.parametrize("seed", range(8))
def test_racks_of_different_sizes_do_not_push_the_producers_to_the_large_one(seed: int) -> None:
    dice = random.Random(seed)  # noqa: S311 a test
    rows = [(2, 3, 1), (2, 3, 4)] * 4 + [(3, 2, 1), (3, 2, 4)] * 4 + [(1, 2, 3), (4, 2, 3)] * 8
    layout = build("abca", rows, [0.6, 0.5, 0.4, 0.5, 0.4, 0.3, 0.2, 0.3] + [0] * 24)
    plan = plan_moves(remeasured(layout, 0.03, dice), ANY)
    after = apply_plan(layout, plan)
    assert (plan.moves, busiest(after)[0] <= 0.15) == ((), True)
    assert plan_moves(remeasured(after, 0.03, dice), ANY).empty


def test_the_number_of_leaders_gives_way_also_in_a_later_plan() -> None:
    after = settle(build("abc", ROWS * 3, [4] + [1] * 8))
    assert [placed.leader for placed in after.partitions].count(after.partitions[0].leader) == 1
    assert plan_moves(after, ANY).empty
    idle = after._replace(partitions=tuple(placed._replace(rate=0) for placed in after.partitions))
    assert plan_moves(idle, ANY).reorders


def split(busy: int = 12) -> Layout:
    """Return a cluster that is even by count, in which half of the brokers hold all the busy partitions."""
    rows = ROWS * 4 + [tuple(node + 3 for node in row) for row in ROWS] * 4
    return build("abcabc", rows, [2] * busy + [0] * (24 - busy))


def test_data_moves_where_leaders_cannot_help_and_the_replicas_stay_even() -> None:
    after = settle(split())
    assert max(busiest(after)) <= 0.15
    assert measure_layout(after, ANY)["worst"]["replicas"] <= 0.1


def test_exclusions_and_full_disks_are_respected() -> None:
    layout = split()
    assert plan_moves(layout, Wishes(exclude_topics=("clicks",))).empty
    full = {**layout.brokers, 5: layout.brokers[5]._replace(disks={"/d": Disk(100 * MIB, 5 * MIB)})}
    plan = plan_moves(layout._replace(brokers=full), Wishes(exclude_brokers=frozenset({4})))
    assert {node for move in plan.moves for node in move.adding} == {3, 6}


def test_nothing_is_relieved_while_a_broker_is_down_unless_it_is_drained() -> None:
    layout = split(busy=10)
    layout = layout._replace(brokers={**layout.brokers, 6: layout.brokers[6]._replace(serves=False)})
    assert plan_moves(layout, ANY).moves == ()
    assert describe(layout)[-1].endswith("while these are not serving: broker-6")
    wishes = Wishes(drain=frozenset({6}))
    after = settle(layout, wishes)
    assert not any(6 in placed.replicas for placed in after.partitions)
    assert Traffic(after, wishes).over == {}


def test_partitions_that_cannot_be_divided_evenly_are_not_shuffled() -> None:
    layout = build("abc", [*ROWS, ROWS[0]], [4.1, 3.9, 4, 4])
    assert plan_moves(layout, ANY).empty
    assert describe(layout)[-1].endswith("helps enough. Its busiest partition is clicks-0, which receives 4.1 MiB/s")
