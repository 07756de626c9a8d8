# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which nodes join a running cluster, and whether a node may start with its current disks."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from .._admin.voters import parse_directory
from .._base.next_step import NextStep, Refusal
from .._guard.verdict import RECOVER_QUORUM
from .._model.model import Model, Node
from .._model.results import RunResults, find_decision, find_health
from .._preflight.moved_directories import find_metadata
from .._results.starts import StartVerdict
from .._rolling.summary import list_voters
from .difference import FORBIDDEN, Difference


def find_joining(model: Model, results: RunResults) -> list[str]:
    """Return the controllers among these hosts that are not voters of their running cluster, with the disk that they have now."""
    joining = []
    # A static quorum lists its controllers in every node's file, so no controller can join it.
    for cluster in (cluster for cluster in model.clusters.values() if not cluster.quorum_voters):
        voters = list_voters(find_health(results, cluster.nodes).get("summary", {}))
        known = {(voter["node_id"], parse_directory(voter["directory_id"])) for voter in voters}
        joining += [
            node.name
            for node in model.controllers_of(cluster.name)
            if known and node.name in results and _identify(node, results) not in known
        ]
    return joining


def describe_joining(model: Model, name: str, results: RunResults) -> list[str]:
    """Return a line for each controller that joins the quorum of a cluster."""
    joining = [host for host in find_joining(model, results) if model.nodes[host].cluster == name]
    return [f"{host}: joins the quorum as a voter once it has caught up; no other node restarts" for host in joining]


def find_verdict(model: Model, name: str, results: RunResults) -> StartVerdict:
    """Return what the guard has said about the brokers that start; empty if none does."""
    for host in model.clusters[name].nodes:
        if host in results and results[host].starts:
            return results[host].starts
    return {}


def describe_held(model: Model, name: str, results: RunResults) -> list[str]:
    """Return a line for each broker that has to wait for others."""
    held = find_verdict(model, name, results).get("held", ())
    until = "until it can start without any partition losing messages"
    return [
        f"{host}: is held back {until}; if it only lacks the last writes, the longest copy is elected" for host in held
    ]


def find_unsafe_starts(model: Model, name: str, results: RunResults) -> Iterator[Difference]:
    """Yield the guard's objections to the nodes that would start."""
    refusals = [
        Refusal(item["reason"], NextStep(**item["step"]))
        for item in find_verdict(model, name, results).get("refusals", ())
    ]
    for why, step in [*_find_empty_voters(model, name, results), *refusals]:
        yield Difference(name, "disks", "incomplete", "incomplete", FORBIDDEN, why, refused=True, step=step)


def _find_empty_voters(model: Model, name: str, results: RunResults) -> Iterator[Refusal]:
    """Yield the guard's refusals. Without its answer, no controller may start with an empty metadata log."""
    question = find_decision(results, "preflight").get("guard", {}).get(name)
    answers = (results[host].guard for host in model.clusters[name].nodes if host in results)
    answer = next((answer for answer in answers if "refusals" in answer), None)
    if question and answer:
        yield from (
            Refusal(why, NextStep(**step)) for why, step in zip(answer["refusals"], answer.get("next_steps", ()))
        )
    elif question and question["controllers"]:
        hosts = ", ".join(node.name for node in model.nodes_of(name) if node.node_id in question["controllers"])
        yield Refusal(f"{hosts} must not start empty: no running node could be asked about the quorum", RECOVER_QUORUM)


def _identify(node: Node, results: RunResults) -> tuple[int, Any]:
    """Return a controller's id, and the id of its metadata directory, None if that is empty."""
    meta = find_metadata(results[node.name].report["report"], node.metadata_log_dir, node.log_dirs)["meta"]
    return node.node_id, parse_directory(meta["directory_id"]) if meta else None
