# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The files and the state of a Connect worker."""

from __future__ import annotations

from typing import TypedDict

from .task import TaskResult


class WorkerFiles(TypedDict):
    """The texts of a worker's files, which have no secrets. `log_file` is a name."""

    properties: str
    login: str
    worker: str
    log_file: str
    log_config: str


class WorkerResult(TaskResult, total=False):
    """The result of kafka_connect_worker."""

    url: str
    need: str
    why: str
    strangers: list[str]
    turn: str
