# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Fit the size of Kafka's log files to their file system, as _host/log_filesystem.py describes it."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from .._model.model import Model, Node
from .._results.host_report import HostReport, LogFilesystem
from .config import compute_log_limits

MIB = 1 << 20
# There are few steps, and free space plays no part, because Kafka 3.9 needs a restart for each new size.
SIZES = tuple(number * MIB for number in (500, 200, 100, 50, 20, 10, 5, 2, 1))


def compute_total(node: Node, disk: LogFilesystem) -> int:
    """Return the maximum size of a node's logs, heap dump and journal in bytes."""
    return sum(compute_log_limits(node).values()) + int(disk["journal_bytes"])


def has_room(node: Node, disk: LogFilesystem) -> bool:
    """Return whether a node's logs stay within their share of the file system."""
    return bool(compute_total(node, disk) <= node.log_filesystem_share * disk["size_bytes"])


def shrink_files(node: Node, disk: LogFilesystem) -> Node:
    """Return the node with the largest file size that fits, up to its own; with the smallest size if none fits."""
    for size in SIZES:
        if has_room(node, disk):
            break
        node = replace(node, log_file_size=min(size, node.log_file_size))
    return node


def fit_log_sizes(model: Model, reports: Mapping[str, HostReport]) -> Model:
    """Return the model with smaller log files on the hosts where the default does not fit. Declared sizes never change."""
    nodes = dict(model.nodes)
    for name, node in model.nodes.items():
        disk = reports[name].get("log_filesystem") if name in reports else None
        if disk and not node.log_sizes_declared:
            nodes[name] = shrink_files(node, disk)
    return replace(model, nodes=nodes)
