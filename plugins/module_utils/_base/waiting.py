# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Repeat an attempt until it succeeds, the time is up, or it no longer makes progress."""

from __future__ import annotations

import math
import time
from collections.abc import Callable, Iterator
from typing import Optional, TypeVar

T = TypeVar("T")


class Wait:
    """The attempts of one wait: `for _attempt in Wait(30): ...`. The caller leaves the loop when it has what it waits for.

    The loop ends by itself `timeout` seconds after the wait was created, or `stall` seconds after the last progress. The
    first attempt is always made, at once. The limits are checked after an attempt and before the pause, so the last
    attempt ends at or after the limit, and the caller never gives up on an answer that is a pause old.
    """

    def __init__(self, timeout: float = math.inf, *, stall: float = math.inf, pause: float = 0.5) -> None:
        """Start the clock. `pause` is the number of seconds between two attempts."""
        self._timeout, self._stall, self._pause = timeout, stall, pause
        self._started = self._moved = time.monotonic()
        self._least: dict[str, float] = {}

    def __iter__(self) -> Iterator[int]:
        """Yield the number of each attempt, starting with 0."""
        attempt = 0
        yield attempt
        while self.elapsed < self._timeout and self.idle < self._stall:
            time.sleep(self._pause)
            attempt += 1
            yield attempt

    @property
    def elapsed(self) -> float:
        """Return the seconds since the wait was created."""
        return time.monotonic() - self._started

    @property
    def idle(self) -> float:
        """Return the seconds since the last progress."""
        return time.monotonic() - self._moved

    def note_progress(self) -> None:
        """Start the stall limit again."""
        self._moved = time.monotonic()

    def note_remaining(self, amount: Optional[float], name: str = "") -> None:
        """Count it as progress if less of `name` remains than ever before. None means that the amount is unknown."""
        if amount is not None and amount < self._least.get(name, math.inf):
            self._least[name] = amount
            self.note_progress()

    def shorten(self, seconds: float) -> None:
        """End the wait `seconds` from now at the latest."""
        self._timeout = min(self._timeout, self.elapsed + seconds)

    def poll(self, read: Callable[[], T], until: Callable[[T], object] = bool) -> T:
        """Call `read` until its answer satisfies `until` or the wait ends; return the last answer in both cases."""
        for _attempt in self:
            answer = read()
            if until(answer):
                break
        return answer
