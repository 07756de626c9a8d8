# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Ask the kernel what another user may do with a path, so that groups and access control lists count."""

from __future__ import annotations

import os
import pwd
from typing import Literal, Optional

from .._base.programs import run_program


def has_access(user: Optional[str], mode: Literal["r", "w", "x"], path: str) -> bool:
    """Return whether a user may read, write or execute a path; true if the user does not exist yet, or this process is not root's."""
    try:
        account = pwd.getpwnam(user or "")
    except KeyError:
        return True
    if os.geteuid() != 0:
        return True
    groups = os.getgrouplist(account.pw_name, account.pw_gid)
    return not run_program(
        "test", f"-{mode}", path, user=account.pw_uid, group=account.pw_gid, extra_groups=groups
    ).code
