# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Take a step to create or replace a cluster's certificate authority, in its folder on the control node."""

from __future__ import annotations

from typing import Any

from ansible.plugins.action import ActionBase

from ...plugin_utils._authority import (
    add_authority,
    create_authority,
    drop_previous_authorities,
    read_authority,
    require_lasting,
    use_newest_authority,
)
from ...plugin_utils._vault import make_reader


class ActionModule(ActionBase):
    """Documented with the module of the same name."""

    _requires_connection = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Change the folder; each step becomes valid with the replacement of a single file."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        _checked, given = self.validate_argument_spec(
            {
                "folder": {"type": "path", "required": True},
                "cluster": {"type": "str", "required": True},
                "days": {"type": "int", "required": True},
                "step": {"type": "str", "required": True, "choices": ["create", "add", "use", "drop"]},
            }
        )
        folder, step = str(given["folder"]), given["step"]
        if step == "create" and read_authority(folder):
            return {**result, "changed": False}
        require_lasting(folder, task_vars)
        if not self._task.check_mode:
            if step == "create":
                create_authority(folder, str(given["cluster"]), int(given["days"]))
            elif step == "add":
                add_authority(folder, str(given["cluster"]), int(given["days"]))
            elif step == "use":
                use_newest_authority(folder)
            else:
                drop_previous_authorities(folder, make_reader(self, task_vars))
        return {**result, "changed": True}
