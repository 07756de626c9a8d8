# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Run the module artifact_install; copy a file to the host only if it needs one."""

from __future__ import annotations

import json
from typing import Any

from ansible.errors import AnsibleActionFail
from ansible.plugins.action import ActionBase

from ...module_utils._artifact.catalogue import ArtifactError
from ...module_utils._artifact.wheel import get_wheel
from ...module_utils._steps.artifact_install import ARGUMENTS, InstallOptions, InstallResult
from ...plugin_utils._artifact_plan import plan_artifact

MODULE = "kraftops.kafka.artifact_install"
# This action adds the other two options of the module itself.
TASK_ARGUMENTS = {name: option for name, option in ARGUMENTS.items() if name not in ("plan", "upload")}


class ActionModule(ActionBase):
    """Find the source of the artifact on the control node; the module does the rest."""

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> InstallResult:
        """Return the module's result."""
        super().run(tmp, task_vars)
        _result, given = self.validate_argument_spec(argument_spec=TASK_ARGUMENTS)
        # Plain copies, because templated values may be lazy or tagged.
        arguments: InstallOptions = json.loads(json.dumps(given, default=str))
        proxy = arguments.pop("proxy") or (task_vars or {}).get("host_download_proxy")
        if proxy:
            arguments["proxy"] = str(given["proxy"] or self._templar.template(proxy))
        try:
            arguments["plan"], warnings = plan_artifact(arguments)
            result: InstallResult = self._execute_module(MODULE, module_args=arguments, task_vars=task_vars)
            if result.get("upload_for"):
                result = self._with_upload(arguments, result["upload_for"], task_vars)
            if warnings and result.get("changed"):
                result["warnings"] = [*result.get("warnings", []), *warnings]
        except ArtifactError as error:
            raise AnsibleActionFail(str(error)) from error
        return result

    def _with_upload(self, arguments: InstallOptions, arch: str, task_vars: dict[str, Any] | None) -> InstallResult:
        plan = arguments["plan"][arch]
        local = plan.get("local") or get_wheel(plan["package"], plan["file"], plan["digest"])
        # The folder of the earlier calls, which would otherwise be left on the host.
        folder = self._connection._shell.tmpdir or self._make_tmp_path()
        try:
            remote = self._connection._shell.join_path(folder, "artifact")
            self._transfer_file(local, remote)
            self._fixup_perms2((folder, remote))
            arguments["upload"] = remote
            result: InstallResult = self._execute_module(MODULE, module_args=arguments, task_vars=task_vars)
            return result
        finally:
            self._remove_tmp_path(folder)
