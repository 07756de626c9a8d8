# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Ask the guard whether nodes may start empty or stop for good, with what the other nodes know now."""

from __future__ import annotations

from dataclasses import replace
from typing import Union

from .._admin.node import AdminError, LibraryError
from .._admin.snapshot import is_caught_up
from .._base.endpoint import Endpoint
from .._base.next_step import Refusal
from .._base.waiting import Wait
from .._guard.actions import Format, Known, Stop
from .._guard.known import read_known
from .._guard.verdict import judge_action
from .._results.preflight import FormatQuestion, GuardedNode
from .collect import NoViewError, Peers, Probe
from .gates import Question, Target

# Kafka fences a stopped broker after broker.session.timeout.ms (9 s), and an election of the active controller takes some seconds.
SETTLE_SECONDS = 30.0


def read_action(question: FormatQuestion) -> Union[Format, Stop]:
    """Return the action in the options of the module kafka_data_guard."""
    controllers, cluster_id = frozenset(map(int, question["controllers"])), question["cluster_id"]
    if question["action"] == "stop":
        return Stop(frozenset(map(int, question["brokers"])), controllers, cluster_id)
    kept = {int(node): frozenset(question["kept"].get(str(node), ())) for node in question["brokers"]}
    return Format(kept, controllers, cluster_id, frozenset(question["confirmed"]))


def ask_guard(question: FormatQuestion) -> list[Refusal]:
    """Return the refusals. While one may be due to a change that the cluster has not seen yet, ask again."""
    action = read_action(question)
    for _attempt in Wait(SETTLE_SECONDS, pause=1):
        known = read_cluster(question["nodes"], action)
        refusals = judge_action(action, known)
        if not refusals or is_settled(known, action):
            break
    return refusals


def is_settled(known: Known, action: Union[Format, Stop]) -> bool:
    """Return whether the cluster has answered, has noticed that the brokers are stopped, and its other voters keep up."""
    late = [node for node, keeps_up in (known.voters or {}).items() if not keeps_up and node not in action.controllers]
    return known.voters is not None and not known.unfenced & set(action.brokers) and not (late and action.controllers)


def read_cluster(nodes: list[GuardedNode], action: Union[Format, Stop]) -> Known:
    """Ask nodes that the action is not about: brokers, or only controllers if it is about no broker."""
    names = {node["node_id"]: node["name"] for node in nodes}
    brokers = {node["node_id"]: Endpoint.parse(node["broker"]) for node in nodes if node["broker"]}
    controllers = {node["node_id"]: Endpoint.parse(node["controller"]) for node in nodes if node["controller"]}
    targets = tuple(Target(node, node in action.brokers) for node in sorted({*action.brokers, *action.controllers}))
    unavailable = frozenset(node["node_id"] for node in nodes if not node["available"])
    try:
        with Probe(Peers(brokers, controllers), Question(targets, unavailable)) as probe:
            snapshot = probe.look()
            known = read_known(probe.broker, names) if probe.broker else Known(snapshot.cluster_id, names=names)
    except (AdminError, LibraryError, NoViewError) as problem:
        return Known(reason=str(problem), names=names, brokers=frozenset(brokers))
    quorum = snapshot.quorum
    voters = {node: is_caught_up(quorum, voter) for node, voter in quorum.voters.items()} if quorum else None
    return replace(known, voters=voters, brokers=frozenset(brokers))
