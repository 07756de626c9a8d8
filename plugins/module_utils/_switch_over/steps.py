# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The steps of a switch-over on a worker's host. Each reads the clusters anew, so that it can follow a killed run."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from contextlib import ExitStack
from dataclasses import dataclass, field
from typing import Optional

from .._admin.mirror_node import Group
from .._admin.moves import Name
from .._admin.node import AdminError
from .._base.next_step import AGAIN, NextStep, list_steps
from .._base.text import count_things, shorten_names
from .._base.waiting import Wait
from .._connect.audit import ADOPTED, ALL, CHANGED, COMPLETE, Audit, open_audit
from .._connect.findings import (
    FOREIGN,
    RESTART,
)
from .._connect.ledger import Ledger, load_ledger, save_ledger
from .._connect.logins import hide_secrets
from .._connect.mirror_client import ClusterClient, name_partitions
from .._connect.mirror_config import TARGET, RunningMirror
from .._connect.mirror_lag import read_positions
from .._connect.rest import Rest, RestError
from .._results.mirror import MirrorLag
from .._results.switch_over import SwitchResult
from .acls import plan_fence
from .connectors import COPYING, DONE, HALTED, MirrorConnectors
from .groups import check_groups, keep_own_offsets
from .obstacles import accept_named, check_copies, check_settings, find_written, list_backlog
from .offsets import Placement
from .report import LOST, Report, describe_last_lag
from .scope import OPTION
from .survey import Groups, Locations, read_groups

# How long the mirror may take to catch up, and how long the source's ends must stand still with and without a denial.
DRAIN_SECONDS, DENIED_SECONDS, QUIET_SECONDS = 30, 3, 30
UNFENCED = "Nothing is fenced on the source: stop its producers, and keep them from writing there again."


@dataclass(frozen=True)
class Request:
    """The options of the module kafka_switch_over, whose documentation explains them."""

    mirror: str
    confirmed: Mapping[str, Sequence[str]]
    secured: bool = False
    source: SwitchResult = field(default_factory=SwitchResult)
    target: SwitchResult = field(default_factory=SwitchResult)
    inspected: SwitchResult = field(default_factory=SwitchResult)
    lags: Sequence[MirrorLag] = ()
    compare_all: bool = False
    is_drill: bool = False


