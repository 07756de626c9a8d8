# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Nodes whose roles differ from the inventory.

A combined node becomes a broker at its turn, after it has left the quorum. For any other change, a node leaves its cluster and comes back.

Each running node must know a controller that stays before the first vote is removed (see bootstrap_servers.py).
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field, replace
from typing import Optional

from .._admin.registration import UNREGISTERS_CONTROLLERS
from .._base.confirmations import split_items
from .._base.next_step import AGAIN, NO_LIMIT, NextStep, Refusal
from .._base.problems import list_hosts
from .._config.handover import advise_first_step, find_successors
from .._config.listeners import DYNAMIC, STATIC, find_step
from .._config.synonyms import FROM_CLUSTER, FROM_NODE, current_value, find_override
from .._model.model import Model
from .._model.results import RunResults, find_health
from .._results.health import ClusterSummary
from .._rolling.summary import list_voters
from .bootstrap_servers import knows_none
from .controller_addresses import list_recorded
from .difference import FORBIDDEN, NONE, RESTART, Difference
from .node_input import ClusterState, NodeState
from .options import Options
from .restart_only import DIRECTORIES, ROLES

CONFIRM = "kafka_change_roles"
BROKER, CONTROLLER = "broker", "controller"
AT_ITS_TURN = "written to the file together with the new roles, at the node's turn"
STAYS_REGISTERED = (
    "Kafka keeps it registered as a controller, which can prevent kraftops.kafka.finalize (docs/kafka_upgrade.md)"
)


@dataclass(frozen=True)
class RoleChanges:
    """What a plan does about roles."""

    lines: Mapping[str, list[Difference]] = field(default_factory=dict)
    """By host; a line replaces the ordinary one about the same property."""
    changing: frozenset[str] = frozenset()
    """The hosts whose file is written as a whole when they start with their new roles."""
    leaving: tuple[str, ...] = ()
    """The hosts that leave the quorum at their turn."""
    unregister: tuple[int, ...] = ()
    """The ids of the brokers whose registration as a controller is left over."""

    def adjust(self, node: NodeState, ordinary: list[Difference]) -> list[Difference]:
        """Return the differences of a node with those about its roles."""
        own = self.lines.get(node.host, [])
        if any(line.refused for line in own):
            return own  # the others follow from the roles, and their advice would mislead
        replaced = {line.what for line in own}
        if node.host in self.changing and BROKER not in read_roles(node) & _read_desired(node):
            replaced.update(
                DIRECTORIES
            )  # it has no replicas there: it was not a broker, or kraftops.kafka.remove has moved them
        rest = [line for line in ordinary if line.what not in replaced]
        return [*own, *(_defer(node, line) if node.host in self.changing else line for line in rest)]


def read_roles(node: NodeState) -> frozenset[str]:
    """Return the roles that a node runs with, or would start with; none if it was never configured."""
    live = current_value(ROLES, node.live) if node.live is not None else None
    return frozenset(split_items((node.loaded or {}).get(ROLES) or live or (node.file or {}).get(ROLES)))


def _read_desired(node: NodeState) -> frozenset[str]:
    return frozenset(split_items(node.desired.get(ROLES)))


def _defer(node: NodeState, line: Difference) -> Difference:
    """Leave a value to the file, unless it is for the whole cluster, or a dynamic value would hide the file's."""
    if line.operation is None or line.wide:
        return line
    if any(find_override(line.what, node.live or {}, source) is not None for source in (FROM_NODE, FROM_CLUSTER)):
        return line
    kind = RESTART if line.kind == line.apply else line.kind
    return replace(
        line, kind=kind, apply=RESTART, operation=None, reason=AT_ITS_TURN if kind == RESTART else line.reason
    )


