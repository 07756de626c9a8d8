# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the playbook free_space reads from a node, and what it decides."""

from __future__ import annotations

from typing import Optional, TypedDict

from .installations import RecordedResources
from .next_steps import PlainNextStep
from .task import TaskResult


class DataSpace(TypedDict):
    """A file system with those of a node's directories that are on it. `free_bytes` is what Kafka's user may still write."""

    directories: list[str]
    total_bytes: int
    free_bytes: int
    reserve_bytes: int


class SpaceInfoResult(TaskResult, total=False):
    """The result of kafka_space_info; only a controller has `recorded`."""

    filesystems: list[DataSpace]
    reserve: Optional[int]
    """The bytes that each reserve should have; None for the default."""
    topics: dict[str, int]
    answers: bool
    recorded: RecordedResources


class SpacePlan(TypedDict):
    """The plan for one cluster."""

    lines: list[str]
    next_steps: list[PlainNextStep]
    """Empty unless the plan is refused."""
    controller: str
    """The host through which the changes reach the quorum."""
    stopping: list[str]
    released: dict[str, list[str]]
    """The directories whose reserve is deleted, by host."""
    brakes: bool
    share: float
    configs: dict[str, dict[str, str]]
    restore: dict[str, dict[str, None]]
    """The configs that topics have only until the end of the run."""
