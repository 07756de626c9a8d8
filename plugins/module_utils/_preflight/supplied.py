# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check the files with certificates on the control node, for all hosts together."""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator

from .._base.next_step import NextStep
from .._base.problems import Obstacle, Problem, list_hosts
from .._results.host_report import HostCertificate, HostReport

Supplied = list[tuple[str, HostReport, HostCertificate]]
"""Host, its report, and one of its certificates."""


def check_supplied(reports: Iterable[tuple[str, HostReport]], outside: Container[str]) -> list[Problem]:
    """Return all problems; certificates of hosts outside the run are not installed yet, so running nodes need not accept them."""
    supplied: Supplied = []
    problems = []
    for name, report in reports:
        for item in report.get("certificates", []):
            supplied.append((name, report, item))
            problems += [Problem(name, path, "", why, fix) for path, why, fix in item["findings"]]
    problems += _find_shared_keys(supplied)
    for name, _report, item in supplied:
        if name not in outside:
            problems += _check_accepted(name, item, supplied)
    return problems


def _find_shared_keys(supplied: Supplied) -> Iterator[Problem]:
    """Yield which certificates have the same private key: the owner of one could pose as the owner of the other."""
    first: dict[str, str] = {}
    for name, _report, item in supplied:
        other = first.setdefault(item["key"], _name_file(item)) if item["key"] else _name_file(item)
        if other != _name_file(item):
            yield Problem(name, _name_file(item), "", f"has the same private key as {other}", "Use separate keys")


def _check_accepted(name: str, item: HostCertificate, supplied: Supplied) -> Iterator[Problem]:
    """Yield a problem if running nodes do not accept a node's subject yet: they read the list of super users when they start."""
    if item["findings"] or not item["subject"] or item["file"] != name:
        return
    accepted = {
        other: report.get("super_users", []) for other, report, its in supplied if its["cluster"] == item["cluster"]
    }
    refusing = [other for other, users in accepted.items() if users and f"User:{item['subject']}" not in users]
    if refusing:
        why = f"has the subject {item['subject']}, which {list_hosts(refusing)} will accept only after a restart"
        fix = "Run kraftops.kafka.site with the previous certificate first or, for a new node, without this host (--limit)"
        step = NextStep(
            "Restart the running nodes first, so that they accept the new nodes", "site", limit=",".join(refusing)
        )
        if item["installed"]:
            step = NextStep("Put the previous certificates back until this run has restarted the nodes", "site")
        yield Obstacle(name, _name_file(item), "", why, fix, step)


def _name_file(item: HostCertificate) -> str:
    return f"{item['folder']}/{item['file']}"
