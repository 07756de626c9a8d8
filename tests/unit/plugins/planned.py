"""What a plan says about one node, as short rows that tests compare."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Optional

from ansible_collections.kraftops.kafka.plugins.module_utils._planning.change_plan import (
    find_node_differences,
    plan_changes,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.difference import Difference
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.node_input import (
    ClusterState,
    decide_cluster,
    read_node_state,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.options import Options
from tests.unit.plugins.running_kafka import BASE

Row = tuple[str, str, str, str, str]
DAY, WEEK, TEN_DAYS = "86400000", "604800000", "864000000"
LIVE = "applied live to the whole cluster and written to the files"
START = "Kafka reads it only when it starts"
FILE = "only the file differs; it is updated without a restart"
UNMANAGED = "unmanaged dynamic override"


def change_plan(
    nodes: Sequence[dict[str, Any]],
    name: str = "orders",
    *,
    active: Optional[str] = None,
    elr: bool = False,
    confirm: str = "",
    remove: bool = False,
    everything: bool = False,
) -> dict[str, Any]:
    """Return the plan of a cluster."""
    state = ClusterState(name, [read_node_state(one) for one in nodes], active=active, elr=elr)
    return plan_changes(state, Options(frozenset(confirm.split()), remove, everything)).as_dict()


def lines(
    *nodes: dict[str, Any],
    confirm: str = "",
    elr: bool = False,
    remove: bool = False,
    elsewhere: Sequence[dict[str, Any]] = (),
) -> list[Row]:
    """Return what differs on the first node: what, from, to, class and how it is applied, reason."""
    states = [read_node_state(one) for one in nodes]
    state = ClusterState("orders", states, [read_node_state(one) for one in elsewhere], elr=elr)
    cluster = decide_cluster(state, Options(frozenset(confirm.split()), remove))
    return [(one.what, one.old, one.new, _kind(one), one.reason) for one in find_node_differences(states[0], cluster)]


def _kind(one: Difference) -> str:
    applied = one.apply if one.apply != one.kind else ""
    operation = one.operation.kind if one.operation else ""
    words = (one.kind, applied, operation, "refused" * one.refused, "unmanaged" * one.unmanaged)
    return " ".join(word for word in words if word)


def base(role: str = "broker", **more: str) -> dict[str, str]:
    """Return the properties of a node, dots written as underscores."""
    return {**BASE[role], **{key.replace("_", "."): value for key, value in more.items()}}
