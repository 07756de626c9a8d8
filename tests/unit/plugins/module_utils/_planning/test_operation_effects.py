"""Which operations change anything, what goes into one request, and whether nodes show the effect."""

from __future__ import annotations

from typing import Any, Optional

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._config.synonyms import LiveProperties, live_properties
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.operation import BROKER, CLUSTER, Operation
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.operation_effects import (
    NOT_SHOWN,
    ConfigChange,
    ConfigSnapshot,
    find_changes,
    find_objection,
    group_changes,
    is_shown,
    is_unapplied,
)

FROM_NODE, FROM_CLUSTER, FILE, DEFAULT = 2, 3, 4, 5
THREADS, RETENTION, PASSWORD = "num.io.threads", "log.retention.ms", "listener.name.client.ssl.keystore.password"
Levels = dict[str, list[tuple[int, Optional[str]]]]


def live(values: Levels) -> LiveProperties:
    """Return properties, each given as [(source, value)] with the nearest first."""
    entries: dict[str, Any] = {}
    for key, levels in values.items():
        entries[key] = {
            "value": levels[0][1],
            "read_only": False,
            "source": levels[0][0],
            "sensitive": levels[0][1] is None,
            "synonyms": [{"name": key, "value": value, "source": source} for source, value in levels],
        }
    return live_properties(entries)


def to_cluster(key: str, value: Optional[str] = None) -> Operation:
    """Return an operation on the cluster-wide value; without a value it deletes."""
    return Operation(CLUSTER, None, key, value)


def to_broker(key: str, value: Optional[str] = None, node_id: int = 11) -> Operation:
    """Return an operation on a broker's own value; without a value it deletes."""
    return Operation(BROKER, node_id, key, value)


STORED: Levels = {THREADS: [(FROM_CLUSTER, "12")], "log.cleanup.policy": [(FROM_CLUSTER, "compact,delete")]}
OWN: Levels = {THREADS: [(FROM_NODE, "9"), (FROM_CLUSTER, "12")], PASSWORD: [(FROM_NODE, None)]}
SNAPSHOT = ConfigSnapshot(live(STORED), {11: live(OWN), 12: live({THREADS: [(FROM_CLUSTER, "12")]})}, {}, {})


@pytest.mark.parametrize(
    ("operations", "expected"),
    [
        pytest.param([to_cluster(THREADS, "16")], ["12"], id="another value"),
        pytest.param([to_cluster(THREADS, " 12")], [], id="set already"),
        pytest.param([to_cluster("log.cleanup.policy", "delete,compact")], [], id="the same in other words"),
        pytest.param([to_cluster(RETENTION, "1")], [None], id="nothing is set"),
        pytest.param([to_cluster(THREADS)], ["12"], id="deleted"),
        pytest.param([to_cluster(RETENTION)], [], id="there is nothing to delete"),
        pytest.param([to_broker(THREADS, "9")], [], id="set already for the node"),
        # The planner decides whether a node needs a value of its own; here it is only a matter of what is stored for it.
        pytest.param([to_broker(THREADS, "12", 12)], [None], id="as the cluster has it"),
        pytest.param([to_broker(THREADS)], ["9"], id="deleted for the node"),
        pytest.param([to_broker(THREADS, node_id=12)], [], id="only the cluster has one"),
        pytest.param([to_broker(PASSWORD, "x")], [""], id="a secret cannot be compared"),
        pytest.param([to_broker(PASSWORD)], [""], id="a secret is deleted"),
        pytest.param([to_broker(PASSWORD, "x", 12)], [None], id="a new secret"),
        pytest.param(
            [to_cluster(THREADS, "16"), to_cluster(THREADS, "12")], ["12", "16"], id="there and back are two changes"
        ),
        pytest.param([to_cluster(THREADS), to_cluster(THREADS, "12")], ["12", None], id="deleted and set again"),
    ],
)
def test_an_operation_whose_effect_is_there_is_no_change(
    operations: list[Operation], expected: list[Optional[str]]
) -> None:
    changes = find_changes(operations, SNAPSHOT)
    assert [change.before for change in changes] == expected
    assert [change.operation for change in changes] == (operations if expected else [])


