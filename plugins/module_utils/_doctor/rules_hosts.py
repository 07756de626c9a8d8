# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Rules about hosts: whether they answer, their disks, and their clocks and certificates."""

from __future__ import annotations

import re
import shlex
from collections.abc import Iterator
from statistics import median_low

from .._base.identity import LISTENER_FILES, TRUST_FILE
from .._base.monitoring_tls import FOLDER as MONITORING_FOLDER
from .._base.monitoring_tls import TRUST_FILE as MONITORING_TRUST_FILE
from .._base.units import format_duration, format_size
from .._connect.layout import FOLDER as CONNECT_FOLDER
from .._connect.layout import TRUST_FILE as CONNECT_TRUST_FILE
from .._logs.events import format_time
from .._preflight.cluster_identity import check_disks, join_member
from .._preflight.directories import Disk
from .._preflight.nodes import MAX_CLOCK_DIFFERENCE, clock_bounds
from .._preflight.space import ENLARGE, advise_retention, describe_topics
from .._results.directories import DirectoryRecord
from .._results.doctor import (
    DiskSpace,
)
from .case import Case, Host
from .rule import PLAYBOOK, Finding, Stage, format_step, make_rule

# A file system is full if its free space is below both the share and the bytes: the next segment does not fit.
FULL_SHARE, FULL_BYTES, FULL_INODES = 0.01, 1 << 30, 10
NO_SPACE = re.compile(r"No space left on device|No usable temporary directory")
# A clock that is off by this much or more breaks certificates and retention.
FAR_SECONDS = 60
DAY = 86400
LOST_DISK = (
    "With a new disk, use kraftops.kafka.replace. "
    "To continue without a data disk, remove it from kafka_log_dirs and run kraftops.kafka.site"
)
# No run renews a CA, and replace_authority replaces only that of a cluster.
AUTHORITIES = {
    TRUST_FILE: ('Follow "Replace the CA" in docs/certificates.md', f"{PLAYBOOK}replace_authority"),
    MONITORING_TRUST_FILE: (
        "Replace the monitoring CA as if its folder were lost: see docs/monitoring_tls.md",
        f"{PLAYBOOK}site",
    ),
    CONNECT_TRUST_FILE: (
        f"Replace the workers' CA: stop all workers, delete {CONNECT_FOLDER}/tls on them, "
        "move the CA's folder on the control node away (docs/connect.md), and set them up again",
        f"{PLAYBOOK}connect",
    ),
}


def count_reached(case: Case, host: Host) -> tuple[int, int]:
    """Return how many connections of other nodes to a host have worked, and how many were tried."""
    tried = []
    for other in case.hosts.values():
        connections = other.symptoms.get("connections", {})
        tried += [connections.get(route.target) for route in other.routes if route.host == host.name]
    return tried.count(""), sum(reason is not None for reason in tried)


def is_gone(case: Case, host: Host) -> bool:
    """Return whether a host that Ansible cannot read is of no use to the cluster either."""
    if not host.is_silent or not host.node:
        return False
    if host.node.is_controller and case.quorums:
        return host.node.node_id not in case.caught_up_voters
    if host.node.is_broker and case.state and not case.state.stale:
        return host.node.node_id not in case.state.serving
    return not case.quorums or not count_reached(case, host)[0]


@make_rule(Stage.HOST, "KafkaNodeDown")
def find_host_down(case: Case) -> Iterator[Finding]:
    """Find hosts that answer neither Ansible nor the cluster."""
    for host in case.hosts.values():
        if is_gone(case, host) and not NO_SPACE.search(host.errors):
            reached, tried = count_reached(case, host)
            ports = (
                f"{reached} of {tried} connections from other nodes work"
                if tried
                else "no other node could try its ports"
            )
            what = "the host is down, frozen or cut off" if tried else "the host cannot be read"
            advice = "Check its power, console and network. If it is lost for good, use kraftops.kafka.replace"
            yield Finding([host.name], what, [host.failure, ports], advice, "uptime")


def list_disks(host: Host) -> list[DiskSpace]:
    """Return each file system once."""
    return list(
        {
            disk["mountpoint"]: disk for disk in reversed(host.symptoms.get("disks", {}).values()) if disk["size"]
        }.values()
    )


def describe_space(disk: DiskSpace) -> str:
    """Return how much of a file system is free."""
    inodes = f", {disk['free_inodes']} of {disk['inodes']} inodes" if disk["inodes"] else ""
    return f"free: {format_size(disk['free'])} of {format_size(disk['size'])}{inodes}"


def is_full(disk: DiskSpace) -> bool:
    """Return whether a file system has no room for new files."""
    return bool(
        disk["free"] < min(FULL_SHARE * disk["size"], FULL_BYTES)
        or (disk["inodes"] and disk["free_inodes"] < FULL_INODES)
    )


def list_largest(disk: DiskSpace) -> str:
    """Return the command that shows what fills a file system."""
    return f"sudo du -xah --max-depth=2 {shlex.quote(disk['mountpoint'])} | sort -h | tail"


