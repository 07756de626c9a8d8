# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the steps of a switch-over hand to each other."""

from __future__ import annotations

from typing import TypedDict

from .mirror import MirrorLag
from .next_steps import PlainNextStep
from .task import TaskResult


class SwitchScope(TypedDict, total=False):
    """The mirror of a run and its hosts, or the `msg` of a refusal. Brokers are listed only for clusters that the collection secures."""

    mirror: str
    source: str
    target: str
    workers: list[str]
    source_brokers: list[str]
    target_brokers: list[str]
    locked: list[str]
    msg: str
    next_steps: list[PlainNextStep]


class SwitchResult(TaskResult, total=False):
    """The result of kafka_switch_over and kafka_write_denial, whose documentation explains the keys."""

    passed: bool
    phase: str
    is_lost: bool
    is_used: bool
    topics: list[str]
    fence: list[str]
    located: str
    acls: list[list[str]]
    lag: MirrorLag
    lines: list[str]
    next_steps: list[PlainNextStep]
