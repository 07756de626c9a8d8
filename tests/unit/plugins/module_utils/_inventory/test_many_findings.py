"""The same mistake in hundreds of topics or users takes one line."""

from __future__ import annotations

from ansible_collections.kraftops.kafka.plugins.filter.inventory_check import inventory_check

GROUPS = {name: ["node"] for name in ("kafka", "kafka_controllers", "kafka_brokers")}
NODE = {
    "kafka_cluster_name": "orders",
    "kafka_node_id": 1,
    "kafka_topics": [*({"name": f"t{number}", "partitions": 0} for number in range(1000)), {"name": "a b"}],
    "kafka_users": {f"u{number}": {} for number in range(400)},
}


def test_findings_of_one_kind_share_a_line():
    whole, short = inventory_check(GROUPS, {"node": NODE}), inventory_check(GROUPS, {"node": NODE}, short=True)
    assert len(short["lines"]) < 20 < 1400 < len(whole["lines"])
    assert (short["problems"], short["lines"][0]) == (whole["problems"], whole["lines"][0])
    for text in ("999 more of this kind: t1, t2", "399 more of this kind: u1", "a b: not a valid topic name", "--diff"):
        assert text in " ".join(short["lines"])
