# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The plan of one cluster, from the results that the tasks of a run registered on its nodes."""

from __future__ import annotations

import time
from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import Optional

from .._base.confirmations import split_items
from .._base.versions import METADATA
from .._config.properties import complete_properties
from .._config.synonyms import head_of
from .._config.update_mode import CLEARS_ELR
from .._host.java_update import format_java_updates
from .._model.model import Model
from .._model.results import RunResults, find_health
from .._results.health import ClusterInfoResult, TieredUse
from .._results.plan import ClusterPlan, RunPlan, StagedFile
from .._rolling.order import find_ill
from .change_plan import ChangePlan, plan_changes
from .chosen_values import describe_chosen, find_set_by_hand, yield_to
from .components import find_components, format_components
from .controller_addresses import describe_moved, find_unsafe_moves
from .difference import RESTART, Difference
from .disks import DiskChange, find_disk_change
from .dynamic_keys import find_claims, find_dynamic_keys
from .facts import planner_input
from .former_plugins import describe_former_plugins
from .membership import describe_held, describe_joining, find_unsafe_starts, find_verdict
from .node_input import ClusterState, NodeState, read_node_state
from .operation import CLUSTER, DELETE
from .options import Options
from .phase import Phase
from .roles import RoleChanges, plan_roles
from .spare_replicas import find_unsafe_minimum
from .staged_files import stage_files
from .tiered_storage import describe_tiering, find_unsafe_tiering
from .tls_changes import find_unsafe_tls
from .upgrade import Upgrade, plan_upgrade

ELR_FEATURE = "eligible.leader.replicas.version"


def plan_cluster(model: Model, name: str, results: RunResults, options: Options) -> RunPlan:
    """Plan one cluster from the results of the nodes that answered."""
    disks = {host: find_disk_change(model.nodes[host], result) for host, result in results.items()}
    health = find_health(results, results)
    tiered = health.get("summary", {}).get("tiered")
    state = _cluster_state(model, name, results, disks, health)
    upgrade = Upgrade()
    if options.upgrade and not options.settle:
        upgrade = plan_upgrade(model, name, state.nodes, results, confirmed=name in split_items(options.old_clients))
    state = replace(state, obstacles=(*upgrade.obstacles, *_find_obstacles(model, state, results, options)))
    roles = plan_roles(model, state, results, options)
    plan = replace(_plan_with_tiering(state, options, roles, tiered), in_batches=model.clusters[name].batch_size != 1)

    ours = state.managed - (CLEARS_ELR if state.elr else frozenset())  # with ELR, Kafka manages that key itself
    keys = {node.host: find_dynamic_keys(node, ours, plan.phase.operations) for node in state.nodes}
    noted = {host: result.loaded["state"]["disk"]["dynamic_keys"] for host, result in results.items()}
    declared = _list_declared(state)
    until_restart: set[str] = set()
    for node_keys in keys.values():
        until_restart.update(set(node_keys) - declared)
    if options.settle:
        plan = replace(plan, phase=settle_phase(plan.phase, declared))

    plain = _describe_plan(model, state, results, options, plan, upgrade)
    plain["lines"] += [*describe_tiering(state, tiered), *_format_old_java(plan, results)]
    # These lines stay out of the cluster's plan, so that every playbook writes the same document.
    staying = describe_chosen(model, state.nodes, plan.phase.differences, staying=True) if options.explain else []
    return {
        "clusters": {name: plain},
        "lines": plain["lines"] + staying,
        "changed": plan.changed,
        "refused": plan.refused,
        "next_steps": plain.get("next_steps", []),
        "restart": [restart.host for restart in plan.phase.restarts],
        "held": find_verdict(model, name, results).get("held", []),
        "disks": {host: change.as_dict() for host, change in disks.items() if change != DiskChange()},
        "claimed": find_claims(plan.phase.operations, noted, keys),
        "dynamic_keys": {host: node_keys for host, node_keys in keys.items() if node_keys or noted[host]},
        "until_restart": {name: sorted(until_restart)} if until_restart else {},
        "leaving_quorum": list(roles.leaving),
        "unregister": {name: list(roles.unregister)} if roles.unregister else {},
        "waiting": {node.host: _find_waiting(plan.phase, node.host) for node in state.nodes if node.running},
        "staged": {} if options.settle else _stage_files(state, results, plan.phase),
    }


