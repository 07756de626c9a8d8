# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a comparison can find in a copy, the name by which an operator accepts it, and the other ways out."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from typing import NamedTuple

from .._admin.moves import Name
from .._base.next_step import AGAIN, NextStep

GAPS, COPY_AGAIN, RESTART = "kafka_confirm_gaps", "kafka_copy_again", "kafka_confirm_mirror_restart"
# The ledger keeps these, because the evidence for them passes. FOREIGN has the target's offsets, and all others the source's.
MISSING, DELETED, REPLACED, FOREIGN = "missing", "deleted", "replaced", "foreign"
# These hold only while they are seen.
UNCOPIED, REJECTED, UNCHECKED = "uncopied", "rejected", "unchecked"
TEXTS = {
    MISSING: "the target lacks messages that the source has at offsets {range}",
    DELETED: "the source deleted offsets {range}, and the target may lack their messages",
    REPLACED: "it was created again or truncated on the source, so the mirror's stored offset can skip messages",
    FOREIGN: "the target has messages at offsets {range} that were not found on the source",
    UNCOPIED: "the source has {cause} at offsets {range}",
    REJECTED: "the target rejects the messages at offsets {range} of the source: {cause}",
    UNCHECKED: "it cannot be compared: {cause}",
}
MOST_LINES, MOST_NAMES = 10, 4


class Finding(NamedTuple):
    """A range of offsets that includes both ends. Not every offset in it needs to be affected."""

    kind: str
    first: int = 0
    last: int = 0
    is_accepted: bool = False
    cause: str = ""

    def covers(self, other: Finding) -> bool:
        """Return whether another finding adds nothing to this one."""
        return self.kind == other.kind and self.first <= other.first and other.last <= self.last


class Fault(NamedTuple):
    """A finding in a partition of the source, with the name of the topic's copy."""

    partition: Name
    copy: str
    finding: Finding

    @property
    def name(self) -> str:
        """How a confirmation names it. A backlog has no end in its name, because it grows while producers write."""
        kind, first, last = self.finding[:3]
        offsets = {REPLACED: "", UNCHECKED: "", UNCOPIED: f"-from-{first}"}.get(kind, f"-{first}-{last}")
        return f"{self.copy}/{self.partition[1]}/{kind}{offsets}"

    def is_named(self, confirmed: Collection[str]) -> bool:
        """Return whether a confirmation names the fault, or its whole topic."""
        return self.name in confirmed or self.copy in confirmed

    def __str__(self) -> str:
        """Return it as a sentence without a period."""
        kind, first, last, _is_accepted, cause = self.finding
        return f"{self.copy}-{self.partition[1]}: " + TEXTS[kind].format(range=f"{first} to {last}", cause=cause)


def describe_faults(faults: Collection[Fault]) -> list[str]:
    """Return a sentence without a period for each of the first faults."""
    lines, more = list(map(str, faults)), len(faults) - MOST_LINES
    return lines if more < 2 else [*lines[:MOST_LINES], f"there are {more} more findings"]


def name_faults(faults: Iterable[Fault], target: str) -> str:
    """Return the value of GAPS that accepts faults. A topic with many of them is named as a whole."""
    by_topic: dict[str, list[str]] = {}
    for fault in faults:
        by_topic.setdefault(fault.copy, []).append(fault.name)
    names = []
    for copy, own in by_topic.items():
        names += own if len(own) <= MOST_NAMES else [copy]
    return ",".join(f"{target}:{name}" for name in names)


def advise_repair(faults: Collection[Fault], target: str, playbook: str = AGAIN) -> Iterator[NextStep]:
    """Yield the ways out that change the mirror, for a playbook that applies connectors."""
    if copies := sorted({fault.copy for fault in faults if fault.finding.kind in (MISSING, REPLACED)}):
        text = "To copy these topics again from the start of the source, after the messages that the target has"
        yield NextStep(text, playbook, {COPY_AGAIN: ",".join(f"{target}:{copy}" for copy in copies)})
    if rejected := [fault for fault in faults if fault.finding.kind == REJECTED]:
        text = "Let the target take the rejected messages: change that setting in kafka_topics, then apply it"
        yield NextStep(text, "topics")
        yield NextStep("Only if the mirror may skip them", playbook, {GAPS: name_faults(rejected, target)})
