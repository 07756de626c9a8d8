# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Set the declared and the temporary log levels of one node, even across a reload of its file, and read them back."""

from __future__ import annotations

import os
import time
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from typing import Optional

from .._admin.loggers import LoggersNode
from .._base.endpoint import Endpoint
from .._base.waiting import Wait
from .._host.info import read_text
from .._host.node_file import read_invocation
from .._host.process_state import FOLDER, STATE, parse_state
from .._results.log_levels import ChangedLevel, LogLevelsResult, TemporaryLevel
from . import temporary as temporary_levels
from .apply import apply_levels
from .levels import Levels, find_missing_loggers, find_similar_loggers, is_marker, plan_changes
from .temporary import Temporary

# log4j2 checks its file every 5 s (monitorInterval), and then needs a moment to load it.
RELOAD_SECONDS = 8.0
WATCHED = "log4j2.yaml"


@dataclass(frozen=True)
class Request:
    """The requested levels: declared ones, and temporary ones ({} ends them, None leaves them unchanged).

    `marker` is a logger in the log configuration at `path`: a node that lists it has loaded exactly that text.
    """

    path: str
    declared: Levels
    marker: str = ""
    temporary: Optional[Levels] = None
    ttl: int = 0
    await_reload: bool = False
    check_mode: bool = False


@dataclass(frozen=True)
class Outcome:
    """The node's answer, and the changes. `refused` has the levels that still differ from the declared ones."""

    reason: str = ""
    set_up: bool = True
    answered: bool = False
    version: str = ""
    loaded: Optional[bool] = None
    changes: list[ChangedLevel] = field(default_factory=list)
    missing_loggers: dict[str, list[str]] = field(default_factory=dict)
    temporary: list[TemporaryLevel] = field(default_factory=list)
    refused: list[str] = field(default_factory=list)
    temporary_changed: bool = False

    def as_result(self) -> LogLevelsResult:
        """Return what the module returns."""
        return {
            "reason": self.reason or "; ".join(self.refused),
            "set_up": self.set_up,
            "answered": self.answered,
            "version": self.version,
            "loaded": self.loaded,
            "changes": self.changes,
            "missing_loggers": self.missing_loggers,
            "temporary": self.temporary,
        }


class NodeLevels:
    """The log levels of one node, read and set at its own listener."""

    def __init__(self, node: tuple[Endpoint, int], request: Request, start_timer: Callable[[float], None]) -> None:
        """Take the node as (endpoint, id). `start_timer` creates a timer for a time in seconds since 1970."""
        self.endpoint, self.node_id = node
        self.request = request
        self.start_timer = start_timer

    def apply(self, now: float) -> Outcome:
        """Set what differs and read it back; in check mode, only read. Raise AdminError if the node does not answer."""
        before = temporary_levels.read_state()
        start = read_invocation()
        with LoggersNode(self.endpoint) as node:
            first = node.log_levels(self.node_id)
            after = self._merge_temporary(before, first, start, now)
            declared = {**self.request.declared, **temporary_levels.get_levels(after)}
            if after and after != before and not self.request.check_mode:
                # Start the timers first, so that a run that is killed here leaves no level without an end.
                for until in sorted({entry.until for name, entry in after.items() if entry != before.get(name)}):
                    self.start_timer(until)
                temporary_levels.write_state(after)
            live = first if self.request.check_mode else self._set_levels(node, declared, bool(after))
        if not after and before and not self.request.check_mode:
            temporary_levels.write_state(after)
        return Outcome(
            answered=True,
            version=_read_version(),
            loaded=self.request.marker in live or not self.request.marker,
            changes=_list_changes(first, live, declared, after),
            missing_loggers=self._find_missing(live, declared),
            temporary=_list_temporary(after, now),
            refused=[] if self.request.check_mode else _list_refused(live, declared),
            temporary_changed=temporary_levels.select_active(before, now, start) != after,
        )

    def _merge_temporary(
        self, before: Mapping[str, Temporary], live: Levels, start: str, now: float
    ) -> dict[str, Temporary]:
        """Return the temporary levels that apply from now on, without loggers that do not exist on the node."""
        requested = self.request.temporary
        if requested is not None and not requested:
            return {}
        until = round(now + self.request.ttl)
        new = {name: Temporary(level, until, start) for name, level in (requested or {}).items() if name in live}
        return {**temporary_levels.select_active(before, now, start), **new}

    def _set_levels(self, node: LoggersNode, declared: Levels, temporary: bool) -> dict[str, str]:
        """Set the levels, and again after a reload of the file, which drops them."""
        live = apply_levels(node, self.node_id, declared)
        if self.request.await_reload or temporary or find_missing_loggers(live, self.request.declared):
            self._await_reload(node, live)
            live = apply_levels(node, self.node_id, declared)
        return live

    def _await_reload(self, node: LoggersNode, live: Levels) -> None:
        """Wait until the node has loaded its file; return at once if it does not watch the file."""
        if os.path.basename(self.request.path) != WATCHED:
            return
        # Do not wait for hours if the file was written while the clock was ahead.
        rest = min(os.path.getmtime(self.request.path) + RELOAD_SECONDS - time.time(), RELOAD_SECONDS)
        for attempt in Wait(rest):
            if self.request.marker in (node.log_levels(self.node_id) if attempt else live):
                return

    def _find_missing(self, live: Levels, declared: Levels) -> dict[str, list[str]]:
        """Return the loggers that do not exist on the node, each with the most similar existing ones."""
        missing = find_missing_loggers(live, {**declared, **(self.request.temporary or {})})
        return {name: find_similar_loggers(name, live) for name in missing}


def _list_changes(
    first: Levels, live: Levels, declared: Levels, temporary: Mapping[str, Temporary]
) -> list[ChangedLevel]:
    """Return the initial differences, and the loggers that a reload of the file has created since."""
    changes = [(change.logger, change.live, change.declared) for change in plan_changes(first, declared)]
    new = [name for name in sorted(declared) if name in live and name not in first and not is_marker(name)]
    return [
        {"logger": name, "live": before, "declared": level, "temporary": name in temporary}
        for name, before, level in [*changes, *((name, None, declared[name]) for name in new)]
    ]


def _list_temporary(entries: Mapping[str, Temporary], now: float) -> list[TemporaryLevel]:
    return [
        {"logger": name, "level": entry.level, "remaining_seconds": max(round(entry.until - now), 0)}
        for name, entry in sorted(entries.items())
    ]


def _list_refused(live: Levels, declared: Levels) -> list[str]:
    return [f"{change.logger} is {change.live}, not {change.declared}" for change in plan_changes(live, declared)]


def _read_version() -> str:
    """Return the version of the running process, as recorded at its start."""
    words, _files = parse_state(read_text(os.path.join(FOLDER, STATE)))
    return words.get("kafka_version", "") if words.get("invocation") == read_invocation() else ""
