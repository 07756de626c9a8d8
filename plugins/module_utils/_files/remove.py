# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Delete a tree, except what must stay in it."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator


def walk_tree(path: str, stays: Callable[[str], bool]) -> Iterator[tuple[str, bool]]:
    """Yield (path, whether to delete it), each directory after its content. Follows no link, and enters nothing that `stays`."""
    if not os.path.lexists(path):
        return
    if stays(path):
        yield path, False
        return
    is_empty = True
    if os.path.isdir(path) and not os.path.islink(path):
        for name in sorted(os.listdir(path)):
            for inner, goes in walk_tree(os.path.join(path, name), stays):
                is_empty = is_empty and goes
                yield inner, goes
    if is_empty:
        yield path, True


def remove_entry(path: str) -> None:
    """Delete a file, a link or an empty directory."""
    if os.path.isdir(path) and not os.path.islink(path):
        os.rmdir(path)
    else:
        os.unlink(path)
