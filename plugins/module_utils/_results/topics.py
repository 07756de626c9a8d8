# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the module kafka_topics returns."""

from __future__ import annotations

from typing import Optional, TypedDict

from .task import TaskResult

CountChange = TypedDict("CountChange", {"from": int, "to": int})
TopicConfigChange = TypedDict("TopicConfigChange", {"from": Optional[str], "to": Optional[str]})


class TopicsResult(TaskResult, total=False):
    """The changes by topic, and the differences that remain."""

    created: list[str]
    grown: dict[str, CountChange]
    configured: dict[str, dict[str, TopicConfigChange]]
    deleted: list[str]
    factors: dict[str, CountChange]
    undeclared: dict[str, dict[str, Optional[str]]]
    lines: list[str]
    summary: list[str]
    diff: dict[str, str]
