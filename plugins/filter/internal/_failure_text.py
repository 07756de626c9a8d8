# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Filter: the failed task of a block and its error, for the report at the end of a run."""

from __future__ import annotations

DOCUMENTATION = r"""
name: _failure_text
short_description: Describe the failed task of a block
version_added: 0.1.0
extends_documentation_fragment: [kraftops.kafka.audience.internal]
author: The kraftops.kafka maintainers (@kraftops)
description:
  - For use in C(rescue). Does not show the message of a task with C(no_log).
positional: result
options:
  _input: {description: C(ansible_failed_task)., type: dict, required: true}
  result: {description: C(ansible_failed_result)., type: dict, required: true}
"""

EXAMPLES = r"""
- name: Record the failure
  ansible.builtin.set_fact:
    __kafka_monitoring_undone: "{{ ansible_failed_task | kraftops.kafka.failure_text(ansible_failed_result) }}"
"""

RETURN = r"""
_value:
  description: The task's name and its message, on one line.
  type: str
"""

from typing import Any

from ansible_collections.kraftops.kafka.plugins.module_utils._base.untag import untag_value

HIDDEN = "failed (message hidden because it may contain secrets)"


def failure_text(task: Any, result: Any) -> str:
    """Return the text; see DOCUMENTATION."""
    name = str(untag_value(task.get("name")) or "a task")
    if task.get("no_log") or result.get("_ansible_no_log"):
        return f"{name}: {HIDDEN}"
    messages = [item.get("msg") for item in result.get("results") or () if item.get("failed")] or [result.get("msg")]
    return f"{name}: {' '.join(str(untag_value(messages[0]) or 'failed').split())}"


class FilterModule:
    """The filter plugin for Ansible."""

    def filters(self) -> dict[str, Any]:
        """Return the filter by name."""
        return {"_failure_text": failure_text}
