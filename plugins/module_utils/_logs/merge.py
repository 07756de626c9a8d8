# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Merge the events of many hosts' logs into one file, sorted by time, and summarize it."""

from __future__ import annotations

import heapq
import itertools
import os
from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from urllib.parse import unquote

from .._files.atomic import open_replacement
from .._results.logs import LogFetchResult
from .events import Event, format_time, group_events, sort_events
from .groups import ErrorGroups, describe_group

MAX_SHOWN = 20
Keyed = tuple[float, str, Event]


@dataclass
class MergedLogs:
    """The merged events, counted by host and level, and the groups of errors."""

    levels: dict[str, Counter[str]] = field(default_factory=dict)
    groups: ErrorGroups = field(default_factory=ErrorGroups)


def merge_logs(folder: str, dest: str, since: float) -> MergedLogs:
    """Write the logs in `folder`/<host>/<file> into one file, each line prefixed with its host; raise OSError on failure."""
    merged = MergedLogs()
    # Logs may be confidential, so only the file's owner can read it.
    with open_replacement(dest, mode=0o600) as out:
        streams = [_read_events(host, paths, since) for host, paths in _list_logs(folder)]
        for _time, host, event in heapq.merge(*streams, key=lambda entry: entry[0]):
            out.writelines(f"{host}: {line}\n".encode() for line in event.text.split("\n"))
            merged.levels.setdefault(host, Counter())[event.level] += 1
            merged.groups.add(host, event)
    return merged


def _list_logs(folder: str) -> Iterator[tuple[str, list[str]]]:
    """Yield the logs of all hosts, each with its parts, oldest first."""
    for host in sorted(os.listdir(folder)):
        names = sorted(os.listdir(os.path.join(folder, host)), key=_parse_name)
        for _log, parts in itertools.groupby(names, key=lambda name: _parse_name(name)[0]):
            yield unquote(host), [os.path.join(folder, host, name) for name in parts]


def _parse_name(name: str) -> tuple[str, int]:
    """Return the log that a file belongs to, and its position among the parts: server.log.2.gz comes before server.log.1."""
    log, _dot, rest = name.partition(".log")
    number = rest.strip(".").partition(".")[0]
    return log, -int(number) if number.isdigit() else 0


def _read_events(host: str, paths: list[str], since: float) -> Iterator[Keyed]:
    """Yield the events of one log, with only one open file at a time, because there may be many hosts."""
    yield from ((time, host, event) for time, event in sort_events(group_events(_read_lines(paths), since)))


def _read_lines(paths: list[str]) -> Iterator[str]:
    for path in paths:
        with open(path, encoding="utf-8", newline="\n") as lines:
            yield from lines


def summarize_logs(
    merged: MergedLogs, fetched: Mapping[str, LogFetchResult], missing: Mapping[str, str], dest: str
) -> list[str]:
    """Summarize the merged logs: counts by host, incomplete data, errors, and the path of the file."""
    lines = [_describe_host(host, merged.levels.get(host, Counter())) for host in fetched]
    for host, result in fetched.items():
        cut = result.get("cut")
        if cut is not None:
            lines.append(
                f"{host}: truncated to kafka_logs_max_bytes; only events since {format_time(cut)} are included. "
                "Choose a shorter range (kafka_logs_since, kafka_logs_until), or raise the limit."
            )
        if result.get("unreadable"):
            lines.append(
                f"{host}: no timestamps in {', '.join(result['unreadable'])}; the end of the file is included."
            )
    lines += [f"{host}: MISSING, {reason}" for host, reason in missing.items()]
    groups = merged.groups.rank()
    largest = groups[:MAX_SHOWN]
    total = sum(group.count for group in groups)
    lines.append(f"Errors ({total}), grouped by logger and message:" if groups else "No errors.")
    lines += [describe_group(group) for group in largest]
    if len(groups) > len(largest):
        lines.append(f"More groups in the file: {len(groups) - len(largest)}")
    return [*lines, f"All events, sorted by time: {dest}"]


def _describe_host(host: str, levels: Mapping[str, int]) -> str:
    counts = [f"{levels[level]} {level}" for level in ("FATAL", "ERROR", "WARN") if levels.get(level)]
    untimed = levels.get("", 0)
    note = f"; blocks of lines without a timestamp: {untimed}" if untimed else ""
    return f"{host}: {', '.join([f'{sum(levels.values()) - untimed} events', *counts])}{note}"
