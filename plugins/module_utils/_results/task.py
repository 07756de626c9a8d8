# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What Ansible adds to the result of any task."""

from __future__ import annotations

from typing import TypedDict


class TaskResult(TypedDict, total=False):
    """The base of every registered result. All keys are optional, because a task may be skipped or fail."""

    changed: bool
    failed: bool
    skipped: bool
    unreachable: bool
    msg: str
