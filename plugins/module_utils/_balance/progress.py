# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Report the progress of a batch in one line (partitions, bytes, rate, time left), and the result of an execution."""

from __future__ import annotations

from typing import Optional

from .._base.text import count_things
from .._base.units import format_duration, format_size
from .._results.balance import (
    PlainBatch,
)


class Done:
    """The completed work of an execution."""

    def __init__(self) -> None:
        """Start at zero."""
        self.elected = self.reordered = self.moved = self.copied = self.shifted = self.shifted_bytes = 0
        self.others: list[str] = []

    def add(self, work: PlainBatch) -> None:
        """Count a completed batch."""
        self.elected += len(work["elections"])
        for move in work["moves"]:
            copies = len(set(move["after"]) - set(move["before"]))
            if set(move["after"]) == set(move["before"]):
                self.reordered += 1
            else:
                self.moved += 1
                self.copied += move["bytes"] * copies
        self.shifted += len(work["disk_moves"])
        self.shifted_bytes += sum(disk_move["bytes"] for disk_move in work["disk_moves"])

    def lines(self) -> list[str]:
        """Return one line for each kind of completed work."""
        counts = (
            (self.elected, "elected the preferred leader of {}; no data moved", "partition"),
            (self.reordered, "changed the preferred leader of {}; no data moved", "partition"),
            (self.moved, f"moved {{}}, {format_size(self.copied)} over the network", "partition"),
            (self.shifted, f"moved {{}}, {format_size(self.shifted_bytes)}, between disks of one broker", "replica"),
        )
        return [text.format(count_things(count, what)) for count, text, what in counts if count] + self.others


class Progress:
    """The progress of one batch; the rate is measured since the previous line."""

    def __init__(self, what: str, work: PlainBatch) -> None:
        """Compute the total work."""
        self.what = what
        self.several = len(work["moves"]) + len(work["disk_moves"]) + len(work["elections"])
        self.total = sum(move["bytes"] * len(set(move["after"]) - set(move["before"])) for move in work["moves"])
        self.total += sum(disk_move["bytes"] for disk_move in work["disk_moves"])
        self.before: Optional[tuple[float, float]] = None
        self.last: Optional[tuple[int, int]] = None
        self.since = 0.0

    def idle(self, left: int, came: int, now: float) -> float:
        """Return for how many seconds no partition was completed and the remaining ones received no data."""
        if (left, came) != self.last:
            self.last, self.since = (left, came), now
        return now - self.since

    def line(self, left: int, copied: int, now: float) -> str:
        """Return the line for this moment."""
        words = [f"{self.what}: {self.several - left} of {self.several} partitions"]
        if self.total:
            words.append(f"{format_size(copied)} of {format_size(self.total)}")
        if self.before is not None and left and now > self.before[0]:
            rate = max(copied - self.before[1], 0) / (now - self.before[0])
            words.append(f"{format_size(int(rate))}/s")
            if rate:
                words.append(f"about {format_duration((self.total - copied) / rate)} left")
        self.before = now, copied
        return ", ".join(words)
