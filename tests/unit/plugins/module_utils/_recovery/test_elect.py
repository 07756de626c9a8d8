"""The requests of an election. The scenarios `accidents` and `lifecycle` show what Kafka makes of them."""

from __future__ import annotations

from types import SimpleNamespace

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.topics import Reassignment
from ansible_collections.kraftops.kafka.plugins.module_utils._guard.actions import Copies, ElectUnclean, Known
from ansible_collections.kraftops.kafka.plugins.module_utils._recovery.elect import elect_replicas


def test_a_move_keeps_all_replicas_for_the_election_and_then_gets_its_target_back():
    """With all replicas in the last request, a move that has ended meanwhile would get the old one back for good."""
    resting = Copies("resting", 0, -1, (11, 13, 12), (13,))
    moving = resting._replace(topic="moving", adding=(11,), is_moving=True)
    requests = []
    node = SimpleNamespace(
        moving=lambda: {("moving", 0): Reassignment(moving.replicas, (11,), (12,))},
        reassign=lambda orders: requests.append({name[0]: list(order) for name, order in orders.items()}) or {},
        elect_unclean=lambda partitions: requests.append([item.topic for item in partitions]) or {},
        metadata=lambda: SimpleNamespace(
            partitions=[item._replace(leader=12, isr=(12,)) for item in (resting, moving)]
        ),
    )
    action = ElectUnclean({"resting-0": 12, "moving-0": 12}, frozenset({13}))
    elect_replicas(node, action, Known(partitions=(resting, moving), unfenced=frozenset({11, 12})))
    assert requests == [
        {"resting": [12, 11, 13], "moving": [12, 11, 13]},
        ["resting", "moving"],
        {"resting": [11, 13, 12], "moving": [11, 13]},
    ]
