# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Stop a role that a play of the user's own cannot run, and say what to do instead."""

from __future__ import annotations

import os
from typing import Any

from ansible.plugins.action import ActionBase

ARGUMENTS = {
    "groups": {"type": "list", "elements": "str", "default": []},
    "playbook": {"type": "str", "default": ""},
    "unless": {"type": "str", "default": ""},
}
# Not the path of this collection: people run a clone's playbooks, and copies of them.
LANDMARKS = ("check_inventory.yml", "stages/check_inventory.yml")


class ActionModule(ActionBase):
    """Documented with the module of the same name."""

    _requires_connection = False
    _VALID_ARGS = frozenset(ARGUMENTS)

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Check the play, unless it is one of the collection."""
        result: dict[str, Any] = super().run(tmp, task_vars)
        variables = task_vars or {}
        if any(os.path.isfile(os.path.join(variables["playbook_dir"], name)) for name in LANDMARKS):
            return {**result, "changed": False}
        # Here, so that the collection's own runs do not load it in every worker.
        from ...plugin_utils._own_plays import find_refusals

        _checked, given = self.validate_argument_spec(ARGUMENTS)
        refusals = find_refusals(variables, given["groups"], given["playbook"], given["unless"])
        return {**result, "changed": False, **({"failed": True, "msg": " ".join(refusals)} if refusals else {})}
