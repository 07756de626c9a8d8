# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What it takes to remove nodes from a cluster, and what prevents it."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import TypedDict

from .._base.next_step import AGAIN, DIAGNOSE, NO_LIMIT, NextStep, Refusal, advise_start, list_steps
from .._base.text import count_things, shorten_names
from .._base.versions import METADATA, release_features
from .._guard.actions import Known, RemoveVoters
from .._guard.verdict import judge_action
from .._model.model import Cluster, Model, Node
from .._model.results import RunResults, find_decision, find_health
from .._results.health import ClusterSummary
from .._results.next_steps import PlainNextStep
from .._results.plan import PlannedOperation
from .._results.preflight import PreflightResult
from .._rolling.summary import list_voters
from .bootstrap_servers import THEN_AGAIN, advise_restart, find_stranded

# A broker gets no new replicas in these directories (KIP-1066, from Kafka 4.3 on).
CORDON = "cordoned.log.dirs"
CORDON_LEVEL = release_features("4.3")[METADATA]
RENAME = NextStep("Run again with the right names in kafka_remove")
WIDEN = NextStep("Run again with the whole cluster", AGAIN, limit=NO_LIMIT)


@dataclass(frozen=True)
class Leaving:
    """A node that leaves. `host` is empty if the node is no longer in the inventory."""

    name: str
    node_id: int
    host: str
    is_broker: bool
    has_replicas: bool
    is_voter: bool
    is_controller: bool
    is_running: bool = False
    """Whether the cluster hears from it."""
    takes_part: bool = True
    """Whether the run can stop it."""


class RemovalPlan(TypedDict):
    """The result of the filter removal_plan."""

    cluster: str
    brokers: list[int]
    drain: list[str]
    hosts: list[str]
    voters: list[int]
    controllers: list[int]
    through: str
    cordon: list[PlannedOperation]
    uncordon: list[PlannedOperation]
    problems: list[str]
    next_steps: list[PlainNextStep]
    lines: list[str]
    after: list[str]
    undone: list[str]
    later: list[str]


@dataclass(frozen=True)
class Removal:
    """The removal of some nodes of one cluster. If there are problems, nothing is changed."""

    cluster: str = ""
    nodes: tuple[Leaving, ...] = ()
    refusals: list[Refusal] = field(default_factory=list)
    through: str = ""
    """The remaining host that carries out the removal."""
    can_cordon: bool = False
    """Whether Kafka can be told to place no new replicas on a broker."""
    last_steps: tuple[NextStep, ...] = ()
    """The steps that follow those of the refusals."""

    @property
    def problems(self) -> list[str]:
        """Why nothing is changed."""
        return [refusal.reason for refusal in self.refusals]

    def as_dict(self) -> RemovalPlan:
        """Return it as plain data for the tasks."""
        return {
            "cluster": self.cluster,
            "brokers": [node.node_id for node in self.nodes if node.is_broker],
            "drain": [str(node.node_id) for node in self.nodes if node.has_replicas],
            "hosts": [node.host for node in self.nodes if node.host and node.takes_part],
            "voters": [node.node_id for node in self.nodes if node.is_voter],
            "controllers": [node.node_id for node in self.nodes if node.is_controller],
            "through": self.through,
            "cordon": self._cordon("set") if self.can_cordon else [],
            "uncordon": self._cordon("delete") if self.can_cordon else [],
            "problems": self.problems,
            "next_steps": list_steps([*(refusal.step for refusal in self.refusals), *self.last_steps]),
            "lines": [_describe(self.cluster, node) for node in self.nodes] if not self.problems else [],
            "after": self._describe_rest(),
            "undone": [
                f"{node.host} did not answer, so Kafka is not disabled there, and would rejoin the cluster at its next start. "
                "If the host is gone for good, delete it from the inventory. Otherwise, make it reachable and run again."
                for node in self.nodes
                if node.host and not node.takes_part
            ],
            "later": [
                "Controllers stay registered until Kafka 4.4 is finalized. "
                "That can prevent kraftops.kafka.finalize; see docs/kafka_upgrade.md."
            ],
        }

    def _cordon(self, operation: str) -> list[PlannedOperation]:
        """Return the operations for kafka_configs that set or lift the cordon."""
        brokers = [node.node_id for node in self.nodes if node.is_broker and node.host and node.is_running]
        operations = []
        for node_id in brokers:
            planned: PlannedOperation = {"scope": "broker", "key": CORDON, "operation": operation, "id": node_id}
            if operation == "set":
                planned["value"] = "*"
            operations.append(planned)
        return operations

    def _describe_rest(self) -> list[str]:
        """Return what the operator has to do afterwards."""
        hosts = [node.host for node in self.nodes if node.host]
        names = ", ".join(node.name for node in self.nodes)
        then = (
            f" Now delete {', '.join(hosts)} from the inventory and run kraftops.kafka.site, which stops monitoring the removed nodes."
            if hosts
            else ""
        )
        return [f"{self.cluster}: removed {names}.{then}"]


