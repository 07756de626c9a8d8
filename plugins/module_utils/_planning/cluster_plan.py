# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The plan of one cluster, from the results that the tasks of a run registered on its nodes."""

from __future__ import annotations

import time
from dataclasses import asdict, replace
from typing import Any, Optional

from .._base.confirmations import split_items
from .._base.versions import METADATA
from .._config.properties import complete_properties
from .._config.synonyms import head_of
from .._config.update_mode import CLEARS_ELR
from .._logging.config import build_log_config
from .._model.model import Model
from .._model.results import RunResults, find_health
from .._rolling.order import find_ill
from . import facts as _plan_facts
from .change_plan import ChangePlan, plan_changes
from .components import find_components, format_components
from .controller_addresses import describe_moved, find_unsafe_moves
from .difference import RESTART
from .disks import DiskChange, find_disk_change
from .dynamic_keys import find_claims, find_dynamic_keys
from .former_plugins import describe_former_plugins
from .membership import describe_held, describe_joining, find_unsafe_starts, find_verdict
from .node_input import ClusterState, NodeState, read_node_state
from .operation import CLUSTER, DELETE
from .options import Options
from .phase import Phase
from .roles import plan_roles
from .spare_replicas import find_unsafe_minimum
from .staged_files import stage_files
from .tiered_storage import describe_tiering, find_unsafe_tiering
from .tls_changes import find_unsafe_tls
from .upgrade import Upgrade, plan_upgrade

ELR_FEATURE = "eligible.leader.replicas.version"


def plan_cluster(model: Model, name: str, results: RunResults, options: Options) -> dict[str, Any]:
    """Plan one cluster from the results of the nodes that answered. The data for the tasks belongs to the first phase."""
    desired = {host: complete_properties(model, host)[0] for host in model.clusters[name].nodes}
    facts = {
        host: {
            **_plan_facts.gather_facts(host, result),
            "log_config": build_log_config(model, host),
            "disks": find_disk_change(model.nodes[host], result),
        }
        for host, result in results.items()
    }
    health = find_health(results, results)
    state = _cluster_state(model, name, desired, facts, health)
    upgrade = Upgrade()
    if options.upgrade and not options.settle:
        upgrade = plan_upgrade(model, name, state.nodes, results, confirmed=name in split_items(options.old_clients))
    obstacles = (
        *upgrade.obstacles,
        *(() if options.settle else find_unsafe_minimum(model, name, results)),
        *find_unsafe_starts(model, name, results),
        *find_unsafe_moves(model, name, results),
        *(() if options.settle else find_unsafe_tls(model.clusters[name], state)),
    )
    roles = plan_roles(model, state, results, options)
    plan = plan_changes(replace(state, obstacles=obstacles), [desired], options, roles)
    tiered = health.get("summary", {}).get("tiered")
    restarting = [restart.host for restart in plan.phases[0].restarts]
    if not options.settle and (unsafe := tuple(find_unsafe_tiering(state, tiered, restarting, options.confirmed))):
        plan = plan_changes(replace(state, obstacles=obstacles + unsafe), [desired], options, roles)
    plan = replace(plan, in_batches=model.clusters[name].batch_size != 1)
    phase = plan.phases[0]
    ours = state.managed - (CLEARS_ELR if state.elr else frozenset())  # with ELR, Kafka manages that key itself
    keys = {node.host: find_dynamic_keys(node, ours, phase.operations) for node in state.nodes}
    noted = {host: found["state"]["disk"]["dynamic_keys"] for host, found in facts.items()}
    declared = {head_of(key) for properties in desired.values() for key in properties}
    if options.settle:
        phase = settle_phase(phase, declared)
        plan = replace(plan, phases=(phase,))
    on_disk = {host: found["state"]["disk"]["properties"] for host, found in facts.items()}
    # Another installation may have its file at the same path, and needs it unchanged until its turn, and for a rollback.
    open_to_change = [node.host for node in state.nodes if not node.left_alone and not node.predecessor]
    plain, components = plan.as_dict(), find_components(state, results) if options.set_up else {}
    lines = format_components(components)
    if not options.settle:
        lines += describe_joining(model, name, results) + describe_moved(model, name, results)
        lines += [] if plan.refused or not options.set_up else describe_held(model, name, results)
    # The line "no differences" is true only if no component differs either.
    own = plain["lines"] if plan.differs or not lines else []
    return {
        "plan": {
            **plain,
            "components": components,
            "lines": [
                *own,
                *_format_served(state, options),
                *_format_reach(plan, state),
                *([] if plan.refused else upgrade.lines),
                *lines,
                *([] if plan.refused else describe_former_plugins(model, results)),
                *describe_tiering(state, tiered),
            ],
        },
        "staged": {} if options.settle else stage_files(phase, on_disk, open_to_change),
        "held": find_verdict(model, name, results).get("held", []),
        "disks": {host: asdict(found["disks"]) for host, found in facts.items() if found["disks"] != DiskChange()},
        "claimed": find_claims(phase.operations, noted, keys),
        "dynamic_keys": {host: found for host, found in keys.items() if found or noted[host]},
        "until_restart": sorted({key for found in keys.values() for key in found} - declared),
        "leaving_quorum": list(roles.leaving),
        "unregister": list(roles.unregister),
        "waiting": {node.host: _find_waiting(phase, node.host) for node in state.nodes if node.running},
    }


def _cluster_state(
    model: Model, name: str, desired: dict[str, dict[str, str]], facts: dict[str, Any], health: dict[str, Any]
) -> ClusterState:
    nodes, version = {node.name: asdict(node) for node in model.nodes_of(name)}, model.clusters[name].version
    states = [
        read_node_state(_plan_facts.planner_input(nodes[host], version, desired[host], found))
        for host, found in facts.items()
    ]
    ailing = find_ill(health.get("summary") or {})
    return ClusterState(
        name,
        [replace(state, healthy=state.healthy and state.roll_node.node_id not in ailing) for state in states],
        elsewhere=[
            NodeState(host, nodes[host]["role"], version, properties)
            for host, properties in desired.items()
            if host not in facts
        ],
        active=_active_controller(nodes, list(facts), health),
        elr=bool(health.get("features", {}).get(ELR_FEATURE)),
        metadata_level=int(health.get("features", {}).get(METADATA, 0)),
    )


def _active_controller(nodes: dict[str, Any], hosts: list[str], health: dict[str, Any]) -> Optional[str]:
    leader = (health.get("summary", {}).get("quorum") or {}).get("leader_id")
    return next((host for host in hosts if nodes[host]["node_id"] == leader), None)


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


def _format_reach(plan: ChangePlan, state: ClusterState) -> list[str]:
    """Return a line if cluster-wide values also apply to nodes that were not compared."""
    wide = any(operation.scope == CLUSTER for phase in plan.phases for operation in phase.operations)
    if not state.elsewhere or not wide:
        return []
    hosts = ", ".join(node.host for node in state.elsewhere)
    return [f"{state.name}: the cluster-wide values also apply to {hosts}, which this run did not check."]
