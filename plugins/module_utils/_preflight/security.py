# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide how far a run takes a cluster in the migration between plaintext and TLS.

Only playbooks/security.yml takes a step. Every other run keeps the listeners that the nodes have, whatever the inventory asks for.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, replace
from itertools import chain

from .._base.confirmations import split_items
from .._base.next_step import AGAIN, NO_LIMIT, NextStep, advise_start
from .._base.problems import Advice, Obstacle, Problem, list_hosts
from .._config.found import MARK
from .._config.listener import CLIENT, CLIENT_TLS
from .._config.listeners import (
    CLIENT_PROTOCOLS,
    ENCRYPTED,
    OPENED_BY_CONTROLLERS,
    PLAINTEXT,
    PREFERRED,
    controller_endpoints,
    find_client_protocol,
    find_step,
    target_step,
)
from .._model.connect import ABSENT
from .._model.model import Cluster, Model, Node
from .._results.host_report import HostReport
from .._results.preflight import VoterListeners

Findings = tuple[list[Problem], list[Advice]]

VARIABLE, CONFIRM = "kafka_security", "kafka_confirm_security"
# What each step does, in the migration to TLS and in the migration back to plaintext.
FORTH = {
    1: "opens TLS listeners next to the plaintext ones",
    2: "nodes, tools and exporters use TLS, and clients can switch to it",
    3: "closes the listeners without TLS",
}
BACK = {
    2: "opens the listeners without TLS again",
    1: "nodes, tools and exporters connect without TLS",
    0: "closes the listeners with TLS",
}
NOW = (
    "this cluster runs without TLS",
    "this cluster listens with TLS, but nothing uses it yet",
    "clients can still connect to this cluster without TLS",
    "this cluster is secured",
)


@dataclass(frozen=True)
class Course:
    """The step of each started node now, and of each node after the run."""

    target: int
    before: Mapping[str, int]
    after: Mapping[str, int]
    client_protocol: str = "SASL_SSL"
    """The protocol of the listener CLIENT_TLS. It stays the same for as long as any node has that listener."""

    @property
    def security(self) -> str:
        """The value of kafka_security that means this protocol."""
        return "tls" if self.client_protocol == CLIENT_PROTOCOLS["tls"] else "tls+scram"

    @property
    def secured(self) -> bool:
        """Whether tools can connect with TLS to every node throughout the run."""
        return min([*self.before.values(), *self.after.values()]) > PLAINTEXT

    @property
    def moves(self) -> bool:
        """Whether the run changes the step of a node."""
        return any(self.after[host] != step for host, step in self.before.items())


def plan_course(cluster: Cluster, reports: Mapping[str, HostReport], advance: bool) -> Course:
    """Return the course of a cluster; `advance` is whether this run takes the next step."""
    # The listeners of a found node may have the same names as the collection's own. found.py checks such nodes.
    own = {
        host: report
        for host, report in reports.items()
        if not cluster.is_found and MARK not in (report.get("network") or {})
    }
    started = {host: report["network"] for host, report in own.items() if _has_started(report)}
    steps = {host: find_step(network, cluster.listener_names) for host, network in started.items()}
    before, target = {host: step for host, step in steps.items() if step is not None}, target_step(cluster)
    if not before:
        after = dict.fromkeys(cluster.nodes, target)
    elif advance:
        after = dict.fromkeys(cluster.nodes, find_next(before.values(), target))
    else:
        after = {host: before.get(host, min(before.values())) for host in cluster.nodes}
    return Course(target, before, after, find_client_protocol(cluster, (started[host] for host in before)))


def _has_started(report: HostReport) -> bool:
    manifest = report.get("manifest")
    return bool(report.get("network") and (report["kafka_active"] or (manifest and manifest.get("started"))))


def find_next(steps: Collection[int], target: int) -> int:
    """Return the next step towards the target; if a step was interrupted, the step that completes it."""
    lowest, highest = min(steps), max(steps)
    if lowest != highest:
        return highest if target >= highest else lowest
    return lowest + (target > lowest) - (target < lowest)


def check_course(
    cluster: Cluster, course: Course, reports: Mapping[str, HostReport], outside: Collection[str], confirmed: str
) -> Findings:
    """Return problems and warnings; `outside` are the nodes that the run must not change."""
    if course.target and course.security != cluster.security:
        why = f"this cluster runs with {course.security}, and the change would cut off all its clients"
        fix = f"Set {course.security}. For other clients, use kafka_listeners with protocol: {CLIENT_PROTOCOLS[cluster.security]}"
        return [Problem(cluster.name, VARIABLE, cluster.security, why, fix)], []
    if not course.moves:
        return [], _advise(cluster, course)
    if cluster.quorum_voters:
        why = "the quorum is static, so its controllers cannot change their listeners"
        fix = "Keep plaintext. From Kafka 4.1 on, make the quorum dynamic first (docs/kafka_upgrade.md)"
        return [Problem(cluster.name, VARIABLE, cluster.security, why, fix)], []
    after = next(iter(course.after.values()))
    missing = [host for host in cluster.nodes if host not in course.before or host in outside]
    problems: list[Problem] = []
    if missing:
        why = "not part of this run, but each node must take this step before the next one"
        fix, step = (
            "Run kraftops.kafka.security without --limit when all nodes are up",
            _include(missing, course, reports),
        )
        problems.append(Obstacle(list_hosts(missing), "", "", why, fix, step))
    if cluster.name not in split_items(confirmed):
        problems += _ask(cluster, course, after, reports)
    return problems, []


