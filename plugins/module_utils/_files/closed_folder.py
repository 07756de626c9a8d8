# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Open a folder of another installation without opening the files that only the folder has protected."""

from __future__ import annotations

import os
import stat
from collections.abc import Collection

from .._base.errors import InputError
from .directories import has_access_list


def protect_entries(folder: str, own: Collection[str]) -> None:
    """Limit the entries of a closed folder, except the `own` ones, to those who can reach them now.

    The folder's owner and group keep their access, because the old service must still be able to start for a rollback.
    """
    outer = os.stat(folder)
    if outer.st_mode & stat.S_IXOTH:
        return
    for name in sorted({*os.listdir(folder)} - {*own}):
        path = os.path.join(folder, name)
        inner = os.lstat(path)
        of_others = inner.st_mode & stat.S_IRWXO
        if stat.S_ISLNK(inner.st_mode) or not of_others:
            continue
        if has_access_list(folder):
            raise InputError(
                f"{folder} must become readable for all users, but only its ACL protects {path}. Give each entry of the folder "
                "the ACL that it needs, remove the access of others with chmod o=, and run again"
            )
        of_group = inner.st_mode & stat.S_IRWXG if inner.st_gid == outer.st_gid else of_others << 3
        os.chown(path, inner.st_uid or outer.st_uid, outer.st_gid, follow_symlinks=False)
        os.chmod(path, inner.st_mode & stat.S_IRWXU | (of_group if outer.st_mode & stat.S_IXGRP else 0))
