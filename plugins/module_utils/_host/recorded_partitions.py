# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Replay a copy of the metadata log, to learn for which brokers the partitions wait when no broker runs that could say it.

The formats are those of Kafka's metadata records (KIP-631, KIP-966), which have only gained fields from 3.9 to 4.4.
"""

from __future__ import annotations

import os
from collections.abc import Callable
from functools import partial
from typing import Any

from .._guard.actions import Copies
from .metadata_log import FOLDER, SNAPSHOT, Position, Reader, list_log_files, read_batches, read_records

REGISTER_BROKER, TOPIC, PARTITION, PARTITION_CHANGE, REMOVE_TOPIC, CLEAR_ELR = 0, 2, 3, 5, 9, 28
# The tagged fields that are lists of brokers.
PARTITION_TAGS = {1: "elr", 2: "last_known"}
CHANGE_TAGS, LEADER_TAG = {0: "isr", 2: "replicas", 4: "adding", 6: "elr", 7: "last_known"}, 1

# By the id of a topic, its name and its partitions.
Topics = dict[bytes, tuple[str, dict[int, Copies]]]


def read_recorded(directory: str) -> tuple[Position, tuple[Copies, ...]]:
    """Return the end of the copy in a metadata directory, and the partitions as they are there."""
    topics: Topics = {}
    end = replay_log(directory, partial(_apply_record, topics))
    recorded: list[Copies] = []
    for _name, partitions in topics.values():
        recorded += partitions.values()
    return end, tuple(recorded)


def read_broker_epochs(directory: str) -> dict[int, int]:
    """Return the epoch of each broker's latest registration."""
    epochs: dict[int, int] = {}

    def apply(value: Reader) -> None:
        kind, version = read_type(value)
        if kind == REGISTER_BROKER:
            broker = _read_broker(value)
            value.take_bytes(16 + (version >= 2))  # the incarnation, and before it whether it migrates from ZooKeeper
            epochs[broker] = value.read_number(8)

    replay_log(directory, apply)
    return epochs


def replay_log(directory: str, apply: Callable[[Reader], None]) -> Position:
    """Pass the value of each record to `apply`, and return the end of the log."""
    folder, end = os.path.join(directory, FOLDER), Position(-1, 0)
    for name in list_log_files(folder):
        snapshot = SNAPSHOT.fullmatch(name)
        with open(os.path.join(folder, name), "rb") as stream:
            for batch in read_batches(stream, with_data=True):
                if snapshot or batch.end.offset > end.offset:
                    for _key, value in read_records(batch.data):
                        apply(value)
                    end = end if snapshot else batch.end
        end = Position(int(snapshot.group(2)), int(snapshot.group(1))) if snapshot else end
    return end


def read_type(value: Reader) -> tuple[int, int]:
    """Return the kind and the version of a record."""
    _frame, kind, version = value.read_unsigned(), value.read_unsigned(), value.read_unsigned()
    return kind, version


def _apply_record(topics: Topics, value: Reader) -> None:
    kind, version = read_type(value)
    if kind == TOPIC:
        name = value.read_string()
        topics[value.take_bytes(16)] = name, {}
    elif kind == REMOVE_TOPIC:
        topics.pop(value.take_bytes(16), None)
    elif kind == CLEAR_ELR:
        chosen = value.read_string()
        for partitions in (partitions for name, partitions in topics.values() if chosen in ("", name)):
            partitions.update({number: item._replace(elr=(), last_known=()) for number, item in partitions.items()})
    elif kind in (PARTITION, PARTITION_CHANGE):
        number, (name, partitions) = value.read_number(4), topics[value.take_bytes(16)]
        is_new = kind == PARTITION
        partitions[number] = (
            _read_partition(value, version, name, number) if is_new else _change(partitions[number], value)
        )


def _read_partition(value: Reader, version: int, topic: str, number: int) -> Copies:
    replicas, isr, _removing, adding = (_read_brokers(value) for _list in range(4))
    leader = _read_broker(value)
    value.take_bytes(8)  # the epochs of the leader and of the partition
    if version >= 1:
        value.take_bytes(16 * (value.read_unsigned() - 1))  # the directories
    lists: dict[str, Any] = {
        PARTITION_TAGS[tag]: _read_brokers(field) for tag, field in value.read_tags().items() if tag in PARTITION_TAGS
    }
    return Copies(topic, number, leader, replicas, isr, adding=adding, **lists)


def _change(partition: Copies, value: Reader) -> Copies:
    tags = value.read_tags()
    lists: dict[str, Any] = {
        CHANGE_TAGS[tag]: _read_brokers(field) for tag, field in tags.items() if tag in CHANGE_TAGS
    }
    return partition._replace(
        leader=_read_broker(tags[LEADER_TAG]) if LEADER_TAG in tags else partition.leader, **lists
    )


def _read_broker(value: Reader) -> int:
    return int.from_bytes(value.take_bytes(4), "big", signed=True)


def _read_brokers(value: Reader) -> tuple[int, ...]:
    return tuple(_read_broker(value) for _broker in range(value.read_unsigned() - 1))