def report_space(host: Host, disk: DiskSpace, state: str, advice: str) -> Finding:
    """Return the finding about a disk that is short. `advice` applies unless a shorter retention of a topic helps."""
    sizes = host.symptoms.get("topic_sizes", {}).get(disk["mountpoint"], {})
    step = advise_retention(host.node.cluster, sizes, disk["size"] - disk["free"]) if host.node else None
    advice, command = (step.text, format_step(step)) if step else (advice, list_largest(disk))
    evidence = [describe_space(disk), *describe_topics(sizes)]
    return Finding([host.name], f"the disk {disk['mountpoint']} is {state}", evidence, advice, command)


@make_rule(Stage.HOST, "KafkaLogDirSpaceCritical")
def find_disk_full(case: Case) -> Iterator[Finding]:
    """Find file systems without space or inodes, also where that keeps Ansible from running."""
    for host in case.hosts.values():
        if found := NO_SPACE.search(host.errors):
            yield Finding(
                [host.name], "a disk is full", [f"Ansible cannot run there: {found.group()}"], ENLARGE, "df -h; df -i"
            )
        for disk in list_disks(host):
            if is_full(disk):
                yield report_space(host, disk, "full", ENLARGE)


def name_fault(disk: Disk, record: DirectoryRecord) -> str:
    """Return what is wrong with a directory that the preflight rejects."""
    mountpoint = record["mountpoint"]
    if mountpoint != disk.found["mountpoint"]:
        return f"the disk {mountpoint} is not mounted"
    if not disk.found["entries"]:
        return f"the disk {mountpoint} is not mounted, or has lost its data"
    return f"the disk {mountpoint} is read-only" if "ro" in disk.found["options"] else f"Kafka cannot use {disk.path}"


@make_rule(Stage.HOST, "KafkaOfflineLogDir")
def find_directory_unusable(case: Case) -> Iterator[Finding]:
    """Find directories that are not mounted, read-only, or not this node's, as the preflight does."""
    for host, node in case.nodes:
        manifest = host.manifest
        if not manifest or not manifest.get("started") or manifest.get("removed"):
            continue
        member = join_member(node, host.report, frozenset())
        problems = check_disks([member])
        for disk in member.disks:
            if not disk.record:
                continue
            if own := [problem for problem in problems if problem.value == disk.path]:
                fix = own[0].fix.partition(". If this is intended")[0]
                start = f"restart Kafka with kraftops.kafka.rolling_restart --limit {host.name}"
                advice = f"{fix}. Then {start if host.runs and not host.held else 'start Kafka with kraftops.kafka.site'}. {LOST_DISK}"
                evidence, command = (
                    [f"{disk.path} {problem.why}" for problem in own],
                    f"findmnt --target {shlex.quote(disk.path)}; lsblk -f",
                )
                yield Finding([host.name], name_fault(disk, disk.record), evidence, advice, command)


@make_rule(Stage.HOST, "KafkaOfflineLogDir")
def find_disk_errors(case: Case) -> Iterator[Finding]:
    """Find disks that the kernel complains about, or that cannot be read."""
    for host in case.hosts.values():
        quotes = [
            text
            for _time, text in host.symptoms.get("kernel", {}).get("messages") or []
            if "Killed process" not in text
        ]
        quotes += re.findall(r".*(?:Input/output error|Structure needs cleaning).*", host.errors)
        if quotes:
            advice = f"Check the disk. {LOST_DISK}"
            yield Finding(
                [host.name],
                "a disk reports errors",
                quotes[-2:],
                advice,
                "sudo journalctl --dmesg --priority=err -n 50",
            )


def measure_clocks(case: Case) -> dict[str, float]:
    """Return by how many seconds each clock is at least ahead of those of most nodes, or behind them."""
    bounds = {name: clock_bounds(host.report) for name, host in case.hosts.items() if host.report}
    if not bounds:
        return {}
    low, high = (median_low(ends) for ends in zip(*bounds.values()))
    return {name: max(least - high, 0) + min(most - low, 0) for name, (least, most) in bounds.items()}


def describe_clock(host: str, seconds: float) -> Finding:
    """Return the finding for a wrong clock."""
    evidence = (
        f"it is at least {format_duration(abs(seconds))} {'ahead of' if seconds > 0 else 'behind'} the other nodes"
    )
    return Finding(
        [host], "the clock is wrong", [evidence], "Synchronise it with chrony or systemd-timesyncd", "timedatectl"
    )


@make_rule(Stage.HOST, "KafkaHostClockSkew")
def find_clock_far_off(case: Case) -> Iterator[Finding]:
    """Find clocks that are so wrong that other things break."""
    yield from (describe_clock(host, off) for host, off in measure_clocks(case).items() if abs(off) >= FAR_SECONDS)


