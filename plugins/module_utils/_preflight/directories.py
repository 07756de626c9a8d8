# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check a node's directory against its manifest: is it the same one, and may Kafka use it?"""

from __future__ import annotations

from dataclasses import dataclass
from typing import Optional

from .._base.next_step import AGAIN, NextStep
from .._base.problems import Obstacle, Problem
from .._base.text import shorten_names
from .._guard.start_refusals import advise_replacement
from .._host.partition_names import LOST_FOUND
from .._results.directories import Directory, DirectoryRecord, Manifest, MetaProperties

ACCEPT = "kafka_accept_new_disk"


@dataclass(frozen=True)
class Disk:
    """One of a node's directories, as recorded in its manifest and as found."""

    host: str
    node_id: int
    variable: str
    found: Directory
    record: Optional[DirectoryRecord]
    accepted: bool

    @property
    def path(self) -> str:
        """The directory."""
        return self.found["path"]

    @property
    def meta(self) -> Optional[MetaProperties]:
        """The content of its meta.properties, or None if it is not formatted."""
        return self.found["meta"]

    @property
    def is_taken_over(self) -> bool:
        """Whether the operator accepted a formatted directory that the manifest does not list: its cluster has run before."""
        return bool(self.meta and self.accepted and not self.record)

    @property
    def was_formatted(self) -> bool:
        """Whether it was formatted according to the manifest."""
        return bool(self.record and self.record["formatted"])

    def problem(self, why: str, fix: str) -> Problem:
        """Return a problem with this directory."""
        return Problem(self.host, self.variable, self.path, why, fix)

    def doubt(self, why: str, mount: str, then: str) -> Problem:
        """Return a problem that the operator resolves by confirming that the directory is as intended."""
        place = f"{self.host}:{self.path}"
        step = NextStep(
            "Mount the correct disks. If the current disks are the right ones, accept them", AGAIN, {ACCEPT: place}
        )
        if not self.meta:
            step = advise_replacement(self.host, "" if is_replaceable(self.found, self.record) else place)
        return Obstacle(
            self.host, self.variable, self.path, why, f"{mount}If this is intended: -e {ACCEPT}={place} ({then})", step
        )


# Directories that a unit with ProtectHome or PrivateTmp sees as empty; systemd.exec(5).
HIDDEN = {
    "ProtectHome": ("/home", "/root", "/run/user"),
    "PrivateTmp": ("/tmp", "/var/tmp"),  # noqa: S108 - refused, not used
}


def check_place(disk: Disk) -> list[Problem]:
    """Check that Kafka can use a directory, formatted or not: these problems prevent its next start."""
    directory = disk.found
    problems = [disk.problem(why, fix) for why, fix in explain_unusable(directory)]
    if disk.variable == "kafka_log_dirs" and directory.get("strangers"):
        listed = ", ".join(directory["strangers"][:3]) + (" ..." if len(directory["strangers"]) > 3 else "")
        why = f"contains {listed}, and Kafka does not start if a data directory contains directories that are not partitions"
        problems.append(disk.problem(why, way_out(disk.path, directory["strangers"], bool(disk.meta))))
    return problems


def check_same(disks: list[Disk]) -> list[Problem]:
    """Reject two directories of a node that are the same: Kafka locks each, and cannot lock one twice."""
    first: dict[str, Disk] = {}
    problems = []
    for disk in disks:
        real_path = disk.found.get("real_path", disk.path)
        other = first.setdefault(real_path, disk)
        if other is not disk:
            why = f"is the same directory as {other.path}: both resolve to {real_path}"
            problems.append(disk.problem(why, "Use a separate directory for each entry"))
    return problems


def check_twice(disks: list[Disk]) -> list[Problem]:
    """Reject a directory that comes back with partitions which the broker has copied elsewhere meanwhile: Kafka would not start."""
    problems = []
    for disk in (disk for disk in disks if disk.meta and not disk.record):
        others: set[str] = set()
        for other in disks:
            if other is not disk:
                others.update(other.found.get("partitions", ()))
        if twice := sorted(others.intersection(disk.found.get("partitions", ()))):
            why = f"has old copies of {shorten_names(twice, 3)}, which the broker now keeps in another directory"
            problems.append(disk.problem(why, "Empty it, or take it out of kafka_log_dirs"))
    return problems


def way_out(path: str, strangers: list[str], formatted: bool) -> str:
    """Return what to do about unexpected directories. The root of a file system always gets lost+found again."""
    if LOST_FOUND not in strangers or formatted:
        return "Move it away" if len(strangers) == 1 else "Move them away"
    return f"This is the root of a file system: use a directory below the mount point, such as {path}/kafka"


