# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What a property means once synonyms, spelling and precedence are taken into account.

`log.retention.hours` in a file, `log.retention.ms` as a dynamic property and Kafka's default are three ways to set
the same thing; a plan compares their meaning. Only the `.ms` form is dynamic, so it stands for the family.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Optional

from .._results.live_configs import ConfigEntry
from .property_types import normalize_value, whole_number

Properties = Mapping[str, str]
# DescribeConfigsResponse.ConfigSource
FROM_NODE, FROM_CLUSTER, FROM_FILE, FROM_KAFKA = 2, 3, 4, 5
MINUTE, HOUR = 60_000, 3_600_000

# DynamicBrokerConfig.brokerConfigSynonyms, highest precedence first, with the factor to the first key's unit.
FAMILIES: dict[str, tuple[tuple[str, int], ...]] = {
    "log.retention.ms": (("log.retention.ms", 1), ("log.retention.minutes", MINUTE), ("log.retention.hours", HOUR)),
    "log.roll.ms": (("log.roll.ms", 1), ("log.roll.hours", HOUR)),
    "log.roll.jitter.ms": (("log.roll.jitter.ms", 1), ("log.roll.jitter.hours", HOUR)),
    "log.flush.interval.ms": (("log.flush.interval.ms", 1), ("log.flush.scheduler.interval.ms", 1)),
}
# Kafka's own defaults of the families (same in 3.9.2 and 4.3.1).
FAMILY_DEFAULTS = {
    "log.retention.ms": str(168 * HOUR),
    "log.roll.ms": str(168 * HOUR),
    "log.roll.jitter.ms": "0",
    "log.flush.interval.ms": str(2**63 - 1),
}
# Defaults that affect data loss, for a node that does not answer (same in 3.9.2 and 4.3.1).
OTHER_DEFAULTS = {
    "log.retention.bytes": "-1",
    "log.local.retention.ms": "-2",
    "log.local.retention.bytes": "-2",
    "log.cleanup.policy": "delete",
    "log.cleaner.min.compaction.lag.ms": "0",
    "log.cleaner.delete.retention.ms": "86400000",
    "offsets.retention.minutes": "10080",
    "min.insync.replicas": "1",
    "unclean.leader.election.enable": "false",
}


def _map_heads() -> dict[str, str]:
    heads = {}
    for head, members in FAMILIES.items():
        # The scheduler's interval is also a separate setting, and not a dynamic one.
        heads.update({key: head for key, _unit in members if key != "log.flush.scheduler.interval.ms"})
    return heads


_HEAD_OF = _map_heads()


@dataclass(frozen=True)
class Live:
    """What a running node reports about a property."""

    value: Optional[str]
    read_only: bool
    source: int
    sensitive: bool
    synonyms: tuple[tuple[str, Optional[str], int], ...] = ()

    def override(self, key: str, source: int) -> Optional[str]:
        """Return the dynamic value set at one level, or None if none is set there; a secret one is empty."""
        for name, value, origin in self.synonyms:
            if name == key and origin == source:
                return value or ""
        return None


LiveProperties = Mapping[str, Live]


def live_properties(entries: Mapping[str, ConfigEntry]) -> dict[str, Live]:
    """Parse the entries of DescribeConfigs, requested with synonyms."""
    return {
        name: Live(
            entry["value"],
            bool(entry["read_only"]),
            int(entry["source"]),
            bool(entry.get("sensitive", False)),
            tuple((item["name"], item["value"], int(item["source"])) for item in entry.get("synonyms") or ()),
        )
        for name, entry in entries.items()
    }


def head_of(key: str) -> str:
    """Return the key that stands for a key's family: itself if it has none."""
    return _HEAD_OF.get(key, key)


def stated_value(key: str, properties: Properties) -> Optional[str]:
    """Return a property's value in a file, in the unit of its family, or None if it is not set."""
    for name, unit in FAMILIES.get(key, ((key, 1),)):
        if name in properties:
            return _scaled(name, normalize_value(name, properties[name]), unit)
    return None


def _scaled(name: str, value: str, unit: int) -> str:
    """Return a number in another unit; every negative time means forever. A value that is not a number keeps its name instead."""
    number = whole_number(value)
    if unit == 1:
        return value
    if number is None:
        return f"{value} ({name})"
    return str(number * unit) if number >= 0 else "-1"


def find_spelling(key: str, properties: Properties) -> str:
    """Return the name under which a file sets a property."""
    return next((name for name, _unit in FAMILIES.get(key, ()) if name in properties), key)


def find_default(key: str, live: Optional[LiveProperties]) -> Optional[str]:
    """Return Kafka's default as the running node reports it, or None if unknown."""
    if key in FAMILIES:
        return FAMILY_DEFAULTS[key]
    entry = (live or {}).get(key)
    if entry is not None:
        for name, value, origin in entry.synonyms:
            if origin == FROM_KAFKA and name == key and value is not None:
                return normalize_value(key, value)
        if entry.source == FROM_KAFKA and entry.value is not None:
            return normalize_value(key, entry.value)
    return OTHER_DEFAULTS.get(key)


def current_value(key: str, live: LiveProperties) -> Optional[str]:
    """Return the value that a running node uses, or None if it does not report one.

    Kafka shows no value under `log.retention.ms` while only `log.retention.hours` is set, and the default under
    `log.retention.hours` as soon as `log.retention.ms` is.
    """
    for name, unit in FAMILIES.get(key, ((key, 1),)):
        entry = live.get(name)
        if entry is not None and entry.value is not None:
            return _scaled(name, normalize_value(name, entry.value), unit)
    return None


def find_override(key: str, live: LiveProperties, source: int) -> Optional[str]:
    """Return the dynamic value of a property at one level (FROM_NODE, FROM_CLUSTER), or None."""
    entry = live.get(key)
    value = entry.override(key, source) if entry else None
    return None if value is None else normalize_value(key, value)


def static_value(key: str, live: LiveProperties) -> Optional[str]:
    """Return the running node's value without dynamic properties: the one from its file, or else the default."""
    for name, unit in FAMILIES.get(key, ((key, 1),)):
        entry = live.get(name)
        value = entry.override(name, FROM_FILE) if entry else None
        if value is not None:
            return _scaled(name, normalize_value(name, value), unit)
    return find_default(key, live)
