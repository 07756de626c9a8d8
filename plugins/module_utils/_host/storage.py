# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read Kafka's directories on a host: their mounts, and whose data they contain.

`kafka-storage format` writes `meta.properties` to every directory (KIP-631, KIP-858). The manifest is this collection's own record
of what was formatted where, kept off the data disks.
"""

from __future__ import annotations

import base64
import contextlib
import glob
import json
import os
import stat
import uuid
from typing import Optional

from .._base.confirmations import split_items
from .._files.directories import has_access_list
from .._files.java_properties import parse_properties
from .._results.directories import Directory, DirectoryRecord, Manifest, MetaProperties, OtherMetadataLog
from .info import group_name, is_virtual, read_text, user_name
from .kafka_files import find_foreign, list_partitions
from .metadata_log import FOLDER, is_static_quorum
from .mounts import MOUNTS, MountTable, mountpoint_of, parse_mounts
from .partition_names import LOST_FOUND, is_partition

MANIFEST = "/etc/kafka/manifest.json"
CONFIG = "/etc/kafka/server.properties"
MANIFEST_KEYS = {"cluster_id", "cluster_name", "directories", "initial_controllers", "node_id", "started"}


def random_id() -> str:
    """Return a new id in Kafka's format: 22 characters of URL-safe base64, without `-` (Uuid.randomUuid)."""
    while True:
        candidate = base64.urlsafe_b64encode(uuid.uuid4().bytes)[:22].decode()
        if "-" not in candidate:
            return candidate


def read_mounts() -> MountTable:
    """Return the mounts of this host by mount point."""
    return parse_mounts(read_text(MOUNTS))


def existing_parent(path: str) -> str:
    """Return the path itself or its nearest existing parent."""
    while not os.path.exists(path):
        path = os.path.dirname(path)
    return path


def same_filesystem(path: str, other: str) -> bool:
    """Return whether two paths, existing or not, are on the same file system."""
    return os.stat(existing_parent(path)).st_dev == os.stat(existing_parent(other)).st_dev


def filesystem_uuid(device: str) -> str:
    """Return the UUID of a device's file system, or an empty string if udev knows none (overlay, tmpfs)."""
    if not device.startswith("/dev/"):
        return ""
    for link in glob.glob("/dev/disk/by-uuid/*"):
        if os.path.realpath(link) == os.path.realpath(device):
            return os.path.basename(link)
    return ""


def is_rotational(path: str) -> Optional[bool]:
    """Return whether a path is on a spinning disk, or None if that is not known."""
    device = os.stat(existing_parent(path)).st_dev
    block = os.path.realpath(f"/sys/dev/block/{os.major(device)}:{os.minor(device)}")
    for folder in (block, os.path.dirname(block)):
        flag = read_text(os.path.join(folder, "queue", "rotational")).strip()
        if flag:
            # Linux assumes that a virtual disk rotates, whatever stores it.
            return None if flag == "1" and is_virtual() else flag == "1"
    return None


def meta_properties(path: str) -> Optional[MetaProperties]:
    """Return `cluster_id`, `node_id` and `directory_id` of a directory, or None if it is not formatted."""
    values = parse_properties(read_text(os.path.join(path, "meta.properties")))
    if not values:
        return None
    node_id = values.get("node.id", values.get("broker.id", ""))
    return {
        "cluster_id": values.get("cluster.id", ""),
        "node_id": int(node_id) if node_id.isdigit() else None,
        "directory_id": values.get("directory.id", ""),
    }


def find_strangers(path: str) -> list[str]:
    """Return the directories inside a data directory that would keep Kafka from starting."""
    inside = sorted(os.listdir(path)) if os.path.isdir(path) else []
    return [name for name in inside if os.path.isdir(os.path.join(path, name)) and not is_partition(name)]


def closed_parent(path: str) -> str:
    """Return the parent directory that the user kafka may not enter, or an empty string.

    One with an access control list, or owned by a user or group of that name, is assumed to be accessible.
    """
    current = os.path.dirname(os.path.realpath(path))
    while current != "/":
        if os.path.isdir(current) and not is_open(current):
            return current
        current = os.path.dirname(current)
    return ""


def is_open(path: str) -> bool:
    """Return whether everyone, or the user or group kafka, may enter a directory."""
    status = os.stat(path)
    if status.st_mode & stat.S_IXOTH or has_access_list(path):
        return True
    return "kafka" in (user_name(status.st_uid), group_name(status.st_gid))


