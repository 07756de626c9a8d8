# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The answers of the hosts that a run has read."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import TypeVar

from .._model.results import RunResults
from .._results.host_report import HostInfoResult, HostReport
from .._results.task import TaskResult
from .access import Cause, cause_of

Answers = dict[str, HostInfoResult]
Result = TypeVar("Result", bound=TaskResult)


def select_done(results: Mapping[str, Result]) -> dict[str, Result]:
    """Return the results of the hosts where a task ran."""
    return {host: answer for host, answer in results.items() if answer and not answer.get("skipped")}


def gather_answers(nodes: RunResults) -> tuple[Answers, set[str]]:
    """Return the answers of all nodes that were asked, and the names of those outside the limit of the run."""
    others = {}
    for loop in select_done({host: node.other_reports for host, node in nodes.items()}).values():
        for answer in loop.get("results", []):
            others[answer["item"]] = answer
    inside = select_done({host: node.report for host, node in nodes.items()})
    return {**others, **inside}, others.keys() - inside.keys()


def select_reports(reports: Mapping[str, HostReport], names: Iterable[str]) -> dict[str, HostReport]:
    """Return the reports of some hosts, such as those of one cluster, without the hosts that have none."""
    return {name: reports[name] for name in names if name in reports}


def find_reports(answers: Answers) -> dict[str, HostReport]:
    """Return the reports of the hosts that returned one."""
    return {name: answer["report"] for name, answer in answers.items() if "report" in answer}


def find_unchanged_exporters(nodes: RunResults) -> dict[str, bool]:
    """Return whether node_exporter has TLS, for the hosts where this run has not restarted it yet."""
    restarted = {host for host, results in nodes.items() if results.exporters_started.get("changed")}
    reports = find_reports(gather_answers(nodes)[0])
    return {host: report.get("monitoring_tls", False) for host, report in reports.items() if host not in restarted}


def find_causes(answers: Answers) -> dict[str, Cause]:
    """Return why the other hosts returned none."""
    return {name: cause_of(answer) for name, answer in answers.items() if "report" not in answer}
