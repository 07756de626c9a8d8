# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Describe the changes of log levels in a run, from what the module kafka_log_levels returned on each node."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import asdict

from .._base.problems import format_finding, list_hosts, merge_findings
from .._base.units import format_duration
from .._model.model import Model
from .._model.results import RunResults
from .._results.inventory import LogLevelOptions
from .._results.log_levels import LogLevelsResult, TemporaryLevel
from .preflight import check_logs

Results = dict[str, LogLevelsResult]
MOST_SIMILAR = 3
# Below this, remaining times are shown with seconds.
COUNTED_SECONDS = 600
UNREACHABLE = "host unreachable"


def find_reads(results: RunResults) -> Results:
    """Return the results before a change; empty for nodes that were not asked."""
    return {name: _first_done(host.levels_read) for name, host in results.items()}


def find_changes(results: RunResults) -> Results:
    """Return the final results, or else those of each node's step; empty for nodes that have not had their step."""
    return {name: _first_done(host.levels_verified, host.levels) for name, host in results.items()}


def _first_done(*results: LogLevelsResult) -> LogLevelsResult:
    return next((result for result in results if result and not result.get("skipped")), LogLevelsResult())


def find_unanswered(results: Results) -> dict[str, str]:
    """Return the nodes that did not answer, with the reason."""
    return {
        name: UNREACHABLE if result.get("unreachable") else result["reason"]
        for name, result in results.items()
        if result.get("unreachable") or result.get("answered") is False
    }


def find_failed_tasks(results: Results) -> dict[str, str]:
    """Return the nodes whose task failed before Kafka was asked, with the reason."""
    return {
        name: _get_error(result)
        for name, result in results.items()
        if result and not result.get("unreachable") and "answered" not in result
    }


def find_refusals(results: Results) -> dict[str, str]:
    """Return the nodes that answered and refused, with the reason; a failed task counts too."""
    unanswered = find_unanswered(results)
    refused = {
        name: str(result["reason"])
        for name, result in results.items()
        if name not in unanswered and result.get("reason")
    }
    return {**find_failed_tasks(results), **refused}


def _get_error(result: LogLevelsResult) -> str:
    """Return Ansible's message for a failed task, and the last line of a traceback."""
    trace = str(result.get("module_stderr") or "").strip().splitlines()
    return ": ".join([str(result.get("msg") or "its task failed"), *trace[-1:]])


def list_objections(model: Model, results: Results, options: LogLevelOptions) -> list[str]:
    """Return the problems that prevent a run: nodes that refuse to be read, loggers that no node has.

    `options` are those of the run. Declared levels come with the whole file, so its size limits are checked as in the preflight.
    """
    answered = {name: result for name, result in results.items() if "answered" in result}
    lines = [f"{name}: cannot read its log levels: {reason}" for name, reason in find_refusals(answered).items()]
    if not options["temporary"]:
        return [*lines, *_list_too_large(model, answered)]
    return lines + _list_unknown_loggers(results, options["override"])


def _list_too_large(model: Model, results: Results) -> list[str]:
    return [
        format_finding(problem) for problem in merge_findings(asdict(problem) for problem in check_logs(model, results))
    ]


def _list_unknown_loggers(results: Results, override: Mapping[str, str]) -> list[str]:
    answered = [result for result in results.values() if result.get("answered")]
    lines = []
    for logger, level in override.items():
        if answered and all(logger in result["missing_loggers"] for result in answered):
            votes: Counter[str] = Counter()
            for result in answered:
                votes.update(result["missing_loggers"][logger])
            similar = [name for name, _count in votes.most_common(MOST_SIMILAR)]
            fix = f"Similar loggers: {', '.join(similar)}" if similar else "Declare it in kafka_log_levels to create it"
            reason = "no node of this run has this logger, and a temporary level cannot create it"
            lines.append(f"kafka_log_level_override[{logger}] = {level}: {reason}. {fix}.")
    return lines


def explain_stop(results: Results) -> str:
    """Return why the run stops, and which nodes have the levels; empty if no node refused."""
    refusals = find_refusals(results)
    if not refusals:
        return ""
    applied = [name for name, result in results.items() if result.get("answered") and name not in refusals]
    waiting = [name for name, result in results.items() if not result]
    reasons = "; ".join(f"{name} refused: {reason}" for name, reason in refusals.items())
    not_applied = ", ".join([*refusals, *find_unanswered(results), *waiting])
    where = f"Applied on {', '.join(applied) or 'no node'}; not applied on {not_applied}"
    return f"{reasons}. {where}. Stopped before changing any other node."


