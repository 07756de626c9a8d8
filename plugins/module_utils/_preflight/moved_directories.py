# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Directories at another path than the manifest has: the metadata log that the run will move, and those that the operator has moved."""

from __future__ import annotations

from collections.abc import Collection
from typing import Any, Optional

from .._host.metadata_log import FOLDER

Report = dict[str, Any]


def find_metadata(report: Report, path: str, data: Collection[str]) -> dict[str, Any]:
    """Return the metadata directory as it will be. If the run moves the log there, it has `moved_from`, and the identity of that one.

    A log that shares a directory with partitions cannot move: a controller's vote is bound to the id of that directory.
    """
    found: dict[str, Any] = next(item for item in report["directories"] if item["path"] == path)
    records = (report.get("manifest") or {}).get("directories", {})
    # An interrupted move may have left the identity in both, and parts of the log.
    wanted = (found["meta"] or records.get(path) or {}).get("directory_id")
    is_free = path not in data and all(name.startswith((FOLDER, ".")) for name in found.get("foreign", ()))
    for log in report.get("metadata_logs", ()) if is_free else ():
        is_alone = log["path"] not in data and not log["has_partitions"]
        own = records.get(log["path"], {}).get("directory_id")
        if is_alone and own and own == (log["meta"] or {}).get("directory_id") and wanted in (None, own):
            return {**found, "meta": log["meta"], "moved_from": log["path"]}
    return found


def find_record(report: Report, found: dict[str, Any], listed: Collection[str]) -> Optional[dict[str, Any]]:
    """Return the manifest's record of a directory. One that has come from another path is known by its id, and gets a new record.

    While Kafka runs, a second directory with a known id is a copy, which is out of date.
    """
    records: dict[str, dict[str, Any]] = (report["manifest"] or {}).get("directories", {})
    former = {record.get("directory_id") for path, record in records.items() if path not in listed}
    own = (found["meta"] or {}).get("directory_id")
    if found["path"] not in records and own and own in former and ("moved_from" in found or not report["kafka_active"]):
        return {**{key: found[key] for key in ("mountpoint", "uuid", "fstype")}, "formatted": True, "directory_id": own}
    return records.get(found["path"])