def explain_unusable(directory: Directory) -> list[tuple[str, str]]:
    """Return (why, what to do) for a directory that Kafka's unit or user cannot use."""
    faults = []
    if directory.get("is_other"):
        faults.append(("exists but is not a directory", "Use another path, or move it away"))
    if "ro" in directory["options"]:
        faults.append(
            (
                f"is on {directory['mountpoint']}, which is mounted read-only",
                "Mount it read-write. If a data disk has failed, take it out of kafka_log_dirs",
            )
        )
    if directory.get("closed_parent"):
        why = f"is not accessible to the user kafka: other users may not enter {directory['closed_parent']}"
        faults.append((why, f"Allow it (chmod o+x {directory['closed_parent']}), or use another directory"))
    return faults + explain_hidden(directory.get("real_path", directory["path"]), "/var/lib/kafka")


def explain_hidden(path: str, example: str) -> list[tuple[str, str]]:
    """Return (why, what to do) for a path that Kafka's unit cannot see."""
    fix = f"Use another directory, such as {example} or a dedicated mount"
    faults = []
    for setting, places in HIDDEN.items():
        for place in places:
            if f"{path}/".startswith(f"{place}/"):
                faults.append((f"is below {place}, which kafka.service cannot see ({setting})", fix))
    return faults


def check_formatted(disk: Disk, meta: MetaProperties, manifest: Optional[Manifest]) -> list[Problem]:
    """Check a formatted directory against the node and its manifest."""
    problems = []
    if manifest and meta["cluster_id"] != manifest["cluster_id"]:
        why = f"belongs to another cluster: expected cluster id {manifest['cluster_id']}, found {meta['cluster_id']}"
        problems.append(disk.problem(why, "Mount the correct disk, or empty this one if its data is not needed"))
    if meta["node_id"] != disk.node_id:
        why = f"belongs to another node: expected node.id {disk.node_id}, found {meta['node_id']}"
        problems.append(disk.problem(why, "Mount the correct disk, or correct kafka_node_id"))
    if problems or disk.accepted:
        return problems
    if disk.record is None:
        why = f"is already formatted (cluster id {meta['cluster_id']}), but this node has no record of it"
        return [disk.doubt(why, "", "its data is kept")]
    expected = disk.record.get("directory_id", "")
    if expected and meta["directory_id"] != expected:
        why = f"is not the directory that was formatted here: expected directory id {expected}, found {meta['directory_id']}"
        return [disk.doubt(why, "", "its data is kept")]
    return check_mount(disk, "its data is kept")


def check_unformatted(disk: Disk) -> list[Problem]:
    """Check a directory without meta.properties: empty as it should be, or emptied since it was formatted."""
    if disk.accepted:
        return []
    if disk.was_formatted and disk.found.get("foreign"):
        why = f"was formatted before, but now has no meta.properties and contains {', '.join(disk.found['foreign'])}"
        return [disk.problem(why, "Mount the correct disk, or move these files away")]
    if disk.was_formatted:
        where = f"it was on {disk.record['mountpoint']} ({disk.record['fstype']})" if disk.record else ""
        now = f"is on {disk.found['mountpoint']} ({disk.found['fstype']})"
        why = f"was formatted before but is now empty (not mounted?): {where}, and now {now}"
        return [disk.doubt(why, "Mount the disk. ", "it will be formatted again")]
    if disk.found["entries"] and disk.record is None:
        why = f"is not formatted, but contains {disk.found['entries']} files that are not Kafka's"
        return [disk.problem(why, "Use an empty directory, or move the files away")]
    return []


def is_replaceable(directory: Directory, record: Optional[DirectoryRecord]) -> bool:
    """Return whether kafka_replace also accepts a directory. A blank one must be on its recorded mount and hold no other files."""
    if directory["meta"]:
        return True
    return not directory.get("foreign") and (record or directory)["mountpoint"] == directory["mountpoint"]


def check_mount(disk: Disk, then: str) -> list[Problem]:
    """Check that a recorded directory is still on the file system where it was formatted."""
    record = disk.record
    if not record or not disk.was_formatted:
        return []
    moved = record["mountpoint"] != disk.found["mountpoint"]
    swapped = bool(record["uuid"] and disk.found["uuid"]) and record["uuid"] != disk.found["uuid"]
    if not moved and not swapped:
        return []
    expected = " ".join(filter(None, [record["mountpoint"], record["uuid"]]))
    actual = " ".join(filter(None, [disk.found["mountpoint"], disk.found["uuid"]]))
    why = f"is not on the file system where it was formatted: expected {expected}, found {actual}"
    return [disk.doubt(why, "Mount the correct disk. ", then)]