def list_skipped(results: Results, options: LogLevelOptions) -> list[str]:
    """Return a line for each node that could not be asked, and what it still gets of the change.

    A host on which nothing can run (full disk) does not count as a refusal, so the run continues with the others.
    """
    lines = [f"{name}: skipped, the task failed: {reason}" for name, reason in find_failed_tasks(results).items()]
    for name, reason in find_unanswered(results).items():
        written = not options["temporary"] and results[name].get("set_up")
        file = "; its log configuration has the levels for its next start" if written else ""
        lines.append(f"{name}: skipped, {reason}{file}")
    return lines


def summarize_run(model: Model, results: Results, options: LogLevelOptions, before: Results, check: bool) -> list[str]:
    """Return the lines at the end of a run; `before` is what differed on each node when it began.

    A node may have loaded its new file before its own step sees it, so what that step changed is not all.
    """
    if check:
        number = sum(bool(result.get("changed")) for result in results.values())
        first = f"check mode: {number} of {len(results)} nodes would change"
    else:
        good = [name for name, result in results.items() if result.get("answered") and not result["reason"]]
        before = {name: before[name] for name in good}
        levels = "the declared and temporary levels" if options["temporary"] else "the declared levels"
        first = f"{len(good)} of {len(results)} nodes have {levels}"
    return [first, *describe_changes(before), *list_skipped(results, options), *list_notes(model, results)]


def describe_changes(before: Results) -> list[str]:
    """Return each change of a logger from its live to its declared level once, with its nodes."""
    texts = []
    for name, result in before.items():
        for change in result.get("changes", []):
            texts.append((f"{change['logger']} {change['live'] or '(new)'} -> {change['declared']}", name))
    return _group_by_text(texts)


def list_notes(model: Model, results: Results) -> list[str]:
    """Return further notes on the nodes that answered."""
    not_loaded = [
        (_describe_not_loaded(model, name, result), name)
        for name, result in results.items()
        # If the file is not written yet, it is unknown whether the process will load it.
        if result.get("answered") and result.get("loaded") is False and not result.get("file_changed")
    ]
    temporary = []
    for name, result in results.items():
        for entry in result.get("temporary", []):
            temporary.append((describe_temporary_level(entry), name))
    end = ["Temporary levels end automatically, or when Kafka restarts"] if temporary else []
    return [
        *describe_missing_loggers(model, results),
        *_group_by_text(not_loaded),
        *_group_by_text(temporary),
        *end,
    ]


def _group_by_text(texts: Iterable[tuple[str, str]]) -> list[str]:
    """Return each text once, after the names of its nodes."""
    where: dict[str, list[str]] = {}
    for text, name in texts:
        where.setdefault(text, []).append(name)
    return [f"{list_hosts(hosts)}: {text}" for text, hosts in where.items()]


def _describe_not_loaded(model: Model, name: str, result: LogLevelsResult) -> str:
    if _is_old(model, name, result):
        return "levels are set live; changed log files need a restart"
    return "levels are set live; the process does not watch its log configuration, so other changes need a restart"


def _is_old(model: Model, name: str, result: LogLevelsResult) -> bool:
    """Return whether a node runs 3.9, which reads its log configuration only at start."""
    version: str = result.get("version") or model.clusters[model.nodes[name].cluster].version
    return version.startswith("3.")


def describe_missing_loggers(model: Model, results: Results) -> list[str]:
    """Return for each missing logger whether that role never has it, or when it will exist."""
    lines = []
    missing: set[str] = set()
    for result in results.values():
        missing.update(result.get("missing_loggers", {}))
    for logger in sorted(missing):
        without = [name for name, result in results.items() if logger in result.get("missing_loggers", {})]
        having = [name for name, result in results.items() if result.get("answered") and name not in without]
        roles = {model.nodes[name].role for name in having}
        other = [name for name in without if having and model.nodes[name].role not in roles]
        if other:
            lines.append(f"{list_hosts(other)}: skipped {logger}, which exists only on a {' or '.join(sorted(roles))}")
        lines += _group_by_text(
            (f"{logger} {_describe_creation(model, name, results[name])}", name)
            for name in without
            if name not in other
        )
    return lines


def _describe_creation(model: Model, name: str, result: LogLevelsResult) -> str:
    """Return when a node gets a logger that does not exist yet; a file that is not written yet may still be loaded live."""
    if result.get("file_changed") and not _is_old(model, name, result):
        return "does not exist yet; the new log configuration creates it"
    return "does not exist in the running process; the next restart creates it"


def describe_temporary_level(entry: TemporaryLevel) -> str:
    """Return a temporary level with its remaining time."""
    return f"{entry['logger']} is temporarily {entry['level']}, {format_remaining(entry['remaining_seconds'])} left"


def format_remaining(seconds: int) -> str:
    """Return a remaining time, with seconds only in the last minutes, so that nodes that differ slightly share a line."""
    return format_duration(seconds if seconds < COUNTED_SECONDS else seconds - seconds % 60)
