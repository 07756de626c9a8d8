# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compare a partition with its copy, from where the last comparison ended. It changes nothing but the partition's Progress.

A mirror copies in order and at least once, so the target has the source's messages with repeats in between. Anything else is a finding.
"""

from __future__ import annotations

import math
from itertools import groupby
from typing import Optional

from .findings import DELETED, FOREIGN, MISSING, REJECTED, REPLACED, UNCOPIED, Finding
from .ledger import UNKNOWN_PAST, Anchor, Progress
from .partition_log import FUTURE_LIMIT, Log, Message

# The messages that one step compares, and those that stand for a position.
WINDOW, SAMPLE = 500, 50
# A longer stretch than WINDOW is skipped if the counts agree. Where they cannot, it has to be longer than this.
UNCOUNTABLE = 5000
# So many offsets are read at most to explain counts that differ after a truncation, or from before the ledger.
DEEP = 1_000_000
# The share of the target's retention time in which no deletion is excused. The rest allows for clocks that differ.
KEPT_SHARE = 0.9


def has_anchor(log: Log, offset: int, anchor: Anchor) -> bool:
    """Return whether a log still has a message, unless retention or compaction may have removed it."""
    if not log.start <= offset < log.end:
        return offset < log.end
    found = log.take(1, offset, offset + 1)
    return found[0].matches(anchor.digest, anchor.time) if found else log.is_compacted


def is_copy_intact(target: Log, progress: Progress) -> bool:
    """Return whether the target still has the log that was compared."""
    if target.end < progress.target or progress.target_id not in ("", target.topic_id):
        return False
    return not progress.anchor or has_anchor(target, progress.anchor.target, progress.anchor)


class Comparison:
    """One partition. Each step leaves a valid Progress, so a comparison that raises AdminError can go on later."""

    def __init__(self, source: Log, target: Log, progress: Progress, position: int, now: float) -> None:
        """`position` follows the mirror's stored offset; it is 0 without one. `now` is in seconds."""
        self._source, self._target, self._progress, self._now = source, target, progress, now * 1000
        self._stored, self._position = position, position if position <= source.end else 0

    def run(self, is_copying: bool, is_complete: bool = False) -> None:
        """Compare up to the mirror's position. If `is_complete`, begin again at the start, and skip nothing."""
        progress = self._progress
        if progress.source < 0:
            # The marker of a transaction follows the last message of many a partition.
            if 0 < self._position < self._source.start - 1:
                progress.note(Finding(DELETED, self._position, self._source.start - 1))
            self._begin()
            progress.exact = UNKNOWN_PAST
        else:
            self._check_logs()
        progress.source_id, progress.target_id = self._source.topic_id, self._target.topic_id
        if self._stored > self._source.end:
            progress.note(Finding(REPLACED, last=self._stored))
        if progress.source < self._source.start:
            self._pass_deleted()
        if is_complete:
            progress.exact = self._source.end
            self._begin()
        may_skip = bool(progress.anchor)
        while progress.source < self._position:
            if not (may_skip and self._skip()):
                # The counts that forbade a skip are worth another look once a step has explained a difference.
                before = progress.target - progress.source, bool(progress.anchor)
                self._step()
                may_skip = before != (progress.target - progress.source, True)
        progress.exact = max(progress.exact, 0)
        self._check_tail(is_copying)
        if progress.seen[:1] != [self._target.start]:
            self._check_head()
        progress.findings = [finding for finding in progress.findings if self._matters(finding)]

    def locate(self, offset: int) -> int:
        """Return the target's offset from which a reader gets every message from an offset of the source on."""
        progress = self._progress
        while wanted := self._source.take(SAMPLE, offset, progress.source):
            guess, resumes = progress.target - (progress.source - wanted[0].offset), 0
            if not (found := self._target.find(wanted, progress.floor, guess)):
                # A search of the whole target is in vain if they are known to be missing, or if it begins with later ones.
                lacking = Finding(MISSING, wanted[0].offset, wanted[-1].offset)
                resumes = next((known.last + 1 for known in progress.findings if known.covers(lacking)), 0)
                resumes = resumes or self._find_origin(self._target.take(SAMPLE, progress.floor), offset) or 0
                if resumes > wanted[-1].offset:
                    wanted = self._source.take(UNCOUNTABLE, offset, min(resumes, progress.source))
                elif self._drop_compacted(wanted, self._target):
                    found = self._target.find(wanted, progress.floor, guess, is_patient=True)
            lost = self._drop_compacted([message for message in wanted if message not in found], self._target)
            offset = self._note_lost(wanted, lost, min(resumes, progress.source))
            if found or not lost:
                return min(found.values(), default=max(progress.floor, self._target.start))
        return progress.target

    def find_rejected(self) -> list[Finding]:
        """Return the next messages, up to one that the target's limits can explain the failure of a task with."""
        waiting = self._source.take(WINDOW, self._progress.source)
        copied = self._target.find(waiting, self._progress.target, self._progress.target)
        waiting = [message for message in waiting if message not in copied]
        largest = self._target.get_limit("max.message.bytes")
        for message in waiting:
            if message.size > largest:
                cause = f"the last has {message.size} bytes uncompressed, and max.message.bytes is {largest}"
            elif message.time > self._now + self._target.get_limit(FUTURE_LIMIT):
                cause = f"the last is dated further ahead than {FUTURE_LIMIT} allows"
            else:
                continue
            return [Finding(REJECTED, waiting[0].offset, message.offset, cause=cause)]
        return []

    def _begin(self) -> None:
        """Go to the start of the source, and past the copies of messages that it has deleted."""
        progress, target = self._progress, max(self._progress.floor, self._target.start)
        if self._source.start > 0 and self._position > 0:
            target = self._find_first(target, self._target.end - (self._position - self._source.start))
        progress.source, progress.target, progress.anchor = self._source.start, target, None

    def _find_first(self, floor: int, guess: int) -> int:
        """Return where the copy of the source's first message is or will be; the `floor` if it is missing."""
        first = self._source.take(SAMPLE, self._source.start)
        found = self._target.find(first, floor, guess)
        return min(found.values(), default=floor if first and first[0].offset < self._position else self._target.end)

    def _check_logs(self) -> None:
        """Notice a topic that was created again or truncated, and go back to where both sides still agree."""
        progress, source, anchor = self._progress, self._source, self._progress.anchor
        is_other = bool(source.topic_id) and progress.source_id not in ("", source.topic_id)
        is_cut = source.end < progress.source or (anchor and not has_anchor(source, anchor.source, anchor))
        is_lost = not is_copy_intact(self._target, progress)
        if not (is_other or is_cut or is_lost):
            return
        progress.stale = max(progress.stale, self._target.end, progress.target + max(source.end - progress.source, 0))
        progress.exact = max(progress.source, self._position)
        if is_other or is_cut:
            # Their offsets now belong to other messages.
            progress.findings = [old for old in progress.findings if old.kind == FOREIGN or not old.is_accepted]
            progress.note(Finding(REPLACED, last=self._stored))
        if is_lost:
            progress.findings = [old for old in progress.findings if old.kind != FOREIGN or not old.is_accepted]
            progress.floor = 0
        elif is_other:
            progress.floor = progress.target
        if is_other:
            progress.source, progress.target, progress.anchor = 0, progress.floor, None
        elif progress.target_id not in ("", self._target.topic_id) or not self._step_back():
            if progress.source < source.start:
                progress.note(Finding(DELETED, progress.source, source.start - 1))
            self._begin()

    def _step_back(self) -> bool:
        progress, distance = self._progress, SAMPLE
        while (offset := min(progress.source, self._source.end) - distance) > self._source.start:
            guess = progress.target - (progress.source - offset)
            for message, copy in self._target.find(self._source.take(1, offset), progress.floor, guess).items():
                # A power failure can cost Connect its last offsets too. The repeats then follow the hole, and lie before the guess.
                if copy >= guess or distance > DEEP:
                    progress.source, progress.target, progress.anchor = message.offset, copy, None
                    return True
            distance *= 2
        return False

    def _pass_deleted(self) -> None:
        """Go past messages that the source has deleted before they were compared. Only the counts can tell what was copied."""
        progress, start = self._progress, self._source.start
        first = self._find_first(progress.target, progress.target + start - progress.source)
        reached = progress.source + first - progress.target
        if reached == start or reached == self._position < start:
            progress.source, progress.target = reached, first
        if progress.source < start:
            progress.note(Finding(DELETED, progress.source, start - 1))
            progress.source = start

    def _check_head(self) -> None:
        """Look for the oldest message that the target's retention does not allow it to delete."""
        if self._target.start > 0 and self._target.get_limit("retention.bytes") == math.inf:
            self.locate(self._source.find_time(self._find_oldest_kept()))

    def _find_oldest_kept(self) -> int:
        return int(max(self._now - KEPT_SHARE * self._target.get_limit("retention.ms"), -1))

    def _skip(self) -> bool:
        """Go to the mirror's position if its last messages are on the target, and the counts raise no doubt."""
        progress, count = self._progress, self._position - self._progress.source
        # Years of copying have their repeats, and reading them all would take hours.
        is_old = progress.exact == UNKNOWN_PAST and count > UNCOUNTABLE
        if count <= WINDOW or progress.source < progress.exact:
            return False
        last = self._source.take(SAMPLE, self._position - SAMPLE, self._position)
        # Markers, aborted messages and compaction leave offsets that are not copied.
        has_holes = self._source.is_compacted or any(message.is_transactional for message in last)
        if not last or (has_holes and count <= UNCOUNTABLE):
            return False
        found = self._target.find(
            last, progress.target, (self._target.end if is_old else progress.target + count) - SAMPLE
        )
        surplus = max(found.values(), default=0) + 1 - progress.target - count
        if len(found) < len(last) or (surplus > 0 and not is_old):
            return False
        if surplus < 0 and not (has_holes or (is_old and count > DEEP)):
            return False
        self._advance(found)
        return True

    def _step(self) -> None:
        """Compare one window, and move forward on at least one side."""
        progress = self._progress
        originals = self._source.take(WINDOW, progress.source, self._position)
        if not originals:
            progress.source = self._position
        elif found := self._target.scan(originals, progress.target, WINDOW):
            originals = originals[: originals.index(max(found)) + 1]
            self._note_lost(originals, self._find_lost([message for message in originals if message not in found]))
            matched = set(found.values())
            if len(matched) <= max(matched) - progress.target:
                between = self._target.read(progress.target, max(matched))
                self._note_foreign([copy for copy in between if copy.offset not in matched])
            self._advance(found)
        else:
            copies = self._target.take(WINDOW, progress.target)
            resumes = self._find_origin(copies, progress.source)
            if resumes is None:
                self._note_foreign(copies)
                progress.target = copies[-1].offset + 1
            else:
                resumes = min(resumes, self._position)
                following = self._note_lost(originals, self._find_lost(originals), resumes)
                # Retention removes whole segments, and _check_head finds where it has no excuse.
                progress.source = resumes if resumes - following > UNCOUNTABLE else following

    def _advance(self, found: dict[Message, int]) -> None:
        last = max(found)
        self._progress.anchor = Anchor(last.offset, found[last], last.time, last.digest)
        self._progress.source, self._progress.target = last.offset + 1, max(found.values()) + 1

    def _find_origin(self, copies: list[Message], floor: int) -> Optional[int]:
        """Return the source's first offset from `floor` on that has one of some copies; its end if there are no copies."""
        if not copies:
            return self._source.end
        return min(self._source.find(copies, floor, floor).values(), default=None)

    def _check_tail(self, is_copying: bool) -> None:
        """Pass markers, and look at what follows the last copy. While the mirror has work, the next comparison does that."""
        progress, following = self._progress, self._source.take(1, self._progress.source)
        progress.source = following[0].offset if following else self._source.end
        offset = progress.target
        while not (following and is_copying) and (copies := self._target.take(WINDOW, offset)):
            offset = copies[-1].offset + 1
            if self._note_foreign(copies) == WINDOW:
                # Applications work here, and may have written any amount.
                progress.note(Finding(FOREIGN, copies[0].offset, self._target.end - 1))
                break
            progress.target = progress.target if following else offset
        if not following:
            progress.target = self._target.end

    def _find_lost(self, absent: list[Message]) -> list[Message]:
        """Return those messages that are not further on either, and that the target was not meant to remove."""
        target, offset = self._target, self._progress.target
        found = target.find(absent, offset, offset)
        lost = self._drop_compacted([message for message in absent if message not in found], target)
        if target.start > 0 and target.start >= offset:
            oldest = self._find_oldest_kept() if target.get_limit("retention.bytes") == math.inf else math.inf
            return [message for message in lost if message.time >= oldest]
        return lost

    def _note_lost(self, originals: list[Message], lost: list[Message], resumes: int = 0) -> int:
        """Record some of consecutive messages as missing, with all that follow up to `resumes`. Return the offset after them."""
        end = max(originals[-1].offset + 1, resumes if lost else 0)
        for is_lost, messages in groupby(originals, set(lost).__contains__):
            run = list(messages)
            if is_lost:
                self._progress.note(Finding(MISSING, run[0].offset, run[-1].offset))
        if end > originals[-1].offset + 1:
            self._progress.note(Finding(MISSING, lost[-1].offset, end - 1))
        return end

    def _note_foreign(self, extras: list[Message]) -> int:
        """Record those messages of the target that are not repeats, and return their number."""
        distinct = {(copy.digest, copy.time): copy for copy in extras}
        found = self._source.find(distinct.values(), self._source.start, self._progress.source)
        strangers = [copy for copy in extras if distinct[copy.digest, copy.time] not in found]
        strangers = self._drop_compacted(strangers, self._source)
        for copy in strangers:
            self._progress.note(Finding(FOREIGN, copy.offset, copy.offset))
        return len(strangers)

    def _drop_compacted(self, absent: list[Message], lacking: Log) -> list[Message]:
        """Leave out what compaction may have removed from a log: old tombstones, and messages with a successor on the other side."""
        if not absent or not lacking.is_compacted:
            return absent
        is_copy = lacking is self._source
        other, head = self._target if is_copy else self._source, lacking.take(WINDOW, lacking.start)
        if other.end - absent[0].offset > 10 * UNCOUNTABLE and head and head[-1].offset >= lacking.start + len(head):
            # The cleaner has been at work, and the successors may be hours of reading away.
            return []
        expired = self._now - lacking.get_limit("delete.retention.ms")
        newest = {message.key: message for message in absent}
        waiting = {key: last for key, last in newest.items() if not (last.is_tombstone and last.time < expired)}
        for later in other.read(absent[0].offset):
            if later.key in waiting and later.offset > waiting[later.key].offset:
                del waiting[later.key]
            if not waiting:
                break
        # The successor of a copy may not have been copied yet.
        for later in self._source.take(UNCOUNTABLE, self._position) if is_copy and waiting else ():
            waiting.pop(later.key, None)
        return sorted(waiting.values())

    def _matters(self, finding: Finding) -> bool:
        if finding.kind == FOREIGN:
            return finding.last >= self._target.start
        if finding.kind == UNCOPIED:
            return finding.last >= self._progress.source
        return not finding.is_accepted or finding.last >= self._source.start
