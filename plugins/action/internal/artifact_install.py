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
from ...module_utils._base.untag import untag_value
from ...module_utils._base.values import parse_source
from ...module_utils._steps.artifact_install import ARGUMENTS, InstallOptions, InstallResult
from ...plugin_utils._artifact_plan import plan_artifact

MODULE = "kraftops.kafka.artifact_install"
ADDED_HERE = ("no_proxy", "username", "password", "plan", "upload")
TASK_ARGUMENTS = {name: option for name, option in ARGUMENTS.items() if name not in ADDED_HERE}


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
        if direct := self._read("host_download_no_proxy", task_vars):
            arguments["no_proxy"] = direct
        try:
            arguments["plan"], warnings = plan_artifact(arguments)
            if arguments["source"].startswith(("http://", "https://")) and not self._task.check_mode:
                arguments.update(self._find_login(arguments, task_vars))
            result: InstallResult = self._execute_module(MODULE, module_args=arguments, task_vars=task_vars)
            if result.get("upload_for"):
                result = self._with_upload(arguments, result["upload_for"], task_vars)
            if warnings and result.get("changed"):
                result["warnings"] = [*result.get("warnings", []), *warnings]
        except ArtifactError as error:
            raise AnsibleActionFail(str(error)) from error
        return result

    def _read(self, name: str | None, task_vars: dict[str, Any] | None) -> Any:
        value = (task_vars or {}).get(name or "")
        return untag_value(self._templar.template(value)) if value else None

    def _find_login(self, arguments: InstallOptions, task_vars: dict[str, Any] | None) -> InstallOptions:
        """Read the login only here, so that neither the model nor the steps, which are also compared and listed, have a password."""
        files = [plan.get("file") for plan in arguments["plan"].values()]
        for entry in self._read(arguments["listed_in"], task_vars) or []:
            if str(entry["file"]).strip() in files and entry.get("username"):
                return {"username": str(entry["username"]).strip(), "password": entry["password"]}
        if username := self._read("kafka_artifacts_username", task_vars):
            mirror = parse_source(self._read("kafka_artifacts", task_vars) or "official")
            if f"{parse_source(arguments['source'])}/".startswith(f"{mirror}/"):
                return {"username": str(username), "password": self._read("kafka_artifacts_password", task_vars)}
        return {}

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
