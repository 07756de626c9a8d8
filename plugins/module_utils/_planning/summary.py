# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The summary of a plan: how many changes are live, need a restart or are refused, and how long the restarts take."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Optional

from .._base.text import count_things
from .._base.units import format_duration
from .._results.plan import PlannedDifference, RunPlan
from .._results.turns import RollTurns
from .difference import DYNAMIC_CLUSTER, DYNAMIC_NODE, NONE, RESTART, group_shared

# The parts of a turn that a report measures, in seconds.
PARTS = ("gate_seconds", "restart_seconds", "ready_seconds", "back_seconds")


def summary_lines(
    plan: RunPlan,
    turns: RollTurns,
    measured: Mapping[str, float],
    start_timeout: int,
    left_alone: Iterable[str] = (),
) -> list[str]:
    """Return the lines; none when nothing differs and nothing restarts.

    `plan` and `turns` are what the filters cluster_plans and roll_turns return, `measured` is what `turn_seconds` does.
    """
    differences = []
    for cluster in plan["clusters"].values():
        differences += cluster["phases"][0]["differences"]
    if not differences and not plan["restart"]:
        return []
    alone = set(left_alone)
    touched = group_shared(line for line in differences if not alone.issuperset(line["hosts"]))
    live = sum(line["apply"] in (DYNAMIC_CLUSTER, DYNAMIC_NODE) and not line["refused"] for line in touched)
    parts = [f"{count_things(live, 'change')} live"]
    if plan["refused"]:
        refused = sum(line["refused"] for line in touched)
        restarts = _count_restarts(differences)
        return [
            f"Summary: {refused} refused, so nothing will be changed. Without them: {parts[0]}, {count_things(restarts, 'restart')}."
        ]
    now = [*turns["first"], *turns["last"]]
    parts += _format_restarts(len(now), len(turns["pending"]), len(plan["restart"]))
    files = sum(line["class"] == NONE and not line["unmanaged"] for line in touched)
    parts += [f"{count_things(files, 'change')} in files only"] if files else []
    untouched = len(group_shared(line for line in differences if alone.issuperset(line["hosts"])))
    parts += [f"{count_things(untouched, 'change')} on skipped nodes"] if untouched else []
    batches = [batch["hosts"] for batch in turns.get("batches", ())]
    duration = duration_lines(now, measured, start_timeout, batches)
    return [f"Summary: {', '.join([*parts, '0 refused'])}.", *duration]


def _format_restarts(now: int, pending: int, planned: int) -> list[str]:
    """Return how many nodes restart in this run, wait for another run, or only start."""
    parts, starts = [count_things(now, "restart")], planned - now - pending
    parts += [f"{count_things(pending, 'restart')} pending"] if pending else []
    return parts + ([f"{count_things(starts, 'start')} of stopped nodes"] if starts else [])


def _count_restarts(differences: list[PlannedDifference]) -> int:
    """Return how many nodes would restart if nothing were refused."""
    hosts: set[str] = set()
    for line in differences:
        if line["apply"] == RESTART and not line["refused"]:
            hosts.update(line["hosts"])
    return len(hosts)


def turn_seconds(report: Mapping[str, Any]) -> dict[str, float]:
    """Return the duration of each node's turn in an earlier run, from the report of that run."""
    seconds = {}
    for cluster in _dict(report.get("clusters")).values():
        for host, node in _dict(_dict(cluster).get("nodes")).items():
            if node.get("restart_seconds") is not None:
                seconds[host] = float(sum(node.get(part) or 0 for part in PARTS))
    return seconds


def duration_lines(
    hosts: list[str], measured: Mapping[str, float], start_timeout: int, batches: Sequence[list[str]] = ()
) -> list[str]:
    """Estimate the duration of the turns of hosts, and say what the estimate is based on. A batch lasts as long as its slowest broker."""
    together: set[str] = set()
    for batch in batches:
        together.update(batch)
    turns = [*([host] for host in hosts if host not in together), *batches]
    if not turns:
        return []
    number = count_things(len(turns), "turn")
    mean = mean_of(measured.values())
    if mean is None:
        return [
            f"Duration of {number}: unknown, no earlier rolling restart in kafka_report_file. Starting takes up to "
            f"{format_duration(start_timeout)} per node (kafka_start_timeout), at most {format_duration(start_timeout * len(turns))} "
            "in total, plus the time to stop and to catch up."
        ]
    slowest = []
    for turn in turns:
        slowest.append(max(measured.get(host, mean) for host in turn))
    total = sum(slowest)
    return [
        f"Duration of {number}: about {format_duration(round(total))}, based on {count_things(len(measured), 'turn')} in "
        f"kafka_report_file ({format_duration(round(mean, 1))} on average)."
    ]


def mean_of(seconds: Iterable[float]) -> Optional[float]:
    """Return the mean, or None without values."""
    numbers = list(seconds)
    return sum(numbers) / len(numbers) if numbers else None


def _dict(value: Any) -> Mapping[str, Any]:
    return value if isinstance(value, Mapping) else {}
