# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check the monitoring hosts' reports. Kafka does not depend on them: an unreachable one is reported and skipped."""

from __future__ import annotations

from .._base.problems import Advice, Problem
from .._base.units import format_size, read_prometheus_size
from .._model.model import Model, MonitoringNode
from .._results.directories import Directory
from .._results.host_report import HostReport
from .access import Cause
from .host_names import check_names
from .nodes import BESIDE_HEAP, GIB, NETWORK_FILESYSTEMS, check_clocks, check_unread, count_memory, has_memory
from .services import check_ports, find_installed, moved_ports
from .system import check_host
from .users import check_other_users

# The minimum for Prometheus, Grafana, Alertmanager and the exporters together, and the recommended amount.
LEAST_MEMORY, GOOD_MEMORY = GIB // 2, 2 * GIB
# The programs and a first block of series.
LEAST_SPACE = GIB


def monitor_names(model: Model) -> list[str]:
    """Return the addresses that a monitoring host must resolve: all scrape targets."""
    nodes = {node.address for node in model.monitored_nodes.values()}
    return sorted(nodes | {monitor.address for monitor in model.monitoring_nodes.values()})


def check_monitors(
    model: Model, reports: dict[str, HostReport], causes: dict[str, Cause]
) -> tuple[list[Problem], list[Advice]]:
    """Return problems and warnings of the monitoring hosts in this run."""
    problems = check_names(model.monitoring_nodes.values(), reports) + check_clocks(reports, model.clock_tolerance)
    warnings: list[Advice] = []
    for name in model.monitoring:
        if name in reports:
            refused, warned = check_monitor(model, name, reports[name])
        elif name in causes:
            refused, warned = check_unread(name, causes[name])
        else:
            continue  # not part of this run
        problems += refused
        warnings += warned
    return problems, warnings


def check_monitor(model: Model, name: str, report: HostReport) -> tuple[list[Problem], list[Advice]]:
    """Return problems and warnings of one monitoring host that was read."""
    services = find_installed(model, name, monitoring=True)
    problems, warnings = check_host(name, report, services)
    refused, warned = check_other_users(name, [service.user for service in services], report)
    problems += check_ports(name, services, report) + refused
    warnings += warned + moved_ports(name, services, report)
    memory, node = report["memory_bytes"], model.nodes.get(name)
    text = f"{format_size(memory)} of memory"
    if not has_memory(count_memory(report), LEAST_MEMORY):
        why = f"has {text}, but a monitoring host needs at least {format_size(LEAST_MEMORY)}"
        problems.append(Problem(name, "hardware", "", why, "Give the host more memory"))
    elif node and not has_memory(count_memory(report), together := node.heap_bytes + BESIDE_HEAP + LEAST_MEMORY):
        why = f"this host has {text}, but Kafka and the monitoring together need {format_size(together)}"
        fix = "Lower kafka_heap, or give the host more memory"
        warnings.append(Advice(name, "kafka_heap", node.heap, why, fix, "monitoring_memory"))
    elif not has_memory(count_memory(report), GOOD_MEMORY):
        why = f"has {text}; {format_size(GOOD_MEMORY)} or more is recommended"
        fix = "Give the host more memory for production load"
        warnings.append(Advice(name, "hardware", "", why, fix, "monitoring_memory"))
    variables = {}
    for service in services:
        variables.update({path: variable for variable, path in service.directories.items()})
    for disk in report["directories"]:
        refused, warned = check_disk(model.monitoring_nodes[name], variables[disk["path"]], disk)
        problems += refused
        warnings += warned
    return problems, warnings


def check_disk(monitor: MonitoringNode, variable: str, disk: Directory) -> tuple[list[Problem], list[Advice]]:
    """Return problems and warnings about one directory of a monitoring host; `variable` sets its path."""
    problems: list[Problem] = []
    warnings: list[Advice] = []
    faults = []
    if disk.get("is_other"):
        faults.append(("exists but is not a directory", "Use another path, or move it away"))
    if "ro" in disk["options"]:
        faults.append((f"is on {disk['mountpoint']}, which is mounted read-only", "Mount it read-write"))
    if not disk["entries"] and disk["free_bytes"] < LEAST_SPACE:
        why = f"{disk['mountpoint']} has {format_size(disk['free_bytes'])} free, but at least {format_size(LEAST_SPACE)} is needed to start"
        faults.append((why, "Free some space, or use a directory on a larger disk"))
    problems += [Problem(monitor.name, variable, disk["path"], why, fix) for why, fix in faults]
    if variable != "prometheus_data_dir":
        return problems, warnings
    if disk["fstype"] in NETWORK_FILESYSTEMS:
        why = f"is on {disk['fstype']}, and Prometheus loses series on network file systems"
        warnings.append(Advice(monitor.name, variable, disk["path"], why, "Use a local disk", "network_file_system"))
    retention = read_prometheus_size(monitor.prometheus_retention_size or "0B")
    if retention > disk["size_bytes"]:
        why = f"Prometheus may fill {disk['mountpoint']}, which has only {format_size(disk['size_bytes'])}"
        fix = "Lower it below the size of that file system, or use a larger file system"
        warnings.append(
            Advice(
                monitor.name,
                "prometheus_retention_size",
                monitor.prometheus_retention_size,
                why,
                fix,
                "prometheus_disk",
            )
        )
    return problems, warnings
