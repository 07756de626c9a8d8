# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Sum up what a broker's group coordinator has logged about rebalances, for all protocols of Kafka 3.9 and 4.x. Runs on hosts."""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import dataclass, field

from .._results.logs import Rebalances
from .events import Event

MOST_GROUPS, LONGEST_LINE, LONGEST_REASON = 100, 2000, 160
# Clients choose their ids and reasons, so a text counts only where Kafka's own message begins.
MESSAGE = re.compile(r"\S+ INFO \[GroupCoordinator [^\]]*\]:? (.*) \([\w.$]+\)")
GROUP = r"\[Group(?:Id)? (?P<group>(?:(?!\][ \[]).)*)\]"
REBALANCES = (
    r"Preparing to rebalance group (?P<group>.*?) in state \w+ with old generation (?P<epoch>\d+) ",
    GROUP + r"(?:\[MemberId [^\]]*\])? Bumped (?:streams )?group epoch to (?P<epoch>\d+)",
)
JOINS = (
    (
        r"(?:Dynamic|Static) [Mm]ember with .*?unknown member id joins group (?P<group>.*?) in (?:\w+ state|state \w+)\. "
        r"Created a new member id (?P<member>.*?) (?:and|for this) "
    ),
    GROUP + r" (?:Static m|M)ember (?P<member>\S+) (?:with instance id \S+ )?joins the \w+ group",
    GROUP
    + r"\[MemberId (?P<member>[^\]]*)\] (?:Member|Static member \S+ with instance id \S+) joins the streams group",
)
DEPARTURES = (
    r"Member MemberMetadata\(memberId=(?P<member>.*?), groupInstanceId=.* has left group (?P<group>.*?) through explicit "
    r"`LeaveGroup`; client reason: (?P<reason>.*)",
    r"Member (?P<member>.*?) in group (?P<group>.*) has (?P<silent>failed), removing it from the group",
    r"Group (?P<group>.*?) removed dynamic members who haven't joined: \w*[\[(](?P<members>.*)[\])]",
    GROUP + r" (?:Dynamic m|Static m|M)ember (?P<member>.*?) (?:with instance id \S+ )?has left group through explicit "
    r"`LeaveGroup` request; client reason: (?P<reason>.*)",
    GROUP
    + r"(?:\[MemberId [^\]]*\])? (?:Static [Mm]|M)ember (?P<member>\S+) (?:with instance id \S+ )?left the \w+ group",
    GROUP + r" (?:Streams m|M)ember (?P<member>.*?) fenced from the group because (?P<reason>.*?)\.?$",
)
KINDS = [
    *(("rebalance", re.compile(pattern)) for pattern in REBALANCES),
    *(("join", re.compile(pattern)) for pattern in JOINS),
    *(("departure", re.compile(pattern)) for pattern in DEPARTURES),
]
POLL_TIMEOUT = "poll timeout has expired"


@dataclass
class History:
    """What has happened to one group."""

    moments: list[float] = field(default_factory=list)
    epochs: list[int] = field(default_factory=list)
    joined: dict[str, float] = field(default_factory=dict)
    changes: int = 0
    rounds: int = 0
    round_end: float = 0
    poll_timeouts: int = 0
    reason: str = ""

    def add(self, kind: str, moment: float, captured: dict[str, str]) -> None:
        """Take note of one message."""
        if kind == "rebalance":
            self.moments.append(moment)
            self.epochs.append(int(captured["epoch"]))
        elif kind == "join":
            self.changes += 1
            self.joined[captured["member"]] = moment
        else:
            for member in captured["members"].split(", ") if "members" in captured else [captured["member"]]:
                self._remove(member, moment)
            self.reason = _name_reason(captured)
            self.poll_timeouts += POLL_TIMEOUT in self.reason

    def _remove(self, member: str, moment: float) -> None:
        self.changes += 1
        if self.joined.pop(member, -1) >= self.round_end:
            self.rounds, self.round_end = self.rounds + 1, moment

    def summarize(self, group: str) -> Rebalances:
        """Return the figures of a group that has rebalanced."""
        return {
            "group": group,
            # The newer protocols do not log every new epoch.
            "count": max(len(self.moments), self.epochs[-1] - self.epochs[0] + 1),
            "first": self.moments[0],
            "last": self.moments[-1],
            "changes": self.changes,
            "rounds": self.rounds,
            "poll_timeouts": self.poll_timeouts,
            "reason": self.reason[:LONGEST_REASON],
        }


def _name_reason(captured: dict[str, str]) -> str:
    if "members" in captured:
        return "it did not rejoin in time"
    if "silent" in captured:
        return "its heartbeats stopped"
    reason = captured.get("reason", "").rstrip(".")
    return "" if reason in ("not provided", "null") else reason


def count_rebalances(events: Iterable[Event]) -> list[Rebalances]:
    """Return the figures of the groups that have rebalanced most often.

    `changes` counts joins and departures. `rounds` counts how often in a row a member came and went, each after the one before had gone.
    """
    histories: dict[str, History] = {}
    for event in sorted((event for event in events if "[GroupCoordinator " in event.text), key=lambda item: item.time):
        message = MESSAGE.fullmatch(event.text.partition("\n")[0])
        for kind, pattern in KINDS:
            if match := message and pattern.match(message.group(1)[:LONGEST_LINE]):
                histories.setdefault(match["group"], History()).add(kind, event.time, match.groupdict())
                break
    figures = [history.summarize(name) for name, history in histories.items() if history.moments]
    return sorted(figures, key=lambda item: -item["count"])[:MOST_GROUPS]
