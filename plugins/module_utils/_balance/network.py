# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Measure how much of their network links brokers use, with their node_exporters."""

from __future__ import annotations

import re
import time
from collections.abc import Mapping

from .._admin.node import ask_all
from .._base.local_http import get_answer
from .._base.monitoring_tls import make_context

SERIES = re.compile(
    r'^node_network_(receive_bytes_total|transmit_bytes_total|speed_bytes)\{device="([^"]+)"\} (\S+)', re.M
)
# A declared speed wins, because a virtual device may report more than it is allowed to use (docs/metrics.md).
SAID = re.compile(r'^kafka_host_network_speed_bytes\{device="([^"]+)"\} (\S+)', re.M)
Sample = Mapping[str, Mapping[str, float]]


def parse_counters(text: str) -> dict[str, dict[str, float]]:
    """Return the counters and the speed of each device that has a speed."""
    counters: dict[str, dict[str, float]] = {}
    for name, device, value in SERIES.findall(text):
        counters.setdefault(device, {})[name] = float(value)
    for device, value in SAID.findall(text):
        counters.setdefault(device, {})["speed_bytes"] = float(value)
    return {
        device: values for device, values in counters.items() if values.get("speed_bytes", 0) > 0 and len(values) == 3
    }


def measure_use(before: Sample, after: Sample, seconds: float) -> float:
    """Return the link utilization of the busiest device, in its busier direction."""
    parts = [0.0]
    for device, now in after.items():
        then = before.get(device)
        for name in ("receive_bytes_total", "transmit_bytes_total") if then else ():
            parts.append((now[name] - (then or {})[name]) / seconds / now["speed_bytes"])
    return max(parts)


class Links:
    """The network links of some brokers; two samples give the utilization in between."""

    def __init__(self, exporters: Mapping[str, str]) -> None:
        """Take the first sample."""
        self.exporters = exporters
        self.begun = time.monotonic()
        self.before = self._ask_all()

    def _ask_all(self) -> dict[str, dict[str, dict[str, float]]]:
        """Ask all in parallel, so that one that does not answer does not delay the samples of the others."""
        answers, _silent = ask_all(self.exporters, self._ask)
        return answers

    def _ask(self, _name: str, url: str) -> dict[str, dict[str, float]]:
        answer = get_answer(f"{url}/metrics", timeout=3, context=make_context())
        return parse_counters(answer.text) if answer and answer.status == 200 else {}

    def used(self) -> dict[str, float]:
        """Return the utilization of each broker whose exporter reports it."""
        seconds = max(time.monotonic() - self.begun, 0.001)
        after = self._ask_all()
        return {
            name: round(measure_use(self.before[name], after[name], seconds), 4)
            for name in after
            if after[name] and self.before[name]
        }
