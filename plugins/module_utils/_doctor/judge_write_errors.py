# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The errors with which a broker answers a write: what each means, and which settings decide."""

from __future__ import annotations

from collections.abc import Mapping
from itertools import chain
from typing import NamedTuple

TOO_LARGE, LARGER_THAN_SEGMENT, INVALID = "MESSAGE_TOO_LARGE", "RECORD_LIST_TOO_LARGE", "INVALID_RECORD"
# Kafka has no code of its own for this one.
NO_KEY = "INVALID_RECORD (no key)"
DENIED = ("TOPIC_AUTHORIZATION_FAILED", "TRANSACTIONAL_ID_AUTHORIZATION_FAILED")
# These follow from what the producer sends, whatever the state of the broker and its host.
CAUSED_BY_PRODUCER = (TOO_LARGE, LARGER_THAN_SEGMENT, INVALID, NO_KEY, *DENIED)
# Clients get these whenever a leader or a coordinator moves, and try again.
NORMAL = frozenset(
    (
        "NONE",
        "NOT_LEADER_OR_FOLLOWER",
        "LEADER_NOT_AVAILABLE",
        "FENCED_LEADER_EPOCH",
        "UNKNOWN_LEADER_EPOCH",
        "NOT_COORDINATOR",
        "COORDINATOR_NOT_AVAILABLE",
        "COORDINATOR_LOAD_IN_PROGRESS",
        "CONCURRENT_TRANSACTIONS",
        "DUPLICATE_SEQUENCE_NUMBER",
        "NETWORK_EXCEPTION",
    )
)
MANY = 10


class Reason(NamedTuple):
    """Why a write is rejected."""

    text: str
    advice: str
    keys: tuple[str, ...] = ()
    logged: str = ""
    """The words by which it is recognized in the log; empty if Kafka does not log it."""
    least: int = 1
    """Fewer errors than this are part of normal operation."""
    is_minor: bool = False
    waits_for_replicas: bool = False


_REPLICAS = Reason(
    "too few replicas are in sync", "Fix the problems above", ("min.insync.replicas",), waits_for_replicas=True
)
_UNKNOWN = Reason(
    "the topic or partition does not exist",
    "Declare the topic in kafka_topics, or correct the producer",
    ("auto.create.topics.enable",),
    least=MANY,
    is_minor=True,
)
_FENCED = Reason(
    "the producer is fenced",
    "Give each producer its own transactional.id, and end transactions within transaction.timeout.ms",
    is_minor=True,
)
# The first reason whose words are in a logged error applies.
REASONS = {
    TOO_LARGE: Reason(
        "a batch is too large",
        "Send smaller messages, compress them, or raise max.message.bytes in kafka_topics",
        ("max.message.bytes",),
    ),
    LARGER_THAN_SEGMENT: Reason(
        "a batch is larger than a segment",
        "Raise segment.bytes in kafka_topics to at least max.message.bytes",
        ("segment.bytes", "max.message.bytes"),
    ),
    NO_KEY: Reason(
        "a message for a compacted topic has no key",
        "Give every message a key, or write to a topic that is not compacted",
        ("cleanup.policy",),
        "without key",
    ),
    "INVALID_TIMESTAMP": Reason(
        "a timestamp is out of range",
        "Correct the producer's clock or timestamps, which are in milliseconds, or widen the range in kafka_topics",
        ("message.timestamp.before.max.ms", "message.timestamp.after.max.ms"),
        "InvalidTimestampException",
    ),
    INVALID: Reason("a record is invalid", "Upgrade the producer's library", logged="InvalidRecordException"),
    "CORRUPT_MESSAGE": Reason("a batch is corrupt", "Check the producer's library, its memory and the network"),
    "NOT_ENOUGH_REPLICAS": _REPLICAS._replace(logged="NotEnoughReplicasException", least=MANY),
    "NOT_ENOUGH_REPLICAS_AFTER_APPEND": _REPLICAS,
    "REQUEST_TIMED_OUT": _REPLICAS._replace(text="the followers do not confirm them in time", keys=(), least=MANY),
    "KAFKA_STORAGE_ERROR": Reason("a data directory has failed", "Fix the problems above"),
    "UNKNOWN_TOPIC_OR_PARTITION": _UNKNOWN,
    "UNKNOWN_TOPIC_ID": _UNKNOWN,
    "OUT_OF_ORDER_SEQUENCE_NUMBER": Reason(
        "a producer's sequence numbers have a gap",
        "If this persists, restart the producer, and check whether an unclean election has lost messages",
        ("unclean.leader.election.enable",),
        "OutOfOrderSequenceException",
        MANY,
        is_minor=True,
    ),
    "INVALID_PRODUCER_EPOCH": _FENCED._replace(logged="InvalidProducerEpochException"),
    "PRODUCER_FENCED": _FENCED,
    "INVALID_TXN_STATE": _FENCED._replace(text="the transaction is not open", logged="InvalidTxnStateException"),
    **dict.fromkeys(DENIED, Reason("the ACLs do not allow them", "Grant the permission in kafka_users")),
}
_ALL_KEYS = set(chain.from_iterable(reason.keys for reason in REASONS.values()))
TOPIC_KEYS = sorted(_ALL_KEYS - {*_UNKNOWN.keys})


def explain_error(code: str) -> Reason:
    """Return the reason for any error code."""
    return REASONS.get(code) or Reason(f"the broker answers {code}", "Look for this error in the producers' logs")


def find_code(logged: str) -> str:
    """Return the code of a logged error; empty if it is not in the table."""
    return next((code for code, reason in REASONS.items() if reason.logged and reason.logged in logged), "")


def has_small_segments(configs: Mapping[str, str]) -> bool:
    """Return whether a topic admits batches that do not fit into a segment."""
    return int(configs["segment.bytes"]) < int(configs["max.message.bytes"])
