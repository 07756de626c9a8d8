"""The planner on hundreds of random clusters: what must hold for every one; and on small ones, what exactly it does."""

from __future__ import annotations

import itertools
import random
from collections import Counter
from collections.abc import Callable, Sequence
from typing import Any

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from ansible_collections.kraftops.kafka.plugins.module_utils._balance.assignment import Assignment
from ansible_collections.kraftops.kafka.plugins.module_utils._balance.cluster import (
    Broker,
    Disk,
    Layout,
    Placed,
    RackRule,
    Wishes,
    crowded_racks,
    rack_rule,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._balance.fair_shares import fair_shares
from ansible_collections.kraftops.kafka.plugins.module_utils._balance.leaders import Leaders, even_leaders
from ansible_collections.kraftops.kafka.plugins.module_utils._balance.metrics import measure_layout
from ansible_collections.kraftops.kafka.plugins.module_utils._balance.plan import Plan, apply_plan, plan_moves
from ansible_collections.kraftops.kafka.plugins.module_utils._balance.topic_leaders import even_topics
from tools.bench.balance import Shape, filled, hot_rack, imbalance, least, lost_broker, new_broker, thirds, uneven_racks

GIB = 1 << 30
MANY = settings(max_examples=200, deadline=None, suppress_health_check=list(HealthCheck), derandomize=True)


def brokers(racks: str, **other: Any) -> dict[int, Broker]:
    """Return a broker for each letter: its rack, `-` for none."""
    return {11 + n: Broker(11 + n, f"broker-{n + 1}", rack.strip("-"), **other) for n, rack in enumerate(racks)}


def layout(racks: str, topic: Sequence[tuple[int, ...]], size: int = GIB, **other: Any) -> Layout:
    """Return a cluster with one topic, all of whose partitions are led by the preferred leader."""
    placed = (Placed("orders", n, row[0], row, size) for n, row in enumerate(topic))
    return Layout(brokers(racks, **other), tuple(placed))


@st.composite
def clusters(draw: st.DrawFn) -> tuple[Layout, Wishes]:
    """Draw a cluster of up to nine brokers in up to four racks, some of them dead, new, drained or excluded."""
    several = draw(st.integers(2, 9))
    racks = draw(st.lists(st.sampled_from(["a", "b", "c", "d", ""]), min_size=several, max_size=several))
    nodes = list(range(1, several + 1))
    dead = draw(st.sets(st.sampled_from(nodes), max_size=1))
    disks = {
        f"/d{n}": Disk(*draw(st.sampled_from([(-1, -1), (100 * GIB, 40 * GIB)])))
        for n in range(draw(st.integers(1, 3)))
    }
    known = {n: Broker(n, f"b{n}", racks[n - 1], disks, n not in dead) for n in nodes}
    dice = random.Random(draw(st.integers(0, 1 << 30)))  # noqa: S311 a test
    holders = nodes[: draw(st.integers(1, several))]
    placed = []
    for topic in range(draw(st.integers(0, 8))):
        factor = dice.randint(1, min(3, len(holders)))
        for number in range(dice.randint(1, 12)):
            row = tuple(dice.sample(holders, factor))
            where = {node: dice.choice(sorted(disks)) for node in row}
            size = int(dice.lognormvariate(0, 2) * GIB / 8)
            placed.append(Placed(f"t{topic}", number, dice.choice((*row, -1)), row, size, where))
    wishes = Wishes(
        tolerance=draw(st.sampled_from([0.0, 0.02, 0.1, 0.5])),
        drain=frozenset(draw(st.sets(st.sampled_from(nodes), max_size=1))),
        exclude_brokers=frozenset(draw(st.sets(st.sampled_from(nodes), max_size=1))),
        exclude_topics=draw(st.sampled_from([(), ("t1",), ("t*",)])),
        ignored_bytes=draw(st.sampled_from([0, GIB // 4])),
    )
    return Layout(known, tuple(placed)), wishes


def faults(given: Layout, wishes: Wishes) -> dict[str, int]:
    """Return by how many replicas each partition is off the rack rule."""
    rule = rack_rule(given, wishes)
    return {
        one.name: rule.faults([given.brokers[node].rack for node in one.replicas], len(one.replicas))
        for one in given.partitions
    }


def loads(given: Layout, wishes: Wishes) -> float:
    """Return the sum of what the planner wants to be zero: how far loads are out of their bands."""
    assignment = Assignment(given, wishes)
    return sum(
        assignment.off(one, broker, assignment.load[one][broker])
        for one in (0, 1)
        for broker, takes in enumerate(assignment.takes)
        if takes
    )


@MANY
@given(clusters(), st.randoms(use_true_random=False))
def test_what_always_holds(drawn: tuple[Layout, Wishes], dice: random.Random) -> None:
    """One test, since drawing a cluster and planning it takes longer than to look at the plan."""
    before, wishes = drawn
    made = plan_moves(before, wishes)
    after = apply_plan(before, made)
    check_moves(before, wishes, made)
    check_placement(before, after, wishes, made)
    check_loads(before, after, wishes, made)
    check_second_plan(before, after, wishes)
    check_measures(before, wishes)
    shuffled = list(before.partitions)
    dice.shuffle(shuffled)
    other = Layout(dict(sorted(before.brokers.items(), reverse=True)), tuple(shuffled))
    assert plan_moves(other, wishes) == made, "the same in any order"


def check_moves(before: Layout, wishes: Wishes, made: Plan) -> None:
    """Check that replicas go only to brokers that may take them, and leave only those that may give them."""
    was = {one.name: one for one in before.partitions}
    taking = {n for n, one in before.brokers.items() if one.serves and n not in wishes.drain | wishes.exclude_brokers}
    for move in [*made.reorders, *made.moves]:
        assert len(move.after) == len(set(move.after)) == len(move.before)
        assert move.before == was[move.name].replicas != move.after
        assert set(move.adding) <= taking
        assert set(move.before) - set(move.after) <= taking | wishes.drain
        assert not wishes.leaves(move.topic)
        assert set(move.directories) <= set(move.adding)
    assert all(set(move.after) == set(move.before) for move in made.reorders)


def check_placement(before: Layout, after: Layout, wishes: Wishes, made: Plan) -> None:
    """Check that no partition is farther off the rack rule, and that what cannot be repaired or drained is named."""
    was = {one.name: one for one in before.partitions}
    off, now = faults(before, wishes), faults(after, wishes)
    for one in after.partitions:
        drained = set(was[one.name].replicas) & wishes.drain
        assert now[one.name] <= off[one.name] or drained
        assert now[one.name] == 0 or one.name in made.unspread or wishes.leaves(one.topic)
        left = one.name in made.undrained
        assert not set(one.replicas) & wishes.drain or left


def check_loads(before: Layout, after: Layout, wishes: Wishes, made: Plan) -> None:
    """Repairs may unbalance; where there is nothing to repair, every plan brings loads and leaders nearer, or is empty."""
    if wishes.drain or any(faults(before, wishes).values()):
        return
    assert loads(after, wishes) <= loads(before, wishes) + 1e-6
    if made.moves:
        assert loads(after, wishes) < loads(before, wishes)


def check_second_plan(before: Layout, after: Layout, wishes: Wishes) -> None:
    """Check that a second plan repairs nothing and copies next to nothing."""
    again = plan_moves(after, wishes)
    assert not again.elections or any(one.leader < 0 for one in before.partitions)
    assert {move.name for move in again.moves} <= {one.name for one in before.partitions}
    assert loads(apply_plan(after, again), wishes) <= loads(after, wishes) + 1e-6


def check_measures(before: Layout, wishes: Wishes) -> None:
    """Check that what is measured is plain and whole."""
    found = measure_layout(before, wishes)
    assert found["total"]["replicas"] == sum(len(one.replicas) for one in before.partitions)
    assert sum(one["bytes"] for one in found["racks"]) == found["total"]["bytes"]
    for one in found["brokers"]:
        assert sum(disk["replicas"] for disk in one["disks"]) == one["replicas"]


def test_fair_shares_are_the_same_in_any_order() -> None:
    """To the last bit: a broker at the very edge of its band must not be in it or out of it as Kafka happens to answer."""
    rows = [("one", (11,)), ("two", (11, 14)), *[("three", (11, 14, 16))] * 3]
    several = [Placed(topic, number, row[0], row, 10) for number, (topic, row) in enumerate(rows)]
    orders = [Layout(brokers("aaabbc"), tuple(order)) for order in (several, several[::-1])]
    assert fair_shares(orders[0], Wishes()) == fair_shares(orders[1], Wishes())


@pytest.mark.parametrize(
    ("sizes", "factor", "limit", "racks"),
    [
        ({"a": 1, "b": 1, "c": 1}, 3, 1, 3),
        ({"a": 2, "b": 2}, 3, 2, 2),
        ({"a": 1, "b": 4}, 4, 3, 2),
        ({"a": 5}, 3, 3, 1),
        ({"a": 1, "b": 1, "c": 1}, 5, 1, 3),
        ({}, 3, 1, 0),
    ],
)
def test_rack_rule(sizes: dict[str, int], factor: int, limit: int, racks: int) -> None:
    rule = RackRule(sizes)
    assert (rule.limit(factor), rule.racks(factor)) == (limit, racks)


def test_a_rack_that_is_left_out_is_a_fault_though_the_limit_is_kept() -> None:
    """Four replicas in three racks: two and two would do for the limit of two."""
    given = layout("aabbcc", [(11, 12, 13, 14)])
    assert crowded_racks(given, given.partitions[0], rack_rule(given, Wishes())) == {"a": 2, "b": 2}
    assert (
        crowded_racks(given, given.partitions[0]._replace(replicas=(11, 13, 15, 16)), rack_rule(given, Wishes())) == {}
    )


def rows(made: Plan) -> list[tuple[str, tuple[int, ...], tuple[int, ...]]]:
    """Return moves, short."""
    return [(move.name, move.before, move.after) for move in made.moves]


def test_a_crowded_rack_is_repaired_with_one_replica() -> None:
    made = plan_moves(layout("abca", [(11, 14, 12)] + [(11, 12, 13)] * 2), Wishes(tolerance=1.0))
    assert rows(made) == [("orders-0", (11, 14, 12), (13, 14, 12))]
    assert made.copied == GIB


def test_a_new_broker_is_filled_from_its_rack_alone_when_racks_are_as_many_as_replicas() -> None:
    made = plan_moves(layout("abca", [(11, 12, 13), (12, 13, 11), (13, 11, 12)] * 4), Wishes())
    assert {(set(m.before) - set(m.after)).pop() for m in made.moves} == {11}
    assert {m.adding for m in made.moves} == {(14,)}
    assert len(made.moves) == 6


def test_a_new_broker_gets_a_part_of_every_topic_and_leads_its_part_of_each() -> None:
    placed = tuple(Placed(f"t{at}", n, 11, (11, 12, 13), 0) for at in range(3) for n in range(12))
    before = Layout(brokers("abca"), placed)
    after = apply_plan(before, plan_moves(before, Wishes()))
    parts = Counter(one.topic for one in after.partitions if 14 in one.replicas)
    assert (len(parts), min(parts.values()) >= 5, max(parts.values()) <= 6) == (3, True, True)
    assert measure_layout(after, Wishes())["topics"] == []
    assert plan_moves(after, Wishes()).empty


def test_leaders_alone_move_nothing() -> None:
    """All led by the first broker: two are handed over, and nothing is copied."""
    made = plan_moves(layout("abc", [(11, 12, 13)] * 3), Wishes())
    assert (made.moves, made.copied, len(made.reorders)) == ((), 0, 2)
    assert sorted(move.after[0] for move in made.reorders) == [12, 13]


def test_leaders_of_one_topic_on_one_broker_are_handed_over_though_all_together_are_even() -> None:
    rows = ((11, 12, 13), (12, 13, 11), (13, 11, 12))
    placed = tuple(Placed(f"t{at}", n, row[0], row, GIB) for at, row in enumerate(rows) for n in range(6))
    before = Layout(brokers("abc"), placed)
    assert [one["leaders"] for one in measure_layout(before, Wishes())["topics"]] == [6, 6, 6]
    made = plan_moves(before, Wishes())
    after = measure_layout(apply_plan(before, made), Wishes())
    assert (made.moves, after["topics"], {one["leaders"] for one in after["brokers"]}) == ((), [], {6})
    assert plan_moves(apply_plan(before, made), Wishes()).empty


def test_leaders_of_one_topic_are_handed_over_though_nobody_can_give_one_in_return_directly() -> None:
    """All lead six. Of the wide topic the first leads too many, and has no other partition in common with who leads few of it."""
    wide = [(11, 12, 13, 14)] * 4 + [(12, 13, 14, 11)] * 3 + [(13, 14, 11, 12)]
    single = [(11, 12, 13)] * 2 + [(12, 11, 13)] * 3 + [(13, 14, 12)] * 5 + [(14, 12, 13)] * 6
    placed = [Placed("wide", n, row[0], row) for n, row in enumerate(wide)]
    placed += [Placed(f"single-{n}", 0, row[0], row) for n, row in enumerate(single)]
    assignment = Assignment(Layout(brokers("abca"), tuple(placed)), Wishes(tolerance=0))
    spread_leaders(assignment)
    led = Counter(assignment.ids[replicas[0]] for replicas in assignment.replicas)
    of_wide = Counter(row[0] for one, row in zip(assignment.partitions, assignment.replicas) if one.topic == "wide")
    assert set(led.values()) == {6}
    assert max(of_wide.values()) == 2
    assert [set(row) for row in assignment.replicas] == [set(row) for row in assignment.original]


@pytest.mark.parametrize(
    ("others", "after"), [([11] + [12] * 3 + [13] * 4, [3, 2, 1]), ([12] * 3 + [13] * 4, [4, 1, 1])]
)
def test_a_leader_is_handed_over_for_nothing_only_where_numbers_stay_right(others: list[int], after: list[int]) -> None:
    """All may lead 4 or 5; the first leads 5, then 4. Nobody can give anything in return: what else they lead has no followers."""
    wide = [(11, 12, 13)] * 4 + [(12, 13, 11), (13, 11, 12)]
    placed = [Placed("wide", n, row[0], row) for n, row in enumerate(wide)]
    placed += [Placed(f"alone-{n}", 0, node, (node,)) for n, node in enumerate(others)]
    assignment = Assignment(Layout(brokers("abc"), tuple(placed)), Wishes())
    spread_leaders(assignment)
    of_wide = Counter(row[0] for one, row in zip(assignment.partitions, assignment.replicas) if one.topic == "wide")
    assert [of_wide[broker] for broker in range(3)] == after


def spread_leaders(assignment: Assignment) -> None:
    """Choose the preferred leaders of all partitions."""
    leaders = Leaders(assignment)
    even_leaders(leaders)
    even_topics(leaders)


@pytest.mark.parametrize("tolerance", [0.0, 0.1, 1.0])
def test_a_topic_led_by_one_broker_is_led_by_all_alike(tolerance: float) -> None:
    """Leaders cost no bytes, so no tolerance leaves them at six, three and three."""
    before = layout("abc", [(11, 12, 13), (11, 13, 12)] * 6, 0)
    made = plan_moves(before, Wishes(tolerance=tolerance))
    assert Counter(one.leader for one in apply_plan(before, made).partitions) == {11: 4, 12: 4, 13: 4}
    assert (made.moves, len(made.reorders)) == ((), 8)


def spread(led: Sequence[int], topics: Sequence[str], several: int) -> tuple[int, int, int]:
    """Return how uneven leaders are, the most important first: in all, beyond the part of a topic, and within topics."""
    of_topic, sizes = Counter(zip(topics, led)), Counter(topics)
    beyond = sum(max(count - -(-sizes[topic] // several), 0) for (topic, _broker), count in of_topic.items())
    return sum(n * n for n in Counter(led).values()), beyond, sum(n * n for n in of_topic.values())


@pytest.mark.parametrize("seed", range(150))
def test_no_choice_of_leaders_is_better(seed: int) -> None:
    """Every choice is tried: with at most seven partitions of up to three replicas there are some thousand."""
    dice = random.Random(seed)  # noqa: S311 a test
    several = dice.choice((2, 3, 4))
    nodes = [11 + n for n in range(several)]
    topics = sorted(dice.choice("xyz") for _n in range(dice.randint(1, 7)))
    rows = [tuple(dice.sample(nodes, dice.randint(1, min(3, several)))) for _topic in topics]
    placed = tuple(Placed(topic, n, row[0], row) for n, (topic, row) in enumerate(zip(topics, rows)))
    assignment = Assignment(Layout(brokers("abca"[:several]), placed), Wishes())
    spread_leaders(assignment)
    led = {
        (one.topic, one.number): assignment.ids[row[0]] for one, row in zip(assignment.partitions, assignment.replicas)
    }
    found = spread([led[one.topic, one.number] for one in placed], topics, several)
    assert found == min(spread(choice, topics, several) for choice in itertools.product(*rows))


def test_a_large_cluster_ends_with_the_quick_search() -> None:
    """The effort of the exact one has a limit; what is left is still better than before."""
    dice = random.Random(1)  # noqa: S311 a test
    placed = []
    for one in filled(thirds(12), 900, dice).partitions:
        row = tuple(dice.sample(one.replicas, 3))
        placed.append(one._replace(replicas=row, leader=row[0]))
    given = new_broker(12, 3, dice).layout._replace(partitions=tuple(placed))
    quick, exact = Assignment(given, Wishes()), Assignment(given, Wishes())
    for assignment, effort in ((quick, 0), (exact, 10**9)):
        leaders = Leaders(assignment)
        even_leaders(leaders)
        even_topics(leaders, effort)
    assert uneven_topics(given, exact) <= uneven_topics(given, quick) < 0.1 * uneven_topics(given)


def uneven_topics(given: Layout, assignment: Assignment | None = None) -> int:
    """Return how many topics one broker leads more of than its part."""
    if assignment is None:
        return len(measure_layout(given, Wishes())["topics"])
    placed = tuple(
        one._replace(leader=assignment.ids[row[0]], replicas=tuple(assignment.ids[broker] for broker in row))
        for one, row in zip(assignment.partitions, assignment.replicas)
    )
    return len(measure_layout(given._replace(partitions=placed), Wishes())["topics"])


def test_a_leader_that_is_not_the_preferred_one_is_elected() -> None:
    given = layout("abc", [(11, 12, 13), (12, 13, 11), (13, 11, 12)])
    changed = given.partitions[1]._replace(leader=13)
    made = plan_moves(given._replace(partitions=(given.partitions[0], changed, given.partitions[2])), Wishes())
    assert (made.elections, made.moves, made.reorders) == ((changed,), (), ())


def test_a_drained_broker_ends_with_nothing() -> None:
    before = layout("abcabc", [(11, 12, 13), (14, 15, 16)] * 6)
    wishes = Wishes(drain=frozenset({13}))
    after = apply_plan(before, plan_moves(before, wishes))
    assert Counter(node for one in after.partitions for node in one.replicas)[13] == 0
    assert set(faults(after, wishes).values()) == {0}


def test_no_broker_left_for_a_drained_one() -> None:
    made = plan_moves(layout("abc", [(11, 12, 13)]), Wishes(drain=frozenset({13})))
    assert (made.undrained, made.moves) == (("orders-0",), ())


def test_a_dead_broker_keeps_its_replicas_until_it_is_drained() -> None:
    given = layout("abcabc", [(11, 12, 13), (14, 15, 16)] * 6)
    gone = {**given.brokers, 13: given.brokers[13]._replace(serves=False)}
    assert all(
        13 not in set(move.before) ^ set(move.after)
        for move in plan_moves(given._replace(brokers=gone), Wishes()).moves
    )


@pytest.mark.parametrize(("factor", "copied"), [(2, 0), (4, GIB)])
def test_replication_factor(factor: int, copied: int) -> None:
    made = plan_moves(layout("abcd", [(11, 12, 13)]), Wishes(tolerance=1.0, factors={"orders": factor}))
    assert len(made.moves[0].after) == factor
    assert made.copied == copied
    assert made.moves[0].after[0] == 11


def test_more_replicas_than_brokers() -> None:
    assert plan_moves(layout("abc", [(11, 12, 13)]), Wishes(factors={"orders": 4})).factorless == ("orders-0",)


def test_a_full_disk_takes_nothing() -> None:
    given = layout("abca", [(11, 12, 13)] * 8)
    full = {**given.brokers, 14: given.brokers[14]._replace(disks={"/d": Disk(100 * GIB, 12 * GIB)})}
    assert len(plan_moves(given._replace(brokers=full), Wishes()).moves) == 2


def test_disks_of_one_broker() -> None:
    disks = {"/d1": Disk(), "/d2": Disk()}
    given = layout("a", [(11,)] * 4, disks=disks)
    placed = tuple(one._replace(directories={11: "/d1"}) for one in given.partitions)
    made = plan_moves(given._replace(partitions=placed), Wishes())
    assert [(one.broker, one.source, one.target, one.bytes) for one in made.disk_moves] == [(11, "/d1", "/d2", GIB)] * 2
    assert made.shifted == 2 * GIB


def test_new_replicas_go_to_the_emptiest_disk() -> None:
    given = layout("abca", [(11, 12, 13)] * 8, disks={"/d1": Disk(), "/d2": Disk()})
    placed = tuple(one._replace(directories=dict.fromkeys(one.replicas, "/d1")) for one in given.partitions)
    made = plan_moves(given._replace(partitions=placed), Wishes())
    assert Counter(path for move in made.moves for path in move.directories.values()) == {"/d1": 2, "/d2": 2}


@pytest.mark.parametrize("make", [new_broker, hot_rack, lost_broker, uneven_racks])
@pytest.mark.parametrize("tolerance", [0.1, 0.02])
@pytest.mark.parametrize("seed", range(3))
def test_copies_little_more_than_the_least_possible(make: Callable[..., Shape], tolerance: float, seed: int) -> None:
    """The bound is below the best plan, so that a quarter more leaves room for what no plan can avoid."""
    shape = make(10, 600, random.Random(seed))  # noqa: S311 a test
    wishes = Wishes(tolerance, shape.wishes.drain, ignored_bytes=0)
    made = plan_moves(shape.layout, wishes)
    assert made.copied <= 1.25 * least(Shape(shape.name, shape.layout, wishes))
    assert max(imbalance(apply_plan(shape.layout, made), wishes)[:2]) <= tolerance + 0.01
