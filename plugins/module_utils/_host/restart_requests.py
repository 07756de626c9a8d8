# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A host's note of a requested restart or reboot, by which a later run knows whether it has happened since."""

from __future__ import annotations

import json
from typing import TypedDict

from .info import read_text

FILE = "/var/lib/kraftops/requests.json"
RESTART, REBOOT = "restart", "reboot"
# After that, a request is taken as abandoned, and the next one restarts every node.
LIFETIME_SECONDS = 7 * 24 * 3600


class _RequestNote(TypedDict):
    mark: str
    since: float


class RequestNote(_RequestNote, total=False):
    """One request. Earlier releases did not store whether the run had `named` the host."""

    named: bool


def read_marks(invocation: str) -> dict[str, str]:
    """Return what changes with a restart of Kafka, and with a reboot. In a container, only the start of its first process tells."""
    began = read_text("/proc/1/stat").rpartition(")")[2].split()[19:20]
    return {RESTART: invocation, REBOOT: " ".join([read_text("/proc/sys/kernel/random/boot_id").strip(), *began])}


def read_requests(now: float) -> dict[str, RequestNote]:
    """Return the requests that still count, each with its `mark`, its time, `since`, and perhaps `named`. A damaged note counts as none."""
    try:
        notes = json.loads(read_text(FILE))
        return {kind: note for kind, note in notes.items() if "mark" in note and now - note["since"] < LIFETIME_SECONDS}
    except (AttributeError, KeyError, TypeError, ValueError):
        return {}


def find_continued(requests: dict[str, RequestNote], named: bool) -> dict[str, RequestNote]:
    """Return the requests that a run continues. One that has `named` the host asks anew, unless the request had named it too."""
    return {kind: note for kind, note in requests.items() if not named or note.get("named")}


def find_served(requests: dict[str, RequestNote], marks: dict[str, str], named: bool = False) -> dict[str, float]:
    """Return the time of each request that the run continues and the host has served."""
    continued = find_continued(requests, named)
    return {kind: note["since"] for kind, note in continued.items() if note["mark"] != marks.get(kind, note["mark"])}
