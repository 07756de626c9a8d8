# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Unpack an artifact into an empty directory. Nothing may be written outside it; owners, special modes and devices are ignored."""

from __future__ import annotations

import os
import shutil
import tarfile
import zipfile
from collections.abc import Iterator
from typing import IO

from .._files.directories import make_directory
from .catalogue import Layout

EXECUTABLE = 0o755
PLAIN = 0o644


class ArchiveError(Exception):
    """An archive that is damaged or has forbidden content."""


def unpack_archive(archive: str, target: str, layout: Layout) -> None:
    """Unpack a downloaded file into an empty directory, according to its kind."""
    try:
        if layout["kind"] == "file":
            with open(archive, "rb") as content:
                _write(content, os.path.join(target, layout["install_as"]), PLAIN)
        elif layout["kind"] == "wheel":
            _unpack_zip(archive, target)
        elif layout["kind"] == "jars":
            _unpack_jars(archive, target)
        else:
            _unpack_tar(archive, target, int(layout["strip"]))
    except (tarfile.TarError, zipfile.BadZipFile, EOFError, OSError) as error:
        raise ArchiveError(f"cannot be unpacked: {error!r}") from error


def _unpack_tar(archive: str, target: str, strip: int) -> None:
    links: list[tuple[str, str]] = []
    with tarfile.open(archive, "r:*") as tar:
        for member in tar:
            parts = split_name(member.name)[strip:]
            if not parts:
                continue
            path = os.path.join(target, *parts)
            if member.isdir():
                make_directory(path)
            elif member.issym():
                split_name("/".join([*parts[:-1], member.linkname]))
                links.append((path, member.linkname))
            elif member.isreg() or member.islnk():
                content = tar.extractfile(member)
                if content is not None:
                    _write(content, path, EXECUTABLE if member.mode & 0o111 else PLAIN)
            else:
                raise ArchiveError(f"refused: {member.name} is neither a file, a directory nor a link")
    # Create links last, so that no file can be written through one.
    for path, goal in links:
        make_directory(os.path.dirname(path))
        os.symlink(goal, path)


def _unpack_zip(archive: str, target: str) -> None:
    with zipfile.ZipFile(archive) as wheel:
        for member in wheel.infolist():
            path = os.path.join(target, *split_name(member.filename))
            if not member.is_dir():
                with wheel.open(member) as content:
                    _write(content, path, PLAIN)


def _unpack_jars(archive: str, target: str) -> None:
    """Unpack only the jars, from any depth into one directory: a wildcard in Java's class path does not include subdirectories."""
    for name, content in _list_jars(archive):
        path = os.path.join(target, os.path.basename(name))
        if os.path.exists(path):
            raise ArchiveError(f"refused: it has two jars named {os.path.basename(name)}")
        _write(content, path, PLAIN)
    if not os.listdir(target):
        raise ArchiveError("refused: it has no jar")


def _list_jars(archive: str) -> Iterator[tuple[str, IO[bytes]]]:
    # Not zipfile.is_zipfile, which is also true for an uncompressed tar file that ends with a jar.
    if tarfile.is_tarfile(archive):
        with tarfile.open(archive, "r:*") as tar:
            for member in tar:
                if member.isreg() and member.name.endswith(".jar") and (content := tar.extractfile(member)):
                    yield member.name, content
        return
    with zipfile.ZipFile(archive) as zipped:
        for name in (name for name in zipped.namelist() if name.endswith(".jar")):
            with zipped.open(name) as content:
                yield name, content


def split_name(name: str) -> list[str]:
    """Split a name from an archive; reject one that leads outside the target directory."""
    parts: list[str] = []
    for part in name.split("/"):
        if part == ".." and parts:
            parts.pop()
        elif part == "..":
            raise ArchiveError(f"refused: {name} leads outside the archive")
        elif part not in ("", "."):
            parts.append(part)
    if name.startswith("/"):
        raise ArchiveError(f"refused: {name} leads outside the archive")
    return parts


def _write(content: IO[bytes], path: str, mode: int) -> None:
    make_directory(os.path.dirname(path))
    with open(path, "wb") as file:
        shutil.copyfileobj(content, file, 1 << 20)
    os.chmod(path, mode)
