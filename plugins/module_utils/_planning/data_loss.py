# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Find property changes that can destroy data within minutes, and describe them with both values in readable units."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Optional

from .._base.text import shorten_names
from .._base.units import format_duration, format_size
from .._config.property_types import split_list, whole_number
from .._config.synonyms import FAMILIES, head_of

CONFIRM = "kafka_confirm_data_loss"
REMOTE_UNCOUNTED = "the remote tier is not counted, and is deleted first"
_TIMES = ("log.retention.ms", "log.local.retention.ms")
_SIZES = ("log.retention.bytes", "log.local.retention.bytes")
# At -2, the limit of the local copy follows the limit of all copies.
_FOLLOWS = {"log.local.retention.ms": "log.retention.ms", "log.local.retention.bytes": "log.retention.bytes"}
_FOLLOW, _FOREVER = -2, -1
# Other limits on how long Kafka keeps something: what they keep, and their unit in milliseconds.
_KEPT = {
    "log.cleaner.min.compaction.lag.ms": ("older values of a key", 1),
    "log.cleaner.delete.retention.ms": ("tombstones", 1),
    "offsets.retention.minutes": ("the offsets of idle consumer groups", 60_000),
}
_POLICIES = {
    "delete": "compacted topics would start to delete messages by age and size",
    "compact": "only the last message of each key would be kept, and messages without a key would be rejected",
}


@dataclass(frozen=True)
class Beyond:
    """The bytes on the brokers' disks that exceed a new limit, the total bytes, the topics with their own limit, and uncounted hosts."""

    bytes: int
    of: int
    own: frozenset[str] = frozenset()
    silent: tuple[str, ...] = ()
    is_tiered: bool = False

    def words(self, key: str) -> str:
        """Return it as text. A time limit is estimated from file times; a size limit is exact."""
        what, about = ("older than that, by file time", "about ") if key in _TIMES else ("over that limit", "")
        lost = f"{about}{format_limit(self.bytes)}" if self.bytes or self.is_tiered else "none"
        loss = f"{what}: {lost} of the {format_limit(self.of)} in log segments (all replicas)"
        if self.own:
            loss += f" (excluding topics with their own limits: {shorten_names(sorted(self.own))})"
        loss += f", not counting {shorten_names(self.silent)}" if self.silent else ""
        return f"{REMOTE_UNCOUNTED}; on the brokers' disks, {loss}" if self.is_tiered else loss


def add_sizes(parts: Mapping[str, Optional[Beyond]]) -> Optional[Beyond]:
    """Add up the numbers of several brokers; None when no broker returned any."""
    known = [part for part in parts.values() if part is not None]
    if not known:
        return None
    own: frozenset[str] = frozenset()
    for part in known:
        own |= part.own
    silent = tuple(sorted(host for host, part in parts.items() if part is None))
    is_tiered = any(part.is_tiered for part in known)
    return Beyond(sum(part.bytes for part in known), sum(part.of for part in known), own, silent, is_tiered)


Values = Mapping[str, Optional[str]]


def is_confirmed(key: str, keys: frozenset[str]) -> bool:
    """Return whether the operator confirmed a property, by any of its synonyms."""
    return any(name in keys for name, _unit in FAMILIES.get(head_of(key), ((key, 1),)))


def describe_duration(milliseconds: int) -> str:
    """Return a time limit as text; Kafka's -1 is no limit."""
    return "forever" if milliseconds < 0 else format_duration(milliseconds / 1000)


def format_limit(count: int) -> str:
    """Return a size limit as text; Kafka's -1 is no limit."""
    return "unlimited" if count < 0 else format_size(count)


def parse_limit(key: str, values: Values) -> Optional[int]:
    """Return a retention limit as a number, -1 for no limit; None when it is not known."""
    number = whole_number(values.get(key))
    if number == _FOLLOW and key in _FOLLOWS:
        number = whole_number(values.get(_FOLLOWS[key]))
    return number if number is None or number >= 0 else _FOREVER


def describe_danger(key: str, old: Values, new: Values, beyond: Optional[Beyond]) -> str:
    """Describe the data that a property change would destroy; empty when it destroys none.

    `old` and `new` are the effective values of all keys that matter; `beyond` is the data beyond the new limit. A value
    that cannot be parsed might destroy everything.
    """
    unread = [value for value in (old.get(key), new.get(key)) if value is not None and not _can_be_read(key, value)]
    if unread:
        return f"the data loss cannot be estimated, because the value {unread[-1]} cannot be parsed"
    if key in _TIMES or key in _SIZES:
        return _shorter(key, parse_limit(key, old), parse_limit(key, new), beyond)
    if key == "min.insync.replicas" or key in _KEPT:
        return _describe_lower(key, whole_number(old.get(key)), whole_number(new.get(key)))
    if key == "unclean.leader.election.enable" and new.get(key) == "true" and old.get(key) == "false":
        return "a replica that lacks acknowledged messages could become leader, and those messages would be lost"
    return _describe_policy(old.get(key), new.get(key)) if key == "log.cleanup.policy" else ""


def _describe_lower(key: str, before: Optional[int], after: Optional[int]) -> str:
    if before is None or after is None or after >= before:
        return ""
    if key in _KEPT:
        what, unit = _KEPT[key]
        old, new = describe_duration(before * unit), describe_duration(after * unit)
        return f"{what} would be kept for {new} instead of {old}"
    return (
        f"acknowledged messages would be guaranteed on {after} instead of {before} replicas, "
        f"so losing {after} of the replicas can lose those messages"
    )


def _describe_policy(old: Optional[str], new: Optional[str]) -> str:
    added = set(split_list(new or "")) - set(split_list(old)) if old is not None else set()
    return "; ".join(danger for policy, danger in _POLICIES.items() if policy in added)


def _can_be_read(key: str, value: str) -> bool:
    if key in (*_TIMES, *_SIZES, "min.insync.replicas"):
        return whole_number(value) is not None
    if key == "unclean.leader.election.enable":
        return value in ("true", "false")
    return key != "log.cleanup.policy" or set(split_list(value)) <= {"compact", "delete"}


def _shorter(key: str, old: Optional[int], new: Optional[int], beyond: Optional[Beyond]) -> str:
    if new is None or new == _FOREVER or old is None:
        return ""
    if old != _FOREVER and new >= old:
        return ""
    say = describe_duration if key in _TIMES else format_limit
    where = "on the brokers' own disks " if key in _FOLLOWS else ""
    change = f"messages would be kept {where}for {say(new)} instead of {say(old)}"
    if key in _SIZES:
        change = f"partitions would be limited {where}to {say(new)} instead of {say(old)}"
    return f"{change}; {beyond.words(key)}" if beyond else change
