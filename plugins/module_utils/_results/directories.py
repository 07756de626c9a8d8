# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Kafka's directories on a host, and the manifest that records them."""

from __future__ import annotations

from typing import Optional, TypedDict


class MetaProperties(TypedDict):
    """Whose data a formatted directory has."""

    cluster_id: str
    node_id: Optional[int]
    directory_id: str


class DirectoryRecord(TypedDict):
    """A directory's entry in the manifest."""

    mountpoint: str
    uuid: str
    fstype: str
    formatted: bool
    directory_id: str


class _Manifest(TypedDict):
    cluster_id: str
    cluster_name: str
    node_id: int
    initial_controllers: str
    started: bool
    directories: dict[str, DirectoryRecord]


class Manifest(_Manifest, total=False):
    """A node's own record of what was formatted where."""

    removed: bool
    tuning: str


class _Directory(TypedDict):
    path: str
    exists: bool
    entries: int
    meta: Optional[MetaProperties]
    mountpoint: str
    device: str
    uuid: str
    fstype: str
    options: list[str]
    rotational: Optional[bool]
    size_bytes: int
    free_bytes: int


class Directory(_Directory, total=False):
    """A directory as it is now: its mount, free space and content."""

    # The first release did not report these.
    real_path: str
    is_other: bool
    closed_parent: str
    strangers: list[str]
    static_quorum: bool
    # Only if one of the node's directories is not the recorded one.
    partitions: list[str]
    foreign: list[str]
    # The preflight adds this if the run will move the metadata log here.
    moved_from: str


class OtherMetadataLog(TypedDict):
    """A metadata log outside the node's metadata directory."""

    path: str
    meta: Optional[MetaProperties]
    has_partitions: bool
