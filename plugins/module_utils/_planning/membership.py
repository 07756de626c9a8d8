# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which nodes join a running cluster, and whether one may start with an empty disk."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from .._admin.voters import parse_directory
from .._model.model import Model, Node
from .._model.results import RunResults, find_decision, find_health
from .difference import FORBIDDEN, Difference

NOT_ASKED = "must not start empty: no running node could be asked about the other copies. Start Kafka on the other nodes, then run again"


def find_joining(model: Model, results: RunResults) -> list[str]:
    """Return the controllers among these hosts that are not voters of their running cluster, with the disk that they have now."""
    found = []
    # The controllers of a static quorum are a list in every file, and none can join.
    for cluster in (cluster for cluster in model.clusters.values() if not cluster.quorum_voters):
        voters = find_health(results, cluster.nodes).get("summary", {}).get("quorum", {}).get("voters", [])
        known = {(voter["node_id"], parse_directory(voter["directory_id"])) for voter in voters}
        found += [
            node.name
            for node in model.controllers_of(cluster.name)
            if known and node.name in results and _identify(node, results) not in known
        ]
    return found


def describe_joining(model: Model, name: str, results: RunResults) -> list[str]:
    """Return a line for each controller that joins the quorum of a cluster."""
    joining = [host for host in find_joining(model, results) if model.nodes[host].cluster == name]
    return [f"{host}: joins the quorum as a voter once it has caught up; no other node restarts" for host in joining]


def find_unsafe_starts(model: Model, name: str, results: RunResults) -> Iterator[Difference]:
    """Yield what the guard has against the nodes that would start with an empty disk. Without its answer, they must not start."""
    question = find_decision(results, "preflight").get("guard", {}).get(name)
    if not question:
        return
    answers = (results[host].guard for host in model.clusters[name].nodes if host in results)
    refusals = next((answer["refusals"] for answer in answers if "refusals" in answer), None)
    emptied = {*question["brokers"], *question["controllers"]}
    hosts = ", ".join(node.name for node in model.nodes_of(name) if node.node_id in emptied)
    for why in [f"{hosts} {NOT_ASKED}"] if refusals is None else refusals:
        yield Difference(name, "disks", "empty", "empty", FORBIDDEN, why, refused=True)


def _identify(node: Node, results: RunResults) -> tuple[int, Any]:
    """Return a controller's id, and the id of its metadata directory, None if that is empty."""
    directories = results[node.name].report["report"]["directories"]
    meta = next((item["meta"] for item in directories if item["path"] == node.metadata_log_dir), None)
    return node.node_id, parse_directory(meta["directory_id"]) if meta else None
