# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide what in the two clusters stands in the way of a switch-over, apart from groups."""

from __future__ import annotations

from collections.abc import Collection, Mapping

from .._admin.access import AclEntry
from .._admin.moves import Name
from .._base.next_step import AGAIN, NextStep
from .._base.text import shorten_names
from .._connect.audit import Audit
from .._connect.findings import FOREIGN, GAPS, UNCHECKED, UNCOPIED, Fault, advise_repair, describe_faults, name_faults
from .._results.switch_over import SwitchResult
from .acls import compare_users
from .report import CORRECTED, DIFFERENCES, LOST, Report
from .survey import Groups, compare_topics, list_left_out


def list_backlog(audit: Audit, ends: Mapping[Name, int]) -> list[Fault]:
    """Return what keeps the messages before some offsets from the target."""
    return [fault for fault in audit.list_backlog() if fault.finding.first < ends.get(fault.partition, 0)]


def accept_named(audit: Audit, faults: Collection[Fault], report: Report, is_copying: bool) -> list[Fault]:
    """Record the confirmed faults, and return the others. Giving up the source covers all that it can no longer deliver."""
    given_up = [UNCHECKED] if is_copying else [UNCHECKED, UNCOPIED]
    given_up = given_up if report.has(LOST, audit.mirror.name) else []
    named = [fault for fault in faults if report.names(fault) or fault.finding.kind in given_up]
    for fault in named:
        audit.accept(fault)
    report.lines += [f"As confirmed, {line}." for line in describe_faults(named)]
    return sorted(set(faults) - set(named))


def check_copies(audit: Audit, ends: Mapping[Name, int], report: Report, is_copying: bool) -> None:
    """Report the faults of the copies. Foreign messages refuse nothing, because groups are placed before them."""
    faults, target = audit.list_faults() + list_backlog(audit, ends), audit.mirror.target
    if audit.source_error:
        faults = [fault for fault in faults if fault.finding.kind != UNCHECKED]
    faults = accept_named(audit, faults, report, is_copying)
    if foreign := [fault for fault in faults if fault.finding.kind == FOREIGN]:
        report.lines += [f"{line}. Groups continue before them." for line in describe_faults(foreign)]
        text = "Only if groups may skip the messages that are not from the source"
        report.last.append(NextStep(text, AGAIN, {GAPS: name_faults(foreign, target)}))
    report.ask_faults([fault for fault in faults if fault.finding.kind != FOREIGN])
    if is_copying and not audit.source_error:
        report.first += advise_repair(faults, target, "connect")
        if any(fault.finding.kind == UNCOPIED for fault in faults):
            report.problems.append("The mirror has not caught up in time. Run kraftops.kafka.doctor to see why.")
            report.first.append(CORRECTED)
    copies = {audit.copies[name] for name in audit.source.bounds}
    if lacking := sorted({topic for topic, _number in copies - audit.target.bounds.keys()}):
        report.refuse(f"The target lacks partitions of {shorten_names(lacking)}, or they have no leader.")
        report.last.append(NextStep("To create the topics that the target lacks", "connect"))


def check_settings(audit: Audit, groups: Groups, report: Report, access: tuple[SwitchResult, SwitchResult]) -> None:
    """Report what is left out, and how topics and permissions differ. `access` is what was read on the source and on the target."""
    mirror, differences = audit.mirror, list[str]()
    copies = {name[0]: copy[0] for name, copy in audit.copies.items()}
    if renamed := [f"{topic} is {copy}" for topic, copy in copies.items() if topic != copy]:
        report.lines.append(f"On the target, {shorten_names(renamed, 3)}.")
    if not audit.source_error:
        differences += compare_topics(audit)
        report.lines += list_left_out(audit, groups)
        hidden = audit.source.client.find_hidden(set(mirror.topics) - copies.keys()) if copies else mirror.topics
        if hidden:
            report.ask(LOST, f"The source does not show {shorten_names(hidden)} to the mirror's user.", [mirror.name])
    if all("acls" in side for side in access):
        before, after = ([AclEntry(*acl) for acl in side["acls"]] for side in access)
        names = {name: name for name in (*groups.source, *groups.placements)}
        differences += compare_users(before, after, "topic", copies) + compare_users(before, after, "group", names)
    else:
        report.lines.append("Users were not compared. Check that the applications can log in to the target.")
    if differences:
        report.ask(DIFFERENCES, f"The target differs from the source: {shorten_names(differences)}.", [mirror.name])


def find_written(audit: Audit) -> list[Fault]:
    """Return where applications may have written to the target since the mirror stopped."""
    written = []
    for fault in audit.list_faults():
        copy = audit.target.bounds.get((fault.copy, fault.partition[1]))
        has_grown = copy and copy.latest > audit.ledger.partitions[fault.partition].target
        if fault.finding.kind == FOREIGN or (fault.finding.kind == UNCHECKED and has_grown):
            written.append(fault)
    return written
