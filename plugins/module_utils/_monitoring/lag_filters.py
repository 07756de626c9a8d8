# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The filters of the lag exporter. The probe and the doctor leave out the same groups and topics."""

from __future__ import annotations

import re
from dataclasses import dataclass


@dataclass(frozen=True)
class Filters:
    """Which groups and topics the lag exporter reports, as unanchored patterns. An empty exclusion excludes nothing."""

    group_filter: str = ""
    group_exclude: str = ""
    topic_filter: str = ""
    topic_exclude: str = ""

    def covers(self, group: str, topic: str = "") -> bool:
        """Return whether the exporter reports a group, in one topic or at all."""
        return _passes(group, self.group_filter, self.group_exclude) and (not topic or self.covers_topic(topic))

    def covers_topic(self, topic: str) -> bool:
        """Return whether the exporter reports a topic."""
        return _passes(topic, self.topic_filter, self.topic_exclude)


def _passes(name: str, include: str, exclude: str) -> bool:
    return bool(re.search(include, name)) and not (exclude and re.search(exclude, name))
