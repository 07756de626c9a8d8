# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Set a component up: carry out the steps of its role, in order."""

from __future__ import annotations

import copy
from collections.abc import Mapping
from typing import Any

from ansible import constants
from ansible.errors import AnsibleActionFail
from ansible.plugins.action import ActionBase

from ...module_utils._results.components import ComponentResult, StepAnswers, StepResult
from ...module_utils._steps.compare import KINDS
from ...plugin_utils._role_steps import RoleStep, RoleSteps
from ...plugin_utils._yaml import load_yaml

OPTIONS = {
    "role": {"type": "list", "elements": "str", "required": True},
    "stage": {"type": "list", "elements": "str", "default": []},
}
SHORT_OUTPUT = "kraftops.kafka.short"
# These steps only lead to warnings in the plan. Skipping them saves calls to the host.
ONLY_COMPARED = ("leftovers", "prometheus_usage")
DAY = 86400


class ActionModule(ActionBase):
    """Documented with the module of the same name."""

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> Mapping[str, object]:
        """Carry the steps out until one fails, or says that the others must wait."""
        super().run(tmp, task_vars)
        _checked, options = self.validate_argument_spec(OPTIONS)
        self._variables = task_vars or {}
        total: ComponentResult = {"changed": False, "changed_steps": [], "written": [], "registered": {}}
        for role in map(str, options["role"]):
            steps = RoleSteps(role, self._loader, self._templar, self._variables)
            for step in steps.read(options["stage"]):
                if step.kind in ONLY_COMPARED:
                    continue
                result = self._carry_out(role, step)
                add_result(total, step, result)
                if result.get("failed") or result.get("unreachable"):
                    # Callbacks print a failed result whole.
                    del total["written"], total["registered"]
                    return {**result, **total, "msg": f"{step.name}: {result.get('msg', 'failed')}"}
                self._show(step, result)
                steps.register(step, KINDS[step.kind].pick_answers(result))
                if KINDS[step.kind].halts(result):
                    break
            total["registered"] |= steps.registered
        return total

    def _carry_out(self, role: str, step: RoleStep) -> StepResult:
        """Run the module of a step. Ansible's own run only for what is missing: an existing user may own files, so it is not changed."""
        if step.kind == "fail":
            return {"failed": True, "msg": step.arguments["msg"]}
        if step.kind == "jmx_rules":
            step.arguments["rules"] = load_yaml(step.arguments["content"])
        if KINDS[step.kind].has_module:
            return self._call(f"kraftops.kafka.{step.kind}", step.arguments)
        question = {role: [{step.kind: step.arguments, "register": "found"}]}
        result = self._call("kraftops.kafka.component_info", {"components": question})
        if "components" not in result:
            return result
        compared = result["components"][role]
        answers = compared.get("registered", {})
        total: StepResult = {**result, **answers, "changed": compared["changed"]}
        if compared["changed"] and not answers:
            return {"failed": True, "msg": "; ".join(compared["lines"])}
        if compared["changed"]:
            total["diff"] = {"prepared": "\n".join(compared["lines"])}
        for action, arguments in [] if self._task.check_mode else find_calls(step, answers):
            result = self._call(action, arguments)
            if result.get("failed") or result.get("unreachable"):
                return result
        return total

    def _call(self, action: str, arguments: dict[str, Any]) -> StepResult:
        """Run a module as a task would: through its action plugin, if it has one."""
        task = copy.copy(self._task)
        task.action, task.args = action, arguments
        loader = self._shared_loader_obj.action_loader
        plugin = loader.get(
            action if loader.has_plugin(action) else "ansible.legacy.normal",
            task=task,
            connection=self._connection,
            play_context=self._play_context,
            loader=self._loader,
            templar=self._templar,
            shared_loader_obj=self._shared_loader_obj,
        )
        try:
            result: StepResult = plugin.run(task_vars=self._variables)
        except AnsibleActionFail as problem:
            return {"failed": True, "msg": str(problem)}
        finally:
            plugin.cleanup()
        # Without `invocation`, because the arguments have whole files.
        result.pop("invocation", None)
        return result

    def _show(self, step: RoleStep, result: StepResult) -> None:
        """Print a line for the step, as Ansible does for an item of a loop. The short output names the changed steps itself."""
        if constants.DEFAULT_STDOUT_CALLBACK != SHORT_OUTPUT or self._display.verbosity:
            word, color = ("changed", constants.COLOR_CHANGED) if result.get("changed") else ("ok", constants.COLOR_OK)
            self._display.display(f"{word}: [{self._variables['inventory_hostname']}] => (step={step.name})", color)


def add_result(total: ComponentResult, step: RoleStep, result: StepResult) -> None:
    """Add the result of a step to that of the task."""
    if result.get("changed"):
        total["changed"] = True
        total["changed_steps"].append(step.name)
        if diff := result.get("diff"):
            total.setdefault("diff", []).extend(diff if isinstance(diff, list) else [diff])
    if result.get("written"):
        total["written"] += result["written"]
    if result.get("warnings"):
        total.setdefault("warnings", []).extend(result["warnings"])
    if result.get("deprecations"):
        total.setdefault("deprecations", []).extend(result["deprecations"])
    if "ansible_facts" in result:  # the Python that Ansible has discovered
        total["ansible_facts"] = result["ansible_facts"]


def find_calls(step: RoleStep, answers: StepAnswers) -> list[tuple[str, dict[str, Any]]]:
    """Return the modules, with their arguments, that make what a step has found missing."""
    given, missing = step.arguments, answers.get("missing")
    if not missing:
        return []
    if step.kind == "packages":
        return [
            *(("ansible.legacy.systemd_service", {"name": unit, "masked": True}) for unit in answers["mask"]),
            (
                "kraftops.kafka.system_packages",
                {"name": missing, "manager": answers["manager"], "cache_valid_time": DAY},
            ),
        ]
    if step.kind == "sysctl":
        return [("ansible.legacy.command", {"argv": ["sysctl", "--load", given["file"]]})]
    name = given["name"]
    uid, gid = ({key: int(given[key])} if int(given.get(key, 0)) else {} for key in ("uid", "gid"))
    login = {"home": given.get("home", "/nonexistent"), "create_home": False, "shell": "/usr/sbin/nologin"}
    calls = {"group": {**gid}, "user": {**uid, **login, "group": name}}
    return [
        (f"ansible.legacy.{kind}", {"name": name, "system": True, **arguments})
        for kind, arguments in calls.items()
        if f"{kind} {name}" in missing
    ]
