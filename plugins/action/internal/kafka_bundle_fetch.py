# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Run the module kafka_bundle_fetch, and keep its texts on the control node, so that they are not part of the result."""

from __future__ import annotations

from typing import Any

from ansible.plugins.action import ActionBase

from ...plugin_utils._bundle_parts import store_part


class ActionModule(ActionBase):
    """Documented with the module of the same name."""

    _requires_connection = True

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Run the module on the host, in check mode too, because it changes nothing there."""
        super().run(tmp, task_vars)
        result: dict[str, Any] = self._execute_module(
            module_name="kraftops.kafka.kafka_bundle_fetch", task_vars=task_vars
        )
        try:
            if data := result.pop("data", ""):
                store_part(str((task_vars or {})["inventory_hostname"]), data)
        except OSError as problem:
            return {"failed": True, "msg": f"Cannot store the files on the control node: {problem}"}
        return result
