# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compare the declared log levels of a node with the live ones, and plan the changes.

Both are maps of {logger: level}, with the root logger called `root` as Kafka does:
`declared` has the levels from the log configuration and from temporary changes on top of it. A logger that is not in it
inherits.
`live` has the effective level of every logger that exists on the node; Kafka does not report which are inherited.
log4j2 (4.x) and reload4j (3.9) inherit alike. A level is removed from a logger only if its effective level is incorrect.
"""

from __future__ import annotations

import difflib
import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from typing import Optional

Levels = Mapping[str, str]

ROOT = "root"
# These fill a disk within hours.
VERBOSE = ("DEBUG", "TRACE")
# The log configuration carries a logger of this name plus a digest of its content: the node that lists it has loaded it.
LOADED_PREFIX = "kraftops.loaded."


@dataclass(frozen=True)
class LevelChange:
    """One logger whose live level differs from the declared one; `value` is the level to set, None to inherit again."""

    logger: str
    live: str
    declared: str
    value: Optional[str]


def list_parents(logger: str) -> Iterator[str]:
    """Yield the loggers that a logger inherits from, nearest first, root last."""
    while "." in logger:
        logger = logger.rpartition(".")[0]
        yield logger
    yield ROOT


def get_effective_level(logger: str, declared: Levels) -> str:
    """Return the declared level of a logger, else that of the nearest parent with one."""
    if logger in declared:
        return declared[logger]
    return next(declared[name] for name in list_parents(logger) if name in declared)


def find_drift(live: Levels, declared: Levels) -> dict[str, str]:
    """Return {logger: declared level} for each logger of the node with a different live level."""
    return {
        name: level
        for name in sorted(live)
        if not is_marker(name) and (level := get_effective_level(name, declared)) != live[name]
    }


def plan_changes(live: Levels, declared: Levels) -> list[LevelChange]:
    """Return the levels to set and to remove, parents first, so that every logger of the node gets its declared level.

    A logger with the same incorrect level as its parent is expected to follow the parent. If it does not, because the level is
    its own, it shows after the parent is corrected: call again with the new live levels.
    """
    drift = find_drift(live, declared)
    causes = [name for name in drift if name in declared or not _may_inherit(name, live, drift)]
    return [LevelChange(name, live[name], drift[name], declared.get(name)) for name in sorted(causes, key=_sort_key)]


def find_missing_loggers(live: Levels, declared: Levels) -> list[str]:
    """Return the loggers with a declared level that do not exist on the node, so that it cannot be set."""
    return sorted(name for name in declared if name not in live and not is_marker(name))


def find_similar_loggers(name: str, existing: Iterable[str], limit: int = 3) -> list[str]:
    """Return the existing loggers with the most similar names or the same last part."""
    candidates = sorted(logger for logger in set(existing) if not is_marker(logger))
    lowered = {logger.lower(): logger for logger in reversed(candidates)}
    close = [lowered[match] for match in difflib.get_close_matches(name.lower(), lowered, n=limit, cutoff=0.75)]
    last = name.lower().rpartition(".")[2].rstrip("$")
    same_end = [logger for logger in candidates if logger.lower().rpartition(".")[2].rstrip("$") == last]
    return list(dict.fromkeys([*same_end, *close]))[:limit]


def is_marker(logger: str) -> bool:
    """Return whether a logger is only the marker of the loaded log configuration."""
    return logger.startswith(LOADED_PREFIX)


def find_marker(text: str) -> str:
    """Return the marker in the text of a log configuration, if any."""
    match = re.search(rf"{re.escape(LOADED_PREFIX)}[0-9a-f]+", text)
    return match.group(0) if match else ""


def _may_inherit(name: str, live: Levels, drift: Levels) -> bool:
    """Return whether a logger may have inherited its incorrect level from its parent."""
    parent = next((logger for logger in list_parents(name) if logger in live), ROOT)
    return parent in drift and live.get(parent) == live[name]


def _sort_key(name: str) -> tuple[int, str]:
    return (0 if name == ROOT else 1 + name.count("."), name)