def describe_directory(path: str, table: MountTable) -> Directory:
    """Describe one of Kafka's directories: its mount, free space and content."""
    mountpoint = mountpoint_of(path, table)
    mount = table.get(mountpoint, {"device": "", "fstype": "", "options": ""})
    space = os.statvfs(existing_parent(path))
    entries = set(os.listdir(path)) - {LOST_FOUND} if os.path.isdir(path) else set()
    return {
        "path": path,
        "real_path": os.path.realpath(path),
        "exists": os.path.isdir(path),
        "is_other": os.path.lexists(path) and not os.path.isdir(path),
        "closed_parent": closed_parent(path),
        "entries": len(entries),
        "strangers": find_strangers(path),
        "meta": meta_properties(path),
        "static_quorum": is_static_quorum(path),
        "mountpoint": mountpoint,
        "device": mount["device"],
        "uuid": filesystem_uuid(mount["device"]),
        "fstype": mount["fstype"],
        "options": mount["options"].split(","),
        "rotational": is_rotational(path),
        "size_bytes": space.f_frsize * space.f_blocks,
        "free_bytes": space.f_frsize * space.f_bavail,
    }


def describe_directories(paths: list[str], table: MountTable) -> list[Directory]:
    """Describe the directories of a node. If one is not the recorded one, add their content, which is too long for every run."""
    directories = [describe_directory(path, table) for path in paths]
    records = list_records(read_manifest())
    if all(_is_recorded(directory, records.get(directory["path"])) for directory in directories):
        return directories
    for directory in directories:
        if directory["meta"]:
            directory["partitions"] = list_partitions(directory["path"])
        else:
            directory["foreign"] = find_foreign(directory["path"])[:3]
    return directories


def _is_recorded(directory: Directory, record: Optional[DirectoryRecord]) -> bool:
    meta = directory["meta"]
    return bool(meta and record and meta["directory_id"] == record.get("directory_id"))


def list_records(manifest: Optional[Manifest]) -> dict[str, DirectoryRecord]:
    """Return the directories in a manifest by path; none without a manifest."""
    return manifest.get("directories", {}) if manifest else {}


def read_layout(config: str = CONFIG) -> tuple[str, list[str]]:
    """Return the metadata directory and the data directories with which Kafka would start now; a controller has none of the latter."""
    properties = parse_properties(read_text(config))
    data = split_items(properties.get("log.dirs")) if "broker" in properties.get("process.roles", "") else []
    return properties.get("metadata.log.dir", ""), data


def has_tiered_storage(config: str = CONFIG) -> bool:
    """Return whether Kafka would start with tiered storage, with which it deletes local segments that are still part of a log."""
    return parse_properties(read_text(config)).get("remote.log.storage.system.enable", "").strip().lower() == "true"


def list_former(paths: list[str]) -> list[str]:
    """Return the directories that the manifest lists besides these: they have left the inventory."""
    return [path for path in list_records(read_manifest()) if path not in paths]


def find_metadata_logs(paths: list[str]) -> list[OtherMetadataLog]:
    """Return where a node has a metadata log besides the first of its directories. A disk that has failed has none."""
    logs: list[OtherMetadataLog] = []
    for path in [*paths[1:], *list_former(paths)] if paths else ():
        with contextlib.suppress(OSError):
            if os.path.isdir(os.path.join(path, FOLDER)):
                logs.append(
                    {"path": path, "meta": meta_properties(path), "has_partitions": list_partitions(path) != [FOLDER]}
                )
    return logs


def read_manifest(path: str = MANIFEST) -> Optional[Manifest]:
    """Return this node's manifest, or None if there is none. Raise ValueError if it is invalid."""
    text = read_text(path)
    if not text:
        return None
    try:
        manifest: Manifest = json.loads(text)
    except ValueError as problem:
        raise ValueError(f"{path} is not valid JSON ({problem}); restore it from a backup") from problem
    missing = sorted(MANIFEST_KEYS - set(manifest)) if isinstance(manifest, dict) else sorted(MANIFEST_KEYS)
    if missing:
        raise ValueError(f"{path} is not a manifest: missing {', '.join(missing)}; restore it from a backup")
    return manifest


def manifest_text(manifest: Manifest) -> str:
    """Return the manifest as text for its file."""
    return json.dumps(manifest, indent=2, sort_keys=True) + "\n"
