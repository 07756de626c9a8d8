# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Change files so that a power failure does not undo it. Readers see the old or the new content, never with incorrect permissions."""

from __future__ import annotations

import contextlib
import ctypes
import errno
import grp
import os
import pwd
import tempfile
from collections.abc import Iterator
from typing import IO, Union

Name = Union[str, int, None]


def replace_file(
    path: str,
    content: Union[str, bytes],
    mode: int = 0o644,
    owner: Name = None,
    group: Name = None,
    durable: bool = True,
) -> None:
    """Replace or create a file; a string is written as UTF-8. The options are those of `open_replacement`."""
    with open_replacement(path, mode, owner, group, durable) as stream:
        stream.write(content.encode() if isinstance(content, str) else content)


@contextlib.contextmanager
def open_replacement(
    path: str, mode: int = 0o644, owner: Name = None, group: Name = None, durable: bool = True
) -> Iterator[IO[bytes]]:
    """Yield a stream whose content replaces the file at the end of the block; an exception leaves the file unchanged.

    The temporary file is in the same directory. Until it has its owner, group and mode, only this process's user can access it,
    and it is empty. `owner` and `group` are names or numbers; None is this process's own.
    `durable`: the content reaches the disk before the name, so that a power failure never leaves an empty file.

    Raise OSError with `filename` on failure, and for a symbolic link in the file's place: someone created it on purpose.
    """
    path = os.path.abspath(path)
    if os.path.islink(path):
        raise OSError(errno.ELOOP, "expected a file, found a symbolic link", path)
    user, team = owner_ids(path, owner, group)
    descriptor, temporary = tempfile.mkstemp(dir=os.path.dirname(path), prefix=f".{os.path.basename(path)}.")
    try:
        with os.fdopen(descriptor, "wb") as stream:
            # The owner first: changing it may clear mode bits.
            os.fchown(descriptor, user, team)
            os.fchmod(descriptor, mode)
            yield stream
            stream.flush()
            if durable:
                os.fsync(descriptor)
        os.rename(temporary, path)
    except BaseException:
        with contextlib.suppress(FileNotFoundError):
            os.unlink(temporary)
        raise
    if durable:
        flush_folder(os.path.dirname(path))


def rename_durably(source: str, target: str) -> None:
    """Rename a file or folder whose content is already on the disk, and flush the new name."""
    os.rename(source, target)
    flush_folder(os.path.dirname(os.path.abspath(target)))


def remove_durably(path: str) -> None:
    """Delete a file that must not be back after a power failure."""
    os.unlink(path)
    flush_folder(os.path.dirname(os.path.abspath(path)))


def owner_ids(path: str, owner: Name, group: Name) -> tuple[int, int]:
    """Return the ids of a user and group, -1 for None; raise OSError with the path for a name that does not exist on this host."""
    return _user_id(owner, path), _group_id(group, path)


def _user_id(name: Name, path: str) -> int:
    """Return a user's id; -1 leaves the owner unchanged."""
    if name is None or isinstance(name, int):
        return -1 if name is None else name
    try:
        return int(name) if name.isdigit() else pwd.getpwnam(name).pw_uid
    except KeyError:
        raise OSError(errno.EINVAL, f"cannot set the owner: no user {name}", path) from None


def _group_id(name: Name, path: str) -> int:
    """Return a group's id; -1 leaves the group unchanged."""
    if name is None or isinstance(name, int):
        return -1 if name is None else name
    try:
        return int(name) if name.isdigit() else grp.getgrnam(name).gr_gid
    except KeyError:
        raise OSError(errno.EINVAL, f"cannot set the group: no group {name}", path) from None


def flush_file(path: str) -> None:
    """Flush a file that another program has written."""
    descriptor = os.open(path, os.O_RDONLY)
    try:
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def flush_folder(path: str) -> None:
    """Flush the names in a folder; ignore errors, since some file systems cannot and the change is already in place."""
    with contextlib.suppress(OSError):
        flush_file(path)


def flush_file_system(path: str) -> None:
    """Flush the whole file system of a path, which is faster than flushing many files. Only Linux can do that."""
    descriptor = os.open(path, os.O_RDONLY)
    try:
        if ctypes.CDLL(None, use_errno=True).syncfs(descriptor):
            raise OSError(ctypes.get_errno(), os.strerror(ctypes.get_errno()), path)
    finally:
        os.close(descriptor)
