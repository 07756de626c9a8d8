# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Bring a mirror's ledger up to date before its connectors are applied, and carry out the repairs that the operator has asked for."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from typing import Optional

from .._admin.moves import Name
from .._admin.node import AdminError
from .._base.next_step import AGAIN, NextStep
from .._base.text import shorten_names
from .._model import connect as declared
from . import layout
from .audit import ADOPTED, ALL, Audit, open_audit
from .connector_apply import apply_changes
from .connector_plan import Change
from .findings import (
    COPY_AGAIN,
    FOREIGN,
    GAPS,
    REJECTED,
    REPLACED,
    RESTART,
    UNCHECKED,
    Fault,
    advise_repair,
    describe_faults,
    name_faults,
)
from .ledger import Ledger, load_ledger, save_ledger
from .logins import hide_secrets
from .mirror_client import ClusterClient, name_partitions
from .mirror_config import MOVED, RunningMirror, write_patterns
from .mirror_lag import read_positions
from .rest import LiveConnector, Rest, RestError, locate_connector
from .storage import open_storage, recall_config, recall_positions


@dataclass
class Review:
    """The outcome for one mirror, in sentences without a period. The `marks` are for both connectors; an empty one is removed."""

    is_held: bool = False
    changes: list[str] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    problems: list[str] = field(default_factory=list)
    steps: list[NextStep] = field(default_factory=list)
    marks: dict[str, str] = field(default_factory=dict)


