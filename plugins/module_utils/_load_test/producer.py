# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Run kafka-producer-perf-test, and read its figures while it runs. Its summary includes the start, so it is a last resort."""

from __future__ import annotations

import os
import re
import secrets
import subprocess
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

from .._base.versions import minor_of
from .rounds import Round

# The host's script, which knows the cluster's address and login.
TOOL = "/usr/local/bin/kafka-producer-perf-test"
# A broker takes one request at a time from a connection, so only large requests keep it busy.
PROPERTIES = (
    "acks=all",
    "batch.size=262144",
    "buffer.memory=8388608",
    "client.id=kraftops-load-test",
    # If the first batch reaches a new partition too early and the second does not, an idempotent producer retries for two minutes.
    "enable.idempotence=false",
    "linger.ms=0",
    "max.request.size=2097152",
)
WINDOW = re.compile(
    r"^(\d+) records sent, ([\d.]+) records/sec .*, ([\d.]+) ms avg latency, ([\d.]+) ms max latency\.$", re.MULTILINE
)


class Window(NamedTuple):
    """The messages that were acknowledged in some seconds."""

    messages: int
    seconds: float
    mean_ms: float
    worst_ms: float


def parse_windows(output: str) -> list[Window]:
    """Return the lines of progress in the tool's output."""
    return [
        Window(int(messages), int(messages) / max(float(pace), 0.05), float(mean), float(worst))
        for messages, pace, mean, worst in WINDOW.findall(output)
    ]


def parse_summary(output: str) -> list[Window]:
    """Return the last line of a run that has ended. Where a line of progress ends, it goes on with percentiles."""
    return parse_windows(re.sub(r"(?<=max latency),.*", ".", output))[-1:]


def join_windows(windows: list[Window]) -> Window:
    """Return several windows as one."""
    messages = sum(window.messages for window in windows)
    mean = sum(window.mean_ms * window.messages for window in windows) / messages
    return Window(messages, sum(window.seconds for window in windows), mean, max(window.worst_ms for window in windows))


def write_payloads(path: Path, size: int) -> None:
    """Write a megabyte of random messages. The tool would otherwise spend a core on drawing each byte."""
    path.write_text("\n".join(secrets.token_urlsafe(size)[:size] for _line in range(2**20 // size)), encoding="ascii")


def build_command(version: str, topic: str, planned: Round, payloads: Path) -> list[str]:
    """Return the command line of one producer."""
    option = "--command-property" if minor_of(version) >= (4, 2) else "--producer-props"
    bounds = ("--num-records", str(planned.messages), "--throughput", f"{planned.pace:.3f}")
    return [TOOL, "--topic", topic, "--payload-file", str(payloads), *bounds, option, *PROPERTIES]


class Producer:
    """One process of the tool."""

    def __init__(self, command: list[str], log: Path) -> None:
        """Start it."""
        self._log = log
        with log.open("wb") as stream:
            self.process = subprocess.Popen(command, stdout=stream, stderr=stream)  # noqa: S603 (no shell)

    def close(self) -> None:
        """End it at once; what it has not sent yet does not matter."""
        self.process.kill()
        self.process.wait()

    def read_output(self) -> str:
        """Return what it has printed."""
        return self._log.read_text(encoding="utf-8", errors="replace")

    def read_threads(self) -> dict[str, float]:
        """Return the CPU seconds of each thread, except those that compile its code."""
        seconds = {}
        for path in Path(f"/proc/{self.process.pid}/task").glob("*/stat"):
            with suppress(OSError):
                name, _bracket, fields = path.read_text(encoding="utf-8").rpartition(")")
                if "Compiler" not in name:
                    seconds[name] = sum(map(int, fields.split()[11:13])) / os.sysconf("SC_CLK_TCK")
        return seconds
