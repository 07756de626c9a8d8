# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compare all partitions of a mirror with their copies. A partition that cannot be read holds up no other."""

from __future__ import annotations

import math
import time
from collections.abc import Callable, Iterator, Mapping
from contextlib import ExitStack, contextmanager
from typing import Union

from .._admin.moves import Name
from .._admin.node import AdminError
from .._admin.resources import split_batches
from .comparison import Comparison, is_copy_intact
from .findings import MISSING, REJECTED, REPLACED, UNCHECKED, UNCOPIED, Fault, Finding
from .ledger import Ledger, Progress
from .logins import hide_secrets
from .mirror_checks import SOURCE_ID
from .mirror_client import ClusterClient
from .mirror_config import RunningMirror
from .mirror_side import Side
from .partition_log import Bounds

# The partitions whose first batches come with one request to each broker.
AT_ONCE = 100
# Which partitions are compared: those whose offsets have moved, all, or all from their start and without samples.
CHANGED, ALL, COMPLETE = range(3)
ADOPTED = "the mirror is older than its ledger, so what it skipped before now, or others wrote to its copies, may go unnoticed"


class Audit:
    """Both sides at one moment. Partitions have the source's names, and the results go into the ledger."""

    def __init__(
        self,
        mirror: RunningMirror,
        ledger: Ledger,
        positions: Mapping[Name, int],
        origin: Union[ClusterClient, str],
        target: ClusterClient,
    ) -> None:
        """Read the bounds; raise AdminError. The `positions` must be newer than the ledger. `origin` is the source, or why it is lost."""
        source, self.source_error = (None, origin) if isinstance(origin, str) else (origin, "")
        self.mirror, self.ledger, self._positions = mirror, ledger, positions
        ledger.is_adopted |= bool(positions) and not ledger.partitions
        known = {name for name in (*positions, *ledger.partitions) if mirror.matches_topic(name[0])}
        hidden = set(source.find_hidden(topic for topic, _number in known)) if source else {name[0] for name in known}
        visible = source.list_partitions(filter(mirror.matches_topic, source.topics)) if source else []
        self.partitions = sorted({*visible, *(name for name in known if name[0] in hidden)})
        # A stored offset outlives its topic, and would apply to a new one of that name.
        for name in ledger.partitions.keys() - {*self.partitions, *positions}:
            del ledger.partitions[name]
        self.copies = {name: (mirror.name_target(name[0]), name[1]) for name in self.partitions}
        # The target comes first, so that it has no copy of a message beyond the source's end.
        self.target = Side(target, [copy for copy in self.copies.values() if copy[1] < target.topics.get(copy[0], 0)])
        self.source = Side(source or target, visible)
        self._passing: dict[Name, list[Finding]] = {}
        followed = {name[0] for name, progress in ledger.partitions.items() if progress.source >= 0}
        for name in self.partitions:
            # A partition that was added has begun at 0, whatever the source has deleted since.
            ledger.partitions.setdefault(name, Progress(0) if name[0] in followed else Progress())
            copy = self.target.bounds.get(self.copies[name], Bounds())
            if name[0] in hidden:
                self._give_up(name, self.source_error or "the source does not show it to the mirror's user")
            elif error := self.source.errors.get(name) or self.target.errors.get(self.copies[name]):
                self._give_up(name, error)
            elif copy.end < copy.latest:
                self._give_up(name, "a transaction is open on the target")
            elif self.copies[name] not in self.target.bounds and self.source.bounds[name].start < positions.get(
                name, 0
            ):
                self._passing[name] = [Finding(MISSING, self.source.bounds[name].start, positions[name] - 1)]

    def is_unchecked(self, name: Name) -> bool:
        """Return whether a side of a partition could not be read."""
        return any(finding.kind == UNCHECKED for finding in self._passing.get(name, ()))

    def is_compared(self, name: Name) -> bool:
        """Return whether a partition has a copy, and both can be read."""
        return not self.is_unchecked(name) and self.copies[name] in self.target.bounds

    def compare(self, depth: int, is_copying: bool, has_failed: bool = False) -> None:
        """Compare what is due. What has waited longest comes first, in case the time runs out."""
        due, states = [], {}
        for name in filter(self.is_compared, self.partitions):
            progress = self.ledger.partitions[name]
            copy, original = self.target.bounds[self.copies[name]], self.source.bounds[name]
            states[name] = [copy.start, copy.end, original.start, original.end, self._positions.get(name, 0)]
            ids = self.source.client.topic_ids[name[0]], self.target.client.topic_ids[self.copies[name][0]]
            is_same = (progress.seen, (progress.source_id, progress.target_id)) == (states[name], ids)
            has_tail = not is_copying and progress.target < copy.end
            if depth > CHANGED or not is_same or has_tail or (has_failed and progress.source < original.end):
                due.append(name)

        def compare_one(name: Name, comparison: Comparison) -> None:
            progress = self.ledger.partitions[name]
            progress.time = int(time.time())
            comparison.run(is_copying, depth == COMPLETE)
            progress.seen = states[name]
            if has_failed:
                self._passing[name] = comparison.find_rejected()

        due.sort(key=lambda name: self.ledger.partitions[name].time)
        self._visit({name: self._find_start(name) for name in due}, compare_one)

    def locate(self, offsets: Mapping[Name, int]) -> dict[Name, int]:
        """Return the target's offsets for some of the source, and record what is missing there."""
        found, wanted = {}, {}
        for name in filter(self.is_compared, offsets):
            progress = self.ledger.partitions[name]
            if offsets[name] >= progress.source:
                found[name] = progress.target
            else:
                wanted[name] = offsets[name], progress.target - (progress.source - offsets[name])
        self._visit(wanted, lambda name, comparison: found.update({name: comparison.locate(offsets[name])}))
        return found

    def distrust_damaged(self) -> None:
        """Where only the target can be read, check that it has the log that MirrorMaker has translated offsets for."""
        known = filter(self.is_unchecked, self.partitions)
        for batch in split_batches([name for name in known if self.copies[name] in self.target.bounds], AT_ONCE):
            logs = self.target.open_logs({self.copies[name]: self._find_start(name)[1] for name in batch})
            for name in batch:
                progress, log = self.ledger.partitions[name], logs.get(self.copies[name])
                if log and not is_copy_intact(log, progress):
                    progress.stale = max(progress.stale, log.end)
                    progress.note(Finding(MISSING, 0, max(progress.source, self._positions.get(name, 0)) - 1))

    def list_faults(self) -> list[Fault]:
        """Return the findings that have not been accepted."""
        faults = []
        for name, progress in self.ledger.partitions.items():
            for finding in progress.findings:
                if not finding.is_accepted:
                    faults.append(Fault(name, self.mirror.name_target(name[0]), finding))
        return sorted([*faults, *self._name_new(self._passing)])

    def list_lacking(self) -> list[Name]:
        """Return the partitions that a new copy would mend, even if their findings were accepted."""
        lacking = []
        for name in self.partitions:
            findings = [*self.ledger.partitions[name].findings, *self._passing.get(name, ())]
            if not self.is_unchecked(name) and any(finding.kind in (MISSING, REPLACED) for finding in findings):
                lacking.append(name)
        return lacking

    def list_backlog(self) -> list[Fault]:
        """Return what follows the messages that were found on the target."""
        firsts = {name: self.ledger.partitions[name].source for name in filter(self.is_compared, self.partitions)}
        return self._describe_uncopied(firsts)

    def list_stranded(self) -> list[Fault]:
        """Return what follows the mirror's stored offsets. After a switch-over, the target has too much of its own to compare."""
        offsets = {}
        for name, bounds in self.source.bounds.items():
            position, progress = self._positions.get(name, 0), self.ledger.partitions[name]
            # The stored offset may belong to an earlier topic, and the ledger may be older than the last copies.
            offsets[name] = max(bounds.start, progress.source if progress.seen[-1:] == [position] else position)
        batches = self.source.client.find_data(
            {name: at for name, at in offsets.items() if at < self.source.bounds[name].end}
        )
        return self._describe_uncopied({name: batch.offset for name, batch in batches.items()})

    def _describe_uncopied(self, firsts: Mapping[Name, int]) -> list[Fault]:
        findings = {}
        for name, first in firsts.items():
            _start, end, latest = self.source.bounds[name]
            if first < latest:
                cause = "uncopied messages" if first < end else "an open transaction"
                findings[name] = [Finding(UNCOPIED, first, latest - 1, cause=cause)]
        return self._name_new(findings)

    def _name_new(self, findings: Mapping[Name, list[Finding]]) -> list[Fault]:
        faults = []
        for name, own in findings.items():
            known = self.ledger.partitions[name].findings
            faults += [
                Fault(name, self.copies[name][0], new) for new in own if not any(old.covers(new) for old in known)
            ]
        return faults

    def start_anew(self, name: Name) -> None:
        """Record that a partition is copied again."""
        progress = self.ledger.partitions[name]
        progress.start_anew(self.source.bounds[name].start, self.target.bounds.get(self.copies[name], Bounds()).end)
        self._passing.pop(name, None)

    def accept(self, fault: Fault) -> None:
        """Record that the operator has accepted a fault. What could not be checked is confirmed for one run only."""
        if fault.finding.kind != UNCHECKED:
            kind = MISSING if fault.finding.kind == REJECTED else fault.finding.kind
            accepted = Finding(kind, fault.finding.first, fault.finding.last, is_accepted=True)
            self.ledger.partitions[fault.partition].note(accepted)
        if fault.finding.kind == REJECTED:
            del self._passing[fault.partition]

    def _find_start(self, name: Name) -> tuple[int, int]:
        progress = self.ledger.partitions[name]
        return progress.anchor[:2] if progress.anchor else (progress.source, progress.target)

    def _visit(self, starts: Mapping[Name, tuple[int, int]], work: Callable[[Name, Comparison], None]) -> None:
        for batch in split_batches(list(starts), AT_ONCE):
            originals = self.source.open_logs({name: starts[name][0] for name in batch})
            copies = self.target.open_logs({self.copies[name]: starts[name][1] for name in batch})
            for name in batch:
                try:
                    if error := self.source.errors.get(name) or self.target.errors.get(self.copies[name]):
                        raise AdminError(error)
                    self.source.client.check_time()
                    logs = originals.pop(name), copies.pop(self.copies[name])
                    position = self._positions.get(name, 0)
                    work(name, Comparison(*logs, self.ledger.partitions[name], position, time.time()))
                except AdminError as error:
                    self._give_up(name, str(error))

    def _give_up(self, name: Name, reason: str) -> None:
        self._passing[name] = [Finding(UNCHECKED, cause=hide_secrets(reason))]


@contextmanager
def open_audit(
    mirror: RunningMirror,
    ledger: Ledger,
    positions: Mapping[Name, int],
    seconds: float = math.inf,
    is_lost: bool = False,
) -> Iterator[Audit]:
    """Connect to both sides; raise AdminError. A source that cannot be read, or `is_lost`, leaves all partitions unchecked."""
    with ExitStack() as stack:
        origin: Union[ClusterClient, str] = "it was given up"
        try:
            if not is_lost:
                origin = source = stack.enter_context(ClusterClient.open_source(mirror, seconds))
                if mirror.config.get(SOURCE_ID, source.cluster_id) != source.cluster_id:
                    origin = f"another cluster, with the id {source.cluster_id}, answers at its address"
        except AdminError as error:
            origin = hide_secrets(str(error))
        yield Audit(mirror, ledger, positions, origin, stack.enter_context(ClusterClient.open_target(mirror, seconds)))
