# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The change plan of a cluster: what differs on each node, how it will be changed and why, and in which order.

Pure: takes the declared, on-disk, loaded and live state of the nodes, and returns plain data that has the same shape
whether anything differs or not.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, replace

from .._base.next_step import AGAIN, NextStep, list_steps
from .._base.problems import list_hosts
from .._results.plan import ClusterPlan
from .._rolling.order import roll_order, why_then
from .difference import ABSENT, CLASSES, NONE, RESTART, Difference
from .node_input import Cluster, ClusterState, NodeState, decide_cluster
from .operation import CLUSTER, DELETE, SET, Operation
from .options import Options
from .phase import STOPPED, Phase, Restart
from .property_changes import find_changes, find_unmanaged
from .restart_only import fixed_changes, is_fixed
from .roles import RoleChanges

# Set node values before deleting the cluster-wide value, and delete them after setting it, so that no node ever uses a
# value in between.
ORDER = ((False, SET), (True, SET), (True, DELETE), (False, DELETE))
UNDO = NextStep("Correct the refused changes that are listed above, then run again", AGAIN)
SAME_ROLES = RoleChanges()


@dataclass(frozen=True)
class ChangePlan:
    """The plan of one cluster. If anything is refused, no node restarts and nothing is sent to the admin API."""

    cluster: str
    phase: Phase
    in_batches: bool = False

    @property
    def refused(self) -> bool:
        """Whether any change in it is refused."""
        return self.phase.refused

    @property
    def changed(self) -> bool:
        """Whether it changes anything."""
        return not self.refused and self.phase.changed

    @property
    def differs(self) -> bool:
        """Whether it has anything to say."""
        return bool(self.phase.differences or self.phase.restarts)

    @property
    def next_steps(self) -> list[NextStep]:
        """The way out of each refusal."""
        steps = []
        for line in self.phase.differences:
            if line.refused:
                steps += [line.step or UNDO, *line.later]
        return steps

    def as_dict(self) -> ClusterPlan:
        """Return it for the JSON plan, with its lines for people."""
        kinds = [line.kind for line in self.phase.differences]
        plan: ClusterPlan = {
            "cluster": self.cluster,
            "changed": self.changed,
            "refused": self.refused,
            "counts": {kind: kinds.count(kind) for kind in CLASSES},
            "phases": [self.phase.as_dict()],
            "lines": self.format_lines(),
        }
        if self.refused:
            plan["next_steps"] = list_steps(self.next_steps)
        return plan

    def format_lines(self) -> list[str]:
        """Return the plan as text for people."""
        if not self.differs:
            return [f"{self.cluster}: no differences, nothing to do."]
        lines = self.phase.format_lines()
        if self.refused:
            return [*lines, f"{self.cluster}: nothing will be changed while any change is refused."]
        return [*lines, f"{self.cluster}: {self.phase.format_restarts(self.in_batches)}"]


def plan_changes(state: ClusterState, options: Options, roles: RoleChanges = SAME_ROLES) -> ChangePlan:
    """Plan the changes that give each node its desired properties."""
    cluster = decide_cluster(state, options)
    lines = resize_pools_alike(
        {node.host: roles.adjust(node, find_node_differences(node, cluster)) for node in state.nodes}
    )
    all_lines: list[Difference] = []
    for node_lines in lines.values():
        all_lines += node_lines
    merged = [
        *state.obstacles,
        *merge_cluster_lines(state.name, all_lines),
        *(line for line in all_lines if not line.wide),
    ]
    reasons = find_restart_reasons(all_lines)
    if options.everything:
        for node in state.nodes:
            if _can_restart(node) and options.resume not in node.served:
                reasons.setdefault(node.host, ["a restart of all nodes was requested"])
    phase = Phase(
        properties={node.host: node.desired for node in state.nodes},
        differences=tuple(merged),
        operations=tuple(order_operations(merged)),
        restarts=tuple(order_restarts(state, reasons, roles.leaving)),
        deferred={
            node.host: find_deferred(node, lines[node.host], node.host in roles.changing) for node in state.nodes
        },
    )
    if phase.refused:
        phase = replace(phase, operations=(), restarts=())
    return ChangePlan(state.name, phase)


def _can_restart(node: NodeState) -> bool:
    return node.running and not node.left_alone


def find_node_differences(node: NodeState, cluster: Cluster) -> list[Difference]:
    """Return all differences of one node."""
    if node.is_new:
        reason = "first start: the file is written, then Kafka starts"
        lines = [Difference(node.host, "server.properties", ABSENT, "written", RESTART, reason, RESTART)]
    else:
        lines = fixed_changes(node, cluster)
        for key in (*node.spoken_of(), *sorted(node.yielded)):
            if not is_fixed(key):
                lines += find_changes(node, cluster, key)
        lines += find_unmanaged(node, cluster)
    return [_left_alone(node, line) for line in lines]


