# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The properties that a running node reports."""

from __future__ import annotations

from typing import Optional, TypedDict


class Synonym(TypedDict):
    """One of the possible sources of a value; the first in a list takes precedence."""

    name: str
    value: Optional[str]
    source: int


class ConfigEntry(TypedDict):
    """A property as a node uses it; `source` is Kafka's number (DescribeConfigsResponse.ConfigSource).

    `value` is None for a secret, and for a property that Kafka derives from another (log.retention.hours).
    """

    value: Optional[str]
    read_only: bool
    source: int
    sensitive: bool
    type: str
    synonyms: list[Synonym]


class LiveConfigs(TypedDict, total=False):
    """A node's `configs`, or the `reason` why it has not answered. Empty if it was not asked."""

    configs: Optional[dict[str, ConfigEntry]]
    reason: str
