# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read what a hardened host forbids: SELinux, fapolicyd, FIPS mode and noexec. Changes nothing."""

from __future__ import annotations

import glob
import os
from itertools import chain

from .._results.host_report import Hardening
from .info import RUNTIME_UNITS, parse_assignments, read_text
from .mounts import MountTable, mountpoint_of

OPT, CACHE, TOOLS = "/opt", "/var/cache/kafka", "/usr/local/bin"
# systemd keeps a link here for each unit that is active.
INVOCATIONS = f"{os.path.dirname(RUNTIME_UNITS)}/units/invocation:"


def is_active(unit: str, root: str = "") -> bool:
    """Return whether a unit is active, without starting a process."""
    return os.path.lexists(f"{root}{INVOCATIONS}{unit}")


def find_noexec(table: MountTable) -> dict[str, str]:
    """Return the mount point of each folder with our programs that is mounted noexec; not if a mount inside it allows them."""
    forbidding = {point for point, mount in table.items() if "noexec" in mount["options"].split(",")}
    return {
        path: point
        for path in (OPT, CACHE, TOOLS)
        if (point := mountpoint_of(path, table)) in forbidding
        and not any(other.startswith(f"{path}/") for other in table.keys() - forbidding)
    }


def is_denied_by_fapolicyd(root: str = "") -> bool:
    """Return whether fapolicyd enforces its rules, and neither they nor its trust files name anything in /opt."""
    folder = f"{root}/etc/fapolicyd"
    if not is_active("fapolicyd.service", root):
        return False
    if parse_assignments(read_text(f"{folder}/fapolicyd.conf")).get("permissive") == "1":
        return False
    files = [f"{folder}/fapolicyd.trust", *glob.glob(f"{folder}/rules.d/*"), *glob.glob(f"{folder}/trust.d/*")]
    lines = chain.from_iterable(read_text(path).splitlines() for path in files)
    return not any(f"{OPT}/" in line and not line.lstrip().startswith(("#", "deny")) for line in lines)


def read_hardening(table: MountTable, root: str = "") -> Hardening:
    """Return all of it. A permissive SELinux counts, because the host must keep working when it begins to enforce."""
    return {
        "selinux": os.path.exists(f"{root}/sys/fs/selinux/enforce"),
        "fapolicyd": is_denied_by_fapolicyd(root),
        "fips": read_text(f"{root}/proc/sys/crypto/fips_enabled").strip() == "1",
        "noexec": find_noexec(table),
    }
