# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The lines of the report at the end of a run, from the results that its tasks registered."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from typing import Any

from .._base.next_step import NextStep
from .._model.results import RunResults
from .._results.host_report import HostInfoResult
from .._results.node_status import NodeReadyResult
from .._results.run_report import NodeReport
from .._results.turns import RollTurns
from .change_report import STARTED, read_result

# Stages in which a failure on a host does not end the run.
BESIDE = {
    "monitoring": "monitoring is not set up",
    "jmx": "JMX exporter still uses the old rules",
    "exporters": "exporters are not set up",
    "canary": "the canary is not set up",
    "firewall": "old firewall rules are not removed",
    "topics": "missing topics are not created",
    "shipping": "logs are not shipped",
    "connect": "Kafka Connect is not up to date",
}


def find_silent(reports: Mapping[str, HostInfoResult]) -> list[str]:
    """Return the nodes that were asked, and did not answer."""
    return sorted(name for name, result in reports.items() if result and "report" not in result)


def silent_lines(reports: Mapping[str, HostInfoResult]) -> list[str]:
    """Return a line for each node that did not answer."""
    return [f"{name}: did not answer; skipped" for name in find_silent(reports)]


def unknown_lines(model: dict[str, Any], views: Mapping[str, NodeReadyResult]) -> list[str]:
    """Return a line for each live node that is missing in the inventory; `views` is what kafka_node_ready returned."""
    lines = []
    for cluster in model["clusters"].values():
        members = [model["nodes"][name] for name in cluster["nodes"]]
        known = {node["node_id"] for node in members}
        seen = [views[node["name"]] for node in members if node["name"] in views]
        brokers: set[int] = set()
        voters: set[int] = set()
        for view in seen:
            brokers.update(view.get("brokers", []))
            voters.update(view.get("voters", []))
        for kind, ids in (("broker", brokers), ("voter", voters)):
            lines += [
                f"cluster {cluster['name']}: {kind} {node_id} is not in the inventory; "
                f"to remove it, run kraftops.kafka.remove with kafka_remove={node_id}"
                for node_id in sorted(ids - known)
            ]
    return lines


def find_unstarted(
    nodes: Mapping[str, NodeReport], reports: Mapping[str, HostInfoResult], planned: Iterable[str]
) -> list[str]:
    """Return the stopped nodes that this playbook should have changed but does not start."""
    return [
        host
        for host in planned
        if "report" in reports.get(host, {})
        and not reports[host]["report"]["kafka_active"]
        and nodes[host]["result"] != STARTED
    ]


def stopped_lines(stopped: Iterable[str]) -> list[str]:
    """Return a line for each node that is left stopped."""
    return [f"{host}: not running and not started; run kraftops.kafka.site to start it" for host in stopped]


def alone_lines(left_alone: dict[str, str]) -> list[str]:
    """Return a line for each node that was skipped on purpose."""
    return [f"{host}: {why}; skipped and treated as unavailable" for host, why in left_alone.items()]


def beside_lines(results: RunResults) -> list[str]:
    """Return a line for each failure outside Kafka that did not end the run."""
    lines = []
    for host, result in results.items():
        for stage, what in BESIDE.items():
            if why := result.failure(stage):
                lines.append(f"{host}: {what}: {why}")
    return lines


def find_worker_steps(results: RunResults) -> list[NextStep]:
    """Return the ways out of the workers' failures."""
    steps = []
    for result in results.values():
        steps += [NextStep(**step) for step in result.read_part("connect_steps") or ()]
    return steps


def unsettled_lines(results: RunResults) -> list[str]:
    """Return a line for each component that still differs although the run has set it up."""
    lines = []
    for host, result in results.items():
        for name, component in read_result(result.compared_again).get("components", {}).items():
            if component["changed"]:
                lines.append(f"{host}: {name} still differs from the inventory: {'; '.join(component['lines'])}")
    return lines


def lost_lines(hosts: Iterable[str], nodes: Collection[str]) -> list[str]:
    """Return a line for each host that dropped out of the run: Ansible excludes it from all later plays.

    If `nodes`, all that took part, have dropped out, one of them has failed in a stage that needs all.
    """
    lost = list(hosts)
    why = "a task failed or the host became unreachable (details above)"
    if len(nodes) > 1 and set(nodes) <= set(lost):
        ended = f"the run has ended early for all nodes, because on one of them {why}; fix that and run again"
        return [ended, *lost_lines([host for host in lost if host not in nodes], ())]
    return [f"{host}: dropped out of this run, because {why}" for host in lost]


def pending_lines(turns: RollTurns) -> list[str]:
    """Return a line with the nodes that wait for another run."""
    pending = turns.get("pending", [])
    return [f"pending because of kafka_roll_max_nodes: {', '.join(pending)}"] if pending else []
