# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compare live log levels with the declared ones, node by node: as data, and as lines for people."""

from __future__ import annotations

from typing import Optional, TypedDict

from .._model.model import Model
from .._results.log_levels import LevelDifference, LogLevelsResult, TemporaryLevel
from . import report
from .levels import VERBOSE


class CheckedLevel(TemporaryLevel):
    """A temporary level, and whether the process still has it."""

    in_force: bool


class NodeDrift(TypedDict):
    """How the levels of one node differ from the declared ones."""

    answered: bool
    reason: str
    drift: list[LevelDifference]
    left_on: list[str]
    temporary: list[CheckedLevel]
    missing_loggers: list[str]
    file_differs: bool
    loaded: Optional[bool]


class DriftReport(TypedDict):
    """The result of the filter log_drift."""

    nodes: dict[str, NodeDrift]
    lines: list[str]


def build_drift_report(model: Model, results: report.Results) -> DriftReport:
    """Return the whole report: `nodes` as data, and `lines`."""
    nodes = {name: compare_node(result) for name, result in results.items()}
    return {"nodes": nodes, "lines": format_drift(model, results, nodes)}


def compare_node(result: LogLevelsResult) -> NodeDrift:
    """Return the state of one node; `left_on` are the loggers of `drift` at a verbose level."""
    unanswered, refusals = report.find_unanswered({"": result}), report.find_refusals({"": result})
    changes = result.get("changes", [])
    drift = [
        LevelDifference(logger=change["logger"], live=change["live"], declared=change["declared"])
        for change in changes
        if not change["temporary"]
    ]
    lost = [change["logger"] for change in changes if change["temporary"]]
    return {
        "answered": bool(result.get("answered")) and not refusals,
        "reason": unanswered.get("", "") or refusals.get("", ""),
        "drift": drift,
        "left_on": [change["logger"] for change in drift if change["live"] in VERBOSE],
        "temporary": [{**entry, "in_force": entry["logger"] not in lost} for entry in result.get("temporary", [])],
        "missing_loggers": sorted(result.get("missing_loggers", {})),
        "file_differs": bool(result.get("file_changed")),
        "loaded": result.get("loaded"),
    }


def format_drift(model: Model, results: report.Results, nodes: dict[str, NodeDrift]) -> list[str]:
    """Return the report as text: the count, then each difference once with the nodes that have it."""
    good = [name for name, node in nodes.items() if node["answered"] and not node["drift"]]
    where: dict[str, list[str]] = {}
    for name, node in nodes.items():
        for text in _format_node(node):
            where.setdefault(text, []).append(name)
    return [
        f"{len(good)} of {len(nodes)} nodes have the declared levels (not counting temporary ones)",
        *(f"{', '.join(hosts)}: {text}" for text, hosts in where.items()),
        *report.describe_missing_loggers(model, results),
    ]


def _format_node(node: NodeDrift) -> list[str]:
    if not node["answered"]:
        return [f"levels unknown, {node['reason']}"]
    lines = []
    for change in node["drift"]:
        left_on = "; a verbose level was left on" if change["logger"] in node["left_on"] else ""
        lines.append(f"{change['logger']} is {change['live']}, declared {change['declared']}{left_on}")
    for entry in node["temporary"]:
        lost = "" if entry["in_force"] else "; the process has lost this level; the host sets it again within a minute"
        lines.append(f"{report.describe_temporary_level(entry)}{lost}")
    if node["file_differs"]:
        lines.append(
            "its log configuration differs from the inventory; run kraftops.kafka.log_levels or kraftops.kafka.site to update it"
        )
    elif node["loaded"] is False:
        lines.append("the process has not loaded its log configuration")
    return lines
