"""Which brokers restart together."""

from __future__ import annotations

from dataclasses import replace
from itertools import combinations

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.topics import Partition
from ansible_collections.kraftops.kafka.plugins.module_utils._rolling.batches import form_batches
from ansible_collections.kraftops.kafka.plugins.module_utils._rolling.gates import Question, Target, judge_before
from tools.bench.batches import count_turns, simulate_cluster

NINE = simulate_cluster(9, 54)
NAMES = {number: f"b{number}" for number in range(9)}
RACK_A = ["b0", "b3", "b6"]


def form(snapshot=NINE, candidates=tuple(RACK_A), size=0, use=0.1, **links):
    known = {name: links.get(name, use) for name in NAMES.values() if links.get(name, use) is not None}
    return form_batches(snapshot, NAMES, candidates, known, size)


def add(*replicas, isr=None, leader=None):
    partition = Partition(
        "extra", 0, replicas[0] if leader is None else leader, replicas, replicas if isr is None else isr
    )
    return replace(NINE, partitions=(*NINE.partitions, partition))


@settings(max_examples=200, deadline=None, derandomize=True)
@given(
    st.lists(st.lists(st.sampled_from(sorted(NAMES)), min_size=1, max_size=4, unique=True), max_size=12),
    st.lists(st.sampled_from(sorted(NAMES.values())), unique=True),
    st.integers(0, 4),
)
def test_no_batch_shares_a_partition(placement, candidates, size):
    partitions = tuple(Partition("t", number, row[0], tuple(row), tuple(row)) for number, row in enumerate(placement))
    snapshot = replace(NINE, partitions=partitions, min_isr={"t": 2})
    batches = form(snapshot, candidates, size)
    assert sorted(host for batch in batches for host in batch.hosts) == sorted(candidates)
    for batch in batches:
        ids = {int(host[1:]) for host in batch.hosts}
        assert [row for row in placement if len(ids.intersection(row)) > 1] == []
        assert len({snapshot.brokers[node_id].rack for node_id in ids}) == 1
        assert len(ids) <= (size or 3)
        assert judge_before(snapshot, Question(tuple(map(Target, ids)))).allowed
    # No two brokers go alone although they could have gone together.
    for one, other in combinations((batch for batch in batches if len(batch.hosts) == 1 != size), 2):
        assert one.rack != other.rack or any(
            {int(one.hosts[0][1]), int(other.hosts[0][1])} <= set(row) for row in placement
        )


def test_a_whole_rack_goes_together_and_the_others_lead_half_as_much_again():
    [batch] = form(use=0.4)
    assert (batch.hosts, batch.rack, batch.partitions, batch.unavailable, batch.why) == (RACK_A, "a", 54, 0, "")
    assert (batch.link_now, batch.link_predicted) == (0.4, pytest.approx(0.6, abs=0.1))


def test_partitions_with_one_replica_are_counted():
    assert [batch.unavailable for batch in form(add(3))] == [1]


SINGLY = [["b0"], ["b3"], ["b6"]]


@pytest.mark.parametrize(
    ("arguments", "expected", "why"),
    [
        ({"size": 2}, [["b0", "b3"], ["b6"]], ""),
        ({"snapshot": add(0, 3, 1)}, [["b0", "b6"], ["b3"]], "b3 shares extra-0 with b0"),
        ({"snapshot": add(3, 1, isr=(1,), leader=1)}, [["b3"], ["b0", "b6"]], "b3 is not healthy"),
        ({"snapshot": replace(NINE, unfenced=NINE.unfenced - {6})}, [["b6"], ["b0", "b3"]], "b6 is not healthy"),
        ({"snapshot": add(1, leader=-1)}, SINGLY, "partition extra-0 has no leader"),
        ({"snapshot": replace(NINE, adding={"t-1": [4]})}, SINGLY, "a reassignment is moving 1 partition"),
        ({"use": 0.5}, SINGLY, "already uses 50% of its network link (the limit is 50%)"),
        (
            {"use": 0.45, "b0": 0.7, "b3": 0.7, "b6": 0.7},
            [["b0", "b3"], ["b6"]],
            "of its network link (the limit is 75%)",
        ),
        ({"b3": None}, [["b3"], ["b0", "b6"]], "the load or the speed of b3's network link is unknown"),
        ({"b1": None}, SINGLY, "the load or the speed of b1's network link is unknown"),
    ],
)
def test_a_batch_shrinks_with_a_reason(arguments, expected, why):
    batches = form(**arguments)
    assert [batch.hosts for batch in batches] == expected
    reasons = " ".join(batch.why for batch in batches).strip()
    assert why in reasons if why else not reasons


@pytest.mark.parametrize(("brokers", "size", "turns"), [(9, 0, 4), (30, 0, 4), (30, 5, 7), (30, 1, 30)])
def test_the_number_of_turns(brokers, size, turns):
    assert count_turns(brokers, size) == turns
