# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Create and inspect directories. `os.makedirs` is not used, because it obeys the umask, which hardened hosts set to 027 or 077."""

from __future__ import annotations

import os

OPEN = 0o755
ACCESS_LIST = "system.posix_acl_access"


def make_directory(path: str, mode: int = OPEN) -> None:
    """Create a missing directory, and missing parents that everyone can pass. Existing ones are left unchanged."""
    path = os.path.abspath(path)
    if os.path.isdir(path):
        return
    make_directory(os.path.dirname(path))
    try:
        os.mkdir(path, mode)
    except FileExistsError:
        if not os.path.isdir(path):
            raise
    else:
        os.chmod(path, mode)


def has_access_list(path: str) -> bool:
    """Return whether a directory has an access control list, acl(5)."""
    try:
        return ACCESS_LIST in os.listxattr(path)
    except OSError:
        return False  # a file system without them


def is_within(path: str, directory: str) -> bool:
    """Return whether a path is a directory, or lies below it."""
    return f"{path}/".startswith(f"{directory}/")
