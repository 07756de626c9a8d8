"""What the inventory check says about declared topics: their patterns, replicas, message sizes and owners."""

from __future__ import annotations

import re

import pytest

from ansible_collections.kraftops.kafka.plugins.filter.placement import placement
from tests.unit.plugins.inventories import Inventory, Sites

MIB = 1 << 20
PASSWORD = "Zq81-xxTr0vW"
ORDERS = [{"name": "orders-eu"}, {"name": "orders-us"}]


def topic(name, config=None, **keys):
    return {"name": name, "config": config or {}, **keys}


def warn(inventory: Inventory, name: str) -> list[str]:
    checked = inventory.check()
    assert checked["problems"] == []
    return [line for line in checked["lines"] if line.endswith(f"[{name}]")]


def test_an_expression_in_a_mirror_gets_its_prefix() -> None:
    sites = Sites().mirror(topics=["orders-.*"])
    assert sites.said() == [
        "milan: kafka_mirrors[paris][topics]: orders-.* looks like a regular expression, but matches only names that begin with "
        "'orders-.'. Write 'orders-*', without the dot. [pattern_like_expression]"
    ]
    assert sites.mirror(topics=["orders-*"]).said() == []


@pytest.mark.parametrize(
    ("patterns", "declared", "count"),
    [
        (["orders.*"], ["orders-eu"], 1),
        (["orders_.*", "orders..*"], [], 2),
        (["shop.*"], [], 0),
        (["shop.*"], ["shop-history", "shop.public.orders"], 0),
        (["shop", "shop.*", "shop-*"], ["shop", "shop-history"], 0),
        (["odd-.*"], ["odd-.name"], 0),
    ],
)
def test_a_dot_can_be_a_part_of_the_prefix(patterns, declared, count) -> None:
    sites = Sites().mirror(topics=patterns).set("paris-1", kafka_topics=[topic(name) for name in declared])
    assert len(sites.said()) == count


def test_the_topics_that_connect_creates_have_a_dot() -> None:
    sites = Sites().mirror(topics=["shop.*", "old.*"])
    assert len(sites.set("paris-1", kafka_topics=[topic("shop-history"), topic("older")]).said()) == 2
    connectors = {"db": {"config": {"connector.class": "Source", "topic.prefix": "shop"}}}
    sites.mirror("old", "paris", prefix="old", **{"from": {"bootstrap": ["old:9092"]}})
    assert sites.set("paris-1", kafka_connectors=connectors).said() == []


@pytest.mark.parametrize("group", ["shop-.*", "^shop", "shop$", "a|b", "shop-.+", r"shop-\d", "shop-[0-9]", "(shop)?"])
def test_an_expression_for_groups(group) -> None:
    [line] = Sites().mirror(groups=[group, "$Default", "shop (old)", "app[1]", "c++", "com.shop.*"]).said()
    assert f"[groups]: {group} looks like a regular expression" in line


@pytest.mark.parametrize("pattern", [".*", "shop-.+", "a|b", r"shop\..*"])
def test_an_expression_that_no_topic_could_match_is_refused_with_its_translation(pattern) -> None:
    [problem] = Sites().mirror(topics=[pattern]).problems()
    assert 'write "*" for .*, shop-* for shop-.+, and [a, b] for a|b' in problem


@pytest.mark.parametrize(
    "keys",
    [
        {"topics": ["a", "__consumer_offsets"]},
        {"topics": ["milan.*"], "prefix": "paris"},
        {"groups": ["connect-*", "con*"]},
    ],
)
def test_a_pattern_that_the_mirror_always_skips(keys) -> None:
    [line] = Sites().mirror(**keys).said()
    assert re.search(r" = (__consumer_offsets|milan\.\*|connect-\*): matches nothing.*\[no_effect\]", line)


