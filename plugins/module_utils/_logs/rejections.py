# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find rejected writes and connections among the events that Kafka logs at level INFO and above."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Iterable

from .._results.logs import Denial
from .._results.rejections import LoggedRejection
from .events import Event
from .recent import FAILED_LOGIN, LONGEST, count_denials

APPEND, CONNECTION, REQUEST, LOGIN = "append", "connection", "request", "login"
# Each pattern captures a topic or an address, and the reason.
PATTERNS = {
    # Newer versions of Kafka put the topic's id before its name.
    APPEND: re.compile(r"Error processing append operation on partition (?:\S+:)?([\w.-]+)-\d+ .*\n(?:\w+\.)*(.*)"),
    CONNECTION: re.compile(r"Rejected connection from \S*/(\S+), address already has the configured maximum of (\d+)"),
    REQUEST: re.compile(r"Unexpected error from \S*/([^\s;]+).*\n.*Invalid receive \(size = (\d+ larger than \d+)\)"),
    LOGIN: FAILED_LOGIN,
}
LOCAL_PORT = re.compile(r"channelId=\S+?:(\d+)-")
# A producer that has no right to a topic at all fails at Metadata, and never sends a write.
OF_PRODUCERS = re.compile(
    r"= (?:Topic|TransactionalId):.* for request = (?:Produce|Metadata|FindCoordinator|InitProducerId|AddPartitionsToTxn)\b"
)
MOST = 20


def normalize_address(text: str) -> str:
    """Return an address in its short form, which Java does not use for IPv6. Any other text is returned unchanged."""
    try:
        return str(ipaddress.ip_address(text.strip("[]").partition("%")[0]))
    except ValueError:
        return text


def count_rejections(events: list[Event], since: float) -> list[LoggedRejection]:
    """Return the most frequent rejections of each kind, with their latest detail. Only those from `since` on are counted."""
    rejections: list[LoggedRejection] = []
    for kind, pattern in PATTERNS.items():
        groups: dict[tuple[str, str], LoggedRejection] = {}
        for event in events:
            if match := pattern.search(event.text):
                subject, detail = normalize_address(match.group(1)), match.group(2)[:LONGEST]
                key, port = (subject, re.sub(r"\d+", "", detail.partition(":")[0])), LOCAL_PORT.search(event.text)
                earlier = groups[key]["count"] if key in groups else 0
                groups[key] = {
                    "kind": kind,
                    "subject": subject,
                    "detail": detail,
                    "port": int(port.group(1)) if port else 0,
                    "count": earlier + (event.time >= since),
                }
        rejections += sorted(groups.values(), key=lambda rejection: -rejection["count"])[:MOST]
    return rejections


def count_denied_writes(events: Iterable[Event], since: float) -> list[Denial]:
    """Return the denials from `since` on that stop a producer."""
    return count_denials(event for event in events if event.time >= since and OF_PRODUCERS.search(event.text))[:MOST]
