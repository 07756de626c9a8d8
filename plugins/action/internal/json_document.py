# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Write data as JSON on the control node without starting a process, to save time at each turn of a rolling restart."""

from __future__ import annotations

import json
import os
from typing import Any

from ansible.plugins.action import ActionBase

from ...module_utils._base.untag import untag_value
from ...module_utils._files.atomic import replace_file


class ActionModule(ActionBase):
    """Documented with the module of the same name."""

    _requires_connection = False
    _VALID_ARGS = frozenset(("path", "content"))

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Replace the file atomically, so that readers never see a partial file."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        path, content = os.path.expanduser(str(self._task.args["path"])), untag_value(self._task.args["content"])
        try:
            replace_file(path, json.dumps(content, indent=4, sort_keys=True, ensure_ascii=False) + "\n")
        except OSError as problem:
            return {
                **result,
                "failed": True,
                "msg": f"Cannot write {path} on the control node: {problem.strerror}",
            }
        return {**result, "changed": False}
