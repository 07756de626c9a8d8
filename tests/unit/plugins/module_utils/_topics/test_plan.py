"""What is done about declared topics, and every refusal in its words."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._base.errors import InputError
from ansible_collections.kraftops.kafka.plugins.module_utils._config.property_types import TOPIC, newest_definition
from ansible_collections.kraftops.kafka.plugins.module_utils._topics.declared import (
    Existing,
    Seen,
    parse_topics,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._topics.plan import (
    DANGEROUS,
    Permissions,
    TopicPlan,
    plan_topics,
)

DAY = 86_400_000
ORDERS = Existing(
    12,
    3,
    {"retention.ms": str(7 * DAY), "cleanup.policy": "delete", "min.insync.replicas": "2", "segment.ms": "1000"},
    frozenset({"retention.ms"}),
)
SEEN = Seen({"orders": ORDERS}, frozenset({"orders", "a.b", "__consumer_offsets"}), 3, 3, 1, 2)


def made(*topics: dict[str, Any], seen: Seen = SEEN, **allowed: Any) -> TopicPlan:
    return plan_topics(parse_topics(topics), seen, Permissions(**allowed))


def test_as_declared() -> None:
    found = made({"name": "orders", "partitions": 12, "config": {"retention.ms": 7 * DAY}})
    assert (found.changed, found.problems, found.warnings, found.undeclared) == (False, [], [], {})


def test_a_new_topic() -> None:
    found = made({"name": "new", "partitions": 6, "config": {"compression.type": "zstd", "preallocate": False}})
    assert [(one.name, one.partitions, one.factor) for one in found.create] == [("new", 6, None)]
    assert found.create[0].configs == {"compression.type": "zstd", "preallocate": "false"}
    assert found.problems == []


def test_configs() -> None:
    """One is set, one taken off; one that is there and not declared stays, and is told."""
    own = replace(ORDERS, own=frozenset({"retention.ms", "segment.ms"}))
    seen = replace(SEEN, topics={"orders": own})
    found = made({"name": "orders", "config": {"segment.ms": None, "max.message.bytes": 5}}, seen=seen)
    assert found.configs == {"orders": {"max.message.bytes": (None, "5"), "segment.ms": ("1000", None)}}
    assert found.undeclared == {"orders": {"retention.ms": str(7 * DAY)}}
    assert found.problems == []


def test_values_are_compared_by_meaning_and_written_in_one_spelling() -> None:
    found = made({"name": "orders", "config": {"retention.ms": f"0{7 * DAY}"}})
    assert (found.changed, found.problems) == (False, [])
    found = made({"name": "orders", "config": {"retention.ms": f"+{8 * DAY}", "preallocate": "True"}})
    assert found.configs == {"orders": {"preallocate": (None, "true"), "retention.ms": (str(7 * DAY), str(8 * DAY))}}


def test_values_that_kafka_does_not_take() -> None:
    wanted = {"retention.ms": "7d", "max.message.bytes": 1e6, "cleanup.policy": "deletes", "segment.bytes": 1000}
    found = made({"name": "new", "config": wanted}, {"name": "other", "config": {"compression.type": False}})
    assert found.problems == [
        "new: cleanup.policy=deletes: unknown to Kafka. Kafka accepts a list of these: compact, delete",
        "new: max.message.bytes=1000000.0: not a whole number. Kafka accepts a whole number of bytes, 0 or more, in digits only",
        "new: retention.ms=7d: not a whole number. Kafka accepts a whole number of milliseconds, -1 or more, in digits only",
        "other: compression.type=false: a boolean: YAML reads on, off, yes and no as booleans. Kafka accepts one of gzip, lz4, "
        "producer, snappy, uncompressed, zstd; quote strings",
    ]


def test_a_shorter_retention_that_is_written_with_a_sign_is_refused() -> None:
    found = made({"name": "orders", "config": {"retention.ms": "+168"}})
    assert "messages would be kept for 168 milliseconds instead of 7 days" in found.problems[0]


def test_every_key_that_can_destroy_data_has_the_name_that_kafka_gives_it_on_brokers() -> None:
    for key, name in DANGEROUS.items():
        one = newest_definition(key, TOPIC)
        assert one is not None
        assert one.change == name


def test_growing_warns() -> None:
    found = made({"name": "orders", "partitions": 24})
    assert found.grow == {"orders": (12, 24)}
    assert found.warnings == [
        "orders: grows permanently from 12 to 24 partitions; if its messages have keys, they map to other partitions from now on, "
        "which breaks their order once"
    ]
    compacted = replace(ORDERS, configs={**ORDERS.configs, "cleanup.policy": "compact"})
    found = made({"name": "orders", "partitions": 24}, seen=replace(SEEN, topics={"orders": compacted}))
    assert found.warnings == [
        "orders: grows permanently from 12 to 24 partitions; it is compacted, so its messages have keys, which map to other partitions "
        "from now on, and old values remain"
    ]


def test_another_replication_factor_is_told_and_not_done() -> None:
    seen = replace(SEEN, brokers=4)
    found = made({"name": "orders", "replication_factor": 4}, seen=seen)
    assert (found.factors, found.changed, found.problems) == ({"orders": (3, 4)}, False, [])


def test_deletion() -> None:
    seen = replace(SEEN, bytes={"orders": 3 << 30})
    found = made(
        {"name": "orders", "state": "absent"}, {"name": "never-was", "state": "absent"}, seen=seen, delete=True
    )
    assert (found.delete, found.problems) == (["orders"], [])
    assert found.warnings == ["orders: deleted with 3 GiB of messages"]


REFUSED: list[tuple[dict[str, Any], str]] = [
    (
        {"name": "orders", "partitions": 6},
        "orders: has 12 partitions but 6 are declared; Kafka cannot remove partitions, because their messages would be lost. Declare "
        "12, or create a new topic with 6 and move producers and consumers to it",
    ),
    (
        {"name": "new", "replication_factor": 4, "config": {"min.insync.replicas": 2}},
        "new: 4 replicas need 4 brokers, but only 3 are serving. Lower replication_factor, or start more brokers",
    ),
    (
        {"name": "new", "config": {"min.insync.replicas": 3}},
        "new: min.insync.replicas 3 of 3 replicas: with one broker down, writes with acks=all would fail. Set it to 2",
    ),
    (
        {"name": "new", "replication_factor": 2},
        "new: min.insync.replicas 2 of 2 replicas: with one broker down, writes with acks=all would fail. Set it to 1",
    ),
    (
        {"name": "orders", "replication_factor": 2},
        "orders: min.insync.replicas 2 of 2 replicas: with one broker down, writes with acks=all would fail. Set it to 1",
    ),
    (
        {"name": "a_b"},
        "a_b: metrics cannot distinguish it from a.b, because `.` and `_` are the same there. Use another name",
    ),
    (
        {"name": "no name"},
        "no name: not a valid topic name. Use at most 249 letters, digits, `.`, `_` and `-`",
    ),
    (
        {"name": "orders", "state": "absent"},
        "orders: would be deleted with 5 MiB of messages. To confirm, run again with -e kafka_topics_allow_delete=orders",
    ),
    (
        {"name": "orders", "config": {"retention.ms": DAY}},
        "orders: retention.ms=86400000: messages would be kept for 1 day instead of 7 days; the topic holds 5 MiB. To confirm, run "
        "again with -e kafka_confirm_data_loss=orders",
    ),
    (
        {"name": "orders", "config": {"retention.bytes": 1000}},
        "orders: retention.bytes=1000: partitions would be limited to 1000 bytes instead of unlimited; over that limit: 2 MiB of the 5 "
        "MiB in the topic. To confirm, run again with -e kafka_confirm_data_loss=orders",
    ),
    (
        {"name": "orders", "config": {"retention.ms": None}},
        "orders: retention.ms=(removed): the cluster's default applies again instead of 604800000, whatever it is; the topic holds 5 "
        "MiB. To confirm, run again with -e kafka_confirm_data_loss=orders",
    ),
    (
        {"name": "orders", "config": {"min.insync.replicas": 1}},
        "orders: min.insync.replicas=1: acknowledged messages would be guaranteed on 1 instead of 2 replicas, so losing 1 of the replicas "
        "can lose those messages; the topic holds 5 MiB. To confirm, run again with -e kafka_confirm_data_loss=orders",
    ),
    (
        {"name": "orders", "config": {"unclean.leader.election.enable": True}},
        "orders: unclean.leader.election.enable=true: a replica that lacks acknowledged messages could become leader, and those "
        "messages would be lost; the topic holds 5 MiB. To confirm, run again with -e kafka_confirm_data_loss=orders",
    ),
]


@pytest.mark.parametrize(("topic", "told"), REFUSED)
def test_refusals(topic: dict[str, Any], told: str) -> None:
    configs = {**ORDERS.configs, "retention.bytes": "-1", "unclean.leader.election.enable": "false"}
    seen = replace(
        SEEN,
        topics={"orders": replace(ORDERS, configs=configs)},
        bytes={"orders": 5 << 20},
        beyond={"orders": {"retention.bytes": 2 << 20}},
    )
    assert made(topic, seen=seen).problems == [told]
    confirmed = made(topic, seen=seen, delete=True, data_loss=frozenset({"orders"})).problems
    assert confirmed == ([] if "To confirm" in told else [told])


def test_a_limit_that_nothing_exceeds_is_refused_too() -> None:
    seen = replace(SEEN, bytes={"orders": 900}, beyond={"orders": {"retention.bytes": 0}})
    seen = replace(seen, topics={"orders": replace(ORDERS, configs={**ORDERS.configs, "retention.bytes": "-1"})})
    assert made({"name": "orders", "config": {"retention.bytes": 1000}}, seen=seen).problems == [
        "orders: retention.bytes=1000: partitions would be limited to 1000 bytes instead of unlimited; over that limit: none of the "
        "900 bytes in the topic. To confirm, run again with -e kafka_confirm_data_loss=orders"
    ]


def test_gaining_delete() -> None:
    compacted = replace(
        ORDERS, configs={**ORDERS.configs, "cleanup.policy": "compact"}, own=frozenset({"cleanup.policy"})
    )
    seen = replace(SEEN, topics={"orders": compacted})
    found = made({"name": "orders", "config": {"cleanup.policy": ["compact", "delete"]}}, seen=seen)
    assert found.problems == [
        "orders: cleanup.policy=compact,delete: compacted topics would start to delete messages by age and size; the topic holds 0 "
        "bytes. To confirm, run again with -e kafka_confirm_data_loss=orders"
    ]


def test_all_problems_at_once() -> None:
    found = made(
        {"name": "orders", "partitions": 6, "config": {"retention.ms": DAY}},
        {"name": "new", "replication_factor": 5},
        {"name": "new"},
    )
    assert [problem.split(":")[0] for problem in found.problems] == ["new", "new", "orders", "orders"]
    assert found.problems[0] == "new: declared 2 times. Declare it once"


def test_kafkas_own_topics_are_never_deleted() -> None:
    offsets = replace(SEEN, topics={"__consumer_offsets": ORDERS})
    found = made({"name": "__consumer_offsets", "state": "absent"}, seen=offsets, delete=True)
    assert found.problems == [
        "__consumer_offsets: a name that begins with __ marks an internal topic, which a run never deletes. Remove it from kafka_topics"
    ]


def test_names_that_collide_are_let_be_where_both_exist() -> None:
    seen = replace(SEEN, names=SEEN.names | {"a_b"}, topics={"a_b": ORDERS})
    assert made({"name": "a_b"}, seen=seen).problems == []
    assert made({"name": "a.b", "state": "absent"}, {"name": "a_b"}, seen=SEEN, delete=True).problems == []


def test_one_replica_has_none_to_spare_anyway() -> None:
    found = made({"name": "new", "replication_factor": 1, "config": {"min.insync.replicas": 1}})
    assert found.problems == []


def test_a_value_that_is_none() -> None:
    with pytest.raises(InputError, match=r"^new, x: must be a string, number, boolean or list$"):
        parse_topics([{"name": "new", "config": {"x": {"a": 1}}}])


def test_a_topic_is_deleted_only_if_it_is_named():
    absent = {"name": "orders", "state": "absent"}
    assert made(absent, deletable=frozenset({"orders"})).problems == []
    assert made(absent, deletable=frozenset({"payments"})).problems != []


@pytest.mark.parametrize(
    ("config", "why"),
    [
        ({"cleanup.policy": "compact"}, "only the last message of each key would be kept"),
        (
            {"remote.storage.enable": False, "remote.log.delete.on.disable": True},
            "all messages in the remote tier would be deleted",
        ),
        ({"remote.storage.enable": None}, "all messages in the remote tier would be deleted"),
    ],
)
def test_compaction_and_the_end_of_tiered_storage_need_a_confirmation(config, why):
    tiered = replace(
        ORDERS, configs={**ORDERS.configs, "remote.storage.enable": "true"}, own=ORDERS.own | {"remote.storage.enable"}
    )
    topic, seen = {"name": "orders", "config": config}, replace(SEEN, topics={"orders": tiered})
    (problem,) = made(topic, seen=seen).problems
    assert why in problem
    assert made(topic, seen=seen, data_loss=frozenset({"orders"})).problems == []


@pytest.mark.parametrize("name", ["_schemas", "__connect_configs"])
def test_a_topic_that_needs_one_partition_grows_only_with_a_confirmation(name: str) -> None:
    seen = replace(SEEN, topics={name: replace(ORDERS, partitions=1)}, names=frozenset({name}))
    [problem] = made({"name": name, "partitions": 3}, seen=seen).problems
    assert problem.endswith(f"would no longer start. To confirm, run again with -e kafka_confirm_data_loss={name}")
    assert made({"name": name, "partitions": 3}, seen=seen, data_loss=frozenset({name})).problems == []
