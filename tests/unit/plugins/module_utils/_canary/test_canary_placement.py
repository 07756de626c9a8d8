"""Every broker leads a partition of the canary: when it joins, when others leave, and after a plan of balance.yml."""

from __future__ import annotations

from hypothesis import given, settings
from hypothesis import strategies as st

from ansible_collections.kraftops.kafka.plugins.module_utils._balance.cluster import Broker, Layout, Placed, Wishes
from ansible_collections.kraftops.kafka.plugins.module_utils._balance.metrics import measure_layout
from ansible_collections.kraftops.kafka.plugins.module_utils._balance.plan import apply_plan, plan_moves
from ansible_collections.kraftops.kafka.plugins.module_utils._base.canary import TOPIC
from ansible_collections.kraftops.kafka.plugins.module_utils._canary.placement import place_partitions

SEEDED = settings(max_examples=60, deadline=None, derandomize=True)
RACKS = st.text("abc", min_size=4, max_size=8).map(lambda letters: dict(enumerate(letters, 1)))
THREE = {1: "a", 2: "b", 3: "c"}


def test_a_new_broker_gets_a_new_partition_and_no_other_one_moves() -> None:
    first = place_partitions([], THREE, 3)
    assert first == [(1, 2, 3), (2, 3, 1), (3, 1, 2)]
    assert place_partitions(first, {**THREE, 4: "a"}, 2) == [*first, (4, 2, 3)]


def test_it_takes_over_a_spare_partition_first() -> None:
    assert place_partitions([(1, 2), (2, 1), (1, 2)], THREE, 2) == [(1, 2), (2, 1), (3, 1)]


def test_nothing_of_a_broker_that_is_down_is_moved() -> None:
    present = [(1, 9), (1, 9), (9, 1)]
    assert place_partitions(present, {1: "a", 2: "b"}, 2) == [*present, (2, 1)]


@SEEDED
@given(RACKS, st.integers(1, 3))
def test_each_broker_leads_one_partition_that_is_spread_over_the_racks(racks: dict[int, str], factor: int) -> None:
    placed = place_partitions([], racks, factor)
    assert [replicas[0] for replicas in placed] == sorted(racks)
    assert {len(set(replicas)) for replicas in placed} == {factor}
    assert {len({racks[broker] for broker in replicas}) for replicas in placed} == {min(factor, len({*racks.values()}))}
    assert place_partitions(placed, racks, factor) == placed


@SEEDED
@given(RACKS, st.sets(st.integers(1, 4), max_size=1), st.integers(0, 12), st.booleans())
def test_a_plan_leaves_each_broker_its_partition(
    racks: dict[int, str], drain: set[int], count: int, moved: bool
) -> None:
    """Other topics are all led by one broker; the racks may have changed since the canary's partitions were placed."""
    placed = place_partitions([], dict.fromkeys(racks, "") if moved else racks, 3)
    canary = [Placed(TOPIC, number, replicas[0], replicas, 1000) for number, replicas in enumerate(placed)]
    others = [Placed("orders", number, 1, (1, 2, 3), 1 << 30) for number in range(count)]
    layout = Layout({at: Broker(at, f"b{at}", rack) for at, rack in racks.items()}, (*canary, *others))
    wishes = Wishes(drain=frozenset(drain))
    after = apply_plan(layout, plan_moves(layout, wishes))
    own = [partition for partition in after.partitions if partition.topic == TOPIC]
    assert {partition.leader for partition in own} == racks.keys() - drain
    assert not any(drain.intersection(partition.replicas) for partition in own)
    assert measure_layout(after, wishes)["partitions"]["off_racks"] == {}
