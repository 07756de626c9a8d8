# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the check of the inventory returns."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, TypedDict, Union

from .task import TaskResult


class PlainFindings(TypedDict):
    """Problems and warnings, each with the fields of `Problem`."""

    problems: list[dict[str, str]]
    warnings: list[dict[str, str]]


class PlainModel(TypedDict):
    """The model as a fact. Python reads only `text`; the keys beside it are for YAML."""

    text: str


class LogLevelOptions(TypedDict, total=False):
    """How a run changes log levels."""

    apply: str
    override: dict[str, str]
    serial: list[Union[int, str]]
    temporary: bool
    ttl: int


class InventoryCheck(TaskResult, total=False):
    """The result of the filter inventory_check. A run keeps only `log_levels` and `answers` under this name."""

    model: Mapping[str, Any]
    log_levels: LogLevelOptions
    problems: list[dict[str, str]]
    warnings: list[dict[str, str]]
    answers: dict[str, list[str]]
    lines: list[str]
    findings: list[str]
    defaults: Mapping[str, Any]
