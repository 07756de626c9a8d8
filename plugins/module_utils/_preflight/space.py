# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Disks that are too full for Kafka to start, and the way out, which the doctor shares."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Optional

from .._base.next_step import AGAIN, NextStep
from .._base.problems import Obstacle
from .._base.units import format_size
from .._model.model import Node
from .._results.host_report import HostReport

# A start writes checkpoints and indexes before retention can delete anything.
LEAST_BYTES = 4 << 20
SHOWN_TOPICS = 3
ENLARGE = "Enlarge the disk, or delete files that are not Kafka's. Never delete segments by hand"


def describe_topics(sizes: Mapping[str, int]) -> list[str]:
    """Return a line about the largest topics of a disk, if it has any."""
    largest = sorted(sizes, key=lambda topic: -sizes[topic])[:SHOWN_TOPICS]
    shown = ", ".join(f"{topic} ({format_size(sizes[topic])})" for topic in largest)
    return [f"largest topics: {shown}"] if largest else []


def advise_retention(cluster: str, sizes: Mapping[str, int], used: int) -> Optional[NextStep]:
    """Return the step that shrinks the largest topic; None if that is one of Kafka's own, or if other files fill the disk."""
    topic = max(sizes, key=lambda name: sizes[name], default="")
    if not topic or topic.startswith("__") or sum(sizes.values()) < used / 2:
        return None
    text = f"Only if the disk cannot grow and {topic} may lose old messages, shorten its retention in kafka_topics"
    return NextStep(text, "free_space", {"kafka_confirm_data_loss": f"{cluster}:{topic}"})


def check_space(node: Node, report: HostReport) -> Iterator[Obstacle]:
    """Yield each full file system of a node, unless it runs and can go on with another data disk."""
    full = [item for item in report["directories"] if item["free_bytes"] < LEAST_BYTES]
    paths = {item["path"] for item in full}
    # A process alone proves nothing: Kafka 3.9 starts on a full disk, and ends at its first write.
    if report["kafka_active"] and node.metadata_log_dir not in paths and {*node.log_dirs} - paths:
        return
    # The data directories come last, and so stand for a file system that they share with the metadata log.
    for mountpoint, directory in {item["mountpoint"]: item for item in full}.items():
        sizes = report.get("topic_sizes", {}).get(mountpoint, {})
        step = advise_retention(node.cluster, sizes, directory["size_bytes"])
        variable = "kafka_log_dirs" if directory["path"] in node.log_dirs else "kafka_metadata_log_dir"
        space = f"{format_size(directory['free_bytes'])} of {format_size(directory['size_bytes'])} free"
        facts = [f"Kafka cannot run, because the disk {mountpoint} is full ({space})", *describe_topics(sizes)]
        fix = "Enlarge the disk and run again, or shorten a topic's retention" if step else ENLARGE
        step = step or NextStep(f"{fix}. Then run again", AGAIN)
        yield Obstacle(node.name, variable, directory["path"], "; ".join(facts), fix, step)
