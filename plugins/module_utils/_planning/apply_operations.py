# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Apply operations to dynamic configs: read, validate on every server, apply, read back."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import NamedTuple, Optional

from .._admin import configs as admin
from .._admin.configs import ConfigsNode, RefusedError, live_configs_of
from .._admin.node import BROKERS, CONTROLLERS, POLL_SECONDS, AdminError, ask_all, first_current
from .._base.endpoint import Endpoint
from .._base.secrets import digest_secret
from .._base.text import shorten_names
from .._base.waiting import Wait
from .._config.synonyms import current_value, live_properties
from .._config.update_mode import controllers_use
from .operation import BROKER, CLUSTER, Operation
from .operation_effects import ConfigChange, ConfigSnapshot, find_objection, group_changes, is_shown, is_unapplied

# BROKER_ID_NOT_REGISTERED: before 4.3 a controller has no registration to hold its own values.
NOT_REGISTERED = 102
# A node's name, and its objection or what it still lacks.
Remark = tuple[str, str]


@dataclass(frozen=True)
class ClusterEndpoints:
    """The addresses of a cluster's nodes by id: live brokers, and controllers that are not brokers too."""

    brokers: Mapping[int, Endpoint]
    controllers: Mapping[int, Endpoint]

    def name(self, node_id: Optional[int]) -> str:
        """Return the display name of a node, or of the whole cluster."""
        if node_id is None:
            return "cluster"
        return f"{'controller' if node_id in self.controllers else 'broker'} {node_id}"

    def serves(self, operation: Operation) -> bool:
        """Return whether the node of an operation is known."""
        if operation.scope == CLUSTER:
            return True
        return operation.node_id in (self.brokers if operation.scope == BROKER else self.controllers)

    def only(self, nodes: Iterable[int]) -> ClusterEndpoints:
        """Return the endpoints of these nodes only."""
        known = set(nodes)
        brokers = {node_id: address for node_id, address in self.brokers.items() if node_id in known}
        controllers = {node_id: address for node_id, address in self.controllers.items() if node_id in known}
        return ClusterEndpoints(brokers, controllers)

    def concerned(self, operation: Operation) -> list[int]:
        """Return the nodes that should apply an operation."""
        if operation.node_id is not None:
            return [operation.node_id]
        return sorted([*self.brokers, *(self.controllers if controllers_use(operation.key) else ())])


def find_endpoints(bootstrap: list[Endpoint], controllers: Mapping[int, Endpoint]) -> ClusterEndpoints:
    """Find the live brokers; raise AdminError when none answers with up-to-date metadata."""
    with first_current(ConfigsNode, bootstrap) as node:
        brokers = {broker.node_id: broker.endpoint for broker in node.cluster(BROKERS).nodes.values()}
    return ClusterEndpoints(
        brokers, {node_id: address for node_id, address in controllers.items() if node_id not in brokers}
    )


def read_configs(endpoints: ClusterEndpoints) -> ConfigSnapshot:
    """Read all nodes in parallel, and the stored cluster-wide values."""
    configs_by_node, silent = live_configs_of({**endpoints.brokers, **endpoints.controllers})
    witnesses = [address for node_id, address in endpoints.brokers.items() if node_id in configs_by_node]
    if not witnesses:
        raise AdminError("no broker returned its configuration: " + "; ".join(silent.values()))
    with first_current(ConfigsNode, witnesses) as node:
        stored = node.configs(admin.CLUSTER)
    types = {}
    for configs in configs_by_node.values():
        for key, entry in configs.items():
            types[key] = entry["type"]
    nodes = {node_id: live_properties(configs) for node_id, configs in configs_by_node.items()}
    return ConfigSnapshot(live_properties(stored), nodes, types, silent)


def find_refusals(endpoints: ClusterEndpoints, snapshot: ConfigSnapshot, changes: list[ConfigChange]) -> list[str]:
    """Validate the changes on every server that they affect; return the objections as text."""
    remarks: list[Remark] = []
    unopposed = []
    for change in changes:
        objections = _find_objections(endpoints, snapshot, change)
        remarks += objections
        if not objections:
            unopposed.append(change)
    return _format_remarks([*remarks, *_ask_everywhere(endpoints, group_changes(unopposed))])


def _find_objections(endpoints: ClusterEndpoints, snapshot: ConfigSnapshot, change: ConfigChange) -> list[Remark]:
    operation = change.operation
    if operation.value is None:
        return []
    remarks = []
    for node_id in endpoints.concerned(operation):
        live = snapshot.nodes[node_id]
        why = find_objection(operation.key, operation.value, live, snapshot.types.get(operation.key, ""))
        if why and (node_id in endpoints.controllers or operation.key not in live):
            remarks.append((endpoints.name(node_id), f"{change.describe()} would have no effect: {why}"))
    return remarks


def _ask_everywhere(endpoints: ClusterEndpoints, groups: list[list[ConfigChange]]) -> list[Remark]:
    """Ask all servers in parallel; raise AdminError when one does not answer, because its verdict is unknown."""
    questions: list[tuple[str, Endpoint, list[ConfigChange]]] = []
    for group in groups:
        questions += _address_questions(endpoints, group)

    def ask(number: int, address: Endpoint) -> list[Remark]:
        who, _address, group = questions[number]
        return _ask(who, address, group)

    answers, silent = ask_all({number: address for number, (_who, address, _group) in enumerate(questions)}, ask)
    if silent:
        raise AdminError("nothing was changed: " + "; ".join(silent.values()))
    remarks: list[Remark] = []
    for number in sorted(answers):
        remarks += answers[number]
    return remarks