def merge_plans(plans: Iterable[RunPlan]) -> RunPlan:
    """Return one plan for all clusters."""
    merged: RunPlan = {
        "clusters": {},
        "lines": [],
        "changed": False,
        "refused": False,
        "next_steps": [],
        "restart": [],
        "held": [],
        "disks": {},
        "claimed": {},
        "dynamic_keys": {},
        "until_restart": {},
        "leaving_quorum": [],
        "unregister": {},
        "waiting": {},
        "staged": {},
    }
    for plan in plans:
        merged["clusters"] |= plan["clusters"]
        merged["lines"] += plan["lines"]
        merged["changed"] |= plan["changed"]
        merged["refused"] |= plan["refused"]
        merged["next_steps"] += plan["next_steps"]
        merged["restart"] += plan["restart"]
        merged["held"] += plan["held"]
        merged["disks"] |= plan["disks"]
        merged["claimed"] |= plan["claimed"]
        merged["dynamic_keys"] |= plan["dynamic_keys"]
        merged["until_restart"] |= plan["until_restart"]
        merged["leaving_quorum"] += plan["leaving_quorum"]
        merged["unregister"] |= plan["unregister"]
        merged["waiting"] |= plan["waiting"]
        merged["staged"] |= plan["staged"]
    return merged


def _cluster_state(
    model: Model, name: str, results: RunResults, disks: dict[str, DiskChange], health: ClusterInfoResult
) -> ClusterState:
    cluster, summary, features = model.clusters[name], health.get("summary", {}), health.get("features", {})
    desired = {host: complete_properties(model, host)[0] for host in cluster.nodes}
    unhealthy = find_ill(summary)
    nodes = []
    for host, result in results.items():
        node = read_node_state(planner_input(model, host, desired[host], result, disks[host]))
        nodes.append(replace(node, healthy=node.healthy and node.roll_node.node_id not in unhealthy))
    unread = [host for host in cluster.nodes if host not in results]
    elsewhere = [NodeState(host, model.nodes[host].role, cluster.version, desired[host]) for host in unread]
    by_hand = find_set_by_hand(nodes)
    leader = (summary.get("quorum") or {}).get("leader_id")
    return ClusterState(
        name,
        yield_to(by_hand, model, nodes),
        elsewhere=yield_to(by_hand, model, elsewhere),
        active=next((host for host in results if model.nodes[host].node_id == leader), None),
        elr=bool(features.get(ELR_FEATURE)),
        metadata_level=int(features.get(METADATA, 0)),
    )


def _find_obstacles(model: Model, state: ClusterState, results: RunResults, options: Options) -> Iterator[Difference]:
    if not options.settle:
        yield from find_unsafe_minimum(model, state.name, results)
    yield from find_unsafe_starts(model, state.name, results)
    yield from find_unsafe_moves(model, state.name, results)
    if not options.settle:
        yield from find_unsafe_tls(model.clusters[state.name], state)


def _plan_with_tiering(
    state: ClusterState, options: Options, roles: RoleChanges, tiered: Optional[TieredUse]
) -> ChangePlan:
    """Plan the changes. The check of tiered storage needs the planned restarts, so its refusals take a second pass."""
    plan = plan_changes(state, options, roles)
    if options.settle:
        return plan
    restarting = [restart.host for restart in plan.phase.restarts]
    unsafe = tuple(find_unsafe_tiering(state, tiered, restarting, options.confirmed))
    if not unsafe:
        return plan
    return plan_changes(replace(state, obstacles=state.obstacles + unsafe), options, roles)


