# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Temporary log levels of a node, kept in a file on its host until they end. Runs on hosts.

The file is the single source of truth: `{"levels": {logger: {"level": "DEBUG", "until": 1763871234, "invocation": "…"}}}`.
A level is active until its end, as long as the process that it was set for is running (a restart of Kafka ends it).
Code that sets a node's levels applies the active ones on top of the declared ones; code that finds ended ones sets the declared
level, and then removes them from the file.
"""

from __future__ import annotations

import contextlib
import fcntl
import json
import os
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from .._files.atomic import replace_file
from .._files.directories import make_directory

STATE = "/var/lib/kraftops_kafka/log_levels.json"


@dataclass(frozen=True)
class Temporary:
    """A level with its end in seconds since 1970, valid for one start of Kafka."""

    level: str
    until: float
    invocation: str


def read_state(path: str = STATE) -> dict[str, Temporary]:
    """Return all temporary levels by logger, including ended ones; empty if the file is missing or invalid."""
    try:
        with open(path, encoding="utf-8") as stream:
            entries: dict[str, Any] = json.load(stream)["levels"]
            return {str(name): Temporary(**entry) for name, entry in entries.items()}
    except (OSError, ValueError, KeyError, TypeError, AttributeError):
        return {}


def select_active(entries: Mapping[str, Temporary], now: float, invocation: str) -> dict[str, Temporary]:
    """Return the levels that apply to the running process."""
    return {name: entry for name, entry in entries.items() if entry.until > now and entry.invocation == invocation}


def get_levels(entries: Mapping[str, Temporary]) -> dict[str, str]:
    """Return {logger: level}."""
    return {name: entry.level for name, entry in entries.items()}


def write_state(entries: Mapping[str, Temporary], path: str = STATE) -> None:
    """Write the remaining temporary levels atomically; remove the file if there are none."""
    if not entries:
        with contextlib.suppress(FileNotFoundError):
            os.unlink(path)
        return
    make_directory(os.path.dirname(path))
    text = json.dumps({"levels": {name: vars(entry) for name, entry in sorted(entries.items())}}, indent=2)
    replace_file(path, text + "\n")


@contextlib.contextmanager
def lock_state(path: str = STATE) -> Iterator[None]:
    """Hold this while reading the file, setting levels and writing the file: a run and a timer may overlap."""
    make_directory(os.path.dirname(path))
    with open(os.open(path + ".lock", os.O_WRONLY | os.O_CREAT, 0o600), "wb") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        yield
