# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check the hosts' reports: system, Java, memory, clocks, names, ports and mounts. No host is contacted here."""

from __future__ import annotations

import math
from collections.abc import Iterator

from .._base.problems import Advice, Problem
from .._base.text import count_things
from .._base.units import format_size, write_java_size
from .._base.versions import LINES, minor_of
from .._host.operating_systems import read_system
from .._model.model import Cluster, Model, Node
from .._model.service import Service
from .._results.directories import Directory
from .._results.host_report import HostReport
from .access import Cause
from .certificates import check_certificates
from .directories import explain_hidden
from .host_names import check_names
from .listeners import check_listeners
from .old_files import check_old_files
from .services import check_ports, find_installed
from .socket_buffers import check_buffers
from .system import check_host
from .users import check_kafka_user, check_other_users

GIB = 1024**3
# Memory for the JVM outside its heap, and for the system.
BESIDE_HEAP = GIB
KERNEL_RESERVE = GIB // 4
MAX_CLOCK_DIFFERENCE = 1.0
TOLERANCE = "kafka_clock_tolerance"
LOCAL_FILESYSTEMS = ("xfs", "ext4")
NETWORK_FILESYSTEMS = ("nfs", "nfs4", "cifs", "smb3", "fuse.sshfs", "9p")
INSTALL_JAVA = "Install a supported Java version, and set kafka_java_home to it"


def check_java(node: Node, report: HostReport, version: str) -> list[Problem]:
    """Check the Java of a node."""
    return check_host_java(node.name, node.install_java, report, version)


def check_host_java(host: str, install_java: bool, report: HostReport, version: str) -> list[Problem]:
    """Check the existing Java; the one that the role installs is always in range."""
    if not report["java_home"] and install_java:
        return []
    home = report["java_home"] or system_java_home(report)
    if not home:
        return []  # the system is reported as unsupported
    low, high = LINES[minor_of(version)].java
    versions = {item["home"]: item["version"] for item in report["java"]}
    installed = versions.get(home)
    if installed is not None and low <= installed <= high:
        return []
    why = "no bin/java in this directory"
    if installed is not None:
        why = f"is Java {installed}, but Kafka {version} needs Java {low} to {high}"
    if report["java_home"]:
        fix = "Use another installation" if installed is not None else "Install Java there"
        fix = f"{fix}, or omit kafka_java_home to use the system's Java"
        return [Problem(host, "kafka_java_home", home, why, fix)]
    others = [f"{path} (Java {number})" for path, number in versions.items() if low <= number <= high]
    name = f"Set kafka_java_home to {' or '.join(others)}" if others else INSTALL_JAVA
    why = f"{home}, which is used unless kafka_java_home is set: {why}"
    return [Problem(host, "host_install_java", "false", why, f"{name}, or set host_install_java: true")]


def check_java_options(node: Node, report: HostReport) -> list[Problem]:
    """Return the JVM options with which the host's Java does not start."""
    refused, fix = report.get("java_refuses", {}), "Remove it, or correct it for this version of Java"
    problems = []
    for variable, options in node.java_options.items():
        for option in options:
            if option in refused:
                why = f"Java on this host does not start with it: {refused[option].rstrip('.')}"
                problems.append(Problem(node.name, variable, option, why, fix))
    return problems


def system_java_home(report: HostReport) -> str:
    """Return where the system's packages put Java, empty on a system that is not supported."""
    system = read_system(report)
    return system.java_home(report["machine"]) if system else ""


