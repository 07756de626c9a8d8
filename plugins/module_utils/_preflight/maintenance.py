# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Nodes that a run skips on request: in maintenance, or with a masked unit."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from typing import Any

from .._base.problems import Problem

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
        "Delete the host from the inventory. To add it to the cluster again, run replace.yml with kafka_replace=<host>",
    ),
}


def left_alone(
    nodes: Iterable[Mapping[str, Any]], reports: Mapping[str, Any], active: Collection[str] = ()
) -> dict[str, str]:
    """Return the skipped nodes, each with the reason. A masked unit counts even while its process still runs.

    `active` are the nodes that this run replaces or removes; they take part although they had been removed before.
    """
    found = {}
    for node in nodes:
        name, report = node["name"], reports.get(node["name"]) or {}
        if node.get("maintenance"):
            found[name] = MAINTENANCE
        elif report.get("kafka_masked"):
            found[name] = MASKED
        elif (report.get("manifest") or {}).get("removed") and name not in active:
            found[name] = REMOVED
    return found


def advise_maintenance(alone: Mapping[str, str]) -> list[Problem]:
    """Return a warning for each skipped node."""
    warnings = []
    for host, why in alone.items():
        variable, value, fix = WAY_BACK[why]
        warnings.append(Problem(host, variable, value, "skipped; safety checks treat it as unavailable", fix))
    return warnings