def test_expressions_in_permissions(inventory) -> None:
    def declare(end):
        user = {"password": PASSWORD, "produce": [f"orders{end}"], "transactional": [f"tx-{end}"]}
        denial = {"principal": "*", "operation": "read", "topic": f"pay-{end}", "permission": "deny"}
        gone = {"principal": "a", "operation": "read", "topic": "old-.*", "state": "absent"}
        return inventory.set("all", kafka_users={"a": user, "b": user}, kafka_acls=[denial, gone])

    inventory.set("all", kafka_security="tls+scram", kafka_topics=ORDERS)
    assert [
        line.split(": ", 1)[1].partition(" looks")[0] for line in warn(declare(".*"), "pattern_like_expression")
    ] == [
        "kafka_acls: *: pay-.*",
        "kafka_users: a, b: orders.*",
        "kafka_users: a, b: tx-.*",
    ]
    assert warn(declare("*"), "pattern_like_expression") == []


@pytest.mark.parametrize(("value", "count"), [("logs-.*,.*-tmp", 2), ([".*"], 1), (["logs-*", "*-tmp", "a[0-9]*"], 0)])
def test_expressions_for_balance(inventory, value, count) -> None:
    assert len(warn(inventory.set("all", kafka_balance_exclude_topics=value), "pattern_like_expression")) == count


def test_the_statements_name_the_topics_that_tolerate_less(inventory) -> None:
    topics = [
        topic("clicks", {"min.insync.replicas": 1}, replication_factor=1),
        topic("payments", {"min.insync.replicas": 3}),
        topic("loose", {"min.insync.replicas": 1}),
        topic("usual", replication_factor="3"),
        topic("gone", replication_factor=1, state="absent"),
    ]
    checked = inventory.set("all", kafka_topics=topics).check()
    weaker = "clicks (1 replica, 1 must be in sync); payments (3 replicas, 3 must be in sync)"
    assert [line for line in checked["answers"]["orders"] if "replica" in line] == [
        f"orders: acks=all writes continue with 1 of 3 brokers lost (3 replicas, 2 must be in sync). These topics tolerate less: {weaker}.",
        f"orders: survives the loss of any one rack, acks=all writes: yes, except for {weaker}. "
        "For other topics, at worst 2 of 3 replicas are left, and 2 must be in sync.",
        "orders: with one node down for a restart: no further controller may be lost (2 voters left, 2 needed); "
        f"no further broker may be lost (2 replicas left, 2 needed). These topics tolerate less: {weaker}.",
        "orders: with one node down for a restart, survives the loss of a rack, acks=all writes: no, except for "
        "loose (3 replicas, 1 must be in sync). For other topics, at worst 1 of 3 replicas are left, and 2 must be in sync.",
    ]
    assert set(placement(checked["model"])["answers"]["orders"]) <= set(checked["answers"]["orders"])


def test_a_spare_replica_is_not_enough_if_a_rack_holds_two() -> None:
    inventory = Inventory(brokers=6).set(
        "all", kafka_topics=[topic("wide", {"min.insync.replicas": 3}, replication_factor=4)]
    )
    [line] = [line for line in inventory.check()["lines"] if "wide" in line]
    assert "any one rack, acks=all writes: yes, except for wide (4 replicas, 3 must be in sync)" in line


@pytest.mark.parametrize(
    ("keys", "numbers"),
    [
        ({"config": {"min.insync.replicas": 3}}, "3 of 3"),
        ({"config": {"min.insync.replicas": 4}}, "4 of 3"),
        ({"replication_factor": 2}, "2 of 2"),
        ({"replication_factor": 1, "config": {"min.insync.replicas": None}}, "2 of 1"),
    ],
)
def test_a_default_leaves_a_topic_without_a_spare_replica(inventory, keys, numbers) -> None:
    [line] = warn(inventory.set("all", kafka_topics=[topic("payments", **keys)]), "topic_without_spare_replica")
    assert line.startswith(f"orders: kafka_topics: payments: min.insync.replicas {numbers} replicas")
    advised = {"min.insync.replicas": re.search(r"Set min.insync.replicas: (\d)", line)[1]}
    assert inventory.set("all", kafka_topics=[{**topic("payments", **keys), "config": advised}]).warnings() == []


def test_the_copies_of_a_mirror_count_too(inventory) -> None:
    def declare(factor):
        mirror = {"from": {"bootstrap": ["old:9092"]}, "topics": ["a"], "config": {"replication.factor": factor}}
        return inventory.set("broker-1", kafka_connect_password=PASSWORD, kafka_mirrors={"old": mirror})

    inventory.groups["kafka_connect"] = ["broker-1"]
    assert "yes, except for the copies of the mirror old (1 replica, 1 must" in str(declare(1).check()["answers"])
    [line] = warn(declare(2), "topic_without_spare_replica")
    assert "kafka_mirrors[old][config][replication.factor] = 2: min.insync.replicas is 2" in line
    assert "Use 3 or more" in line
    assert declare(3).warnings() == []


