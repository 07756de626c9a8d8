# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filters for the log configuration of nodes, their log levels, and the search in their logs."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Optional, TypedDict

from ansible_collections.kraftops.kafka.plugins.module_utils._base.next_step import list_steps
from ansible_collections.kraftops.kafka.plugins.module_utils._base.problems import Findings, format_finding
from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value
from ansible_collections.kraftops.kafka.plugins.module_utils._logging import config as _log_config
from ansible_collections.kraftops.kafka.plugins.module_utils._logging import report
from ansible_collections.kraftops.kafka.plugins.module_utils._logging.drift_report import (
    DriftReport,
    build_drift_report,
)
from ansible_collections.kraftops.kafka.plugins.module_utils._logs.events import format_time, parse_time
from ansible_collections.kraftops.kafka.plugins.module_utils._model.find_node import model_and_host
from ansible_collections.kraftops.kafka.plugins.module_utils._model.model import from_plain
from ansible_collections.kraftops.kafka.plugins.module_utils._model.results import read_results
from ansible_collections.kraftops.kafka.plugins.module_utils._planning.resume import advise_rest, find_stopped
from ansible_collections.kraftops.kafka.plugins.module_utils._results.inventory import PlainFindings, PlainModel
from ansible_collections.kraftops.kafka.plugins.module_utils._results.logs import LogFetchResult
from ansible_collections.kraftops.kafka.plugins.module_utils._results.next_steps import PlainNextStep
from ansible_collections.kraftops.kafka.plugins.plugin_utils._deprecated_calls import accept_wish


class CheckedLogConfig(_log_config.LogConfig, PlainFindings):
    """The log configuration of a node, and what is wrong with it."""


def log_config(model: PlainModel, host: str, hostvars: Mapping[str, Any] | None = None) -> CheckedLogConfig:
    """Compute the log configuration of one node.

    With `hostvars`, a host that still runs another version of Kafka gets the configuration of that version.
    """
    parsed, node, findings = model_and_host(model, host)
    running = "".join(results.version for results in read_results(hostvars or {}, [host]).values())
    config: _log_config.LogConfig = (
        _log_config.build_log_config(parsed, node, running)
        if node
        else {"file": "", "content": "", "declared": {}, "bytes": 0, "host": {}}
    )
    return {**config, **findings.plain()}


class LevelsReport(TypedDict):
    """What there is to say about a change of log levels."""

    objections: list[str]
    """The problems that prevent the run."""
    stopped: str
    """Why the run stops at a step, if it does."""
    skipped: list[str]
    """Lines about the nodes that could not be asked. They are also among the `notes`."""
    lines: list[str]
    notes: list[str]
    reached: list[str]
    """The nodes whose hosts answered."""
    next_steps: list[PlainNextStep]


def log_levels_report(model: Any, hostvars: Any, hosts: Any, options: Any, check: bool = False) -> LevelsReport:
    """Describe the results of kafka_log_levels on the nodes of a run. `options` is the key `log_levels` of inventory_check."""
    typed, run = from_plain(model), untag_value(options)
    registered = read_results(hostvars, hosts)
    read, done = report.find_reads(registered), report.find_changes(registered)
    results = {name: result or read[name] for name, result in done.items()}
    stopped = find_stopped(registered, report.find_unanswered(results))
    failed = bool(report.find_unanswered(results) or report.find_refusals(results))
    return {
        "objections": report.list_objections(typed, read, run),
        "stopped": report.explain_stop(done),
        "skipped": report.list_skipped(results, run),
        "lines": report.summarize_run(typed, results, run, read, bool(check)),
        "notes": [*report.list_skipped(results, run), *report.list_notes(typed, results)],
        "reached": [name for name, result in read.items() if "answered" in result],
        "next_steps": list_steps(advise_rest([], stopped, failed)),
    }


def log_drift(model: Any, hostvars: Any, hosts: Any) -> DriftReport:
    """Compare the live log levels with the declared ones, from the results of kafka_log_levels in check mode."""
    results = report.find_reads(read_results(hostvars, hosts))
    return build_drift_report(from_plain(model), results)


FIX = "Write it like 2026-11-27T17:28:42Z or 2026-11-27T19:28+02:00"


class LogWindow(TypedDict):
    """A time range in seconds since 1970; without `until`, it ends now."""

    since: float
    until: Optional[float]
    text: str
    problems: list[str]


def log_window(asked: Any, now: Any) -> LogWindow:
    """Compute the time range of the requested logs from `minutes`, `since` and `until`. The last two may be empty.

    Times need a UTC offset, as in the logs, because the hosts may be in different time zones.
    """
    given, findings = untag_value(asked), Findings()
    times: dict[str, Optional[float]] = {}
    for name in ("since", "until"):
        text = str(given[name] or "")
        times[name] = parse_time(text) if text else None
        if text and times[name] is None:
            findings.problem(("", f"kafka_logs_{name}"), text, "must be a time with an offset from UTC", FIX)
    minutes = int(given["minutes"])
    if minutes < 1:
        findings.problem(("", "kafka_logs_minutes"), minutes, "must be at least 1", "Use a longer range, such as 15")
    until = times["until"]
    end = float(now) if until is None else until
    since = end - minutes * 60 if times["since"] is None else times["since"]
    if since >= end and not findings.problems:
        why = f"must be before the end of the range, {format_time(end)}"
        findings.problem(("", "kafka_logs_since"), given["since"], why, "Use an earlier time")
    ending = "now" if until is None else format_time(until)
    return {
        "since": since,
        "until": until,
        "text": f"{format_time(since)} to {ending}",
        "problems": [format_finding(problem) for problem in findings.plain()["problems"]],
    }


class FetchedLogs(TypedDict):
    """What each host has sent, or why it has not."""

    fetched: dict[str, LogFetchResult]
    missing: dict[str, str]


def fetched_logs(hostvars: Any, hosts: Any) -> FetchedLogs:
    """List the hosts whose logs were fetched, and the reasons for the others."""
    fetched, missing = {}, {}
    for name, results in read_results(hostvars, hosts).items():
        result = results.logs_fetched
        if "files" in result:
            fetched[name] = LogFetchResult(
                bytes=result["bytes"], files=result["files"], cut=result["cut"], unreadable=result["unreadable"]
            )
        elif result.get("unreachable"):
            missing[name] = "host unreachable"
        else:
            missing[name] = str(result.get("msg") or "not asked")
    return {"fetched": fetched, "missing": missing}


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filters by name."""
        return {
            "_fetched_logs": fetched_logs,
            "_log_config": log_config,
            "_log_drift": log_drift,
            "_log_levels_report": accept_wish(log_levels_report),
            "_log_window": log_window,
        }