class MirrorReview:
    """One mirror. A killed run can be repeated: the ledger changes only after the stored offsets have."""

    def __init__(
        self, mirror: RunningMirror, login: Mapping[str, str], confirmed: Mapping[str, Sequence[str]], is_plan: bool
    ) -> None:
        """`confirmed` has the names for the target by variable."""
        self._mirror, self._login, self._is_plan = mirror, login, is_plan
        self._gaps, self._restarts = confirmed.get(GAPS, ()), mirror.name in confirmed.get(RESTART, ())
        self._again = set(filter(None, map(mirror.find_original, confirmed.get(COPY_AGAIN, ()))))
        self._path, self._review = locate_connector(mirror.config["name"]), Review()
        self._live: Optional[LiveConnector] = None

    def run(self, state: str) -> Review:
        """Return the outcome for a declared state."""
        review = self._review
        try:
            self._live = Rest.local().read_connectors().get(self._mirror.config["name"])
            with ClusterClient.open_target(self._mirror) as target:
                ledger = load_ledger(target, self._mirror)
            if self._check_switched(ledger):
                self._compare(ledger, state)
        except (AdminError, RestError) as error:
            # A mirror can always be stopped, and one that copies goes on.
            is_needed = self._again or (state == declared.RUNNING and not self._is_copying)
            review.is_held = bool(is_needed and not self._is_plan and (self._restarts or not self._is_marked))
            said = review.problems if review.is_held else review.notes
            said.append(f"its copies were not compared: {hide_secrets(str(error))}")
        return review

    @property
    def _is_marked(self) -> bool:
        return bool(self._live and layout.SWITCHED_OVER in self._live.config)

    @property
    def _is_copying(self) -> bool:
        return bool(self._live and self._live.is_started and not self._is_marked)

    def _check_switched(self, ledger: Ledger) -> bool:
        """Return whether the mirror may go on: it was not switched over, or its restart is confirmed."""
        config = self._live.config if self._live else {}
        if not config and not ledger.partitions:
            with open_storage(self._mirror, self._login) as storage:
                config = recall_config(storage, self._mirror)
        if not ledger.switched and layout.SWITCHED_OVER in config:
            ledger.switched = config[layout.SWITCHED_OVER]
            self._save(ledger)
        if ledger.switched and not self._restarts and not self._is_marked:
            self._refuse_restart(f"applications moved to the target at {ledger.switched}")
        return self._restarts or not ledger.switched

    def _refuse_restart(self, reason: str) -> None:
        self._review.is_held = True
        self._review.problems.append(f"{reason}. The mirror would add the source's later messages to theirs")
        self._review.steps += [
            NextStep("If the mirror has done its work, give it `state: absent`"),
            NextStep("Only if it should copy again", AGAIN, {RESTART: f"{self._mirror.target}:{self._mirror.name}"}),
        ]

    def _compare(self, ledger: Ledger, state: str) -> None:
        # The probe restarts a failed task, which then runs for some seconds.
        has_failed = bool(self._live and self._live.has_failed) or any(f"/{REJECTED}-" in name for name in self._gaps)
        stops = bool(self._again or (has_failed and self._gaps)) and not self._is_plan
        try:
            if stops:
                config = self._live.config if self._live else dict(self._mirror.config)
                if failures := apply_changes(
                    Rest.local(), [Change(config["name"], declared.STOPPED, config, self._live)]
                ):
                    raise RestError(failures[0])
            if self._live or stops:
                positions = read_positions(Rest.local(), self._mirror)
            else:
                with open_storage(self._mirror, self._login) as storage:
                    positions = recall_positions(storage, self._mirror)
            with open_audit(self._mirror, ledger, positions) as audit:
                audit.compare(ALL, self._is_copying and not stops, has_failed)
                self._write_offsets(self._plan_repairs(audit))
                self._judge(audit, state)
            self._save(ledger)
        finally:
            if stops and self._is_copying:
                with suppress(RestError):
                    Rest.local().call("PUT", f"{self._path}/resume")

    def _plan_repairs(self, audit: Audit) -> dict[Name, Optional[int]]:
        """Note the confirmed repairs in the audit, and return the offsets that they need; None copies from the start."""
        offsets: dict[Name, Optional[int]] = {}
        for fault in audit.list_faults():
            if fault.is_named(self._gaps) and fault.finding.kind != UNCHECKED:
                audit.accept(fault)
                self._review.changes.append(f"as confirmed, {fault}")
                if fault.finding.kind == REJECTED:
                    offsets[fault.partition] = fault.finding.last
        # Only what lacks something, so that the same command does not begin the same copy twice.
        for name in audit.list_lacking():
            if name[0] in self._again:
                audit.start_anew(name)
                offsets[name] = None
        again = sorted(name for name, offset in offsets.items() if offset is None)
        if again:
            self._review.changes.append(f"copy again from the start: {name_partitions(again)}")
        if whole := sorted(self._again - {topic for topic, _number in again}):
            self._review.notes.append(f"not copied again, because nothing was found missing: {shorten_names(whole)}")
        return offsets

    def _write_offsets(self, offsets: Mapping[Name, Optional[int]]) -> None:
        if offsets and not self._is_plan:
            changes = []
            for (topic, number), offset in offsets.items():
                place = {"cluster": self._mirror.alias, "partition": number, "topic": topic}
                changes.append({"partition": place, "offset": None if offset is None else {"offset": offset}})
            Rest.local().call("PATCH", f"{self._path}/offsets", {"offsets": changes})

    def _judge(self, audit: Audit, state: str) -> None:
        review, ledger, faults = self._review, audit.ledger, audit.list_faults()
        foreign = [fault for fault in faults if fault.finding.kind == FOREIGN]
        if ledger.is_adopted:
            review.notes.append(ADOPTED)
            # Connect forgets the mark of a switch-over some time after the connector was deleted.
            if foreign and not self._live and not ledger.switched:
                ledger.switched = "an unknown time"
                if not self._restarts:
                    self._refuse_restart("applications may have moved to the target, which has messages of its own")
            ledger.is_adopted = False
        self._report(faults, foreign)
        if state == declared.RUNNING and not self._is_copying and any(f.finding.kind == REPLACED for f in faults):
            review.is_held = True
        if not review.is_held and (ledger.switched or ledger.moved):
            self._spare_groups(audit)

    def _report(self, faults: Collection[Fault], foreign: Collection[Fault]) -> None:
        review, target = self._review, self._mirror.target
        lacking = [fault for fault in faults if fault.finding.kind not in (FOREIGN, UNCHECKED)]
        review.problems += describe_faults(lacking)
        review.notes += describe_faults([fault for fault in faults if fault.finding.kind in (FOREIGN, UNCHECKED)])
        review.steps += advise_repair(lacking, target)
        if gaps := [fault for fault in lacking if fault.finding.kind != REJECTED]:
            text = "Only if the target may lack those messages for good"
            review.steps.append(NextStep(text, AGAIN, {GAPS: name_faults(gaps, target)}))
        if foreign:
            review.notes.append(
                "a switch-over places groups before the messages that are not from the source. "
                f"If groups may skip them, add -e {GAPS}={name_faults(foreign, target)}"
            )

    def _spare_groups(self, audit: Audit) -> None:
        """Keep MirrorMaker away from the groups that work on the target, for as long as they have offsets in the copies."""
        ledger, copies = audit.ledger, set(audit.copies.values())
        groups = audit.target.client.read_groups(
            self._mirror.matches_group if ledger.switched else ledger.moved.__contains__
        )
        ledger.moved = sorted(name for name, group in groups.items() if copies & group.offsets.keys())
        self._review.marks[MOVED] = write_patterns(ledger.moved, as_text=True) if ledger.moved else ""
        if ledger.moved:
            self._review.notes.append(
                f"it leaves alone the groups that work on the target: {shorten_names(ledger.moved)}"
            )
        if ledger.switched:
            ledger.switched, self._review.marks[layout.SWITCHED_OVER] = "", ""
            self._review.marks[layout.COMMITTED] = ""
            self._review.changes.append("start again after its switch-over")

    def _save(self, ledger: Ledger) -> None:
        try:
            if not self._is_plan:
                save_ledger(self._mirror, ledger)
        except AdminError as error:
            # A login that was made by hand may not allow the topic, and the mirror works without it.
            if ledger.end >= 0:
                raise
            self._review.notes.append(f"it cannot keep a ledger, so it notices less: {hide_secrets(str(error))}")
