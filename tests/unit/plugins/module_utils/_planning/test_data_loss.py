"""Which changes destroy data, and the words for it."""

from __future__ import annotations

from typing import Optional

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._planning.data_loss import (
    Beyond,
    add_sizes,
    describe_danger,
    describe_duration,
    format_limit,
    is_confirmed,
)

RET, LOCAL, BYTES = "log.retention.ms", "log.local.retention.ms", "log.retention.bytes"
DAY = 86_400_000
COMPACTS = "only the last message of each key would be kept, and messages without a key would be rejected"
UNREAD, NO_VALUE = "the data loss cannot be estimated, because the value ", " cannot be parsed"
CASES: list[tuple[str, Optional[str], Optional[str], str]] = [
    (RET, str(7 * DAY), str(DAY), "messages would be kept for 1 day instead of 7 days"),
    (RET, "-1", str(DAY), "messages would be kept for 1 day instead of forever"),
    (RET, str(DAY), "-1", ""),
    (RET, str(DAY), str(2 * DAY), ""),
    (RET, str(DAY), str(DAY), ""),
    (RET, None, str(DAY), ""),
    (RET, str(DAY), "${env:X}", f"{UNREAD}${{env:X}}{NO_VALUE}"),
    (RET, "7d", str(8 * DAY), f"{UNREAD}7d{NO_VALUE}"),
    (RET, str(7 * DAY), "+168", "messages would be kept for 168 milliseconds instead of 7 days"),
    (BYTES, "-1", "1e9", f"{UNREAD}1e9{NO_VALUE}"),
    ("min.insync.replicas", "2", "one", f"{UNREAD}one{NO_VALUE}"),
    ("unclean.leader.election.enable", "false", "yes", f"{UNREAD}yes{NO_VALUE}"),
    (
        "log.cleanup.policy",
        "compact",
        "compact, delete",
        "compacted topics would start to delete messages by age and size",
    ),
    ("log.cleanup.policy", "compact", "compress", f"{UNREAD}compress{NO_VALUE}"),
    (BYTES, "-1", "1073741824", "partitions would be limited to 1 GiB instead of unlimited"),
    (BYTES, "1073741824", "-1", ""),
    (LOCAL, "-2", str(DAY), "messages would be kept on the brokers' own disks for 1 day instead of 7 days"),
    (LOCAL, str(DAY), "-2", ""),
    (
        "min.insync.replicas",
        "2",
        "1",
        "acknowledged messages would be guaranteed on 1 instead of 2 replicas, so losing 1 of the replicas can lose those messages",
    ),
    ("min.insync.replicas", "1", "2", ""),
    (
        "unclean.leader.election.enable",
        "false",
        "true",
        "a replica that lacks acknowledged messages could become leader, and those messages would be lost",
    ),
    ("unclean.leader.election.enable", "true", "false", ""),
    (
        "log.cleanup.policy",
        "compact",
        "compact,delete",
        "compacted topics would start to delete messages by age and size",
    ),
    ("log.cleanup.policy", "delete", "compact", COMPACTS),
    ("log.cleanup.policy", "delete", "delete,compact", COMPACTS),
    ("log.cleanup.policy", "compact,delete", "compact", ""),
    ("num.partitions", "3", "1", ""),
]


@pytest.mark.parametrize(("key", "old", "new", "sentence"), CASES)
def test_danger(key: str, old: Optional[str], new: Optional[str], sentence: str) -> None:
    week = {RET: str(7 * DAY)}
    assert describe_danger(key, {**week, key: old}, {**week, key: new}, None) == sentence


BEYOND = [
    (
        RET,
        Beyond(5 << 30, 8 << 30),
        "older than that, by file time: about 5 GiB of the 8 GiB in log segments (all replicas)",
    ),
    (
        BYTES,
        Beyond(0, 1024, frozenset({"b", "a"}), ("broker-1",)),
        "over that limit: none of the 1 KiB in log segments (all replicas) (excluding topics with their own limits: a, b), not "
        "counting broker-1",
    ),
    (
        BYTES,
        Beyond(1, 1, frozenset("abcdefgh")),
        "over that limit: 1 byte of the 1 byte in log segments (all replicas) (excluding topics with their own limits: a, b, c, d, e, "
        "f and 2 more)",
    ),
]


@pytest.mark.parametrize(("key", "one", "words"), BEYOND)
def test_what_lies_beyond_a_limit(key: str, one: Beyond, words: str) -> None:
    assert one.words(key) == words
    told = describe_danger(key, {key: "-1"}, {key: str(DAY)}, one)
    assert told.endswith(f"; {words}")


def test_brokers_are_added_up() -> None:
    one, other = Beyond(1, 2, frozenset("a")), Beyond(10, 20, frozenset("b"))
    assert add_sizes({"x": one, "y": other}) == Beyond(11, 22, frozenset("ab"))
    assert add_sizes({"z": None, "x": one, "y": None}) == Beyond(1, 2, frozenset("a"), ("y", "z"))
    assert add_sizes({"x": None}) is None


def test_confirmed_by_any_synonym() -> None:
    assert is_confirmed(RET, frozenset({"log.retention.hours"}))
    assert is_confirmed("min.insync.replicas", frozenset({"min.insync.replicas"}))
    assert not is_confirmed(RET, frozenset({BYTES}))


UNITS = [(0, "0 seconds"), (1, "1 millisecond"), (1500, "1.5 seconds"), (3_600_000, "1 hour"), (-1, "forever")]


@pytest.mark.parametrize(("count", "text"), UNITS)
def test_durations(count: int, text: str) -> None:
    assert describe_duration(count) == text


SIZES = [(0, "0 bytes"), (1536, "1.5 KiB"), (10 << 20, "10 MiB"), (3 << 40, "3 TiB"), (-1, "unlimited")]


@pytest.mark.parametrize(("count", "text"), SIZES)
def test_sizes(count: int, text: str) -> None:
    assert format_limit(count) == text
