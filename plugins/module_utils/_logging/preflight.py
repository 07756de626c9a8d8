# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check that Kafka's own logs fit on their file system at their maximum size."""

from __future__ import annotations

import math
from collections.abc import Mapping
from dataclasses import replace

from .._base.problems import Advice, Problem
from .._base.units import format_size, write_size
from .._model.model import Model, Node
from .._results.host_report import HostReport, LogFilesystem
from .._results.log_levels import LogLevelsResult
from .config import GC_LOG, HEAP_DUMP, compute_log_limits, list_rolled_files
from .sizes import compute_total, fit_log_sizes, has_room, shrink_files


def judge_logs(model: Model, reports: Mapping[str, HostReport]) -> tuple[list[Problem], list[Advice]]:
    """Return a problem for each node whose logs do not fit, and a warning for each that gets smaller files than the default."""
    fitted, warnings = fit_log_sizes(model, reports), []
    for name, node in fitted.nodes.items():
        size, default = node.log_file_size, model.nodes[name].log_file_size
        disk = reports[name].get("log_filesystem") if name in reports else None
        if size != default and disk and has_room(node, disk):
            why = f"Kafka's logs are rolled at {format_size(size)} instead of {format_size(default)}, so that they fit their file system"
            fix = f"Set it to {write_size(size)} to accept that, or give {node.app_log_dir} a larger file system"
            warnings.append(Advice(name, "kafka_log_file_size", "", why, fix, "smaller_log_files"))
    return check_logs(fitted, reports), warnings


def check_logs(model: Model, reports: Mapping[str, HostReport | LogLevelsResult]) -> list[Problem]:
    """Check the logs of every node that answered, at the sizes in the model, before anything is changed on a host."""
    problems = []
    for name, node in model.nodes.items():
        disk = reports[name].get("log_filesystem") if name in reports else None
        if disk and not has_room(node, disk):
            problems.append(Problem(name, "kafka_app_log_dir", disk["path"], _explain(node, disk), _advise(node, disk)))
    return problems


def _explain(node: Node, disk: LogFilesystem) -> str:
    limits = compute_log_limits(node)
    parts = [
        f"{len(list_rolled_files(node))} files of {node.log_file_count + 1} x {format_size(node.log_file_size)}",
        f"{format_size(limits[GC_LOG])} of garbage collector log",
        f"a heap dump of {format_size(limits[HEAP_DUMP])}",
    ]
    parts += [f"{format_size(disk['journal_bytes'])} of journal"] if disk["journal_bytes"] else []
    room = f"{node.log_filesystem_share:.0%} of the {format_size(disk['size_bytes'])} of {disk['mountpoint']}"
    return f"the logs can grow to {format_size(compute_total(node, disk))} ({', '.join(parts)}), more than {room}"


def _advise(node: Node, disk: LogFilesystem) -> str:
    """Name a size and a number of files that fit; if there are none, a file system that does."""
    share = "or raise kafka_log_filesystem_share"
    for count in (node.log_file_count, min(node.log_file_count, 10), 1):
        smaller = shrink_files(replace(node, log_file_count=count), disk)
        if has_room(smaller, disk):
            sizes = f"kafka_log_file_size: {write_size(smaller.log_file_size)} and kafka_log_file_count: {count}"
            return f"Set {sizes}, give the directory a larger file system, {share}"
    needed = math.ceil(sum(compute_log_limits(node).values()) / node.log_filesystem_share / (1 << 30))
    return f"Give the directory its own file system of at least {needed} GiB, lower kafka_heap, {share}"
