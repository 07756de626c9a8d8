# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the module kafka_users returns."""

from __future__ import annotations

from .task import TaskResult


class UsersResult(TaskResult, total=False):
    """The changes of users, ACLs and quotas, and what stays although it is not declared."""

    lines: list[str]
    summary: list[str]
    has_notes: bool
    users: list[str]
    new_passwords: list[str]
    why_untried: str
    undeclared: dict[str, list[str]]
    removable: list[str]
    closing: list[str]
    diff: dict[str, str]
