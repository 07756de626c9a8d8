# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The result of the module kafka_connectors."""

from __future__ import annotations

from .next_steps import PlainNextStep
from .task import TaskResult


class ConnectorsResult(TaskResult, total=False):
    """`lines` has the differences and notes. `problems` is empty unless a change was refused or has failed."""

    lines: list[str]
    problems: list[str]
    next_steps: list[PlainNextStep]
    diff: dict[str, str]