def advise_renewal(host: Host, path: str) -> tuple[str, str]:
    """Return the advice and the command for a certificate. The collection can renew only those that it has issued."""
    if path in AUTHORITIES:
        return AUTHORITIES[path]
    if path.startswith(MONITORING_FOLDER):
        return "Renew it, which needs no restart of Kafka", f"{PLAYBOOK}site"
    if path.startswith(CONNECT_FOLDER):
        return "Issue the worker's certificate, which restarts the worker", f"{PLAYBOOK}connect"
    if host.node and host.node.found_properties:
        return "Replace the file on the host, and restart the node with it", f"{PLAYBOOK}site"
    if path.startswith(LISTENER_FILES):
        return (
            "Replace the listener's certificate and key on the control node, and install them",
            f"{PLAYBOOK}certificates",
        )
    # A reload needs a valid certificate, and the node keeps using the previous one until it restarts.
    return "Renew it, which restarts the node. If your company's CA signs it, supply a new one", f"{PLAYBOOK}site"


@make_rule(Stage.HOST, "KafkaCertificateExpiresVerySoon")
def find_certificate_invalid(case: Case) -> Iterator[Finding]:
    """Find certificates that peers reject: in a file, or the one that Kafka was started with."""
    for host in case.hosts.values():
        if host.node and not (host.unit and host.unit.get("exists")):
            continue
        for item in host.symptoms.get("certificates", []):
            if "mismatch" in item["flaw"] and any(move.host == host.name for move in case.moves):
                continue  # it needs the certificate for its recorded address
            if item["flaw"]:
                what = "has expired" if "expired" in item["flaw"] else "is not valid"
                evidence = f"its peers reject it: {item['flaw']}"
                advice, command = advise_renewal(host, item["path"])
                yield Finding([host.name], f"the certificate {item['path']} {what}", [evidence], advice, command)
            elif item["loaded"] and item["ends"] < host.symptoms["time"]:
                what, evidence = (
                    "the certificate that Kafka was started with has expired",
                    f"it expired at {format_time(item['ends'])}",
                )
                yield Finding([host.name], what, [evidence], "Restart the node", f"{PLAYBOOK}rolling_restart")


@make_rule(Stage.HARMLESS_NOW, "KafkaHostClockSkew")
def find_clock_off(case: Case) -> Iterator[Finding]:
    """Find clocks that differ, even if kafka_clock_tolerance lets a run go on."""
    clocks = measure_clocks(case).items()
    yield from (describe_clock(host, off) for host, off in clocks if MAX_CLOCK_DIFFERENCE < abs(off) < FAR_SECONDS)


@make_rule(Stage.MONITORING, "KafkaNodeExporterDown")
def find_host_unreadable(case: Case) -> Iterator[Finding]:
    """Find hosts that Ansible cannot read, although the cluster is not affected."""
    for host in case.hosts.values():
        if case.nodes and not host.node:
            continue  # only a worker, which worker_down reports
        if host.is_silent and not is_gone(case, host) and not NO_SPACE.search(host.errors):
            what = "Ansible cannot read the host" + (
                ", but its node works" if host.node else ", so alerts may reach no one"
            )
            yield Finding(
                [host.name], what, [host.failure], "Check the host, and that ssh and sudo work on it", "sudo true"
            )


@make_rule(Stage.RISK, "KafkaLogDirSpaceLow")
def find_disk_filling(case: Case) -> Iterator[Finding]:
    """Find file systems with little space or few inodes."""
    for host in case.hosts.values():
        for disk in list_disks(host):
            is_low = disk["free"] < case.limits.log_dir_free * disk["size"]
            if not is_full(disk) and (is_low or disk["free_inodes"] < case.limits.log_dir_inodes * disk["inodes"]):
                advice = "Enlarge the disk, reduce a topic's retention, or move partitions with kraftops.kafka.balance"
                yield report_space(host, disk, "nearly full", advice)


@make_rule(Stage.RISK, "KafkaCertificateExpiresSoon")
def find_certificate_expiring(case: Case) -> Iterator[Finding]:
    """Find certificates and authorities that expire soon."""
    for host in case.hosts.values():
        soon = [
            (item, left)
            for item in host.symptoms.get("certificates", [])
            if 0 < (left := item["ends"] - host.symptoms["time"]) < case.limits.certificate_days * DAY
        ]
        for item, left in soon:
            evidence = [f"in {format_duration(left)}"]
            if not item["loaded"]:
                advice, command = advise_renewal(host, item["path"])
                yield Finding([host.name], f"the certificate {item['path']} expires soon", evidence, advice, command)
            elif not any(other["path"] == item["path"] and not other["loaded"] for other, _left in soon):
                what = "the certificate that Kafka was started with expires soon"
                yield Finding(
                    [host.name],
                    what,
                    evidence,
                    "Restart the node to load the renewed certificate",
                    f"{PLAYBOOK}rolling_restart",
                )


@make_rule(Stage.RISK, "KafkaHostClockNotSynchronised")
def find_clock_unsynchronised(case: Case) -> Iterator[Finding]:
    """Find machines without a time server."""
    for host in case.hosts.values():
        if host.report and not host.report["clock"]["synchronized"] and not host.report["container"]:
            advice = "Start chrony or systemd-timesyncd. If one of them runs, check that it reaches a time server"
            yield Finding(
                [host.name], "the clock is not synchronised", ["reported by the kernel"], advice, "timedatectl"
            )
