"""Measure the built-in lag exporter on its monitoring host: python3 lag.py SETTINGS_FILE [URL ...].

It times complete readings with their page, in turn with scrapes of other exporters of the same cluster at the URLs. It then replays
the brokers' answers, once as they were and once with ten copies of every topic and group. The groups must have no members.
"""

from __future__ import annotations

import os
import resource
import statistics
import sys
import time
import tracemalloc
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import Any
from urllib.request import urlopen

sys.path.insert(0, "/opt/kafka_lag_exporter/lib")

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.client_node import ClientNode
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import LIBRARY
from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint
from ansible_collections.kraftops.kafka.plugins.module_utils._lag.page import render_page
from ansible_collections.kraftops.kafka.plugins.module_utils._lag.reading import Reader
from ansible_collections.kraftops.kafka.plugins.module_utils._lag.service import make_reader
from ansible_collections.kraftops.kafka.plugins.module_utils._lag.settings import (
    PASSWORD_VARIABLE,
    Settings,
    parse_settings,
)

ROUNDS = 5
NAMES = ("name", "group_id")


class Replay(ClientNode):
    """Asks the broker each request once, and from then on decodes the recorded bytes. The copies of a name end with a digit each."""

    def __init__(self, endpoint: Endpoint, settings: Settings, copies: int) -> None:
        """Connect."""
        super().__init__(endpoint, settings.login, 60)
        self._copies = copies
        self._recorded: dict[bytes, Callable[[], Any]] = {}

    def close(self) -> None:
        """Stay connected for the next reading."""

    def _ask(self, request: Any) -> Any:
        version = self._supported.api_version(request)
        sent = bytes(request.encode(version=version))
        if sent not in self._recorded:
            answers = [
                self._ask_about_copy(type(request).decode(sent, version=version), version, str(copy))
                for copy in range(self._copies)
            ]
            for answer in answers[1:]:
                list_entries(answers[0]).extend(list_entries(answer))
            encoded = bytes(answers[0].encode(version=version))
            self._recorded[sent] = partial(type(answers[0]).decode, encoded, version=version)
        return self._recorded[sent]()

    def _ask_about_copy(self, request: Any, version: int, digit: str) -> Any:
        # decode() leaves these unset.
        request._header, request._min_version, request._max_version = None, version, version
        entries = list_entries(request)
        entries[:] = [entry for entry in entries if any(getattr(entry, key, "").endswith(digit) for key in NAMES)]
        rename(request, lambda name: name[:-1])
        answer = super()._ask(request)
        answer._header = None
        rename(answer, lambda name: name + digit)
        return answer


def list_entries(message: Any) -> list[Any]:
    """Return the groups of a message, or else its topics."""
    entries: list[Any] | None = getattr(message, "groups", getattr(message, "topics", None))
    return [] if entries is None else entries


def rename(message: Any, change: Callable[[str], str]) -> None:
    """Change the names of all groups and topics in a message."""
    for entry in list_entries(message):
        for key in NAMES:
            if hasattr(entry, key):
                setattr(entry, key, change(getattr(entry, key)))
        rename(entry, change)


def read_page(reader: Reader) -> bytes:
    """Do what the exporter does for one page."""
    return render_page(reader.read(), 0).encode()


def scrape(url: str) -> bytes:
    """Return the page of another exporter."""
    with urlopen(url, timeout=300) as answer:  # noqa: S310 - the caller's own
        return bytes(answer.read())


def compare(candidates: dict[str, Callable[[], bytes]], clock: Callable[[], float]) -> None:
    """Run the candidates in turn, and print their median times."""
    seconds: dict[str, list[float]] = {name: [] for name in candidates}
    lines = {}
    for _round in range(ROUNDS):
        for name, read in candidates.items():
            started = clock()
            lines[name] = read().count(b"\n")
            seconds[name].append(clock() - started)
    first = statistics.median(next(iter(seconds.values())))
    for name, times in seconds.items():
        median = statistics.median(times)
        print(
            f"{name}: {median:.2f} s ({min(times):.2f} to {max(times):.2f}), ratio {median / first:.1f}, {lines[name]} lines"
        )


def main() -> None:
    """Print the figures."""
    sys.path.insert(0, LIBRARY)
    settings = parse_settings(Path(sys.argv[1]).read_text(encoding="utf-8"), os.environ.get(PASSWORD_VARIABLE, ""))
    reader = make_reader(settings)
    brokers = reader.read().brokers.values()
    compare(
        {"builtin": partial(read_page, reader), **{url: partial(scrape, url) for url in sys.argv[2:]}}, time.monotonic
    )
    print(f"peak memory of the process: {resource.getrusage(resource.RUSAGE_SELF).ru_maxrss * 1024 / 1e6:.0f} MB")
    replays: dict[str, Callable[[], bytes]] = {}
    for copies in (1, 10):
        nodes = {endpoint: Replay(endpoint, settings, copies) for endpoint in brokers}
        replay = replays[f"CPU time at size {copies}"] = partial(
            read_page, Reader(list(nodes), settings.filters, nodes.__getitem__)
        )
        replay()
        tracemalloc.start()
        replay()
        print(f"memory of a reading at size {copies}: {tracemalloc.get_traced_memory()[1] / 1e6:.0f} MB")
        tracemalloc.stop()
    compare(replays, time.process_time)


if __name__ == "__main__":
    main()
