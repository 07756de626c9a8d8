# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Nodes that a run skips on request: in maintenance, or with a masked unit."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator, Mapping

from .._base.next_step import AGAIN, NextStep
from .._base.problems import Advice, Obstacle
from .._model.model import Node
from .._results.host_report import HostReport

MAINTENANCE = "in maintenance"
MASKED = "its unit is masked"
REMOVED = "removed from its cluster"
WAY_BACK = {
    MAINTENANCE: ("kafka_maintenance", "true", "Remove kafka_maintenance when the node may be changed again"),
    MASKED: (
        "kafka.service",
        "masked",
        "Unmask it (systemctl unmask --runtime kafka.service) when the node may be changed again",
    ),
    REMOVED: (
        "kafka_replace",
        "",
        "Delete the host from the inventory. To add it to the cluster again, run kraftops.kafka.replace with kafka_replace=<host>",
    ),
}
RELEASE = {
    MAINTENANCE: "Remove kafka_maintenance of {} from the inventory",
    MASKED: "On {}, unmask Kafka without starting it (sudo systemctl unmask --runtime kafka.service)",
}


def left_alone(
    nodes: Iterable[Node], reports: Mapping[str, HostReport], active: Collection[str] = ()
) -> dict[str, str]:
    """Return the skipped nodes, each with the reason. A masked unit counts even while its process still runs.

    `active` are the nodes that this run replaces or removes; they take part although they had been removed before.
    """
    reasons = {}
    for node in nodes:
        name, report = node.name, reports.get(node.name)
        manifest = report.get("manifest") if report else None
        if node.maintenance:
            reasons[name] = MAINTENANCE
        elif report and report.get("kafka_masked"):
            reasons[name] = MASKED
        elif manifest and manifest.get("removed") and name not in active:
            reasons[name] = REMOVED
    return reasons


def advise_maintenance(alone: Mapping[str, str]) -> list[Advice]:
    """Return a warning for each skipped node."""
    warnings = []
    for host, why in alone.items():
        variable, value, fix = WAY_BACK[why]
        why = "skipped; safety checks treat it as unavailable"
        warnings.append(Advice(host, variable, value, why, fix, "node_skipped"))
    return warnings


def refuse_skipped(alone: Mapping[str, str], replaced: Iterable[str], accepted: Iterable[str]) -> Iterator[Obstacle]:
    """Yield a problem for each skipped node that the run is asked to replace, or whose directory (`host:/path`) it is to accept."""
    requests = [
        *((host, "kafka_replace", host) for host in replaced),
        *((item.partition(":/")[0], "kafka_accept_new_disk", item) for item in sorted(accepted)),
    ]
    for host, variable, value in requests:
        if host not in alone:
            continue
        if alone[host] == REMOVED:
            step = NextStep(f"To add {host} to the cluster again", "replace", {"kafka_replace": host, variable: value})
            fix = "Add it again with kraftops.kafka.replace"
        else:
            fix = RELEASE[alone[host]].format(host)
            step = NextStep(f"{fix}, then run again", AGAIN)
        yield Obstacle(host, variable, value, f"names a node that every run skips ({alone[host]})", fix, step)
