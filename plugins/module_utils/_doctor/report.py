# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The doctor's report, as data for programs and as text for people."""

from __future__ import annotations

import re
import textwrap
from collections import Counter
from collections.abc import Sequence
from typing import TypedDict

from .._base.problems import list_hosts
from .._base.text import count_things, shorten_changes
from .case import Case
from .diagnosis import Entry, apply_rules, find_effects, list_unchecked
from .rule import PLAYBOOK, Stage

FORMAT, MOST_EVIDENCE, MOST_EFFECTS, WIDTH = 1, 4, 6, 120
# More findings of a rule than this are printed as one, with so many examples after the worst.
MOST_OF_A_RULE, MOST_EXAMPLES = 3, 4
INDENT = " " * len("   evidence: ")
# Clients choose the names of groups and users, so they could send control characters to the terminal.
CONTROL = re.compile(r"[\x00-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]")


class ReportedFinding(TypedDict):
    """A finding in the report; `run_on` is the host for its `command`, or empty for a playbook."""

    cluster: str
    rule: str
    hosts: list[str]
    what: str
    evidence: list[str]
    effects: list[str]
    runbook: str
    advice: str
    command: str
    run_on: str


class DoctorReport(TypedDict):
    """The JSON report."""

    format: int
    status: str
    clusters: list[str]
    problems: list[ReportedFinding]
    risks: list[ReportedFinding]
    unchecked: list[str]


def build_report(cases: Sequence[Case], run: str, runbook_url: str) -> DoctorReport:
    """Return the report as plain data; `run` is the command that starts a playbook, up to its name."""
    entries = apply_rules(cases)
    nodes = {case.name: [host.name for host, _node in case.nodes if host.symptoms] for case in cases}

    def describe(entry: Entry) -> ReportedFinding:
        finding = entry.finding
        is_playbook = finding.command.startswith(PLAYBOOK)
        # Kafka's tools are on the nodes, and not on the host of a consumer.
        places = nodes[entry.cluster] if finding.command.startswith("sudo kafka-") else finding.hosts
        return {
            "cluster": entry.cluster,
            "rule": entry.rule.name,
            "hosts": list(finding.hosts),
            "what": finding.what,
            "evidence": list(finding.evidence),
            "effects": [effect.finding.what for effect in find_effects(entry, entries)],
            "runbook": f"{runbook_url.rstrip('/')}/{entry.rule.runbook}.md",
            "advice": finding.advice,
            "command": f"{run} {finding.command}" if is_playbook else finding.command,
            "run_on": "" if is_playbook else next(iter(places), ""),
        }

    problems = [describe(entry) for entry in entries if entry.stage != Stage.RISK]
    unchecked: list[str] = []
    for case in cases:
        unchecked.extend(list_unchecked(case))
    return {
        "format": FORMAT,
        "status": "problems" if problems else "incomplete" if unchecked else "healthy",
        "clusters": [case.name for case in cases if case.nodes],
        "problems": problems,
        "risks": [describe(entry) for entry in entries if entry.stage == Stage.RISK],
        "unchecked": unchecked,
    }


def summarize_report(report: DoctorReport) -> str:
    """Return the outcome in one line."""
    problems = count_things(len(report["problems"]), "problem") if report["problems"] else "no problem"
    risks = count_things(len(report["risks"]), "risk") if report["risks"] else "no risk"
    names = ", ".join(report["clusters"]) or "monitoring"
    if report["unchecked"] and not report["problems"]:
        return f"{names}: not everything could be checked; {risks if report['risks'] else 'nothing'} found in the rest."
    gaps = "; not everything could be checked" if report["unchecked"] else ""
    return f"{names}: {problems} and {risks} found{gaps}."


def render_report(report: DoctorReport) -> list[str]:
    """Return the report as lines that are wrapped already."""
    lines, number = [], 0
    for title, findings in (("PROBLEMS, causes before their effects", report["problems"]), ("RISKS", report["risks"])):
        lines += [title, ""] if findings else []
        for similar in _fold_findings(findings):
            number += 1
            lines += [*_render_finding(number, similar, len(report["clusters"]) > 1), ""]
    if report["unchecked"]:
        lines += ["NOT CHECKED", "", *(wrap_line(f"  {text}") for text in report["unchecked"]), ""]
    return [*lines, summarize_report(report)]


def _fold_findings(findings: Sequence[ReportedFinding]) -> list[list[ReportedFinding]]:
    """Return the findings that share each number. Many of one rule and cluster take the place of the first."""
    counts = Counter((finding["cluster"], finding["rule"]) for finding in findings)
    folded: dict[object, list[ReportedFinding]] = {}
    for index, finding in enumerate(findings):
        kind = finding["cluster"], finding["rule"]
        folded.setdefault(kind if counts[kind] > MOST_OF_A_RULE else index, []).append(finding)
    return list(folded.values())


def _list_examples(others: Sequence[ReportedFinding]) -> list[str]:
    examples = [
        ": ".join(filter(None, [list_hosts(other["hosts"]), other["what"], *other["evidence"][:1]]))
        for other in others[:MOST_EXAMPLES]
    ]
    more = len(others) - MOST_EXAMPLES
    return [*examples, f"{more} more, which the JSON report lists"] if more > 0 else examples


def _render_finding(number: int, similar: Sequence[ReportedFinding], name_cluster: bool) -> list[str]:
    finding, *others = similar
    all_effects = []
    for item in similar:
        all_effects += item["effects"]
    effects = list(dict.fromkeys(all_effects))
    hosts = list_hosts(finding["hosts"], 6)
    where = f"{hosts} ({finding['cluster']})" if hosts and name_cluster else hosts or finding["cluster"]
    evidence, more = finding["evidence"][:MOST_EVIDENCE], len(finding["evidence"]) - MOST_EVIDENCE
    prose = [
        f"{number}. {where}: {finding['what']}" + (f" ({len(similar)} findings of this kind)" if others else ""),
        *(f"   evidence: {text}" for text in [*evidence, *([f"and {more} more"] if more > 0 else [])]),
        *(f"   also:     {text}" for text in _list_examples(others)),
        *([f"   effects:  {shorten_changes(effects, MOST_EFFECTS)}"] if effects else []),
        f"   runbook:  {finding['runbook']}",
        f"   next:     {finding['advice']}." + (f" On {finding['run_on']}:" if finding["run_on"] else ""),
    ]
    # A command is copied as a whole, so it is never wrapped.
    return [*(wrap_line(line, INDENT) for line in prose), INDENT + escape_controls(finding["command"])]


def wrap_line(line: str, indent: str = "      ") -> str:
    """Return a line that is safe to print, and fits a terminal."""
    return textwrap.fill(
        escape_controls(line), WIDTH, subsequent_indent=indent, break_long_words=False, break_on_hyphens=False
    )


def escape_controls(text: str) -> str:
    """Return a text with escapes in place of control characters."""
    return CONTROL.sub(lambda match: match.group().encode("unicode_escape").decode(), text)
