# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The names of backups, and which of them are no longer kept."""

from __future__ import annotations

import re
from collections.abc import Iterable
from datetime import datetime, timedelta

# The time of the backup in UTC, and its reason.
NAME = re.compile(r"\d{8}T\d{6}Z-[a-z0-9_-]+")
AUTOMATIC = ("finalize", "recovery", "remove", "replace", "upgrade")
DAY, SERIES = "%Y%m%d", timedelta(days=30)


def name_backup(time: str, reason: str) -> str:
    """Return the name of a backup; `time` is in UTC, such as 20261224T103000Z."""
    return f"{time}-{re.sub(r'[^a-z0-9_]+', '-', reason.lower()).strip('-') or 'manual'}"


def find_expired(names: Iterable[str], keep: int) -> list[str]:
    """Return the backups to delete. Never names what is not a backup.

    The newest `keep` stay of those that people have asked for, and of each automatic reason. So does the first one of an automatic
    reason within a month: an upgrade that takes many runs must not push out the state before it.
    """
    kinds: dict[str, list[str]] = {}
    for name in sorted(name for name in names if NAME.fullmatch(name)):
        reason = name.partition("-")[2]
        kinds.setdefault(reason if reason in AUTOMATIC else "", []).append(name)
    firsts = {_find_first(backups) for reason, backups in kinds.items() if reason}
    older = []
    for backups in kinds.values():
        older += backups[: max(len(backups) - keep, 0)]
    return sorted(name for name in older if name not in firsts)


def _find_first(backups: list[str]) -> str:
    since = datetime.strptime(backups[-1][:8], DAY) - SERIES
    return next(name for name in backups if name[:8] >= since.strftime(DAY))