def _list_declared(state: ClusterState) -> set[str]:
    declared: set[str] = set()
    for node in (*state.nodes, *state.elsewhere):
        declared.update(head_of(key) for key in node.desired)
    return declared


def _stage_files(state: ClusterState, results: RunResults, phase: Phase) -> dict[str, StagedFile]:
    on_disk = {host: result.loaded["state"]["disk"]["properties"] for host, result in results.items()}
    # Another installation may have its file at the same path, and needs it unchanged until its turn, and for a rollback.
    open_to_change = [node.host for node in state.nodes if not node.left_alone and not node.predecessor]
    return stage_files(phase, on_disk, open_to_change)


def _describe_plan(
    model: Model, state: ClusterState, results: RunResults, options: Options, plan: ChangePlan, upgrade: Upgrade
) -> ClusterPlan:
    """Return the plan as plain data, with the components and the lines about the rest of the run."""
    plain = plan.as_dict()
    plain["components"] = find_components(state, results) if options.set_up else {}
    other_work = format_components(plain["components"])
    if not options.settle:
        other_work += describe_joining(model, state.name, results) + describe_moved(model, state.name, results)
        if options.set_up and not plan.refused:
            other_work += describe_held(model, state.name, results)
    # The line "no differences" is true only if no component differs either.
    if other_work and not plan.differs:
        plain["lines"] = []
    plain["lines"] += _format_served(state, options) + _format_reach(plan, state)
    if not options.settle:
        plain["lines"] += describe_chosen(model, state.nodes, plan.phase.differences)
    if plan.refused:
        plain["lines"] += other_work
    else:
        plain["lines"] += [*upgrade.lines, *other_work, *describe_former_plugins(model, results)]
    return plain


def _find_waiting(phase: Phase, host: str) -> list[str]:
    """Return the changes that need a restart of a node, even while other changes in the plan are refused."""
    lines = (line for line in phase.differences if line.apply == RESTART and not line.refused)
    return [line.what for line in lines if host in (line.hosts or (line.host,))]


def settle_phase(phase: Phase, declared: set[str]) -> Phase:
    """Reduce a phase to what a restart has made possible: deleting dynamic values that only hid loaded ones."""
    operations = tuple(item for item in phase.operations if item.kind == DELETE and item.key not in declared)
    differences = tuple(line for line in phase.differences if line.operation in operations)
    return Phase(phase.properties, differences, operations)


def _format_served(state: ClusterState, options: Options) -> list[str]:
    """Return a line if the run continues a requested restart."""
    served = {node.host: node.served[options.resume] for node in state.nodes if options.resume in node.served}
    if not options.everything or not served:
        return []
    since = time.strftime("%Y-%m-%d %H:%M UTC", time.gmtime(min(served.values())))
    return [
        f"{state.name}: continuing the {options.resume} that was requested at {since}; nodes already done: {', '.join(served)}. "
        "Once it is complete, a new request will include these nodes again."
    ]


def _format_old_java(plan: ChangePlan, results: RunResults) -> list[str]:
    """Name the nodes that keep a replaced Java. That is no difference, because the time of such a restart is the operator's choice."""
    restarting = {restart.host for restart in plan.phase.restarts}
    staying = [host for host in results if host not in restarting]
    return format_java_updates({host: results[host].loaded["state"].get("java_update") for host in staying})


def _format_reach(plan: ChangePlan, state: ClusterState) -> list[str]:
    """Return a line if cluster-wide values also apply to nodes that were not compared."""
    wide = any(operation.scope == CLUSTER for operation in plan.phase.operations)
    if not state.elsewhere or not wide:
        return []
    hosts = ", ".join(node.host for node in state.elsewhere)
    return [f"{state.name}: the cluster-wide values also apply to {hosts}, which this run did not check."]
