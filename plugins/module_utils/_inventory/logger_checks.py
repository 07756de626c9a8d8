# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Which loggers a Kafka version has, to warn about levels that have no effect."""

from __future__ import annotations

import difflib
from collections.abc import Collection, Mapping
from functools import cache

from .._base.problems import Findings
from .._base.versions import minor_of
from .._logging.levels import ROOT, find_similar_loggers
from .._model.model import Model
from . import logger_names as data
from .variable_reader import HostReader

OVERRIDE = "kafka_log_level_override"
VARIABLES = (
    "kafka_log_levels",
    "kafka_log_levels_brokers",
    "kafka_log_levels_controllers",
    "kafka_log_levels_host",
)
# Roots of the libraries on Kafka's class path (folder libs of 3.9 and 4.3), and of Java itself.
LIBRARIES = (
    "com.fasterxml",
    "com.yammer",
    "io.netty",
    "jakarta",
    "java",
    "javax",
    "jdk",
    "org.apache.commons",
    "org.apache.log4j",
    "org.apache.logging",
    "org.apache.zookeeper",
    "org.eclipse.jetty",
    "org.glassfish",
    "org.jose4j",
    "sun",
)
CLOSE = 0.8
NAMED = 3


@cache
def names_of(line: tuple[int, int]) -> frozenset[str]:
    """Return the loggers of a Kafka minor version: classes and their packages. An unknown version is treated as the newest."""
    known = [tuple(int(part) for part in version.split(".")) for version in data.LINES]
    index = max((at for at, version in enumerate(known) if version <= line), default=0)
    loggers = list(data.NAMED)
    for package, entries in data.CLASSES.items():
        for entry in entries.split():
            name, _colon, versions = entry.partition(":")
            if _covers(versions, index):
                loggers.append(f"{package}.{name}")
    names: set[str] = set()
    for logger in loggers:
        names.update(_with_parents(logger))
    return frozenset(names)


def _covers(lines: str, index: int) -> bool:
    """Return whether a range such as 3.9-4.1, or a comma-separated list, includes a version; an empty one includes all."""
    if not lines:
        return True
    parts = [[data.LINES.index(end) for end in part.split("-")] for part in lines.split(",")]
    return any(ends[0] <= index <= ends[-1] for ends in parts)


def _with_parents(name: str) -> list[str]:
    parts = name.split(".")
    return [".".join(parts[:end]) for end in range(1, len(parts) + 1)]


def logger_exists(logger: str, line: tuple[int, int]) -> bool:
    """Return whether Kafka has a logger with this name or prefix. The logger of an inner class counts as its outer class."""
    return logger == ROOT or logger.partition("$")[0] in names_of(line)


def is_library(logger: str) -> bool:
    """Return whether a logger belongs to a library that Kafka ships with."""
    return any(f"{logger}.".startswith(f"{root}.") for root in LIBRARIES)


@cache
def suggest_loggers(logger: str, line: tuple[int, int]) -> list[str]:
    """Return likely matches: loggers with a similar name, or a similar last part."""
    names = sorted(names_of(line))
    if not logger.lower().startswith(("kafka", "org.apache.kafka")):
        return difflib.get_close_matches(logger, names, n=NAMED, cutoff=CLOSE)
    by_last_part: dict[str, list[str]] = {}
    for name in names:
        by_last_part.setdefault(name.rpartition(".")[2].lower(), []).append(name)
    ends = difflib.get_close_matches(logger.rpartition(".")[2].lower(), by_last_part, n=1, cutoff=CLOSE)
    candidates = list(find_similar_loggers(logger, names, NAMED))
    for end in ends:
        candidates += by_last_part[end]
    return sorted(dict.fromkeys(candidates), key=lambda name: -_likeness(logger, name))[:NAMED]


def _likeness(logger: str, name: str) -> float:
    return difflib.SequenceMatcher(None, logger.lower(), name.lower()).ratio()


def warn_unknown(
    model: Model, readers: Mapping[str, HostReader], override: Collection[str], findings: Findings
) -> None:
    """Warn about levels that have no effect. Plug-ins add their own loggers, so nothing is rejected."""
    for node in model.nodes.values():
        version = model.clusters[node.cluster].version
        if not version:
            continue
        line = minor_of(version)
        for logger in sorted({*node.log_levels, *override}):
            if logger_exists(logger, line) or is_library(logger):
                continue
            wanted = [name for name in VARIABLES if logger in readers[node.name].get(name)] or [OVERRIDE]
            right = suggest_loggers(logger, line)
            fix = (
                f"Did you mean {' or '.join(right)}? Keep this entry only if a plug-in has that logger"
                if right
                else "Keep this entry only if a plug-in has that logger"
            )
            why = f"Kafka {version} has no logger with this name or prefix, so the level has no effect"
            findings.warning("unknown_logger", (node.name, f"{wanted[-1]}[{logger}]"), None, why, fix)