def _describe(cluster: str, node: Leaving) -> str:
    steps = ["move its replicas to the other brokers"] if node.has_replicas else []
    steps += ["take it out of the quorum"] if node.is_voter else []
    steps += ["stop Kafka and disable its unit (its data stays)"] if node.host and node.takes_part else []
    return f"{cluster}: remove {node.name}: {'; '.join([*steps, 'remove its registration'])}"


def plan_removal(model: Model, results: RunResults, names: Sequence[str]) -> Removal:
    """Plan the removal of nodes, given by inventory name or, if they are not in the inventory, by id."""
    if not names:
        why = "kafka_remove: empty. Name the nodes to remove: -e kafka_remove=<host>, or their ids"
        return Removal(refusals=[Refusal(why, RENAME)])
    places = {name: _find_clusters(model, results, name) for name in names}
    unknown = [name for name, clusters in places.items() if not clusters]
    if unknown:
        why = "neither a host in the group kafka nor the id of a node in any cluster"
        return Removal(refusals=[Refusal(f"kafka_remove = {name}: {why}", RENAME) for name in unknown])
    matching: set[str] = set()
    for node_clusters in places.values():
        matching.update(node_clusters)
    clusters = sorted(matching)
    if len(clusters) > 1:
        why = f"matches nodes of {' and '.join(clusters)}. Remove nodes of one cluster at a time, by their inventory names"
        return Removal(refusals=[Refusal(f"kafka_remove = {', '.join(names)}: {why}", RENAME)])
    cluster, preflight = model.clusters[clusters[0]], find_decision(results, "preflight")
    health = find_health(results, cluster.nodes)
    summary = health.get("summary", {})
    if not summary.get("quorum"):
        silence = "the quorum did not answer" if summary else "no broker answered"
        why = f"{silence}, so it is unknown which nodes can be removed safely"
        # The preflight reads no node of a cluster that the limit leaves out.
        is_read = set(cluster.nodes) & {*results, *preflight.get("nodes", {})}
        step = DIAGNOSE if is_read else NextStep(WIDEN.text, AGAIN, limit=",".join(cluster.nodes))
        return Removal(cluster.name, refusals=[Refusal(f"{cluster.name}: {why}", step)])
    nodes = tuple(_find_node(model, clusters[0], summary, name, results) for name in names)
    leaving = {node.host for node in nodes}
    staying = [host for host in (*cluster.brokers, *cluster.controllers) if host in results and host not in leaving]
    through = min(staying, key=lambda host: model.nodes[host].node_id not in _list_running(summary), default="")
    problems = [
        *_check_hosts(preflight, nodes),
        *_check_brokers(summary, nodes, {node.node_id: node.name for node in model.nodes_of(cluster.name)}),
        *_check_voters(summary, nodes, cluster),
    ]
    if not through:
        why = "none of the remaining nodes is part of this run, so nothing can be moved to them. Run again without --limit"
        problems.append(Refusal(f"{cluster.name}: {why}", WIDEN))
    can_cordon = health.get("features", {}).get(METADATA, 0) >= CORDON_LEVEL
    stranded = list(_check_bootstrap(model.nodes_of(cluster.name), results, summary, nodes))
    return Removal(cluster.name, nodes, [*problems, *stranded], through, can_cordon, (THEN_AGAIN,) if stranded else ())


def _find_clusters(model: Model, results: RunResults, name: str) -> list[str]:
    """Return the cluster of a host in the inventory, or those that know this id."""
    if name in model.nodes:
        return [model.nodes[name].cluster]
    summaries = {
        cluster: find_health(results, model.clusters[cluster].nodes).get("summary", {}) for cluster in model.clusters
    }
    return [cluster for cluster, summary in summaries.items() if name in map(str, _list_ids(summary))]


def _list_ids(summary: ClusterSummary) -> set[int]:
    if not summary:
        return set()
    return {*_list_brokers(summary), *(voter["node_id"] for voter in list_voters(summary))}


def _list_brokers(summary: ClusterSummary) -> set[int]:
    """Return the registered brokers, and those with replicas."""
    return {*(broker["node_id"] for broker in summary["brokers"]), *summary["partitions"]["holders"]}


def _list_running(summary: ClusterSummary) -> set[int]:
    """Return the brokers that serve, and the voters that keep up."""
    voters = (voter["node_id"] for voter in list_voters(summary) if voter["caught_up"])
    return {*_list_serving(summary), *voters}


def _list_serving(summary: ClusterSummary) -> set[int]:
    return {broker["node_id"] for broker in summary["brokers"] if not broker["fenced"]}


