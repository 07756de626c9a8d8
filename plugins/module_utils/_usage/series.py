# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Scrape the JMX exporter of this host, and read the series in one scrape or in two."""

from __future__ import annotations

import re
import socket
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from .._base.endpoint import Endpoint
from .._base.heartbeat import SILENT_SECONDS
from .._base.local_http import get_slow_answer

CONNECT_SECONDS = 1
LABEL = re.compile(r'(\w+)="((?:[^"\\]|\\.)*)"')


def find_agent(port: int, addresses: Iterable[str]) -> str:
    """Return the agent's URL on the first of this host's addresses that it is bound to. It has no TLS, also behind its proxy."""
    for address in addresses:
        try:
            socket.create_connection((address, port), CONNECT_SECONDS).close()
        except OSError:
            continue
        return f"http://{Endpoint(address, port)}"
    raise OSError(f"no JMX exporter listens on port {port}")


def scrape_agent(port: int, addresses: Iterable[str], longest: int) -> str:
    """Return the metrics of this host's agent."""
    answer = get_slow_answer(f"{find_agent(port, addresses)}/metrics", SILENT_SECONDS, longest)
    if answer is None:
        raise OSError(f"the JMX exporter on port {port} did not answer")
    if answer.status != 200:
        raise OSError(f"the JMX exporter on port {port} answered with status {answer.status}")
    return answer.text


def list_series(text: str, name: str) -> Iterator[tuple[dict[str, str], float]]:
    """Yield labels and value of each series with a name."""
    for match in re.finditer(rf"^{name}(?:\{{(.*)\}})? (\S+)$", text, re.MULTILINE):
        yield {key: unescape_label(value) for key, value in LABEL.findall(match.group(1) or "")}, float(match.group(2))


def unescape_label(text: str) -> str:
    """Undo the escapes of Prometheus' text format, or the same ones of a quoted JMX name."""
    return re.sub(r"\\(.)", lambda match: "\n" if match.group(1) == "n" else match.group(1), text)


class ScrapePair(NamedTuple):
    """Two scrapes of a node, some seconds apart."""

    before: str
    after: str
    seconds: float

    def list_increases(self, name: str) -> list[tuple[dict[str, str], float]]:
        """Return by how much each series of a counter has grown. One that is new or was reset counts from zero."""
        earlier = {frozenset(labels.items()): value for labels, value in list_series(self.before, name)}
        increases = []
        for labels, value in list_series(self.after, name):
            start = earlier.get(frozenset(labels.items()), 0)
            increases.append((labels, value - start if value >= start else value))
        return increases
