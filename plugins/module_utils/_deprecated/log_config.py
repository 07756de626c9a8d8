# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the module loaded_state tells about a log configuration, and its successor does not."""

from __future__ import annotations

import hashlib
from typing import TypedDict

from .._files.java_properties import parse_properties

LOGGER = "log4j.logger."


class LogConfigDetails(TypedDict, total=False):
    """The keys that loaded_state adds to `log_config`."""

    loggers: dict[str, str]
    sha256: str


def describe_log_config(file: str, text: str) -> LogConfigDetails:
    """Return the digest of a log configuration of this collection, and the loggers that have a level of their own."""
    loggers = _parse_log4j(text) if file == "log4j.properties" else _parse_log4j2(text)
    return {"loggers": loggers, "sha256": hashlib.sha256(text.encode()).hexdigest() if file else ""}


def _parse_log4j(text: str) -> dict[str, str]:
    levels = {
        key.removeprefix(LOGGER) if key.startswith(LOGGER) else "root": value.split(",")[0].strip()
        for key, value in parse_properties(text).items()
        if key == "log4j.rootLogger" or key.startswith(LOGGER)
    }
    return {name: level for name, level in levels.items() if level != "INHERITED"}


def _parse_log4j2(text: str) -> dict[str, str]:
    """Read line by line, because hosts have no YAML library."""
    levels, name = {}, ""
    for line in text.partition("\n  Loggers:")[2].splitlines():
        key, _colon, value = line.strip().lstrip("- ").partition(":")
        value = value.strip().strip("\"'")
        if key in ("Root", "name"):
            name = value or "root"
        elif key == "level" and name:
            levels[name] = value
    return levels
