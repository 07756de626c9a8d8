# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Put many changes or findings of one kind on one line. Different kinds never share a line, so a common one cannot hide a rare one."""

from __future__ import annotations

from collections.abc import Callable, Hashable, Sequence
from typing import TypeVar

Item = TypeVar("Item")
# Up to this many items of one kind get a line each.
LISTED = 10
EXAMPLES = 5
SEE_ALL = "With --diff, a run lists them all."


def group_many(items: Sequence[Item], find_kind: Callable[[Item], Hashable]) -> list[list[Item]]:
    """Return the items of each line. Many of one kind take the place of their first; all others stay alone and in order."""
    kinds = [find_kind(item) for item in items]
    members: dict[Hashable, list[Item]] = {}
    for kind, item in zip(kinds, items):
        members.setdefault(kind, []).append(item)
    groups = []
    for kind, item in zip(kinds, items):
        if kind in members:
            groups.append(members.pop(kind) if len(members[kind]) > LISTED else [item])
    return groups


def add_similar(line: str, names: Sequence[str]) -> str:
    """Return a line with the number of the others that it stands for, and their first names."""
    return f"{line} (and {len(names)} more of this kind: {', '.join(names[:EXAMPLES])}, ...)" if names else line