def list_limits(sites: Sites) -> list[str]:
    return sorted(line.partition(": rejects")[0] for line in sites.said())


def test_each_limit_on_the_way_of_a_large_message_is_named() -> None:
    sites = Sites().mirror(topics=["scans"])
    sites.set("paris-1", kafka_topics=[topic("scans", {"max.message.bytes": 120 * MIB}), topic("small")])
    assert list_limits(sites) == [
        "milan: producer.override.buffer.memory = 33554432",
        "milan: producer.override.max.request.size = 33554432",
        "milan: socket.request.max.bytes = 104857600",
        "paris: socket.request.max.bytes = 104857600",
    ]
    assert sites.said()[1] == (
        "milan: producer.override.max.request.size = 33554432: rejects messages that their topic allows: up to 125829120 bytes in "
        "scans of paris. Set it to 126877696 or more in kafka_mirrors[paris][config], or lower the topic's max.message.bytes. "
        "[message_size_limit]"
    )
    config = dict.fromkeys(("producer.override.max.request.size", "producer.override.buffer.memory"), 126877696)
    sites.mirror(topics=["scans"], config=config)
    assert sites.set("all", kafka_broker_properties={"socket.request.max.bytes": 126877696}).said() == []


LARGE = {"kafka_topics": [topic("scans", {"max.message.bytes": 8 * MIB})]}
STATIC = {"kafka_broker_properties": {"message.max.bytes": 8 * MIB}}


@pytest.mark.parametrize(
    ("paris", "milan", "expected"),
    [
        (LARGE, {}, []),
        (LARGE, {"kafka_topics": [topic("scans")]}, []),
        (LARGE, {"kafka_topics": [topic("p.scans")]}, ["milan: message.max.bytes = 1048588"]),
        (
            LARGE,
            {"kafka_topics": [topic("p.scans", {"max.message.bytes": MIB})]},
            [f"milan: max.message.bytes = {MIB}"],
        ),
        (LARGE, {"kafka_topics": [topic("p.scans", {"max.message.bytes": 8 * MIB})]}, []),
        (LARGE, {"kafka_properties": {"log.segment.bytes": MIB}}, [f"milan: log.segment.bytes = {MIB}"]),
        (
            LARGE,
            {"kafka_connect_properties": {"producer.buffer.memory": 2 * MIB}},
            [f"milan: producer.override.buffer.memory = {2 * MIB}"],
        ),
        (STATIC, {}, ["milan: message.max.bytes = 1048588"]),
        (STATIC, STATIC, []),
        ({**STATIC, "kafka_topics": [topic("a", {"segment.bytes": MIB})]}, STATIC, [f"paris: segment.bytes = {MIB}"]),
        ({"kafka_topics": [topic("a", {"segment.bytes": MIB})]}, {}, []),
        ({**LARGE, "kafka_broker_properties": {"replica.fetch.max.bytes": 1024, "fetch.max.bytes": 1024}}, {}, []),
        ({"kafka_topics": [topic("a", {"max.message.bytes": 200 * MIB}, state="absent")]}, {}, []),
    ],
)
def test_the_limits_of_topics_and_brokers(paris, milan, expected) -> None:
    assert list_limits(Sites().mirror(prefix="p").set("paris-1", **paris).set("milan-1", **milan)) == expected


def test_a_mirror_is_compared_only_with_the_topics_that_it_copies() -> None:
    sites = Sites().set("paris-1", kafka_topics=[topic("scans", {"max.message.bytes": 64 * MIB})])
    assert sites.mirror(topics=["orders-*"]).said() == sites.mirror(state="absent").said() == []
    assert len(sites.mirror(topics=["sc*"]).said()) == 2