class SwitchOver:
    """One step."""

    def __init__(self, rest: Rest, request: Request) -> None:
        """Read the mirror; raise RestError."""
        self._rest, self._request = rest, request
        self._connectors = MirrorConnectors(rest, request.mirror)
        self._mirror = RunningMirror(request.mirror, self._connectors.configs[0])
        self._report = Report(self._mirror.target, request.confirmed)
        self._is_resumed = request.inspected.get("phase", self._connectors.phase) == HALTED
        self._locations = Locations(request.inspected.get("located", ""))
        self._clients, self._ledger, self._has_failed = ExitStack(), Ledger(), False
        self._name = f"{self._mirror.target}:{request.mirror}"
        self._result: SwitchResult = {"changed": False, "is_lost": request.inspected.get("is_lost", False)}

    def run(self, step: str) -> SwitchResult:
        """Carry out a step, and return its outcome."""
        report = self._report
        steps = {"inspect": self._inspect, "stop": self._stop, "commit": self._commit, "cancel": self._cancel}
        if self._connectors.phase == DONE:
            steps = {"inspect": self._inspect_done, "stop": self._list_stranded, "cancel": self._refuse_cancel}
        try:
            with self._clients:
                if step in steps:
                    with ClusterClient.open_target(self._mirror) as target:
                        self._ledger = load_ledger(target, self._mirror)
                    steps[step]()
                    self._save()
        except (AdminError, RestError) as error:
            report.refuse(f"The switch-over cannot continue: {hide_secrets(str(error))}.")
        phase = self._connectors.phase
        if phase == DONE and not report.problems:
            servers = self._mirror.config[f"{TARGET}bootstrap.servers"]
            report.lines.append(
                f"The switch-over is complete. Applications now use {self._mirror.target} at {servers}."
            )
        if phase == HALTED and step != "cancel":
            text = "Only if no application uses the target yet, resume the mirror and allow writes on the source"
            report.last.append(NextStep(text, AGAIN, {"kafka_switch_over_cancel": self._mirror.target}))
        ways_out = report.first if (phase, step) == (DONE, "cancel") else report.advise()
        return {
            "topics": [],
            **self._result,
            "passed": not report.problems,
            "phase": phase,
            "lines": list(dict.fromkeys(report.lines)),
            "msg": "\n".join(dict.fromkeys(report.problems)),
            "next_steps": list_steps(ways_out if report.problems else ()),
        }

    def _inspect(self) -> None:
        """Find every obstacle while applications can still write."""
        report, request = self._report, self._request
        audit = self._compare(COMPLETE if request.compare_all else ALL)
        ends = _list_ends(audit)
        for _attempt in Wait(DRAIN_SECONDS, pause=1):
            if self._is_resumed or not self._is_behind(audit, ends):
                break
            audit = self._compare(CHANGED)
        self._describe_topics(audit)
        if self._ledger.is_adopted:
            report.lines.append(f"Note that {ADOPTED}.")
            self._ledger.is_adopted = False
        if "acls" not in request.source:
            if request.secured and not audit.source_error:
                report.ask(
                    LOST, "No broker's host of the source answers, so writes cannot be denied there.", [request.mirror]
                )
            report.lines.append(UNFENCED)
        groups, _placements = self._judge(audit, ends)
        check_settings(audit, groups, report, (request.source, request.target))
        self._result["located"] = self._locations.encode()
        if request.is_drill and not report.problems:
            topics = count_things(len(self._result["topics"]), "topic")
            report.lines.append(f"The drill has passed for {topics}. Nothing was changed.")

    def _stop(self) -> None:
        """Wait until the source stands still and is copied, and stop the mirror."""
        if "acls" not in self._request.source:
            self._report.lines.append(UNFENCED)
        if not self._result["is_lost"] and not self._is_resumed:
            audit = self._drain()
            self._judge(audit, _list_ends(audit))
        if not self._report.problems:
            self._result["changed"] = True
            self._connectors.stop()
            self._ledger.switched = self._connectors.stopped_at

    def _commit(self) -> None:
        """Commit the offsets, verify them and the source, and end the switch-over."""
        audit = self._compare(CHANGED)
        _groups, placements = self._judge(audit, _list_ends(audit))
        if self._report.problems:
            return
        self._result["changed"] = True
        for name, placement in placements.items():
            audit.target.client.commit(name, placement.offsets, placement.metadata)
        stored = audit.target.client.read_groups(placements.__contains__)
        if wrong := [name for name, placed in placements.items() if not _has_offsets(stored.get(name), placed)]:
            self._report.refuse(f"The target does not have the offsets that were committed for {shorten_names(wrong)}.")
        audit = self._compare(CHANGED)
        self._check_source(audit)
        check_copies(audit, _list_ends(audit), self._report, is_copying=False)
        if not self._report.problems:
            self._connectors.finish()
            self._report.lines.append(
                f"Committed the offsets of {count_things(len(placements), 'group')} on the target."
            )

    def _cancel(self) -> None:
        """Resume the mirror, unless it would then move groups past what applications have written to the target."""
        report = self._report
        if self._connectors.phase == HALTED:
            audit = self._compare(CHANGED)
            report.ask_faults(accept_named(audit, find_written(audit), report, is_copying=False))
            if report.problems:
                self._result["is_used"] = True
                report.problems.append("Applications may use the target already, and their groups could skip messages.")
                report.first.append(NextStep("To finish the switch-over instead", "switch_over", {OPTION: self._name}))
                return
            self._result["changed"], self._ledger.switched = True, ""
            self._save()
        if not self._request.is_drill:
            self._connectors.resume()
        report.lines.append("Check mode cancels nothing." if self._request.is_drill else "The mirror copies again.")

    def _refuse_cancel(self) -> None:
        self._report.problems.append("The switch-over is complete, so it cannot be cancelled.")
        self._report.first.append(NextStep("To move back, follow `Go back` in docs/switch_over.md"))

    def _inspect_done(self) -> None:
        """Find what to fence on a source that may have come back."""
        self._ledger.switched = self._connectors.stopped_at
        self._describe_topics(self._open())
        if self._request.is_drill:
            self._list_stranded()

    def _list_stranded(self) -> None:
        if "acls" not in self._request.source:
            self._report.lines.append(UNFENCED)
        audit = self._open()
        if audit.source_error:
            self._report.lines.append(f"Run again when the source is back. It cannot be read: {audit.source_error}.")
        if stranded := accept_named(audit, audit.list_stranded(), self._report, is_copying=False):
            self._report.ask_faults(stranded)
            text = "To append them to the copies, start the mirror again, and then switch over once more"
            self._report.first.append(NextStep(text, "connect", {RESTART: self._name}))

    def _open(self) -> Audit:
        """Read both sides with new connections, which see new topics and partitions too."""
        self._clients.close()
        positions, is_lost = read_positions(self._rest, self._mirror), self._result["is_lost"]
        audit = self._clients.enter_context(open_audit(self._mirror, self._ledger, positions, is_lost=is_lost))
        self._result["is_lost"] = bool(audit.source_error)
        return audit

    def _compare(self, depth: int) -> Audit:
        audit = self._open()
        is_copying = self._connectors.phase == COPYING
        # The probe restarts a failed task, which then runs for some seconds.
        self._has_failed = self._has_failed or (is_copying and self._connectors.has_failed())
        audit.compare(depth, is_copying, self._has_failed)
        return audit

    def _save(self) -> None:
        try:
            if not self._request.is_drill:
                save_ledger(self._mirror, self._ledger)
        except AdminError as error:
            if self._ledger.end >= 0:
                raise
            self._report.lines.append(f"The mirror cannot keep a ledger: {hide_secrets(str(error))}.")

    def _describe_topics(self, audit: Audit) -> None:
        self._result["topics"] = sorted({topic for topic, _number in audit.partitions})
        present = None if audit.source_error else audit.source.client.topics
        self._result["fence"] = plan_fence(self._mirror, self._result["topics"], present)

    def _is_behind(self, audit: Audit, ends: Mapping[Name, int]) -> bool:
        return not all(map(self._report.names, list_backlog(audit, ends)))

    def _judge(self, audit: Audit, ends: Mapping[Name, int]) -> tuple[Groups, dict[str, Placement]]:
        """Report all that stands in the way, and return the offsets to commit."""
        report, is_copying = self._report, self._connectors.phase == COPYING
        # Accepted foreign messages no longer hold groups back, and the search for a group's messages can find more faults.
        accept_named(
            audit, [fault for fault in audit.list_faults() if fault.finding.kind == FOREIGN], report, is_copying
        )
        groups = read_groups(audit, self._locations)
        self._check_source(audit)
        check_copies(audit, ends, report, is_copying)
        placements = keep_own_offsets(groups, report, self._mirror.target) if self._is_resumed else groups.placements
        check_groups(groups, placements, report, self._request.is_drill, bool(audit.source_error))
        return groups, placements

    def _check_source(self, audit: Audit) -> None:
        if audit.source_error and not self._request.inspected.get("is_lost"):
            risk = "Uncopied messages will be missing on the target, and a group that was rewound skips messages"
            text = f"The source cannot be read: {audit.source_error}. {risk}. {describe_last_lag(self._request.lags)}"
            self._report.ask(LOST, text, [self._mirror.name])
            self._report.lines.append("Groups that have no offset on the target need auto.offset.reset=earliest.")

    def _drain(self) -> Audit:
        is_denied = "acls" in self._request.source
        quiet = DENIED_SECONDS if is_denied else QUIET_SECONDS
        audit = self._compare(CHANGED)
        wait, moved = Wait(DRAIN_SECONDS), list[Name]()
        for _attempt in wait:
            before, audit = _list_ends(audit), self._compare(CHANGED)
            if audit.source_error:
                return audit
            if changed := before.items() ^ _list_ends(audit).items():
                moved = sorted({name for name, _end in changed})
                wait.note_progress()
            if (moved and not is_denied) or (wait.idle >= quiet and not self._is_behind(audit, _list_ends(audit))):
                break
        if wait.idle < quiet:
            self._report.refuse(f"The source still takes writes in {name_partitions(moved)}. Stop their producers.")
        if new := {topic for topic, _number in audit.partitions} - {*self._request.inspected.get("topics", ())}:
            self._report.refuse(f"The source has new topics, which were not compared: {shorten_names(sorted(new))}.")
        return audit


def _list_ends(audit: Audit) -> dict[Name, int]:
    return {name: bounds.latest for name, bounds in audit.source.bounds.items()}


def _has_offsets(group: Optional[Group], placement: Placement) -> bool:
    return group is not None and placement.offsets.items() <= group.offsets.items()
