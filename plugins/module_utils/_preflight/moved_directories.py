# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Directories at another path than the manifest has: the metadata log that the run will move, and those that the operator has moved."""

from __future__ import annotations

from collections.abc import Collection
from typing import Optional

from .._host.metadata_log import FOLDER
from .._host.storage import list_records
from .._results.directories import Directory, DirectoryRecord, MetaProperties
from .._results.host_report import HostReport


def find_metadata(report: HostReport, path: str, data: Collection[str]) -> Directory:
    """Return the metadata directory as it will be. If the run moves the log there, it has `moved_from`, and the identity of that one.

    A log that shares a directory with partitions cannot move: a controller's vote is bound to the id of that directory.
    """
    directory = next(item for item in report["directories"] if item["path"] == path)
    records = list_records(report.get("manifest"))
    # An interrupted move may have left the identity in both, and parts of the log.
    wanted = _read_id(directory["meta"] or records.get(path))
    is_free = path not in data and all(name.startswith((FOLDER, ".")) for name in directory.get("foreign", ()))
    for log in report.get("metadata_logs", ()) if is_free else ():
        is_alone = log["path"] not in data and not log["has_partitions"]
        own = _read_id(records.get(log["path"]))
        if is_alone and own and own == _read_id(log["meta"]) and wanted in (None, own):
            return {**directory, "meta": log["meta"], "moved_from": log["path"]}
    return directory


def _read_id(source: MetaProperties | DirectoryRecord | None) -> Optional[str]:
    return source.get("directory_id") if source else None


def find_record(report: HostReport, directory: Directory, listed: Collection[str]) -> Optional[DirectoryRecord]:
    """Return the manifest's record of a directory. One that has come from another path is known by its id, and gets a new record.

    While Kafka runs, a second directory with a known id is a copy, which is out of date.
    """
    records = list_records(report["manifest"])
    former = {record.get("directory_id") for path, record in records.items() if path not in listed}
    own = _read_id(directory["meta"])
    if (
        directory["path"] not in records
        and own
        and own in former
        and ("moved_from" in directory or not report["kafka_active"])
    ):
        return {
            "mountpoint": directory["mountpoint"],
            "uuid": directory["uuid"],
            "fstype": directory["fstype"],
            "formatted": True,
            "directory_id": own,
        }
    return records.get(directory["path"])