def test_a_mirror_from_elsewhere_is_compared_with_its_declared_copies() -> None:
    sites = Sites().mirror(prefix="old", **{"from": {"bootstrap": ["old:9092"]}})
    assert sites.set("milan-1", kafka_topics=[topic("scans", {"max.message.bytes": 64 * MIB})]).said() == []
    assert len(sites.set("milan-1", kafka_topics=[topic("old.scans", {"max.message.bytes": 64 * MIB})]).said()) == 2


@pytest.mark.parametrize(
    ("config", "count"),
    [
        ({"topic": "scans"}, 1),
        ({"topic.prefix": "sc"}, 1),
        ({"topic": "scans", "producer.override.max.request.size": 9 * MIB}, 0),
        ({"topic": "other"}, 0),
        ({"topics": "scans", "topic.prefix": "sc"}, 0),
    ],
)
def test_the_producer_of_a_source_connector(config, count) -> None:
    connectors = {"db": {"config": {"connector.class": "Source", **config}}}
    sites = Sites().set("paris-1", kafka_connectors=connectors, **LARGE)
    assert list_limits(sites) == [f"paris: producer.override.max.request.size = {MIB}"] * count


COMPACT = {"cleanup.policy": "compact"}


def test_the_topic_of_a_schema_registry(inventory) -> None:
    inventory.set("all", kafka_topics=[topic("_schemas", partitions=3), topic("orders", partitions=3)])
    start = "orders: kafka_topics: _schemas: has the name of a topic of a schema registry, which"
    assert inventory.warnings() == [
        f"{start} can fail or lose data with cleanup.policy 'delete'. Set cleanup.policy: compact in its config.",
        f"{start} does not start with 3 partitions. Set partitions: 1; Kafka cannot remove partitions later.",
    ]
    assert inventory.set("all", kafka_topics=[topic("_schemas", COMPACT, partitions=1)]).warnings() == []


@pytest.mark.parametrize(
    ("declared", "properties", "expected"),
    [
        (topic("_schemas", {"cleanup.policy": ["compact", "delete"]}), {}, "'compact,delete'"),
        (topic("_schemas", {"cleanup.policy": None}), {}, "'delete'"),
        (topic("_schemas", COMPACT), {"num.partitions": 6}, "6 partitions"),
        (topic("_schemas", state="absent"), {}, "deletes all schemas"),
        (topic("_schemas"), {"log.cleanup.policy": "compact"}, ""),
        (topic("my_schemas", partitions=3), {}, ""),
        (topic("__connect_configs", COMPACT, partitions=2), {}, "Kafka Connect, which does not start"),
        (topic("connect-offsets", partitions=25), {}, "Set cleanup.policy: compact"),
        (topic("connect-status", COMPACT, partitions=5), {}, ""),
        (topic("shop-counts-changelog"), {}, "Kafka Streams"),
        (topic("shop-counts-changelog", {"cleanup.policy": "delete, compact"}, partitions=4), {}, ""),
        (topic("shop-counts-changelog", state="absent"), {}, ""),
        (topic("product-changelog"), {}, ""),
        (topic("shop-counts-repartition", COMPACT), {}, "Set cleanup.policy: delete"),
    ],
)
def test_the_topics_of_other_programs(inventory, declared, properties, expected) -> None:
    inventory.set("all", kafka_topics=[declared], kafka_properties=properties)
    assert [expected in line for line in warn(inventory, "topic_of_another_program")] == [True] * bool(expected)


def test_a_mirror_that_would_write_into_the_topic_of_a_registry() -> None:
    sites = Sites().mirror()
    assert sites.said() == []
    [line] = sites.set("milan-1", kafka_topics=[topic("_schemas", COMPACT)]).said()
    assert line.startswith("milan: kafka_mirrors[paris][topics]: also matches _schemas")
    for keys in ({"prefix": "paris"}, {"topics": ["orders-*"]}, {"topics": ["*", "_schemas"]}):
        assert sites.mirror(**keys).said() == []


def test_many_topics_share_their_lines(inventory) -> None:
    config = {"max.message.bytes": 200 * MIB, "min.insync.replicas": 3}
    lines = inventory.set("brokers", kafka_topics=[topic(f"a-{n}-changelog", config) for n in range(500)]).check()[
        "lines"
    ]
    assert lines[0] == "3 warnings:"
    assert max(map(len, lines)) < 500
