# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The old form of the module kafka_configs: translate declared values into the changes that the module carries out. Pure."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from itertools import chain
from typing import Any, Optional

from .._base.errors import InputError
from .._config.property_types import canonical_value, normalize_value, text_of
from .._config.secret_values import is_secret
from .._config.synonyms import FROM_CLUSTER, FROM_NODE, LiveProperties, find_override, static_value
from .._planning.operation import BROKER, CLUSTER, CONTROLLER, Operation
from .._planning.operation_effects import ConfigChange, ConfigSnapshot

WARNING = "The option bootstrap of kraftops.kafka.kafka_configs is deprecated. Use nodes and operations."
OPTIONS: dict[str, dict[str, Any]] = {
    "bootstrap": {"type": "list", "elements": "str"},
    "cluster": {"type": "dict"},
    "brokers": {"type": "dict"},
    "controllers": {"type": "dict"},
    "managed": {"type": "list", "elements": "str", "no_log": False},
    "resend": {"type": "list", "elements": "str", "no_log": False},
    "foreign_overrides": {"type": "str", "choices": ["report", "remove"]},
}
# Here it has the secrets themselves; beside `operations`, only their names.
SECRETS = {"type": "dict", "default": {}, "no_log": True}
# Whoever moves partitions sets and removes these.
THROTTLES = re.compile(
    r"(leader|follower)\.replication\.throttled\.(rate|replicas)|replica\.alter\.log\.dirs\.io\.max\.bytes\.per\.second"
)
# With eligible leader replicas, Kafka keeps this cluster-wide value itself.
KAFKAS_OWN = "min.insync.replicas"


@dataclass(frozen=True)
class Declared:
    """The options of a call. `nodes` has values by node id, `controllers` the addresses of the dedicated controllers."""

    cluster: Mapping[str, str]
    nodes: Mapping[int, Mapping[str, str]]
    controllers: Mapping[int, str]
    owned: frozenset[str]
    resend: frozenset[str]
    secrets: frozenset[str]
    remove_foreign: bool


def read_declared(params: Mapping[str, Any]) -> Declared:
    """Return the options of a call; raise InputError for one that cannot be understood."""
    brokers, secrets = (
        {node_id: _read_values(f"{option}, {node_id}", values) for node_id, values in _by_id(option, params).items()}
        for option in ("brokers", "secrets")
    )
    nodes = {node_id: {**brokers.get(node_id, {}), **secrets.get(node_id, {})} for node_id in {*brokers, *secrets}}
    addresses = {}
    for node_id, given in _by_id("controllers", params).items():
        if not isinstance(given, Mapping) or not given.get("address"):
            raise InputError(f"controllers, {node_id}: address is missing")
        if node_id in nodes:
            raise InputError(f"node {node_id} is given as a broker and as a controller; a combined node is a broker")
        addresses[node_id] = str(given["address"])
        nodes[node_id] = _read_values(f"controllers, {node_id}", given.get("values") or {})
    cluster = _read_values("cluster", params["cluster"] or {})
    return Declared(
        cluster,
        nodes,
        addresses,
        frozenset([*cluster, *(params["managed"] or ())]),
        frozenset(params["resend"] or ()),
        frozenset(chain.from_iterable(secrets.values())),
        params["foreign_overrides"] == "remove",
    )


def _by_id(option: str, params: Mapping[str, Any]) -> dict[int, Any]:
    given = params[option] or {}
    wrong = [str(key) for key in given if not str(key).isdecimal()]
    if wrong:
        raise InputError(f"{option}: {', '.join(wrong)} must be the id of a node")
    return {int(key): value for key, value in given.items()}


def _read_values(where: str, given: Any) -> dict[str, str]:
    if not isinstance(given, Mapping):
        raise InputError(f"{where}: must be a mapping of properties and values")
    values = {}
    for key, value in given.items():
        try:
            values[str(key)] = canonical_value(str(key), text_of(value))
        except ValueError as problem:
            raise InputError(f"{where}, {key}: value {problem}") from problem
    return values


def plan_declared(declared: Declared, snapshot: ConfigSnapshot) -> list[ConfigChange]:
    """Return the changes, cluster-wide ones first. A dynamic value hides the file, so none is stored where the file is enough."""
    changes = list(_plan_cluster(declared, snapshot))
    stored = {key: find_override(key, snapshot.stored, FROM_CLUSTER) for key in snapshot.stored}
    stored.update({change.operation.key: change.operation.value for change in changes})
    for node_id, live in sorted(snapshot.nodes.items()):
        own = declared.nodes.get(node_id, {})
        for key, value in sorted(own.items()):
            used = find_override(key, live, FROM_NODE)
            used = used if used is not None else stored.get(key) or static_value(key, live)
            if key in declared.resend or not _agrees(key, used, value, live):
                changes.append(_change(declared, snapshot, node_id, key, value))
        changes += [
            _change(declared, snapshot, node_id, key)
            for key in sorted(declared.owned - set(own))
            if find_override(key, live, FROM_NODE) is not None
        ]
    return changes + (find_foreign(declared, snapshot) if declared.remove_foreign else [])


def _plan_cluster(declared: Declared, snapshot: ConfigSnapshot) -> Iterator[ConfigChange]:
    for key, value in sorted(declared.cluster.items()):
        stored = find_override(key, snapshot.stored, FROM_CLUSTER)
        used = [stored] if stored is not None else [static_value(key, live) for live in snapshot.nodes.values()]
        if key in declared.resend or not all(_agrees(key, text, value, snapshot.stored) for text in used):
            yield _change(declared, snapshot, None, key, value)
    for key in sorted((declared.owned - set(declared.cluster)) & set(snapshot.stored)):
        yield _change(declared, snapshot, None, key)


def find_foreign(declared: Declared, snapshot: ConfigSnapshot) -> list[ConfigChange]:
    """Return the removal of each dynamic value that is neither declared nor managed."""
    places: list[tuple[Optional[int], str]] = [
        (None, key) for key in sorted(set(snapshot.stored) - declared.owned - {KAFKAS_OWN})
    ]
    for node_id, live in sorted(snapshot.nodes.items()):
        others = sorted(set(live) - declared.owned - set(declared.nodes.get(node_id, {})))
        places += [(node_id, key) for key in others if find_override(key, live, FROM_NODE) is not None]
    return [_change(declared, snapshot, node_id, key) for node_id, key in places if not THROTTLES.fullmatch(key)]


def _change(
    declared: Declared, snapshot: ConfigSnapshot, node_id: Optional[int], key: str, value: Optional[str] = None
) -> ConfigChange:
    scope = CLUSTER if node_id is None else CONTROLLER if node_id in declared.controllers else BROKER
    operation = Operation(scope, node_id, key, value)
    live = snapshot.read_level(operation)
    before = find_override(key, live, FROM_CLUSTER if node_id is None else FROM_NODE)
    return ConfigChange(operation, before, key in declared.secrets or is_secret(key, (before, value), live))


def _agrees(key: str, used: Optional[str], value: str, live: LiveProperties) -> bool:
    """Return whether a value is in use. Kafka does not show a secret, so one that is set counts as the declared one."""
    if used == "" and key in live and live[key].sensitive:
        return True
    return used is not None and normalize_value(key, used) == normalize_value(key, value)
