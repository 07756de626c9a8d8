"""Directories and manifests as they are read from a host."""

from __future__ import annotations

import glob
import os
from pathlib import Path
from typing import Any, Optional

import pytest

from ansible_collections.kraftops.kafka.plugins.module_utils._host import storage as _storage

MOUNTS = """\
/dev/sda1 / ext4 rw,relatime 0 0
overlay /data xfs rw 0 0
/dev/sdb1 /data xfs rw,noatime 0 0
tmpfs /mnt/with\\040space tmpfs rw 0 0
"""


def test_random_ids_are_kafka_s() -> None:
    made = {_storage.random_id() for _turn in range(200)}
    assert len(made) == 200
    assert {len(item) for item in made} == {22}
    assert not any("-" in item for item in made)


def test_mounts(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(_storage, "read_text", lambda _path: MOUNTS)
    assert _storage.read_mounts() == {
        "/": {"device": "/dev/sda1", "fstype": "ext4", "options": "rw,relatime"},
        "/data": {"device": "/dev/sdb1", "fstype": "xfs", "options": "rw,noatime"},
        "/mnt/with space": {"device": "tmpfs", "fstype": "tmpfs", "options": "rw"},
    }


def test_existing_parent(tmp_path: Path) -> None:
    assert _storage.existing_parent(str(tmp_path / "a" / "b")) == str(tmp_path)
    assert _storage.existing_parent(str(tmp_path)) == str(tmp_path)


def test_filesystem_uuid(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    (tmp_path / "mapper").write_text("")
    (tmp_path / "dm-0").symlink_to(tmp_path / "mapper")
    (tmp_path / "1234-abcd").symlink_to(tmp_path / "mapper")
    monkeypatch.setattr(glob, "glob", lambda _pattern: [str(tmp_path / "1234-abcd")])
    real = os.path.realpath
    monkeypatch.setattr(os.path, "realpath", lambda path: real(path.replace("/dev/disk-0", str(tmp_path / "dm-0"))))
    assert _storage.filesystem_uuid("/dev/disk-0") == "1234-abcd"
    assert _storage.filesystem_uuid("/dev/other") == ""
    assert _storage.filesystem_uuid("overlay") == ""


@pytest.mark.parametrize(("partition", "disk", "expected"), [("", "1\n", True), ("0", "", False), ("", "", None)])
def test_rotational(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path, partition: str, disk: str, expected: Optional[bool]
) -> None:
    real = os.path.realpath
    monkeypatch.setattr(os.path, "realpath", lambda path: "/block/sda/sda1" if "/dev/block" in path else real(path))
    texts = {"/block/sda/sda1/queue/rotational": partition, "/block/sda/queue/rotational": disk}
    monkeypatch.setattr(_storage, "read_text", lambda path: texts.get(path, ""))
    monkeypatch.setattr(_storage, "is_virtual", lambda: False)
    assert _storage.is_rotational(str(tmp_path / "x")) is expected
    monkeypatch.setattr(_storage, "is_virtual", lambda: True)
    assert not _storage.is_rotational(str(tmp_path / "x"))


META: list[tuple[Optional[str], Optional[dict[str, Any]]]] = [
    (
        "#\n#Mon Nov 23\nnode.id=11\ndirectory.id=d\nversion=1\ncluster.id=c\n",
        {"cluster_id": "c", "node_id": 11, "directory_id": "d"},
    ),
    ("broker.id=3\nversion=0\ncluster.id=c\n", {"cluster_id": "c", "node_id": 3, "directory_id": ""}),
    ("version=1\n", {"cluster_id": "", "node_id": None, "directory_id": ""}),
    ("", None),
    (None, None),
]


@pytest.mark.parametrize(("text", "expected"), META)
def test_meta_properties(tmp_path: Path, text: Optional[str], expected: Optional[dict[str, Any]]) -> None:
    if text is not None:
        (tmp_path / "meta.properties").write_text(text)
    assert _storage.meta_properties(str(tmp_path)) == expected


def test_directory(tmp_path: Path) -> None:
    table = {str(tmp_path): {"device": "/dev/none", "fstype": "xfs", "options": "rw,noatime"}}
    (tmp_path / "data" / "lost+found").mkdir(parents=True)
    (tmp_path / "data" / "topic-0").mkdir()
    (tmp_path / "data" / "file").write_text("")
    found = _storage.describe_directory(str(tmp_path / "data"), table)
    space = os.statvfs(tmp_path)
    assert 0 < found.pop("free_bytes") <= found["size_bytes"]
    assert found.pop("closed_parent") == _storage.closed_parent(str(tmp_path / "data"))
    assert found.pop("rotational") in (True, False, None)
    assert found == {
        "path": str(tmp_path / "data"),
        "real_path": str(tmp_path / "data"),
        "exists": True,
        "is_other": False,
        "entries": 2,
        "strangers": ["lost+found"],
        "meta": None,
        "static_quorum": False,
        "mountpoint": str(tmp_path),
        "device": "/dev/none",
        "uuid": "",
        "fstype": "xfs",
        "options": ["rw", "noatime"],
        "size_bytes": space.f_frsize * space.f_blocks,
    }


def test_a_directory_that_is_not_there(tmp_path: Path) -> None:
    found = _storage.describe_directory(str(tmp_path / "a" / "b"), {})
    assert (found["exists"], found["entries"], found["meta"], found["mountpoint"]) == (False, 0, None, "/")


def test_what_is_no_directory(tmp_path: Path) -> None:
    (tmp_path / "file").write_text("")
    (tmp_path / "link").symlink_to(tmp_path / "nowhere")
    for name in ("file", "link"):
        found = _storage.describe_directory(str(tmp_path / name), {})
        assert (found["exists"], found["is_other"]) == (False, True)


def test_a_link_to_a_directory_is_one(tmp_path: Path) -> None:
    (tmp_path / "disk" / "odd").mkdir(parents=True)
    (tmp_path / "link").symlink_to(tmp_path / "disk")
    found = _storage.describe_directory(str(tmp_path / "link"), {})
    assert (found["exists"], found["is_other"], found["strangers"]) == (True, False, ["odd"])
    assert found["real_path"] == str(tmp_path / "disk")


def test_is_open(tmp_path: Path) -> None:
    for mode, passes in ((0o755, True), (0o711, True), (0o750, False), (0o700, False)):
        tmp_path.chmod(mode)
        assert _storage.is_open(str(tmp_path)) is passes
    tmp_path.chmod(0o700)


def test_closed_parent(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The mode of the directory itself does not matter: the role sets it."""
    inner = tmp_path / "outer" / "inner"
    inner.mkdir(parents=True)
    (tmp_path / "link").symlink_to(inner)
    monkeypatch.setattr(_storage, "is_open", lambda path: path != str(inner))
    assert _storage.closed_parent(str(inner)) == ""
    assert _storage.closed_parent(str(inner / "new" / "one")) == str(inner)
    assert _storage.closed_parent(str(tmp_path / "link" / "new")) == str(inner)


MANIFEST = {
    "cluster_id": "c",
    "cluster_name": "orders",
    "node_id": 1,
    "initial_controllers": "",
    "started": False,
    "directories": {},
}


def test_a_manifest_is_read_as_it_was_written(tmp_path: Path) -> None:
    path = tmp_path / "manifest.json"
    assert _storage.read_manifest(str(path)) is None
    path.write_text(_storage.manifest_text(MANIFEST))
    assert _storage.read_manifest(str(path)) == MANIFEST
    assert path.read_text().startswith('{\n  "cluster_id": "c",\n  "cluster_name"')
    assert path.read_text().endswith("}\n")


KEYS = "cluster_id, cluster_name, directories, initial_controllers, node_id, started"
BROKEN = [
    ("{", "is not valid JSON (Expecting property name enclosed in double quotes: line 1 column 2 (char 1))"),
    ("{}", f"is not a manifest: missing {KEYS}"),
    ("[]", f"is not a manifest: missing {KEYS}"),
    (
        '{"cluster_id": "c", "cluster_name": "", "node_id": 1, "started": true, "directories": {}}',
        "is not a manifest: missing initial_controllers",
    ),
]


@pytest.mark.parametrize(("text", "why"), BROKEN)
def test_a_broken_manifest(tmp_path: Path, text: str, why: str) -> None:
    path = tmp_path / "manifest.json"
    path.write_text(text)
    with pytest.raises(ValueError, match=r"^") as caught:
        _storage.read_manifest(str(path))
    assert str(caught.value) == f"{path} {why}; restore it from a backup"