def plan_roles(model: Model, state: ClusterState, results: RunResults, options: Options) -> RoleChanges:
    """Decide about each node of the run whose roles, or whose place in the quorum, differ from the inventory."""
    # After the restarts, what the cluster said at the beginning of the run is no longer true.
    summary: ClusterSummary = {} if options.settle else find_health(results, results).get("summary", {})
    voters = {voter["node_id"] for voter in list_voters(summary)}
    nodes = [node for node in state.nodes if read_roles(node) and not node.left_alone]
    changing = [node for node in nodes if read_roles(node) != _read_desired(node)]
    lines: dict[str, list[Difference]] = {}
    for node in changing:
        if not node.running and results[node.host].read_part("report", "report", "manifest", "removed"):
            lines[node.host] = [_describe(node, "it was removed from the cluster, and comes back with other roles")]
        elif read_roles(node) != {BROKER, CONTROLLER} or node.role != BROKER:
            lines[node.host] = [_refuse_other(node, voters, bool(model.clusters[state.name].quorum_voters))]
    # A broker without the controller role can still be a voter, if its previous host was one.
    voting = [node for node in nodes if node.running and node.role == BROKER and node.roll_node.node_id in voters]
    giving_up = [node for node in nodes if node.host not in lines and (node in changing or node in voting)]
    obstacle = _find_obstacle(model, state, summary, giving_up) if giving_up else None
    for node in giving_up:
        lines[node.host] = [_judge_leaving(node, obstacle, options, state.metadata_level)]
    for node in _find_outdated(model, state.name, nodes, results):
        lines.setdefault(node.host, [_describe_bootstrap(node)])
    registered = set(summary.get("controllers", ())) - voters
    left_over = [node for node in nodes if node.roll_node.node_id in registered and _has_no_controller(node)]
    for node in left_over:
        line = Difference(
            node.host, "registration as a controller", "registered", "removed", NONE, "the node is now only a broker"
        )
        lines.setdefault(node.host, []).append(line)
    return RoleChanges(
        lines,
        frozenset(node.host for node in changing),
        tuple(node.host for node in giving_up if node.running),
        tuple(node.roll_node.node_id for node in left_over),
    )


def _has_no_controller(node: NodeState) -> bool:
    return node.role == BROKER and not (node.running and CONTROLLER in read_roles(node))


def _describe(node: NodeState, reason: str) -> Difference:
    return Difference(
        node.host, ROLES, ",".join(sorted(read_roles(node))), node.desired[ROLES], RESTART, reason, RESTART
    )


def _refuse(node: NodeState, reason: str, step: NextStep) -> Difference:
    return replace(_describe(node, reason), kind=FORBIDDEN, apply=NONE, refused=True, step=step)


def _judge_leaving(node: NodeState, obstacle: Optional[Refusal], options: Options, metadata_level: int) -> Difference:
    if obstacle:
        return _refuse(node, *obstacle)
    reason = "leaves the quorum at its turn, and restarts as a broker with its data"
    reason = reason if node.running else "has left the quorum, and starts as a broker with its data"
    if node.host not in options.change_roles:
        step = NextStep("If these nodes should be broker-only from now on, confirm it", AGAIN, {CONFIRM: node.host})
        reason = f"{reason}; refused unless {CONFIRM} names it"
        return _refuse(node, _add_cost(reason, metadata_level), step)
    return _describe(node, _add_cost(reason, metadata_level))


def _add_cost(reason: str, metadata_level: int) -> str:
    return reason if metadata_level >= UNREGISTERS_CONTROLLERS else f"{reason}. {STAYS_REGISTERED}"


