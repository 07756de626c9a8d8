# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find which operations change anything, and whether nodes show their effect. Pure: compares operations with nodes' answers."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Optional

from .._base.secrets import digest_secret
from .._config.property_types import normalize_value
from .._config.secret_values import is_secret
from .._config.synonyms import FROM_CLUSTER, FROM_NODE, LiveProperties, current_value, find_override
from .._config.update_mode import beyond_one_step, is_thread_pool
from .._results.plan import LiveChange
from .operation import Operation

LISTENER_PREFIX = "listener.name."
NOT_SHOWN = "(not shown by Kafka)"


@dataclass(frozen=True)
class ConfigSnapshot:
    """The configs of a cluster at one moment: the stored cluster-wide values, and the properties of every node that answered.

    `types` are Kafka's types by key, `silent` is why the other nodes did not answer.
    """

    stored: LiveProperties
    nodes: Mapping[int, LiveProperties]
    types: Mapping[str, str]
    silent: Mapping[int, str]

    def read_level(self, operation: Operation) -> LiveProperties:
        """Return the properties that hold the dynamic value of an operation."""
        return self.stored if operation.node_id is None else self.nodes[operation.node_id]


@dataclass(frozen=True)
class ConfigChange:
    """An operation that changes something, with the dynamic value that it replaces, if any."""

    operation: Operation
    before: Optional[str] = None
    sensitive: bool = False

    def as_dict(self, resource: str) -> LiveChange:
        """Return the change as reported; digests replace secret values."""
        before, after = (self.show(value) for value in (self.before, self.operation.value))
        return {"resource": resource, "key": self.operation.key, "from": before, "to": after}

    def describe(self) -> str:
        """Return the operation as text."""
        key = self.operation.key if self.operation.node_id is not None else f"cluster-wide {self.operation.key}"
        value = self.show(self.operation.value)
        return f"the removal of {key}" if value is None else f"{key}={value}"

    def show(self, value: Optional[str]) -> Optional[str]:
        """Return a value of the key for display."""
        if value is None or not self.sensitive:
            return value
        return digest_secret(self.operation.key, value) if value else NOT_SHOWN


def find_changes(
    operations: Iterable[Operation], snapshot: ConfigSnapshot, secrets: frozenset[str] = frozenset()
) -> list[ConfigChange]:
    """Return the operations that change something, in order. `secrets` are secret keys that their names do not reveal.

    Kafka does not show a secret, so setting one always counts as a change.
    """
    values: dict[tuple[Optional[int], str], Optional[str]] = {}
    changes = []
    for operation in operations:
        place, live = (operation.node_id, operation.key), snapshot.read_level(operation)
        before = values[place] if place in values else _read_override(operation, live)
        if _is_hidden(operation.key, before, live) or not _is_same(operation.key, before, operation.value):
            sensitive = operation.key in secrets or is_secret(operation.key, (before, operation.value), live)
            changes.append(ConfigChange(operation, before, sensitive))
            values[place] = operation.value
    return changes


def _read_override(operation: Operation, live: LiveProperties) -> Optional[str]:
    return find_override(operation.key, live, FROM_CLUSTER if operation.node_id is None else FROM_NODE)


def _is_hidden(key: str, value: Optional[str], live: LiveProperties) -> bool:
    entry = live.get(key)
    return value == "" and entry is not None and entry.sensitive


def _is_same(key: str, value: Optional[str], other: Optional[str]) -> bool:
    if value is None or other is None:
        return value is other
    return normalize_value(key, value) == normalize_value(key, other)


def is_shown(change: ConfigChange, live: LiveProperties) -> bool:
    """Return whether a node shows the dynamic value that an operation leaves. For a secret, it shows only that one exists."""
    value, expected = _read_override(change.operation, live), change.operation.value
    if _is_hidden(change.operation.key, value, live):
        return expected is not None
    return _is_same(change.operation.key, value, expected)


def is_unapplied(key: str, live: LiveProperties) -> bool:
    """Return whether a node uses another value than the stored one: Kafka also stores values that a node cannot apply."""
    entry = live.get(key)
    if entry is None or entry.value is None or not entry.synonyms or entry.synonyms[0][0] != key:
        return False
    first = entry.synonyms[0][1]
    return first is not None and normalize_value(key, first) != normalize_value(key, entry.value)


def find_objection(key: str, value: str, live: LiveProperties, kind: str) -> str:
    """Return why a node would not apply a value, as far as that is known without asking it; empty for no reason.

    Brokers validate values. Controllers store any value, and one that they cannot apply blocks all others of the same
    resource.
    """
    if key not in live:
        return "" if key.startswith(LISTENER_PREFIX) else "this version of Kafka has no such key"
    if kind in ("int", "short", "long") and not re.fullmatch(r"[+-]?[0-9]+", value):
        return "must be a whole number"
    if kind == "boolean" and value.lower() not in ("true", "false"):
        return "must be true or false"
    size = current_value(key, live)
    if is_thread_pool(key) and size and beyond_one_step(int(size), int(value)):
        return f"a thread pool can at most double or halve in one step, and has {size} threads now"
    return ""


def group_changes(changes: Iterable[ConfigChange]) -> list[list[ConfigChange]]:
    """Group the changes into requests, in order.

    Consecutive changes of one resource share a request, which Kafka accepts as a whole or not at all, with each key once.
    """
    groups: list[list[ConfigChange]] = []
    for change in changes:
        last = groups[-1] if groups else []
        same_resource = bool(last) and last[0].operation.node_id == change.operation.node_id
        if same_resource and change.operation.key not in {item.operation.key for item in last}:
            last.append(change)
        else:
            groups.append([change])
    return groups
