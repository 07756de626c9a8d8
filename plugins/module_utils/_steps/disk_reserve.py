# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keep the reserve of each data file system at its size, where there is room for it."""

from __future__ import annotations

import os

from ansible.module_utils.basic import AnsibleModule

from .._base.units import format_size
from .._host.kafka_files import RESERVE
from .._host.topic_sizes import BLOCK_BYTES
from .._results.components import CountedWarnings
from .._results.space import DataSpace
from .._space.reserve import choose_size, count_missing, parse_reserve, read_filesystems
from .step import ActionsResult, give_warning

ARGUMENTS = {
    "directories": {"type": "list", "elements": "path", "required": True},
    "size": {"type": "str", "required": True},
    "acknowledged": {"type": "list", "elements": "str", "default": []},
}
NO_ROOM = (
    "There is no room for the reserve {} of {}, which lets Kafka start on a full disk. "
    "Free {} there and run kraftops.kafka.site again, or lower kafka_disk_reserve."
)
SPARSE = (
    "The reserve {} takes up no space. Delete it, and run kraftops.kafka.site again. "
    "If the file system cannot allocate space in advance, as with ZFS, set kafka_disk_reserve to 0."
)


class ReserveResult(ActionsResult, CountedWarnings):
    """The result of disk_reserve."""


def find_files(space: DataSpace) -> list[str]:
    """Return where a file system has a reserve, or else where it gets one. A directory that was copied may bring a second one."""
    paths = [os.path.join(directory, RESERVE) for directory in space["directories"]]
    return [path for path in paths if os.path.exists(path)] or paths[:1]


def resize_file(path: str, size: int) -> None:
    """Allocate the file's blocks in place, so that an interrupted call leaves only a smaller reserve."""
    if not size:
        os.unlink(path)
        return
    descriptor = os.open(path, os.O_WRONLY | os.O_CREAT | os.O_NOFOLLOW, 0o600)
    try:
        os.posix_fallocate(descriptor, 0, size)
        os.ftruncate(descriptor, size)
        os.fsync(descriptor)
    finally:
        os.close(descriptor)


def is_allocated(path: str) -> bool:
    """Return whether a file has its blocks, if it exists. A copy may be sparse, and some file systems allocate nothing in advance."""
    return not os.path.exists(path) or (state := os.stat(path)).st_blocks * BLOCK_BYTES >= state.st_size


def keep_reserves(module: AnsibleModule) -> ReserveResult:
    """Bring all reserves to their size, and return the module's result."""
    wanted, actions, counted = parse_reserve(module.params["size"]), [], 0
    for space in read_filesystems(module.params["directories"]):
        (path, *others), size = find_files(space), choose_size(wanted, space)
        if size > space["reserve_bytes"] and (missing := count_missing(space, size)):
            counted += give_warning(module, "no_reserve", NO_ROOM.format(path, format_size(size), format_size(missing)))
        elif size != space["reserve_bytes"] or others:
            for file, wanted_bytes in {**dict.fromkeys(others, 0), path: size}.items():
                actions.append(f"reserve {format_size(wanted_bytes)} in {file}" if wanted_bytes else f"remove {file}")
                if not module.check_mode:
                    resize_file(file, wanted_bytes)
        if not is_allocated(path):
            counted += give_warning(module, "no_reserve", SPARSE.format(path))
    diff = {"prepared": "\n".join(actions)}
    return {"changed": bool(actions), "actions": actions, "diff": diff, "acknowledged": counted}
