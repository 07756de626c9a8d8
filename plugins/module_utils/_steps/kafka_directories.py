# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Carry out a change of a node's directories. Each function follows server.properties, so it also serves a rollback."""

from __future__ import annotations

import contextlib
import os
import re
import shutil

from ansible.module_utils.basic import AnsibleModule

from .._base.errors import InputError
from .._base.text import shorten_names
from .._files.atomic import open_replacement, remove_durably
from .._files.remove import remove_entry
from .._host.kafka_files import (
    CLEAN_SHUTDOWN,
    META,
    OF_PARTITION,
    RESERVE,
    find_own,
    is_own_file,
    list_names,
    list_partitions,
    list_replicas,
)
from .._host.metadata_log import FOLDER, read_metadata_log
from .._host.storage import (
    describe_directory,
    find_metadata_logs,
    list_former,
    meta_properties,
    read_layout,
    read_manifest,
    read_mounts,
)
from .._results.directories import DirectoryRecord
from .._results.task import TaskResult
from .kafka_storage import USER, is_locked, make_directories, write_manifest

MODE = 0o640
# The temporary file of open_replacement, which a killed process leaves behind.
UNFINISHED = re.compile(r"\.(.+)\.\w{8}")


class DirectoriesResult(TaskResult, total=False):
    """The result of kafka_directories."""

    moved_from: str
    forgotten: list[str]


def prepare_start(module: AnsibleModule) -> DirectoriesResult:
    """Do what needs a stopped Kafka."""
    metadata, data = read_layout(module.params["config"])
    for path in module.params["emptied"]:
        if names := list_replicas(path):
            raise InputError(
                f"{path} has received new replicas since it was emptied: {shorten_names(names)}. Run again to move them"
            )
    marks = [os.path.join(path, CLEAN_SHUTDOWN) for path in data] if module.params["unclean"] else []
    marks = [mark for mark in marks if os.path.exists(mark)]
    source = find_source(metadata, data)
    if not module.check_mode:
        for mark in marks:
            remove_durably(mark)
        if source:
            move_metadata(module, source, metadata)
    return {"changed": bool(marks or source), "moved_from": source}


def _is_same(path: str, other: str) -> bool:
    """Return whether a link or a second mount makes one directory of two paths."""
    return os.path.exists(path) and os.path.exists(other) and os.path.samefile(path, other)


def find_source(metadata: str, data: list[str]) -> str:
    """Return the directory from which this node's metadata log has to be moved; an empty string if there is none."""
    manifest = read_manifest()
    if not manifest or metadata in data:
        return ""
    identity = meta_properties(metadata) or manifest["directories"].get(metadata)
    wanted = identity.get("directory_id") if identity else None
    for log in find_metadata_logs([metadata, *data]):
        meta = log["meta"]
        if not meta or log["path"] in data or log["has_partitions"]:
            continue
        is_own = (meta["cluster_id"], meta["node_id"]) == (manifest["cluster_id"], manifest["node_id"])
        if is_own and wanted in (None, meta["directory_id"]):
            return str(log["path"])
    return ""


def move_metadata(module: AnsibleModule, source: str, target: str) -> None:
    """Move the metadata log with its directory id, so that a controller stays the voter that it is.

    The target gets its meta.properties last, and the source loses it first. So a directory that has one always has the whole log.
    """
    if is_locked(source) or is_locked(target):
        raise InputError(f"Kafka is still using {source}, so its metadata log was not moved. Run again")
    if names := list_replicas(target):
        raise InputError(
            f"{target} has replicas of {shorten_names(names)}, so the metadata log was not moved there. Set kafka_metadata_log_dir to an "
            "empty directory"
        )
    if not meta_properties(target) or _read_end(target) < _read_end(source):
        _erase_own(target)
        make_directories(module, [target, os.path.join(target, FOLDER)], USER)
        own = [name for name in list_names(source) if is_own_file(name) and name not in (META, RESERVE)]
        for name in [*own, *(os.path.join(FOLDER, name) for name in list_names(os.path.join(source, FOLDER))), META]:
            with (
                open(os.path.join(source, name), "rb") as old,
                open_replacement(os.path.join(target, name), MODE, USER, USER) as new,
            ):
                shutil.copyfileobj(old, new)
    directory, manifest = describe_directory(target, read_mounts()), read_manifest()
    if not manifest or not directory["meta"]:
        raise InputError(
            f"The node's manifest or {target}/{META} can no longer be read, so {source} was kept. Check the disk, and run again"
        )
    moved: DirectoryRecord = {
        "mountpoint": directory["mountpoint"],
        "uuid": directory["uuid"],
        "fstype": directory["fstype"],
        "formatted": True,
        "directory_id": directory["meta"]["directory_id"],
    }
    records = {**manifest["directories"], target: moved}
    write_manifest(module, {**manifest, "directories": records})
    if not _is_same(source, target):
        _erase_own(source)
    write_manifest(
        module, {**manifest, "directories": {path: record for path, record in records.items() if path != source}}
    )


def _read_end(directory: str) -> tuple[int, ...]:
    log = read_metadata_log(directory)
    return (log["epoch"], log["offset"], log["state_epoch"]) if log else ()


def _erase_own(directory: str) -> None:
    """Delete Kafka's files in a directory that has no replica, beginning with its identity."""
    for folder in (directory, os.path.join(directory, FOLDER)):
        for found in filter(None, map(UNFINISHED.fullmatch, list_names(folder))):
            if is_own_file(found[1]) or OF_PARTITION.fullmatch(found[1]):
                os.unlink(os.path.join(folder, found[0]))
    for entry in sorted(find_own(directory), key=lambda entry: entry != os.path.join(directory, META)):
        remove_entry(entry)


def _is_spent(path: str, recorded_id: str, metadata: str) -> bool:
    """Return whether a directory that has left is the recorded one and has no log, or has the rest of a metadata log that has moved."""
    if meta := meta_properties(path):
        return meta["directory_id"] == recorded_id and not list_partitions(path)
    moved = meta_properties(metadata)
    return moved is not None and moved["directory_id"] == recorded_id and not list_replicas(path)


def forget_former(module: AnsibleModule) -> DirectoriesResult:
    """Drop the directories that the node no longer uses from its manifest. One without replicas becomes blank, and can be added again."""
    metadata, data = read_layout(module.params["config"])
    former, manifest = list_former([metadata, *data]), read_manifest()
    if not manifest:
        return {"changed": False, "forgotten": []}
    for path in [] if module.check_mode else former:
        with contextlib.suppress(OSError):  # a failed disk
            is_used = any(_is_same(path, used) for used in (metadata, *data))
            if not is_used and _is_spent(path, manifest["directories"][path]["directory_id"], metadata):
                _erase_own(path)
    if former:
        records = {path: record for path, record in manifest["directories"].items() if path not in former}
        write_manifest(module, {**manifest, "directories": records})
    return {"changed": bool(former), "forgotten": former}
