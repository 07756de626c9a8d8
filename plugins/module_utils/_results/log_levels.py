# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The log levels of a node."""

from __future__ import annotations

from typing import Optional, TypedDict

from .host_report import LogFilesystem
from .task import TaskResult


class LevelDifference(TypedDict):
    """A logger that does not have its level; `live` is None if the logger is new."""

    logger: str
    live: Optional[str]
    declared: str


class ChangedLevel(LevelDifference):
    """A difference that the module corrects; `temporary` if the level to set is a temporary one."""

    temporary: bool


class TemporaryLevel(TypedDict):
    """A level that ends by itself."""

    logger: str
    level: str
    remaining_seconds: int


class LogLevelsResult(TaskResult, total=False):
    """The result of kafka_log_levels; without `answered` if the task failed before it asked Kafka."""

    file_changed: bool
    diff: list[dict[str, str]]
    reason: str
    set_up: bool
    answered: bool
    version: str
    loaded: Optional[bool]
    changes: list[ChangedLevel]
    missing_loggers: dict[str, list[str]]
    temporary: list[TemporaryLevel]
    log_filesystem: LogFilesystem
    module_stderr: str