def test_the_order_is_kept() -> None:
    operations = [to_broker(THREADS), to_cluster(RETENTION, "5"), to_cluster(THREADS), to_broker(RETENTION, "4", 12)]
    assert [change.operation for change in find_changes(operations, SNAPSHOT)] == operations


def test_neighbours_of_one_resource_are_one_request() -> None:
    operations = [
        to_broker(THREADS, "9"),
        to_broker(RETENTION, "4"),
        to_broker(THREADS, "9", 12),
        to_cluster(RETENTION, "5"),
        to_cluster(THREADS),
        # Kafka takes a key once in a request.
        to_cluster(THREADS, "4"),
        to_broker(THREADS),
    ]
    groups = group_changes(ConfigChange(operation) for operation in operations)
    assert [len(group) for group in groups] == [2, 1, 2, 1, 1]
    assert [change.operation for group in groups for change in group] == operations


def test_a_secret_is_reported_as_a_digest() -> None:
    removed, added = find_changes([to_broker(PASSWORD), to_broker(PASSWORD, "planted")], SNAPSHOT)
    assert removed.as_dict("x") == {"resource": "x", "key": PASSWORD, "from": NOT_SHOWN, "to": None}
    shown = added.as_dict("x")["to"]
    assert shown is not None
    assert shown.startswith("digest ")
    assert "planted" not in added.describe()


@pytest.mark.parametrize(
    ("operation", "levels", "expected"),
    [
        (to_cluster(THREADS, "12"), {THREADS: [(FROM_CLUSTER, "12")]}, True),
        (to_cluster(THREADS, "12"), {THREADS: [(FROM_NODE, "9"), (FROM_CLUSTER, "12")]}, True),
        (to_cluster(THREADS, "12"), {THREADS: [(FROM_CLUSTER, "9")]}, False),
        (to_cluster(THREADS, "12"), {THREADS: [(FILE, "12")]}, False),
        (to_cluster(THREADS), {THREADS: [(FROM_CLUSTER, "12")]}, False),
        (to_cluster(THREADS), {THREADS: [(FROM_NODE, "12")]}, True),
        (to_broker(THREADS, "12"), {THREADS: [(FROM_CLUSTER, "12")]}, False),
        (to_broker(PASSWORD, "x"), {PASSWORD: [(FROM_NODE, None)]}, True),
        (to_broker(PASSWORD, "x"), {}, False),
        (to_broker(PASSWORD), {PASSWORD: [(FROM_NODE, None)]}, False),
    ],
)
def test_what_a_node_shows(operation: Operation, levels: Levels, expected: bool) -> None:
    assert is_shown(ConfigChange(operation), live(levels)) is expected


@pytest.mark.parametrize(
    ("levels", "expected"),
    [
        ([(FROM_NODE, "9"), (DEFAULT, "8")], False),
        ([(DEFAULT, "8")], False),
        ([(FROM_NODE, None)], False),
    ],
)
def test_applied(levels: Any, expected: bool) -> None:
    assert is_unapplied(THREADS, live({THREADS: levels})) is expected


def test_a_stored_value_that_is_not_used() -> None:
    entry = {
        "value": "8",
        "read_only": False,
        "source": FROM_CLUSTER,
        "synonyms": [{"name": THREADS, "value": "400", "source": FROM_CLUSTER}],
    }
    assert is_unapplied(THREADS, live_properties({THREADS: entry}))


@pytest.mark.parametrize(
    ("key", "value", "kind", "expected"),
    [
        (THREADS, "16", "int", ""),
        (THREADS, "4", "int", ""),
        (THREADS, "17", "int", "a thread pool can at most double or halve in one step, and has 8 threads now"),
        (THREADS, "abc", "int", "must be a whole number"),
        ("auto.create.topics.enable", "yes", "boolean", "must be true or false"),
        ("auto.create.topics.enable", "TRUE", "boolean", ""),
        ("nonsense", "1", "", "this version of Kafka has no such key"),
        ("listener.name.client.max.connections", "1", "", ""),
    ],
)
def test_objections(key: str, value: str, kind: str, expected: str) -> None:
    known = live({THREADS: [(DEFAULT, "8")], "auto.create.topics.enable": [(DEFAULT, "true")]})
    assert find_objection(key, value, known, kind) == expected