def _address_questions(
    endpoints: ClusterEndpoints, group: list[ConfigChange]
) -> Iterator[tuple[str, Endpoint, list[ConfigChange]]]:
    """Yield the name and address of each server that validates a group of changes; for a cluster-wide value, every broker."""
    node_id = group[0].operation.node_id
    if node_id is not None:
        yield endpoints.name(node_id), _find_server(endpoints, node_id), group
        return
    for broker, address in sorted(endpoints.brokers.items()):
        yield endpoints.name(broker), address, group


def _find_server(endpoints: ClusterEndpoints, node_id: int) -> Endpoint:
    """Return the address that accepts changes for a node: the broker itself, or the active controller for a controller."""
    return endpoints.brokers.get(node_id) or find_active_controller(endpoints.controllers)


def find_active_controller(controllers: Mapping[int, Endpoint]) -> Endpoint:
    """Return the address of the active controller."""
    problems = []
    for address in controllers.values():
        try:
            with ConfigsNode(address) as node:
                view = node.cluster(CONTROLLERS)
        except AdminError as problem:
            problems.append(str(problem))
            continue
        leader = view.nodes.get(view.controller_id)
        if leader is not None:
            return leader.endpoint
        problems.append(f"{address} knows no active controller")
    raise AdminError("no active controller found: " + "; ".join(problems))


def _ask(who: str, address: Endpoint, group: list[ConfigChange]) -> list[Remark]:
    """Return the server's objections. It names only one of several keys, so after a refusal each key is validated on its own."""
    with ConfigsNode(address) as node:
        try:
            _alter(node, group, validate_only=True)
            return []
        except RefusedError as problem:
            together = _describe_refusal(who, group, problem)
        remarks = []
        for change in group if len(group) > 1 else []:
            try:
                _alter(node, [change], validate_only=True)
            except RefusedError as problem:
                remarks.append(_describe_refusal(who, [change], problem))
    return remarks or [together]


def _alter(node: ConfigsNode, group: list[ConfigChange], validate_only: bool) -> None:
    node_id = group[0].operation.node_id
    resource = admin.CLUSTER if node_id is None else str(node_id)
    node.alter(resource, [(change.operation.key, change.operation.value) for change in group], validate_only)


def apply_changes(endpoints: ClusterEndpoints, changes: list[ConfigChange]) -> Iterator[list[ConfigChange]]:
    """Apply the changes in order; yield each group once it is stored. Raise AdminError at the first refusal."""
    for group in group_changes(changes):
        node_id = group[0].operation.node_id
        server = min(endpoints.brokers) if node_id is None else node_id
        try:
            with ConfigsNode(_find_server(endpoints, server)) as node:
                _alter(node, group, validate_only=False)
        except RefusedError as problem:
            raise AdminError(": ".join(_describe_refusal(endpoints.name(server), group, problem))) from problem
        yield group


class Waited(NamedTuple):
    """The result of reading back stored changes: what is still missing, and why some nodes did not answer."""

    missing: list[str]
    silent: Mapping[int, str]


def wait_until_live(endpoints: ClusterEndpoints, changes: list[ConfigChange], timeout: float) -> Waited:
    """Read back until every node uses the stored values, or the timeout (seconds) expires.

    For a node that does not answer, only its own changes count as missing: it gets stored cluster-wide values from the
    metadata log.
    """
    # A value that a later operation replaces is not expected in the end.
    last = {(change.operation.node_id, change.operation.key): change for change in changes}
    own = {node_id for node_id, _key in last}
    for _attempt in Wait(timeout, pause=POLL_SECONDS):
        snapshot = read_configs(endpoints)
        silent = [(endpoints.name(node_id), why) for node_id, why in snapshot.silent.items() if node_id in own]
        missing = [f"{name} cannot be read: {why}" for name, why in silent]
        missing += _format_remarks(_find_missing(endpoints.only(snapshot.nodes), snapshot, last.values()))
        if not (missing or snapshot.silent):
            break
    return Waited(missing, snapshot.silent)


def _find_missing(
    endpoints: ClusterEndpoints, snapshot: ConfigSnapshot, changes: Iterable[ConfigChange]
) -> Iterator[Remark]:
    for change in changes:
        key = change.operation.key
        for node_id in endpoints.concerned(change.operation):
            live = snapshot.nodes.get(node_id)
            if live is not None and not is_shown(change, live):
                yield endpoints.name(node_id), f"{change.describe()} is not live yet"
            elif live is not None and is_unapplied(key, live):
                yield endpoints.name(node_id), f"still uses {key}={change.show(current_value(key, live))}"


def _format_remarks(remarks: Iterable[Remark]) -> list[str]:
    """Return remarks as lines; nodes with the same remark share one."""
    groups: dict[str, list[str]] = {}
    for who, what in remarks:
        groups.setdefault(what, []).append(who)
    return [f"{shorten_names(names)}: {what}" for what, names in groups.items()]


def _describe_refusal(who: str, group: list[ConfigChange], problem: RefusedError) -> Remark:
    """Describe a refusal, without any secret that the server may have quoted."""
    text = problem.said
    for change in group:
        if change.sensitive and change.operation.value:
            text = text.replace(change.operation.value, digest_secret(change.operation.key, change.operation.value))
    if problem.code == NOT_REGISTERED and who.startswith("controller"):
        text = (
            "dynamic values of a single controller need Kafka 4.3 or later and a dynamic quorum; "
            f"otherwise change its file and restart it. Kafka said: {text}"
        )
    return who, f"refused {', '.join(change.describe() for change in group)}: {text}"
