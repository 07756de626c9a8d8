"""The nodes that always go alone, and the lines of the plan."""

from __future__ import annotations

from ansible_collections.kraftops.kafka.plugins.module_utils._rolling.batch_plan import describe_turns, explain_singles
from ansible_collections.kraftops.kafka.plugins.module_utils._rolling.batches import Batch
from ansible_collections.kraftops.kafka.plugins.module_utils._rolling.order import RollNode, why_then


def test_only_healthy_brokers_after_the_first_may_go_together():
    nodes = [
        RollNode("ill", "broker", 1, "a", healthy=False),
        RollNode("controller", "controller", 2),
        RollNode("combined", "combined", 3),
        *(
            RollNode(name, "broker", 4, rack)
            for name, rack in (("disks", "a"), ("first", "a"), ("next", "a"), ("other", None))
        ),
    ]
    places = {node.name: why_then(node, "combined") for node in nodes}
    assert explain_singles(list(places), places, {"disks": "of its disks"}) == {
        "ill": "an unhealthy node goes alone",
        "controller": "a controller goes alone",
        "combined": "a controller goes alone",
        "disks": "of its disks",
        "first": "the first broker proves the change",
    }


def test_the_lines_say_what_each_turn_costs():
    batch = Batch(["b2", "b5"], "b", "b2 shares t-0 with b1", 40, 2, 0.31, 0.465)
    assert describe_turns("orders", 5, {"c1": "it votes", "c2": "it votes", "b1": "it is first"}, [batch]) == [
        "orders: 4 turns for 5 nodes (kafka_roll_batch_size: 5):",
        "  c1, c2: one at a time, because it votes",
        "  b1: alone, because it is first",
        "  b2, b5: together in rack b; 40 partitions without one replica; 2 of them unavailable, because they have no other; "
        "busiest link 31% now, 46% predicted; a separate turn, because b2 shares t-0 with b1",
    ]
