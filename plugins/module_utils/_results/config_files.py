# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the module config_files returns."""

from __future__ import annotations

from typing import TypedDict

from .task import TaskResult


class HeldFile(TypedDict):
    """A file that differs, and is not written before the node's turn."""

    path: str
    lines: list[str]


class WrittenFile(TypedDict):
    """A file whose text has changed. `text` has its path and the changed lines, with secrets hidden."""

    path: str
    text: str


class PathAccess(TypedDict):
    """A file or directory with its permissions."""

    path: str
    mode: str
    owner: str
    group: str


class KeptFile(PathAccess):
    """The entry of the option `files` that restores a file from its backup."""

    copy_of: str
    sensitive: bool
    secrets: list[str]


class ConfigFilesResult(TaskResult, total=False):
    """The result of config_files."""

    created: list[str]
    changed_files: list[str]
    removed_files: list[str]
    held: list[HeldFile]
    written: list[WrittenFile]
    previous: list[KeptFile]
    diff: list[dict[str, str]]
