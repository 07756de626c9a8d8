# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Report what a run did to each node, as data and as text, from the results that its tasks registered."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Optional, TypeVar

from .._host import recovery as _recovery
from .._model.results import HostResults
from .._results.node_status import NodeReadyResult
from .._results.plan import LiveChange
from .._results.run_report import NodeReport
from .._results.stored_logs import LogRecovery
from .._results.task import TaskResult

Result = TypeVar("Result", bound=TaskResult)
RESTARTED, STARTED, CHANGED, UNCHANGED = "restarted", "started", "changed", "unchanged"
FAILED, REFUSED, PENDING, NOT_REACHED = "failed", "refused", "pending", "not reached"
LEFT_ALONE, SILENT, OUTSIDE = "skipped", "did not answer", "not in this run"


def node_report(results: HostResults, why: list[str], left_alone: str, waiting: str) -> NodeReport:
    """Return the report of one node. `why` are the plan's reasons to restart, `waiting` is its result if its turn has not come."""
    gate = read_result(results.gate_before)
    return {
        "result": describe_outcome(results, left_alone, waiting),
        "why": [left_alone] if left_alone else why,
        "changes": describe_changes(results),
        "deferred": False,
        "gate_seconds": gate.get("waited_seconds"),
        "gate_reasons": [reason["text"] for reason in gate.get("reasons", [])],
        "gate_notes": [note["text"] for note in gate.get("notes", [])],
        "restart_seconds": read_result(results.restart).get("seconds") or read_result(results.rebooted).get("elapsed"),
        "ready_seconds": read_result(results.turn_ready).get("waited_seconds"),
        "back_seconds": read_result(results.gate_after).get("waited_seconds"),
        "recovery": find_recovery(results),
        "leaders_moved": read_result(results.leaders).get("partitions"),
    }


def find_view(results: HostResults) -> NodeReadyResult:
    """Return the node's view of its cluster when it became ready, or else the one that the plan is based on."""
    return read_result(results.turn_ready) or read_result(results.ready) or _planned_view(results)


def _planned_view(results: HostResults) -> NodeReadyResult:
    """Return the live brokers and the voters that the node reported for the plan; empty if another node was asked."""
    summary = read_result(results.health).get("summary") or {}
    return {
        "brokers": [broker["node_id"] for broker in summary.get("brokers", []) if not broker["fenced"]],
        "voters": [voter["node_id"] for voter in (summary.get("quorum") or {}).get("voters", [])],
    }


def find_recovery(results: HostResults) -> Optional[LogRecovery]:
    """Return what the node reported about its log recovery, at its turn or when it was started."""
    last = results.ready if read_result(results.started).get("changed") else results.turn_ready
    return read_result(last).get("recovery")


def read_result(result: Result) -> Result:
    """Return the result of a task, empty when it was skipped."""
    return type(result)() if result.get("skipped") else result


def describe_outcome(results: HostResults, left_alone: str, waiting: str) -> str:
    """Return the result for a node in one to three words."""
    report = results.report
    if left_alone:
        return LEFT_ALONE
    if "report" not in report:
        return SILENT if report else OUTSIDE
    if results.progress.get("state") in ("begun", "ready"):  # it has become unreachable during the turn of its batch
        return SILENT
    if read_result(results.turn_failed):
        return FAILED
    if read_result(results.restart).get("changed") or read_result(results.rebooted).get("changed"):
        return RESTARTED
    gate = read_result(results.gate_before)
    if gate and not gate.get("allowed"):
        return REFUSED
    if read_result(results.started).get("changed"):
        return STARTED
    return waiting or (CHANGED if describe_changes(results) else UNCHANGED)


def describe_changes(results: HostResults) -> list[str]:
    """Return the changes on a node, one per line; the modules have already hidden secrets."""
    tasks = (results.configured, results.live_claimed, results.live_noted, results.live_written, results.turn)
    lines = []
    for task in tasks:
        if not task.get("skipped"):
            lines += [file["text"] for file in task.get("written", [])]
    return lines


def live_changes(results: Iterable[HostResults]) -> list[LiveChange]:
    """Return the changes made through the admin API."""
    changes = []
    for result in results:
        changes += read_result(result.live_set).get("changes", [])
    return changes


def without_times(report: NodeReport) -> NodeReport:
    """Return a report for check mode, without durations and without log recovery, which belongs to an earlier start."""
    return {
        **report,
        "restart_seconds": None,
        "ready_seconds": None,
        "back_seconds": None,
        "recovery": None,
        "leaders_moved": None,
    }


def in_words(host: str, report: NodeReport, check: bool = False) -> str:
    """Return the result for a node as a line for people; in check mode, the expected result."""
    return f"{host}: {', '.join([*_outcome_words(report, check), *_turn_words(report)])}"


def in_lines(reports: Mapping[str, NodeReport], check: bool = False) -> list[str]:
    """Return the results of all nodes; nodes with the same result share a line, followed by the details of each."""
    groups: dict[str, list[str]] = {}
    for host, report in reports.items():
        groups.setdefault(", ".join(_outcome_words(report, check)), []).append(host)
    lines = []
    for words, hosts in groups.items():
        if len(hosts) == 1:
            lines.append(in_words(hosts[0], reports[hosts[0]], check))
            continue
        own = [(host, _turn_words(reports[host])) for host in hosts]
        lines.append(f"{', '.join(hosts)}: {words}")
        lines += [f"  {host}: {', '.join(turn)}" for host, turn in own if turn]
    return lines


def _outcome_words(report: NodeReport, check: bool) -> list[str]:
    would = "would be " if check and report["result"] in (RESTARTED, STARTED, CHANGED) else ""
    why = f" ({'; '.join(report['why'])})" if report["why"] else ""
    return [f"{would}{report['result']}{why}"]


def _turn_words(report: NodeReport) -> list[str]:
    parts = describe_times(report) if report["result"] in (RESTARTED, FAILED) else []
    if report["deferred"]:
        parts.append("deferred because it led the quorum at its turn")
    if report["recovery"]:
        parts.append(_recovery.describe_recovery(report["recovery"]))
    if report["leaders_moved"]:
        parts.append(f"{report['leaders_moved']} leaders returned")
    return parts


def describe_times(report: NodeReport) -> list[str]:
    """Return the duration of each part of a turn."""
    parts = (
        (report["gate_seconds"], "at the gate"),
        (report["restart_seconds"], "to stop and start"),
        (report["ready_seconds"], "until it was ready"),
        (report["back_seconds"], "until it was in sync"),
    )
    return [f"{seconds:.1f} s {part}" for seconds, part in parts if seconds is not None]