def _find_node(model: Model, cluster: str, summary: ClusterSummary, name: str, results: RunResults) -> Leaving:
    host = next((node.name for node in model.nodes_of(cluster) if name in (node.name, str(node.node_id))), "")
    node_id = model.nodes[host].node_id if host else int(name)
    return Leaving(
        host or f"node {node_id}",
        node_id,
        host,
        node_id in _list_brokers(summary) or (bool(host) and model.nodes[host].is_broker),
        node_id in summary["partitions"]["holders"],
        any(voter["node_id"] == node_id for voter in list_voters(summary)),
        bool(host) and model.nodes[host].is_controller,
        node_id in _list_running(summary),
        host in results,
    )


def _check_hosts(preflight: PreflightResult, nodes: Iterable[Leaving]) -> Iterator[Refusal]:
    """Yield the nodes that would keep running. A stopped node can be removed even if its host is down or not in the inventory."""
    for node in (node for node in nodes if not node.takes_part):
        step = NextStep("Do what the lines above say, then run again", AGAIN)
        if node.host in preflight.get("left_alone", {}):
            why = f"it is skipped ({preflight['left_alone'][node.host]}), so Kafka cannot be disabled there. Fix that, and run again"
        elif node.host in preflight.get("nodes", {}):
            why = "it is outside the limit of this run, so Kafka cannot be stopped there. Add it to --limit"
            step = WIDEN
        elif node.is_running and node.host:
            why = "Kafka runs there, but the host did not answer. Make it reachable, or switch it off, and run again"
        elif node.is_running and node.is_broker:
            why = "it is running, but is not in the inventory. Add its host to the inventory, or stop Kafka there, and run again"
        else:
            continue
        yield Refusal(f"{node.name} cannot be removed: {why}", step)


def _check_brokers(summary: ClusterSummary, nodes: Iterable[Leaving], names: Mapping[int, str]) -> Iterator[Refusal]:
    leaving = {node.node_id: node for node in nodes if node.is_broker}
    staying = _list_brokers(summary) - leaving.keys()
    most, listed = summary["partitions"]["most_replicas"], ", ".join(node.name for node in leaving.values())
    stopped = staying - _list_serving(summary)
    needed = stopped if len(staying - stopped) < most else stopped & set(summary["partitions"]["holders"])
    if leaving and len(staying) < most:
        yield Refusal(
            f"{listed} cannot be removed: {count_things(len(staying), 'broker')} would stay, and there are partitions with {most} "
            "replicas. Add a broker first",
            NextStep("Add a broker to the inventory, and set it up", "site"),
        )
    elif needed and any(node.has_replicas for node in leaving.values()):
        down = shorten_names(names.get(node_id, f"node {node_id}") for node_id in sorted(needed))
        why = (
            f"{listed} cannot be removed: replicas cannot be moved while Kafka is down on {down}. "
            "Start Kafka there, or remove that node too"
        )
        strangers = ",".join(str(node_id) for node_id in sorted(needed - names.keys()))
        step = NextStep("If the brokers not in the inventory are gone for good", AGAIN, {"kafka_remove": strangers})
        yield Refusal(why, step if strangers else advise_start(names[node_id] for node_id in sorted(needed)))


def _check_voters(summary: ClusterSummary, nodes: Iterable[Leaving], cluster: Cluster) -> Iterator[Refusal]:
    leaving = {node.node_id: node.name for node in nodes if node.is_voter}
    voters = {voter["node_id"]: voter["caught_up"] for voter in list_voters(summary)}
    names, staying = ", ".join(leaving.values()), len(voters) - len(leaving)
    if leaving and cluster.quorum_voters:
        why = f"{names} cannot be removed: the quorum is static (kafka_quorum_voters). Make it dynamic with kraftops.kafka.finalize first"
        text = (
            "Make the quorum dynamic, which cannot be undone. Afterwards, take kafka_quorum_voters out of the inventory"
        )
        yield Refusal(why, NextStep(text, "finalize", {"kafka_finalize": f"{cluster.name}:kraft.version"}))
    elif leaving and staying % 2 == 0:
        why = f"{names} cannot be removed: {count_things(staying, 'controller')} would stay. Keep an odd number: 3 or 5"
        yield Refusal(
            why, NextStep("Name an even number of controllers in kafka_remove. If too few would stay, add two first")
        )
    else:
        for refusal in judge_action(RemoveVoters(frozenset(leaving)), Known(voters=voters, names=leaving)):
            yield Refusal(str(refusal), refusal.step)


def _check_bootstrap(
    members: list[Node], results: RunResults, summary: ClusterSummary, nodes: Sequence[Leaving]
) -> Iterator[Refusal]:
    names = ", ".join(node.name for node in nodes if node.is_voter)
    leaving, voters = {node.node_id for node in nodes}, {voter["node_id"] for voter in list_voters(summary)}
    staying = [node for node in members if node.node_id not in leaving]
    addresses = [node.address for node in staying if node.is_controller and node.node_id in voters]
    if names and (hosts := find_stranded(staying, results, addresses)):
        why = f"Kafka on {shorten_names(hosts)} was started without the address of any remaining controller, and would not find the quorum"
        yield Refusal(f"{names} cannot be removed: {why}", advise_restart(hosts))