def _find_obstacle(
    model: Model, state: ClusterState, summary: ClusterSummary, giving_up: list[NodeState]
) -> Optional[Refusal]:
    """Return why no node of the cluster may give up its vote now."""
    cluster = model.clusters[state.name]
    back = [node.host for node in giving_up if CONTROLLER in read_roles(node)]
    first = advise_first_step(back) if back else NextStep("Correct that, then run again", AGAIN)
    if cluster.quorum_voters:
        return Refusal("a static quorum cannot lose a controller", _advise_dynamic())
    voters = {voter["node_id"] for voter in list_voters(summary)}
    serving = {broker["node_id"] for broker in summary.get("brokers", ()) if not broker["fenced"]}
    # With itself among the voters in its copy of the metadata log, a broker would stand for election.
    stopped = [node.host for node in giving_up if not node.running and node.roll_node.node_id in voters]
    waiting = [node.name for node in model.controllers_of(state.name) if node.node_id not in voters]
    unaware = [node.host for node in _find_unaware(model, state.nodes, cluster.controllers)]
    unread = [node.host for node in state.elsewhere if node.roll_node.node_id in serving]
    steps = ((find_step(node.before, cluster.listener_names), model.nodes[node.host].step) for node in state.nodes)
    obstacles = (
        (not voters, "no broker answered, so it is unknown which controllers vote", first),
        (stopped, f"Kafka must run on {list_hosts(stopped)} to leave the quorum", first),
        (waiting, f"{list_hosts(waiting)} must join the quorum first", first),
        (unaware, f"Kafka on {list_hosts(unaware)} was started without the address of any remaining controller", first),
        (
            not cluster.is_found and any(before not in (None, after) for before, after in steps),
            "roles cannot change in the same run as the listeners of the controllers",
            NextStep("Change the roles first, and run kraftops.kafka.security afterwards", "site"),
        ),
        (
            unread,
            f"this run cannot check whether {list_hosts(unread)} would find the remaining controllers",
            NextStep("Make every running broker reachable, and end any maintenance", AGAIN, limit=NO_LIMIT),
        ),
    )
    return next((Refusal(reason, step) for applies, reason, step in obstacles if applies), None)


def _advise_dynamic() -> NextStep:
    text = "Restore the controllers in the inventory. Then make the quorum dynamic, which needs Kafka 4.1 or newer"
    return NextStep(text, "finalize", {"kafka_finalize": "kraft.version"})


def _refuse_other(node: NodeState, voters: set[int], is_static: bool) -> Difference:
    """Return a refusal that advises removing the node and adding it again. remove.yml reads the roles from the inventory."""
    reason = "a node's roles cannot change in this way while it is in the cluster"
    if is_static and CONTROLLER in read_roles(node) | _read_desired(node):
        return _refuse(node, reason, _advise_dynamic())
    remove = "Put these hosts back into their previous inventory groups, and remove them from the cluster"
    steps = [
        NextStep(remove, "remove", {"kafka_remove": node.host}),
        NextStep(f"Then put {node.host} in its new groups, and add it again", "replace", {"kafka_replace": node.host}),
    ]
    if node.roll_node.node_id in voters:
        odd = "kraftops.kafka.remove must leave an odd number of controllers. If it would not, name one more controller in kafka_remove"
        steps.insert(0, NextStep(f"{odd}, and add two with kraftops.kafka.site first if too few would stay"))
    return replace(_refuse(node, reason, steps[0]), later=tuple(steps[1:]))


def _find_unaware(model: Model, nodes: Iterable[NodeState], controllers: list[str]) -> list[NodeState]:
    """Return the running brokers that were started with none of these controllers as a bootstrap server."""
    addresses = [model.nodes[host].address for host in controllers]
    brokers = (node for node in nodes if node.running and node.role != CONTROLLER)
    return [node for node in brokers if knows_none(node.before, addresses)]


def _find_outdated(model: Model, name: str, nodes: list[NodeState], results: RunResults) -> list[NodeState]:
    """Return the nodes that must restart to load new bootstrap servers: in step 1 of a handover, or if all their controllers are gone."""
    cluster = model.clusters[name]
    if cluster.quorum_voters:
        return []
    if successors := find_successors(cluster):
        return _find_unaware(model, nodes, successors)
    # The inventory may have addresses to which the controllers have not moved yet.
    addresses = [*(node.address for node in model.controllers_of(name)), *list_recorded(cluster, results)]
    return [node for node in nodes if node.running and node.role == BROKER and knows_none(node.before, addresses)]


def _describe_bootstrap(node: NodeState) -> Difference:
    reason = "the node was started without the address of any remaining controller, and would not find the quorum after an election"
    old = node.before.get(DYNAMIC) or node.before[STATIC]
    return Difference(node.host, DYNAMIC, old, node.desired[DYNAMIC], RESTART, reason, RESTART)