def _left_alone(node: NodeState, line: Difference) -> Difference:
    if not node.left_alone:
        return line
    reason = f"{line.reason}; skipped: {node.left_alone}"
    return replace(line, apply=NONE, operation=None, left_alone=True, reason=reason)


def find_restart_reasons(lines: Iterable[Difference]) -> dict[str, list[str]]:
    """Return the reasons to restart, by host; what has the same reason is listed together."""
    by_host: dict[str, dict[str, list[str]]] = {}
    for line in lines:
        if line.apply == RESTART and not line.refused:
            by_host.setdefault(line.host, {}).setdefault(line.reason, []).append(line.what)
    texts = {}
    for host, reasons in by_host.items():
        texts[host] = [f"{list_hosts(what)}: {reason}" for reason, what in reasons.items()]
    return texts


def order_restarts(state: ClusterState, reasons: Mapping[str, list[str]], voting: Collection[str]) -> list[Restart]:
    """Return the restarts in the order of their turns; `reasons` names the hosts, `voting` the brokers that still have a vote."""
    nodes = {
        node.host: replace(node.roll_node, role="combined") if node.host in voting else node.roll_node
        for node in state.nodes
    }
    places = {node.host: why_then(nodes[node.host], state.active) if node.running else STOPPED for node in state.nodes}
    order = roll_order(nodes.values(), state.active)
    return [Restart(host, places[host], tuple(reasons[host])) for host in order if host in reasons]


def resize_pools_alike(differences: Mapping[str, list[Difference]]) -> dict[str, list[Difference]]:
    """If one node can resize a thread pool only with a restart, resize it with a restart on all nodes.

    A cluster-wide value that one node refuses would keep that node from applying any further dynamic change.
    """
    restarted_pools: set[str] = set()
    for lines in differences.values():
        restarted_pools.update(line.what for line in lines if line.thread_pool and line.apply == RESTART)
    reason = "another node can resize this pool only with a restart"

    def alike(line: Difference) -> Difference:
        sets = line.operation is not None and (line.operation.scope, line.operation.kind) == (CLUSTER, SET)
        if line.what not in restarted_pools or not sets:
            return line
        return replace(line, kind=RESTART, apply=RESTART, operation=None, wide=False, reason=reason)

    adjusted = {}
    for host, lines in differences.items():
        adjusted[host] = [alike(line) for line in lines]
    return adjusted


def merge_cluster_lines(name: str, lines: Iterable[Difference]) -> list[Difference]:
    """Return the cluster-wide differences, each once, with every old value that nodes have."""
    groups: dict[tuple[str, str, bool], list[Difference]] = {}
    for line in lines:
        if line.wide:
            groups.setdefault((line.what, line.new, line.unmanaged), []).append(line)
    return sorted((_merge(name, group) for group in groups.values()), key=lambda line: line.what)


def _merge(name: str, group: list[Difference]) -> Difference:
    doing = [line for line in group if not line.left_alone] or group
    worst = next((line for line in doing if line.refused), doing[0])
    sets = (line.operation for line in doing if line.operation and line.operation.kind == SET)
    hosts = tuple(dict.fromkeys(line.host for line in doing))
    operation = next(sets, worst.operation)
    return replace(worst, host=name, hosts=hosts, old=_format_old(doing), operation=operation)


def _format_old(group: list[Difference]) -> str:
    hosts: dict[str, list[str]] = {}
    for line in group:
        hosts.setdefault(line.old, []).append(line.host)
    if len(hosts) == 1:
        return group[0].old
    return "; ".join(f"{old} on {', '.join(where)}" for old, where in hosts.items())


def order_operations(lines: Iterable[Difference]) -> list[Operation]:
    """Return the operations of the lines in the order in which they are applied."""
    operations = [line.operation for line in lines if line.operation and not line.refused]
    return sorted(operations, key=lambda operation: ORDER.index((operation.scope == CLUSTER, operation.kind)))


def find_deferred(node: NodeState, lines: list[Difference], whole: bool) -> list[str]:
    """Return the properties that are written only at the node's turn, because Kafka loads them at start; or the `whole` file."""
    stated = {*node.desired, *(node.file or {})}
    if whole:
        return sorted(key for key in stated if node.file_differs(key, ()))
    return sorted({line.what for line in lines if line.apply == RESTART and line.what in stated})