def check_workers(model: Model, cluster: Cluster, course: Course) -> list[Problem]:
    """Refuse a step under Connect, whose logins follow the inventory, and not the steps."""
    problems: list[Problem] = []
    for connect in model.connect.values() if course.moves else ():
        mirrors = connect.mirrors.values()
        if connect.cluster == cluster.name:
            why = f"the Connect workers on {list_hosts(connect.workers)} cannot follow the steps"
            fix = "Uninstall the workers, and then take them out of the group kafka_connect until the last step is done"
            text = f"{fix}. Kafka keeps their connectors and offsets"
            step = NextStep(text, "uninstall", {"kafka_uninstall": cluster.name}, tags="connect")
        elif names := [item.name for item in mirrors if item.source_cluster == cluster.name and item.state != ABSENT]:
            why = f"{connect.cluster} mirrors this cluster, and its mirrors cannot follow the steps"
            fix = f"Take {', '.join(names)} out of kafka_mirrors until the last step is done. The offsets are kept"
            step = NextStep(fix, AGAIN)
        else:
            continue
        problems.append(Obstacle(cluster.name, VARIABLE, cluster.security, why, fix, step))
    return problems


def _include(missing: list[str], course: Course, reports: Mapping[str, HostReport]) -> NextStep:
    """Return what to do so that the missing nodes take part in a step."""
    if new := [host for host in missing if host in reports and host not in course.before]:
        return advise_start(new)
    if absent := [host for host in missing if host not in reports]:
        return NextStep(
            f"Make {list_hosts(absent)} reachable, end any maintenance, and run again", AGAIN, limit=NO_LIMIT
        )
    return NextStep("Run again with all nodes", AGAIN, limit=NO_LIMIT)


def _advise(cluster: Cluster, course: Course) -> list[Advice]:
    """Return a warning if a cluster differs from what the inventory asks for."""
    steps = set(course.after.values())
    if steps == {course.target}:
        return []
    state = (
        NOW[min(steps)]
        if len(steps) == 1
        else "its nodes are at different steps, because kraftops.kafka.security was interrupted"
    )
    fix = "Run kraftops.kafka.security" + (
        " when all clients use TLS" if steps == {PREFERRED} and course.target else " to change that"
    )
    if len(steps) == 1 and min(steps) in (PLAINTEXT, ENCRYPTED):
        fix += f", or set {VARIABLE}: {'plaintext' if course.target else course.security}"
    why = f"{state}, and this run does not change that"
    return [Advice(cluster.name, VARIABLE, cluster.security, why, fix, "security_step_pending")]


def _ask(cluster: Cluster, course: Course, after: int, reports: Mapping[str, HostReport]) -> list[Problem]:
    """Return what has to be confirmed: cutting clients off, or opening a secured cluster."""
    confirm = f"-e {CONFIRM}={cluster.name}"
    if course.target == PLAINTEXT and after == PREFERRED:
        why = "this opens a secured cluster to everyone on the network"
        fix = f"Set {course.security}, or confirm it: {confirm}"
        step = NextStep("Only if everyone on the network may use the cluster", AGAIN, {CONFIRM: cluster.name})
        return [Obstacle(cluster.name, VARIABLE, cluster.security, why, fix, step)]
    if after != ENCRYPTED:
        return []
    clients = {host: report["clients"] for host, report in reports.items() if report.get("clients")}
    addresses = sorted(set(chain.from_iterable(clients.values())))
    if not addresses:
        return []
    why = f"clients still connect to {list_hosts(clients)} without TLS, from {list_hosts(addresses)}"
    fix = f"Move them to the listener with TLS, or cut them off: {confirm}"
    step = NextStep("Move the clients to TLS, and run again. Only to cut them off", AGAIN, {CONFIRM: cluster.name})
    return [Obstacle(cluster.name, VARIABLE, cluster.security, why, fix, step)]


def describe_course(cluster: Cluster, course: Course) -> list[str]:
    """Return the step that this run takes, as lines; none if it takes none."""
    if not course.moves:
        return []
    after = next(iter(course.after.values()))
    number, text = (after, FORTH[after]) if course.target else (ENCRYPTED - after, BACK[after])
    towards = "TLS" if course.target else "plaintext"
    return [f"{cluster.name}: step {number} of {ENCRYPTED} towards {towards}: {text}."]


def describe_next(cluster: Cluster, course: Course, nodes: Iterable[Node]) -> list[str]:
    """Return what to do after this run, as lines."""
    after = next(iter(course.after.values()))
    if after == course.target:
        return [f"{cluster.name}: {NOW[after]}."]
    if after != PREFERRED or not course.target:
        return [f"{cluster.name}: run kraftops.kafka.security again for the next step."]
    ports = next(node.ports for node in nodes if node.is_broker)
    return [
        f"{cluster.name}: clients can move from port {ports[CLIENT]} to port {ports[CLIENT_TLS]} now, with TLS and a login.",
        f"{cluster.name}: when all clients have moved, run kraftops.kafka.security again.",
    ]


def find_voter_endpoints(cluster: Cluster, course: Course, controllers: Iterable[Node]) -> list[VoterListeners]:
    """Return the controllers' current endpoints, if the run changes the listener through which the nodes reach the controllers.

    A node stops if the quorum's record of a controller lacks the listener that it uses (KIP-853).
    """
    voters: list[VoterListeners] = []
    for node in controllers:
        before, after = course.before.get(node.name), course.after[node.name]
        if before is None or OPENED_BY_CONTROLLERS[before][0] == OPENED_BY_CONTROLLERS[after][0]:
            continue
        voters.append({"node_id": node.node_id, "listeners": controller_endpoints(cluster, replace(node, step=before))})
    return voters
