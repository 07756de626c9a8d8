# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Count the recent errors, denials, failed logins and failed compactions in a node's own logs. Runs on hosts."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterable

from .._results.logs import Denial, LoggedError
from .events import Event, group_events
from .groups import ErrorGroups
from .range import Range, read_range

LOGS = ["server.log", "controller.log", "state-change.log", "log-cleaner.log", "kafka-authorizer.log"]
MOST_BYTES, KINDS, SHOWN, LONGEST = 4 << 20, 10, 3, 300
DENIAL = re.compile(
    r"Principal = (.+?) is Denied operation = (\S+) from host = (\S+) on resource = (\w+):\w+:(.*?) for request"
)
DENIALS_OF_A_KIND = 50
# BrokerLifecycleManager, after initial.broker.registration.timeout.ms.
GAVE_UP = "unable to register with the controller quorum"
UNCLEANABLE = re.compile(r"Marking its partition \((\S+)\) as uncleanable")
FAILED_LOGIN = re.compile(r"Failed (?:re-)?authentication with \S*/(\S+?) (?:\(channelId=\S+\) )?\((.*)\) \(")


def read_events(directory: str, span: Range) -> tuple[list[Event], bool]:
    """Return the events of a time range, and whether older ones were left out; raise OSError if the directory is missing."""
    excerpt = read_range(directory, LOGS, span, MOST_BYTES)
    events: list[Event] = []
    for _name, text in excerpt.texts:
        events.extend(group_events(text.split("\n"), span.since))
    return events, excerpt.cut is not None


def count_errors(events: Iterable[Event]) -> list[LoggedError]:
    """Return the most important kinds of errors, each with an example."""
    groups = ErrorGroups()
    for event in events:
        groups.add("", event)
    return [{"count": group.count, "text": group.example, "last": group.last} for group in groups.rank()[:KINDS]]


def find_last_words(events: Iterable[Event]) -> str:
    """Return the first error with which Kafka gave up, or else its last one, with the cause at the bottom of the stack trace."""
    errors = sorted((event for event in events if event.level in ("ERROR", "FATAL")), key=lambda event: event.time)
    if not errors:
        return ""
    # The fatal errors that follow it only say that the start was cancelled.
    errors = [event for event in errors if GAVE_UP in event.text] or errors
    last = [event for event in errors if event.time > errors[-1].time - 5]
    chosen = next((event for event in last if event.fatal), last[-1])
    # "All log dirs have failed" has no stack trace, but the error before it has.
    traces = [event.text.split("\n")[1:] for event in (chosen, *last)]
    causes = next(filter(None, ([line for line in trace if line and not line[0].isspace()] for trace in traces)), [])
    texts = [chosen.text.partition("\n")[0].partition("] ")[2], *causes[-1:]]
    return " / ".join(text.removeprefix("Caused by: ")[:LONGEST] for text in texts)


def count_denials(events: Iterable[Event]) -> list[Denial]:
    """Return who was denied what, how often, and when last; the most frequent first.

    Each kind of request has its own share of the list, so that a flood of one does not hide the others.
    """
    moments: dict[tuple[str, ...], list[float]] = {}
    for event in (event for event in events if "Denied" in event.text):
        if match := DENIAL.search(event.text):
            moments.setdefault(tuple(part[:LONGEST] for part in match.groups()), []).append(event.time)
    denials: list[Denial] = []
    kinds: Counter[tuple[str, str]] = Counter()
    for (user, operation, address, kind, name), times in sorted(moments.items(), key=lambda item: -len(item[1])):
        kinds[operation, kind] += 1
        if kinds[operation, kind] <= DENIALS_OF_A_KIND:
            denials.append(
                {
                    "user": user,
                    "address": address,
                    "operation": operation,
                    "kind": kind,
                    "name": name,
                    "count": len(times),
                    "last": max(times),
                }
            )
    return denials


def list_uncleanable(events: Iterable[Event]) -> list[str]:
    """Return the partitions that the log cleaner has given up on."""
    matches = (UNCLEANABLE.search(event.text) for event in events if "uncleanable" in event.text)
    return sorted({match.group(1) for match in matches if match})


def count_failed_logins(events: Iterable[Event]) -> list[tuple[str, int]]:
    """Return from where logins failed most often, and why."""
    matches = (FAILED_LOGIN.search(event.text) for event in events if "authentication with" in event.text)
    return Counter("from {}: {}".format(*match.groups())[:LONGEST] for match in matches if match).most_common(SHOWN)
