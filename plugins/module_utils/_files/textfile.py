# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Write metrics of commands on a host in the text format of node_exporter's textfile collector."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field

from .atomic import replace_file


@dataclass
class Gauge:
    """One metric and its samples."""

    name: str
    help: str
    samples: list[tuple[dict[str, str], float]] = field(default_factory=list)
    kind: str = "gauge"

    def add(self, value: float, **labels: str) -> None:
        """Add a sample."""
        self.samples.append((labels, value))


def write_textfile(path: str, metrics: Iterable[Gauge]) -> None:
    """Write the metrics atomically: readers see either the old or the new ones."""
    # No sync: this runs every minute next to Kafka's disks, and a file lost in a power failure is soon written again.
    replace_file(path, render_metrics(metrics), durable=False)


def render_metrics(metrics: Iterable[Gauge]) -> str:
    """Return the metrics as text, without those that have no samples."""
    lines = []
    for metric in metrics:
        if metric.samples:
            lines += [f"# HELP {metric.name} {metric.help}", f"# TYPE {metric.name} {metric.kind}"]
            lines += [f"{metric.name}{format_labels(labels)} {value:.16g}" for labels, value in metric.samples]
    return "".join(f"{line}\n" for line in lines)


def format_labels(labels: Mapping[str, str]) -> str:
    """Return the label part of a series."""
    return "{" + ",".join(f'{name}="{_escaped(value)}"' for name, value in labels.items()) + "}" if labels else ""


def _escaped(value: str) -> str:
    return value.replace("\\", "\\\\").replace('"', '\\"').replace("\n", "\\n")
