# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Manage silences in Alertmanager, and check which alerts may be silenced."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta, timezone
from http.client import responses
from typing import Any, Optional, TypedDict
from urllib.error import URLError

from .._base.local_http import send_request
from .._base.monitoring_tls import make_context

# Alerts that planned work never explains: partitions without a leader or without enough replicas, lost data, no controller, dead disks.
NEVER = frozenset(
    (
        "KafkaConsumerLostData",
        "KafkaMultipleActiveControllers",
        "KafkaNoActiveController",
        "KafkaOfflineLogDir",
        "KafkaOfflinePartitions",
        "KafkaUncleanLeaderElection",
        "KafkaUnderMinIsrPartitions",
        "Watchdog",
    )
)
TIMEOUT = 5.0
API = "/api/v2"


class Matcher(TypedDict):
    """A condition on a label, in Alertmanager's API."""

    name: str
    value: str
    isRegex: bool
    isEqual: bool


class Silence(TypedDict, total=False):
    """A silence in Alertmanager's API. A new one has no `id` and no `status`."""

    id: str
    status: dict[str, str]
    matchers: list[Matcher]
    startsAt: str
    endsAt: str
    createdBy: str
    comment: str


class AlertmanagerError(Exception):
    """No Alertmanager answered, or one rejected a request; the text says why."""


@dataclass(frozen=True)
class Wanted:
    """The desired silence: for these alerts with these labels."""

    alerts: tuple[str, ...]
    labels: Mapping[str, str]
    author: str

    @property
    def matchers(self) -> list[Matcher]:
        """Return Alertmanager's matchers; alert names are plain words and need no escapes."""
        names: Matcher = {"name": "alertname", "value": "|".join(sorted(self.alerts)), "isRegex": True, "isEqual": True}
        rest: list[Matcher] = [
            {"name": name, "value": value, "isRegex": False, "isEqual": True}
            for name, value in sorted(self.labels.items())
        ]
        return [names, *rest]


def find_refusal(alerts: list[str], labels: Mapping[str, str]) -> str:
    """Return why a silence is not allowed, or an empty string if it is."""
    never = sorted(NEVER & set(alerts))
    if never:
        return f"{', '.join(never)}: cannot be silenced: it signals data loss or unavailability. Remove it from alerts."
    strange = sorted(name for name in alerts if not name.isidentifier())
    if strange:
        return f"{', '.join(strange)}: not an alert name. Name each alert in full; patterns are not supported."
    if not alerts:
        return "alerts is empty: that would silence everything. Name the alerts."
    return (
        "" if labels.get("instance") else "matchers has no instance: that would silence other nodes too. Name the node."
    )


class Alertmanager:
    """The first Alertmanager of a list that answers; those of one list share their silences."""

    def __init__(self, urls: list[str]) -> None:
        """Find the first one that answers, or raise AlertmanagerError."""
        failures = []
        for url in urls:
            try:
                self.url = url.rstrip("/")
                self._call("GET", "/status")
                return
            except AlertmanagerError as failure:
                failures.append(str(failure))
        raise AlertmanagerError("; ".join(failures) or "no Alertmanager is configured")

    def active(self, wanted: Wanted) -> Optional[Silence]:
        """Return the active or pending silence with exactly these matchers and author."""
        silences: list[Silence] = self._call("GET", "/silences")
        for silence in silences:
            same = _comparable(silence["matchers"]) == _comparable(wanted.matchers)
            if silence["status"]["state"] != "expired" and same and silence["createdBy"] == wanted.author:
                return silence
        return None

    def put(self, wanted: Wanted, comment: str, seconds: int, known: Optional[Silence]) -> str:
        """Create a silence that ends after `seconds`, or extend the `known` one; return its id."""
        now = datetime.now(timezone.utc)
        body: Silence = {
            "matchers": wanted.matchers,
            "startsAt": known["startsAt"] if known else now.isoformat(),
            "endsAt": (now + timedelta(seconds=seconds)).isoformat(),
            "createdBy": wanted.author,
            "comment": comment,
        }
        if known:
            body["id"] = known["id"]
        return str(self._call("POST", "/silences", body)["silenceID"])

    def remove(self, identity: str) -> None:
        """Expire a silence now."""
        self._call("DELETE", f"/silence/{identity}")

    def _call(self, method: str, path: str, body: Optional[Silence] = None) -> Any:
        try:
            status, text = send_request(method, self.url + API + path, TIMEOUT, make_context(), body=body)
        except URLError as error:
            raise AlertmanagerError(f"{self.url} did not answer: {error.reason}") from error
        if status >= 300:
            raise AlertmanagerError(f"{self.url} returned {status}: {text.strip() or responses.get(status, 'no text')}")
        try:
            return json.loads(text) if text else None
        except ValueError as error:
            why = "but not from Alertmanager's API; a proxy may have answered with its login page"
            raise AlertmanagerError(f"{self.url} returned {status}, {why}") from error


def seconds_left(silence: Silence, now: datetime) -> float:
    """Return the remaining time of a silence."""
    text = str(silence["endsAt"]).replace("Z", "+00:00")
    head, dot, rest = text.partition(".")
    # Python 3.9 only parses three or six decimals of a second; Alertmanager writes any number of them.
    whole = head + (f".{rest[: rest.index('+')][:6]:0<6}+00:00" if dot else "")
    return (datetime.fromisoformat(whole) - now).total_seconds()


def _comparable(matchers: list[Matcher]) -> list[tuple[str, str, bool, bool]]:
    return sorted(
        (matcher["name"], matcher["value"], matcher["isRegex"], matcher.get("isEqual", True)) for matcher in matchers
    )
