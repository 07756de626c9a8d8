# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What one step of a switch-over says, and which confirmations it still needs."""

from __future__ import annotations

import time
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from urllib.parse import quote

from .._base.next_step import AGAIN, NextStep, join_variables
from .._base.text import count_things, shorten_names
from .._connect.findings import GAPS, Fault, describe_faults, name_faults
from .._results.mirror import MirrorLag

DIFFERENCES, REPEATS, LOST = "kafka_confirm_mirror", "kafka_confirm_repeats", "kafka_confirm_source_lost"


class Report:
    """It collects all problems, so that one command can confirm them together."""

    def __init__(self, target: str, confirmed: Mapping[str, Sequence[str]]) -> None:
        """`confirmed` has the names for the target by variable."""
        self._target, self._confirmed, self._asked = target, confirmed, dict[str, str]()
        self.lines: list[str] = []
        self.problems: list[str] = []
        # The ways out that lose nothing come before the confirmations, and the others after them.
        self.first: list[NextStep] = []
        self.last: list[NextStep] = []

    def has(self, variable: str, item: str) -> bool:
        """Return whether an item is confirmed."""
        return item in self._confirmed.get(variable, ())

    def names(self, fault: Fault) -> bool:
        """Return whether a fault is confirmed."""
        return fault.is_named(self._confirmed.get(GAPS, ()))

    def refuse(self, text: str) -> None:
        """Report a problem that no confirmation lifts."""
        self.problems.append(text)
        self.first.append(CORRECTED)

    def ask(self, variable: str, text: str, items: Iterable[str]) -> None:
        """Report a risk, and refuse unless a variable confirms all items."""
        missing = [f"{self._target}:{item}" for item in items if not self.has(variable, item)]
        if missing:
            self._asked = join_variables(self._asked, {variable: ",".join(missing)})
        (self.problems if missing else self.lines).append(text)

    def ask_faults(self, faults: Collection[Fault]) -> None:
        """Refuse until each fault is named."""
        if faults:
            self.problems += [f"{line}." for line in describe_faults(faults)]
            self._asked = join_variables(self._asked, {GAPS: name_faults(faults, self._target)})

    def advise(self) -> Iterator[NextStep]:
        """Yield the ways out."""
        yield from self.first
        if self._asked:
            yield NextStep("Only if you accept what is listed above", AGAIN, self._asked)
        yield CORRECTED
        yield from self.last


CORRECTED = NextStep("When you have corrected the problems that are listed above", AGAIN)


def quote_group(name: str) -> str:
    """Return a group's name for a confirmation, in which commas and colons separate items."""
    return quote(name, safe="")


def describe_last_lag(lags: Sequence[MirrorLag]) -> str:
    """Return the newest of the workers' measurements as a sentence."""
    if not lags:
        return "The lag is unknown, because no worker that answers has measured it."
    lag = max(lags, key=lambda measured: measured["time"])
    messages = count_things(sum(topic["messages"] for topic in lag["topics"].values()), "message")
    seconds = max((topic["seconds"] for topic in lag["topics"].values()), default=0)
    moment = time.strftime("%Y-%m-%d %H:%M:%S UTC", time.gmtime(lag["time"]))
    text = f"The last known lag was {messages} and {seconds:.0f} s, at {moment}."
    if lag["stale_groups"]:
        text += f" These groups had old or no offsets on the target: {shorten_names(lag['stale_groups'])}."
    return text
