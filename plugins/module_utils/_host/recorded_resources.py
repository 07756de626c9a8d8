# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Replay a copy of the metadata log, to learn the topics, users, ACLs and quotas without a client library or a login.

The log also has the users' SCRAM keys and the secret configs of brokers. Neither is returned.
"""

from __future__ import annotations

import struct
from dataclasses import dataclass, field
from typing import Optional

from .._admin.access import LOCKED_OUT, OPERATIONS, PATTERNS, PERMISSIONS, RESOURCES, AclEntry
from .._results.installations import RecordedResources, RecordedTopic
from .metadata_log import Reader
from .recorded_partitions import REMOVE_TOPIC, TOPIC, read_recorded, read_type, replay_log

CONFIG, SCRAM, QUOTA, ACL, REMOVE_ACL, REMOVE_SCRAM = 4, 11, 14, 18, 19, 22
# ConfigResource.Type
OF_TOPIC, OF_NODE = 2, 4
ALL_RESOURCES = {**RESOURCES, "delegation_token": 6, "user": 7}
ALL_OPERATIONS = {**OPERATIONS, "create_tokens": 13, "describe_tokens": 14}
# The kind and the name of each part; the default entity has no name.
Entity = tuple[tuple[str, Optional[str]], ...]


@dataclass
class _State:
    """What the records so far have left."""

    topics: dict[bytes, str] = field(default_factory=dict)
    configs: dict[str, dict[str, Optional[str]]] = field(default_factory=dict)
    can_log_in: dict[tuple[str, int], bool] = field(default_factory=dict)
    acls: dict[bytes, AclEntry] = field(default_factory=dict)
    quotas: dict[Entity, dict[str, float]] = field(default_factory=dict)

    def apply_record(self, value: Reader) -> None:
        """Apply one record."""
        kind, _version = read_type(value)
        if kind == TOPIC:
            name = value.read_string()
            self.topics[value.take_bytes(16)] = name
        elif kind == REMOVE_TOPIC:
            self.configs.pop(self.topics.pop(value.take_bytes(16), ""), None)
        elif kind == CONFIG and value.read_number(1) == OF_TOPIC:
            topic, key = value.read_string(), value.read_string()
            self.configs.setdefault(topic, {})[key] = _read_nullable(value)
        elif kind in (SCRAM, REMOVE_SCRAM):
            user, mechanism = value.read_string(), value.read_number(1)
            self.can_log_in[user, mechanism] = kind == SCRAM and _read_iterations(value) != LOCKED_OUT
        elif kind == ACL:
            acl_id = value.take_bytes(16)
            self.acls[acl_id] = _read_acl(value)
        elif kind == REMOVE_ACL:
            self.acls.pop(value.take_bytes(16), None)
        elif kind == QUOTA:
            self._apply_quota(value)

    def _apply_quota(self, value: Reader) -> None:
        parts = []
        for _part in range(value.read_unsigned() - 1):
            parts.append((value.read_string().replace("-", "_"), _read_nullable(value)))
            value.read_tags()
        limits, key = self.quotas.setdefault(tuple(sorted(parts)), {}), value.read_string()
        limits[key], is_removed = struct.unpack(">d?", value.take_bytes(9))
        if is_removed:
            del limits[key]


def read_resources(directory: str) -> RecordedResources:
    """Return the `topics`, `users`, `acls` and `quotas` in a metadata directory and the `end` of its log, or else an `error`."""
    state = _State()
    try:
        _end, partitions = read_recorded(directory)
        end = replay_log(directory, state.apply_record)
    except (OSError, ValueError, KeyError, struct.error) as problem:
        return {"error": f"{type(problem).__name__}: {problem}"}
    if end.epoch < 0:
        return {"error": f"{directory} has no metadata log"}
    # While a partition moves, it has both its old and its new replicas, so its factor is unknown.
    factors: dict[str, list[Optional[int]]] = {}
    for partition in partitions:
        factors.setdefault(partition.topic, []).append(None if partition.adding else len(partition.replicas))
    topics: list[RecordedTopic] = [
        {
            "name": name,
            "partitions": len(counts),
            "replication_factor": counts[0] if len({*counts}) == 1 else None,
            "config": {key: text for key, text in sorted(state.configs.get(name, {}).items()) if text is not None},
        }
        for name, counts in sorted(factors.items())
    ]
    return {
        "end": list(end),
        "topics": topics,
        "users": sorted({user for (user, _mechanism), works in state.can_log_in.items() if works}),
        "acls": [list(acl) for acl in sorted({*state.acls.values()})],
        "quotas": [{"entity": dict(entity), "quota": limits} for entity, limits in state.quotas.items() if limits],
    }


def read_connection_limits(directory: str, node_id: int) -> tuple[dict[str, str], dict[Optional[str], float]]:
    """Return a node's dynamic limits for connections, and the quota of each address; None stands for the default."""
    state = _State()
    # The node's own values override those of the cluster.
    levels: dict[str, dict[str, Optional[str]]] = {"": {}, str(node_id): {}}

    def apply(value: Reader) -> None:
        kind, _version = read_type(value)
        if kind == QUOTA:
            state.apply_record(Reader(value.data))
        elif kind == CONFIG and value.read_number(1) == OF_NODE:
            name, key = value.read_string(), value.read_string()
            if name in levels and "max.connection" in key:
                levels[name][key] = _read_nullable(value)

    replay_log(directory, apply)
    limits = {}
    for level in levels.values():
        limits.update({key: text for key, text in level.items() if text is not None})
    rate = "connection_creation_rate"
    return limits, {dict(entity)["ip"]: quota[rate] for entity, quota in state.quotas.items() if rate in quota}


def _read_nullable(value: Reader) -> Optional[str]:
    length = value.read_unsigned()
    return value.take_bytes(length - 1).decode() if length else None


def _read_iterations(value: Reader) -> int:
    for _secret in ("salt", "stored key", "server key"):
        value.take_bytes(value.read_unsigned() - 1)
    return value.read_number(4)


def _read_acl(value: Reader) -> AclEntry:
    resource, name, pattern = _read_word(value, ALL_RESOURCES), _read_nullable(value) or "", _read_word(value, PATTERNS)
    principal, host = value.read_string(), value.read_string()
    operation, permission = _read_word(value, ALL_OPERATIONS), _read_word(value, PERMISSIONS)
    return AclEntry(principal, resource, pattern, name, operation, permission, host)


def _read_word(value: Reader, numbers: dict[str, int]) -> str:
    found = value.read_number(1)
    return next((word for word, number in numbers.items() if number == found), f"code {found}")
