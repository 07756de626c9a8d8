# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Take a step to create or replace a cluster's certificate authority, in its folder on the control node."""

from __future__ import annotations

import shlex
from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase

from ...plugin_utils._authority import (
    KEY,
    NEXT_KEY,
    add_authority,
    create_authority,
    drop_previous_authorities,
    is_encrypted,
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
        was_encrypted = is_encrypted(Path(folder, KEY))
        if not self._task.check_mode:
            if step == "create":
                create_authority(folder, str(given["cluster"]), int(given["days"]))
            elif step == "add":
                add_authority(folder, str(given["cluster"]), int(given["days"]))
            elif step == "use":
                use_newest_authority(folder)
            else:
                drop_previous_authorities(folder, make_reader(self, task_vars))
        for key in (Path(folder, KEY), Path(folder, NEXT_KEY)):
            if was_encrypted and key.exists() and not is_encrypted(key):
                self._display.warning(
                    f"{given['cluster']}: the key of the new CA is not encrypted, although the previous one was. "
                    f"Before you commit it, run: ansible-vault encrypt {shlex.quote(str(key))}"
                )
        return {**result, "changed": True}
