# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a mirror knows about its copies. It is kept in a topic on the target, so it outlives connectors and workers.

Each record is a whole ledger as compressed JSON. The probe's records have the offset that they expect as their key, and count only
if they have got it. The probe thus never overwrites what a run has decided in the meantime.
"""

from __future__ import annotations

import json
import zlib
from dataclasses import dataclass, field
from typing import NamedTuple, Optional

from .._admin.moves import Name
from .._admin.node import AdminError
from .._admin.resources import NewTopic
from .._base.waiting import Wait
from .findings import DELETED, FOREIGN, MISSING, Finding
from .mirror_client import ClusterClient
from .mirror_config import RunningMirror

FORMAT, SAVE_SECONDS, MOST_RANGES, UNKNOWN_PAST = 1, 20, 20, -1
# Compaction could keep a record that does not count, and remove the one before it.
CONFIGS = {
    **dict.fromkeys(("retention.bytes", "segment.bytes", "max.message.bytes"), str(16 << 20)),
    "cleanup.policy": "delete",
    "retention.ms": "-1",
    "message.timestamp.type": "LogAppendTime",
}


class Anchor(NamedTuple):
    """The last message that was found on both sides, with its offset on each."""

    source: int
    target: int
    time: int
    digest: str


@dataclass
class Progress:
    """One partition. Its messages before the offsets `source` and `target` have been compared."""

    source: int = -1
    target: int = 0
    anchor: Optional[Anchor] = None
    source_id: str = ""
    target_id: str = ""
    floor: int = 0
    """The target's offset at which the topic was last copied from its start."""
    stale: int = -1
    """Up to this offset, MirrorMaker may have translated a group's position for an earlier copy."""
    exact: int = 0
    """Before this offset of the source, every message is compared. It is UNKNOWN_PAST until the first comparison has ended."""
    seen: list[int] = field(default_factory=list)
    """The target's start and end, the source's start and end, and the mirror's position at the last comparison."""
    time: int = 0
    findings: list[Finding] = field(default_factory=list)

    def note(self, new: Finding) -> None:
        """Add a finding, unless it is known. Ranges that touch become one, and so do all of a kind that has many."""
        if any(known.covers(new) and known.is_accepted >= new.is_accepted for known in self.findings):
            return
        alike = [known for known in self.findings if (known.kind, known.is_accepted) == (new.kind, new.is_accepted)]
        for known in alike:
            touches = known.first <= new.last + 1 and new.first <= known.last + 1
            if touches or (len(alike) >= MOST_RANGES and not new.is_accepted):
                new = new._replace(first=min(known.first, new.first), last=max(known.last, new.last))
        self.findings = [
            known for known in self.findings if not new.covers(known) or known.is_accepted > new.is_accepted
        ]
        self.findings.append(new)

    def start_anew(self, source: int, target: int) -> None:
        """Expect a new copy, from the source's start on, after the target's end. It cannot mend what the source has deleted."""
        findings, self.findings = self.findings, [old for old in self.findings if old.kind in (FOREIGN, DELETED)]
        for old in findings:
            if old.kind == MISSING and old.first < source:
                self.note(old._replace(kind=DELETED, last=min(old.last, source - 1)))
        self.source, self.target, self.floor, self.stale = source, target, target, max(self.stale, target)
        self.anchor, self.exact, self.seen = None, 0, []


@dataclass
class Ledger:
    """One mirror, with partitions by their names on the source."""

    partitions: dict[Name, Progress] = field(default_factory=dict)
    switched: str = ""
    """When a switch-over stopped the mirror."""
    moved: list[str] = field(default_factory=list)
    """The groups that work on the target, although the mirror runs again."""
    is_adopted: bool = False
    """Whether the mirror is older than its ledger, and no run has said so yet."""
    end: int = -1
    """The end of the topic when the ledger was read; -1 without a topic."""

    def encode(self) -> bytes:
        """Return the value of a record."""
        partitions = [[*name, vars(progress)] for name, progress in self.partitions.items()]
        return zlib.compress(json.dumps({**vars(self), "format": FORMAT, "partitions": partitions}).encode())

    @classmethod
    def decode(cls, value: bytes, end: int) -> Ledger:
        """Undo `encode`; raise ValueError."""
        stored = json.loads(zlib.decompress(value))
        if stored["format"] != FORMAT:
            raise ValueError(f"it has format {stored['format']}, which a later version of the collection wrote")
        ledger = cls({}, stored["switched"], stored["moved"], stored["is_adopted"], end)
        for topic, number, fields in stored["partitions"]:
            progress = ledger.partitions[topic, number] = Progress(**fields)
            progress.anchor = Anchor(*progress.anchor) if progress.anchor else None
            progress.findings = [Finding(*finding) for finding in progress.findings]
        return ledger


def name_ledger(mirror: RunningMirror) -> str:
    """Return the topic. The mirror's user may write it as it does its checkpoints, and no mirror copies it."""
    # Several mirrors can have one prefix.
    own = "" if mirror.alias == f"mirror-{mirror.name}" else f".{mirror.name}"
    return f"{mirror.alias}{own}.ledger.internal"


def load_ledger(target: ClusterClient, mirror: RunningMirror) -> Ledger:
    """Return the last ledger that counts, or an empty one; raise AdminError."""
    name = (name_ledger(mirror), 0)
    if name[0] not in target.topics:
        return Ledger()
    start, end = target.read_earliest([name])[name], target.read_latest([name])[name]
    try:
        for offset in reversed(range(start, end)):
            record = next(target.fetch(name, offset)[0].read_records())
            if record.key in (None, b"%d" % offset):
                return Ledger.decode(record.value, end)
    except (LookupError, TypeError, ValueError, zlib.error) as error:
        raise AdminError(f"the ledger in {name[0]} cannot be read: {error}. To begin a new one, delete it") from error
    return Ledger(end=end)


def save_ledger(mirror: RunningMirror, ledger: Ledger, yields: bool = False) -> None:
    """Append the ledger; raise AdminError. If it `yields`, it counts only if no other was written since it was read."""
    topic, key = name_ledger(mirror), b"%d" % max(ledger.end, 0) if yields else None
    for _attempt in Wait(SAVE_SECONDS):
        with ClusterClient.open_target(mirror) as target:
            if topic not in target.topics:
                target.create_topics([NewTopic(topic, 1, int(mirror.config["replication.factor"]), CONFIGS)])
            try:
                return target.append((topic, 0), key, ledger.encode())
            except AdminError as error:
                # A new topic has no leader at first.
                failure = error
    raise failure
