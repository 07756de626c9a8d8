# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keep an artifact installed on a host: check the existing one, then fetch, verify, unpack and replace it atomically."""

from __future__ import annotations

import glob
import hashlib
import json
import os
import shutil
import stat
import tempfile
import time
from dataclasses import dataclass
from typing import Callable, Optional, TypedDict

from .._files.atomic import flush_file_system, rename_durably
from .._files.directories import make_directory
from .archive import PLAIN, ArchiveError, unpack_archive
from .catalogue import SourcePlan

MARKER = ".artifact.json"
_CHUNK = 1 << 20
_LEFTOVER_SECONDS = 3600

Fetch = Callable[[str, str], None]


class InstallError(Exception):
    """Why an artifact was not installed."""


@dataclass(frozen=True)
class Target:
    """A component and version on this host, with its installation plan from the control node."""

    root: str
    component: str
    version: str
    arch: str
    plan: SourcePlan
    work_dir: Optional[str] = None
    """Where the artifact is downloaded and unpacked, if not in `home`."""

    @property
    def home(self) -> str:
        """The directory of all versions of the component."""
        return os.path.join(self.root, self.component)

    @property
    def path(self) -> str:
        """The directory of this version."""
        return os.path.join(self.home, f"{self.component}-{self.version}")


class FileState(TypedDict):
    """What is checked of an installed file."""

    sha256: str
    mode: str
    owner: int


class Marker(TypedDict, total=False):
    """The record of an installation. `read_marker` guarantees only `archive`, the digests by algorithm, and `files`."""

    component: str
    version: str
    arch: str
    origin: str
    archive: dict[str, str]
    verify: list[str]
    files: dict[str, FileState]


def read_marker(path: str) -> Optional[Marker]:
    """Return the record of the last installation, or None."""
    try:
        with open(os.path.join(path, MARKER), encoding="utf-8") as file:
            marker: Marker = json.load(file)
        return marker if isinstance(marker.get("files"), dict) and isinstance(marker.get("archive"), dict) else None
    except (OSError, ValueError, AttributeError):
        return None


def find_faults(target: Target, marker: Optional[Marker]) -> list[str]:
    """Return why the artifact must be installed; empty if the existing one is correct."""
    if not os.path.isdir(target.path):
        return ["absent"]
    if marker is None:
        return [f"{target.path} has no record of its installation"]
    algorithm, _colon, wanted = target.plan["digest"].partition(":")
    if marker["archive"].get(algorithm) != wanted:
        return [f"installed from another file: {algorithm}:{marker['archive'].get(algorithm)}"]
    # Use the patterns of that installation: a newer collection may check more files, which these need not match.
    present = digest_files(target.path, marker.get("verify") or target.plan["verify"])
    return [
        f"{name} {_describe_difference(marker['files'].get(name), present.get(name))}"
        for name in sorted({*present, *marker["files"]})
        if present.get(name) != marker["files"].get(name)
    ]


def _describe_difference(recorded: Optional[FileState], present: Optional[FileState]) -> str:
    if present is None:
        return "is missing"
    if recorded is None:
        return "does not belong there"
    if present["sha256"] != recorded["sha256"]:
        return "has changed"
    return f"has owner {present['owner']} and mode {present['mode']}"


def digest_files(path: str, patterns: list[str]) -> dict[str, FileState]:
    """Return digest, owner and mode of every file that matches."""
    files: dict[str, FileState] = {}
    for pattern in patterns:
        for name in glob.glob(os.path.join(glob.escape(path), pattern), recursive=True):
            if os.path.isfile(name):
                status = os.stat(name)
                files[os.path.relpath(name, path)] = {
                    "sha256": file_digests(name)["sha256"],
                    "mode": f"{stat.S_IMODE(status.st_mode):04o}",
                    "owner": status.st_uid,
                }
    return files


def file_digests(path: str) -> dict[str, str]:
    """Return a file's digests for every algorithm that the catalogue may use."""
    digests = {name: hashlib.new(name) for name in ("sha256", "sha512")}
    with open(path, "rb") as file:
        for chunk in iter(lambda: file.read(_CHUNK), b""):
            for digest in digests.values():
                digest.update(chunk)
    return {name: digest.hexdigest() for name, digest in digests.items()}


def install_artifact(target: Target, upload: Optional[str], fetch: Fetch) -> Marker:
    """Install the artifact and return its record. The existing installation is unchanged until the last step."""
    make_directory(target.home)
    _sweep(target)
    work = tempfile.mkdtemp(prefix=_prefix(target), dir=target.work_dir or target.home)
    try:
        archive = upload
        if archive is None:
            archive = os.path.join(work, "archive")
            fetch(target.plan["url"], archive)
        digests = _check_digest(target, archive)
        tree = os.path.join(work, "tree")
        make_directory(tree)
        _unpack_and_check(target, archive, tree)
        marker = _write_marker(target, tree, digests)
        flush_file_system(tree)
        _swap(target, tree, work)
        return marker
    finally:
        shutil.rmtree(work, ignore_errors=True)


def _check_digest(target: Target, archive: str) -> dict[str, str]:
    digests = file_digests(archive)
    algorithm, _colon, expected = target.plan["digest"].partition(":")
    if digests[algorithm] != expected:
        raise InstallError(
            f"{target.plan['origin']}: wrong digest: expected {algorithm}:{expected}, "
            f"found {algorithm}:{digests[algorithm]}. Nothing was installed."
        )
    return digests


def _unpack_and_check(target: Target, archive: str, tree: str) -> None:
    try:
        unpack_archive(archive, tree, target.plan)
    except ArchiveError as error:
        raise InstallError(f"{target.plan['origin']}: {error}. Nothing was installed.") from error
    missing = [name for name in target.plan["key_files"] if not os.path.isfile(os.path.join(tree, name))]
    if missing:
        raise InstallError(
            f"{target.plan['origin']}: the archive does not contain {', '.join(missing)}. Nothing was installed."
        )


def _write_marker(target: Target, tree: str, digests: dict[str, str]) -> Marker:
    marker: Marker = {
        "component": target.component,
        "version": target.version,
        "arch": target.arch,
        "origin": target.plan["origin"],
        "archive": digests,
        "verify": target.plan["verify"],
        "files": digest_files(tree, target.plan["verify"]),
    }
    path = os.path.join(tree, MARKER)
    with open(path, "w", encoding="utf-8") as file:
        json.dump(marker, file, indent=1, sort_keys=True)
    os.chmod(path, PLAIN)
    return marker


def _swap(target: Target, tree: str, work: str) -> None:
    old = os.path.join(work, "old")
    if os.path.lexists(target.path):
        os.rename(target.path, old)
    try:
        rename_durably(tree, target.path)
    except OSError:
        if os.path.lexists(old):
            os.rename(old, target.path)
        raise


def _sweep(target: Target) -> None:
    """Remove leftovers of killed runs, but not the files of a concurrent run."""
    folder = target.work_dir or target.home
    for name in os.listdir(folder):
        path = os.path.join(folder, name)
        if name.startswith(_prefix(target)) and time.time() - os.stat(path).st_mtime > _LEFTOVER_SECONDS:
            shutil.rmtree(path, ignore_errors=True)


def _prefix(target: Target) -> str:
    return f".{target.component}-{target.version}.tmp"
