# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""A worker's log configuration, and its live levels."""

from __future__ import annotations

import json
from collections.abc import Mapping
from urllib.parse import quote

from .._base.versions import minor_of
from .._files.java_properties import write_properties
from .._model.connect import Worker
from . import layout
from .rest import Rest, RestError

ROOT, LOGGERS, NOT_FOUND = "root", "/admin/loggers", 404
# On 3.9, the scan of plug-ins warns about every optional class that is missing.
DEFAULT_LEVELS = {ROOT: "INFO", "org.reflections": "ERROR"}
FILE, FILE_SIZE, FILE_COUNT = f"{layout.LOGS}/connect.log", "50MB", 9
PATTERN = "[%d{yyyy-MM-dd'T'HH:mm:ss,SSSXXX}] %p %X{connector.context}%m (%c)%n"


def list_levels(worker: Worker) -> dict[str, str]:
    """Return the declared levels together with the defaults."""
    return dict(sorted({**DEFAULT_LEVELS, **worker.log_levels}.items()))


def describe_log_config(worker: Worker, version: str) -> tuple[str, str]:
    """Return the name and the content of the log configuration. Errors also go to the journal."""
    levels = list_levels(worker)
    root = levels.pop(ROOT)
    if minor_of(version) < (4, 0):
        return "log4j.properties", _render_log4j(root, levels)
    return "log4j2.yaml", _render_log4j2(root, levels)


def _render_log4j(root: str, levels: Mapping[str, str]) -> str:
    properties = {
        "log4j.rootLogger": f"{root}, FILE, STDOUT",
        "log4j.appender.STDOUT": "org.apache.log4j.ConsoleAppender",
        "log4j.appender.STDOUT.Threshold": "ERROR",
        "log4j.appender.FILE": "org.apache.log4j.RollingFileAppender",
        "log4j.appender.FILE.File": FILE,
        "log4j.appender.FILE.MaxFileSize": FILE_SIZE,
        "log4j.appender.FILE.MaxBackupIndex": str(FILE_COUNT),
    }
    for appender in ("FILE", "STDOUT"):
        properties[f"log4j.appender.{appender}.layout"] = "org.apache.log4j.PatternLayout"
        properties[f"log4j.appender.{appender}.layout.ConversionPattern"] = PATTERN
    return write_properties(properties | {f"log4j.logger.{name}": level for name, level in levels.items()})


def _render_log4j2(root: str, levels: Mapping[str, str]) -> str:
    configuration = {
        # Connect 4 does not list a logger that is OFF, so only the reload of this file resets one that has left the inventory.
        "monitorInterval": 5,
        "Appenders": {
            "Console": {"name": "STDOUT", "PatternLayout": {"pattern": PATTERN}},
            "RollingFile": {
                "name": "FILE",
                "fileName": FILE,
                "filePattern": f"{FILE}.%i",
                "PatternLayout": {"pattern": PATTERN},
                "SizeBasedTriggeringPolicy": {"size": FILE_SIZE},
                "DefaultRolloverStrategy": {"fileIndex": "min", "max": FILE_COUNT},
            },
        },
        "Loggers": {
            "Root": {"level": root, "AppenderRef": [{"ref": "FILE"}, {"ref": "STDOUT", "level": "ERROR"}]},
            "Logger": [{"name": name, "level": level} for name, level in levels.items()],
        },
    }
    return f"---\n{json.dumps({'Configuration': configuration}, indent=2)}\n"


def read_levels(rest: Rest, declared: Mapping[str, str]) -> dict[str, str]:
    """Return the live levels. The list of 3.9 lacks loggers that inherit, so declared ones are also asked for by name."""
    live = {name or ROOT: found["level"] for name, found in rest.call("GET", LOGGERS).items()}
    for name in declared.keys() - live.keys():
        try:
            live[name] = rest.call("GET", f"{LOGGERS}/{quote(name, safe='')}")["level"]
        except RestError as error:
            if error.status != NOT_FOUND:
                raise
            live[name] = "unset"
    return live


def find_drift(live: Mapping[str, str], declared: Mapping[str, str]) -> dict[str, str]:
    """Return the level that each differing logger should have: the root first, and then shorter names first."""
    drift = {}
    for name in sorted(live, key=lambda logger: (logger != ROOT, len(logger), logger)):
        parent = name
        while parent not in declared:
            parent = parent.rpartition(".")[0] or ROOT
        if live[name] != declared[parent]:
            drift[name] = declared[parent]
    return drift


def set_levels(rest: Rest, declared: Mapping[str, str]) -> None:
    """Set levels until all read back as declared. Each overwrites all loggers whose names begin alike, so read again after each."""
    done = set()
    while drift := find_drift(read_levels(rest, declared), declared):
        name, level = next(iter(drift.items()))
        if name in done:
            raise RestError(f"{rest.url} did not keep the level {level} for the logger {name}")
        rest.call("PUT", f"{LOGGERS}/{quote(name, safe='')}", {"level": level})
        done.add(name)