def has_memory(memory_bytes: int, needed: int) -> bool:
    """Return whether a host has this much memory. MemTotal omits what the kernel reserves: a 2 GiB machine reports 1.8 or 1.9 GiB."""
    return memory_bytes >= needed - min(needed // 4, KERNEL_RESERVE)


def count_memory(report: HostReport) -> int:
    """Return a host's memory with the share of kdump, which is a part of what the system needs. A container's limit has no such share."""
    return report["memory_bytes"] + (0 if report["container"] else report.get("crash_kernel_bytes", 0))


def check_memory(node: Node, report: HostReport) -> list[Problem]:
    """Reject a heap that does not fit into memory."""
    heap, total = node.heap_bytes, report["memory_bytes"]
    if has_memory(count_memory(report), heap + BESIDE_HEAP):
        return []
    why = f"this host has {format_size(total)} of memory, and the JVM and the system need {format_size(BESIDE_HEAP)} besides the heap"
    fix = f"give the host {format_size(heap + BESIDE_HEAP)} of memory"
    # A broker's log cleaner takes 128 MiB.
    smallest = (256 if node.is_broker else 128) << 20
    fitting = (count_memory(report) + KERNEL_RESERVE - BESIDE_HEAP) // smallest * smallest
    fix = f"Set it to at most {write_java_size(fitting)}, or {fix}" if fitting > 0 else f"No heap fits: {fix}"
    return [Problem(node.name, "kafka_heap", node.heap, why, fix)]


def clock_bounds(report: HostReport) -> tuple[float, float]:
    """Return how far (s) a host's clock is ahead of the control node's, at least and at most.

    The host read its clock after the control node asked and before it had the answer.
    """
    clock = report["clock"]
    return clock["time"] - clock["answered"], clock["time"] - clock["asked"]


def check_clocks(reports: dict[str, HostReport], tolerance: float) -> list[Problem]:
    """Refuse clocks that are certainly more than `tolerance` seconds apart. A slow answer only widens the bounds of its host."""
    bounds = {name: clock_bounds(report) for name, report in reports.items()}
    if not bounds:
        return []
    slowest = min(bounds, key=lambda name: bounds[name][1])
    fastest = max(bounds, key=lambda name: bounds[name][0])
    apart = bounds[fastest][0] - bounds[slowest][1]
    if apart <= tolerance:
        return []
    ahead, behind = (f"{name} at {bounds[name][0]:+.1f} to {bounds[name][1]:+.1f} s" for name in (fastest, slowest))
    why = f"is at least {apart:.1f} s ahead of {slowest}, but {TOLERANCE} is {tolerance:g} (against the control node: {ahead}, {behind})"
    # The next run may measure more exactly, and so find up to this difference.
    most = math.ceil(max(high for _low, high in bounds.values()) - min(low for low, _high in bounds.values()))
    fix = f"Correct the wrong clock, for example with `chronyc makestep`. If that must wait, run again with -e {TOLERANCE}={most}"
    return [Problem(fastest, "clock", "", why, fix)]


def storage_advice(node: Node, report: HostReport) -> list[Advice]:
    """Return advice about the disks; none of it stops a run."""
    advice: list[Advice] = []
    for disk in report["directories"]:
        advice += disk_advice(node, disk, bool(report["container"]))
    return advice


def disk_advice(node: Node, disk: Directory, in_container: bool) -> Iterator[Advice]:
    """Yield the advice for one directory."""
    is_metadata, kind = disk["path"] == node.metadata_log_dir, disk["fstype"]
    where = node.name, "kafka_metadata_log_dir" if is_metadata else "kafka_log_dirs", disk["path"]
    if kind in NETWORK_FILESYSTEMS:
        why = f"is on {kind}, a network file system"
        yield Advice(*where, why, "Use a local disk with XFS or ext4", "network_file_system")
    elif kind not in LOCAL_FILESYSTEMS and not in_container:
        yield Advice(*where, f"is on {kind}", "Prefer XFS, on which Kafka is tested most, or ext4", "file_system_type")
    if in_container:
        return
    if not {"noatime", "relatime", "lazytime"} & set(disk["options"]):
        why = "is mounted with neither noatime nor relatime, so every read causes a write"
        yield Advice(*where, why, "Add noatime to its line in /etc/fstab", "access_times")
    if disk["mountpoint"] == "/":
        fix = "Use a dedicated disk, so that a full disk stops only Kafka"
        yield Advice(*where, "is on the root file system", fix, "root_file_system")
    if disk["rotational"] and node.role != "broker" and is_metadata:
        why = "is on a spinning disk, and a controller flushes every change"
        yield Advice(*where, why, "Use an SSD", "spinning_disk")


def hardware_advice(node: Node, report: HostReport) -> list[Advice]:
    """Return advice about cores and memory; none of it stops a run."""
    if report["container"]:
        return []
    advice = []
    cores, memory = report["cpus"], report["memory_bytes"]
    if cores < (4 if "broker" in node.roles else 2):
        why = f"has {count_things(cores, 'core')}" + (
            "; compression and TLS need 4 or more" if "broker" in node.roles else ""
        )
        advice.append(Advice(node.name, "hardware", "", why, "Use a larger host for production load", "few_cores"))
    # Exactly half is fine, and the kernel of a large machine keeps up to 6 % for itself.
    if "broker" in node.roles and not has_memory(count_memory(report), int(node.heap_bytes * 2 * 0.94)):
        why = f"more than half of {format_size(memory)} of memory; Kafka reads and writes through the page cache"
        fix = "Leave at least half of the memory to the page cache"
        advice.append(Advice(node.name, "kafka_heap", node.heap, why, fix, "small_page_cache"))
    return advice


def check_unread(name: str, cause: Cause) -> tuple[list[Problem], list[Advice]]:
    """Return why a host could not be read: a problem if it is misconfigured, a warning if it is unreachable."""
    finding = (name, "", "", cause.why, cause.fix)
    return ([Problem(*finding)], []) if cause.refused else ([], [Advice(*finding, "host_unreachable")])


def check_node(
    node: Node, services: list[Service], report: HostReport, version: str
) -> tuple[list[Problem], list[Advice]]:
    """Return problems and warnings of one host that was read, except about its identity."""
    problems, warnings = check_host(node.name, report, services)
    problems += check_memory(node, report)
    problems += check_java(node, report, version) + check_ports(node.name, services, report)
    problems += check_java_options(node, report) + check_listeners(node, report)
    logs = node.app_log_dir
    problems += [
        Problem(node.name, "kafka_app_log_dir", logs, why, fix) for why, fix in explain_hidden(logs, "/var/log/kafka")
    ]
    warnings += storage_advice(node, report) + hardware_advice(node, report) + list(check_buffers(node, report))
    users = [service.user for service in services]
    of_users = check_kafka_user(node, report), check_other_users(node.name, users, report)
    for refused, warned in (*of_users, check_old_files(node, report)):
        problems += refused
        warnings += warned
    return problems, warnings


def check_cluster(
    model: Model,
    cluster: Cluster,
    nodes: list[Node],
    reports: dict[str, HostReport],
    causes: dict[str, Cause],
    monitors: dict[str, HostReport],
) -> tuple[list[Problem], list[Advice]]:
    """Return problems and warnings of one cluster's hosts, except about identity. Names and clocks include monitoring hosts."""
    answered = {node.name: reports[node.name] for node in nodes if node.name in reports}
    others = {name: report for name, report in monitors.items() if name not in answered}
    problems = (
        check_certificates(cluster, answered)
        + check_names(nodes, {**answered, **others})
        + check_clocks({**answered, **others} if answered else {}, model.clock_tolerance)
    )
    warnings: list[Advice] = []
    for node in nodes:
        name = node.name
        if name in answered:
            refused, advice = check_node(node, find_installed(model, name), answered[name], cluster.version)
        elif name in causes:
            refused, advice = check_unread(name, causes[name])
        else:
            continue  # not part of this run
        problems += refused
        warnings += advice
    return problems, warnings
