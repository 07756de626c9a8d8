# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Run the module component_info with what only the control node knows: the roles' steps, the source of each artifact, and parsed YAML."""

from __future__ import annotations

import json
from collections.abc import Iterator
from typing import Any, TypedDict

from ansible.module_utils.common.validation import check_type_list
from ansible.plugins.action import ActionBase

from ...module_utils._artifact.catalogue import ArtifactError, SourcePlan
from ...module_utils._base.problems import ACKNOWLEDGED, count_acknowledged
from ...module_utils._results.components import ComparedComponent, ComponentInfoResult
from ...module_utils._steps.artifact_install import ARGUMENTS, InstallOptions
from ...module_utils._steps.compare import add_details
from ...plugin_utils._artifact_plan import plan_artifact
from ...plugin_utils._preload import preload_comparison
from ...plugin_utils._role_steps import RoleStep, RoleSteps
from ...plugin_utils._supplied import Read, read_public
from ...plugin_utils._vault import make_reader
from ...plugin_utils._yaml import load_yaml

DEFAULTS = {name: option["default"] for name, option in ARGUMENTS.items() if "default" in option}

preload_comparison()


class ComparisonOptions(TypedDict, total=False):
    """The options of component_info. In `components`, each step has its options under the name of its kind."""

    components: dict[str, list[dict[str, Any]]]
    roles: list[str]
    stage: list[str]
    files: list[str]
    digest_key: str


class ActionModule(ActionBase):
    """Complete the steps; the module does the rest."""

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> ComponentInfoResult:
        """Return the module's result. It is called once, and again after each step whose result the next ones need."""
        super().run(tmp, task_vars)
        # Plain copies, because templated values may be lazy or tagged.
        arguments: ComparisonOptions = json.loads(json.dumps(self._task.args, default=str))
        names = check_type_list(arguments.pop("roles", []))
        stages = check_type_list(arguments.pop("stage", []))
        files = check_type_list(arguments.pop("files", []))
        roles = {role: RoleSteps(role, self._loader, self._templar, task_vars or {}) for role in names}
        unread = {role: steps.read(stages, files=files) for role, steps in roles.items()}
        batches = {role: take_batch(steps) for role, steps in unread.items()}
        total = result = self._compare(arguments, batches, task_vars)
        while "components" in result:
            registering = {role: batch[-1] for role, batch in batches.items() if batch and batch[-1].register}
            answered = {
                role: answers for role in registering if (answers := result["components"][role].get("registered"))
            }
            for role, answers in answered.items():
                roles[role].register(registering[role], answers)
            batches = {role: take_batch(unread[role]) for role in answered}
            if not any(batches.values()):
                return total
            result = self._compare({**arguments, "components": {}}, batches, task_vars)
            for role in batches if "components" in result else ():
                add_differences(total["components"][role], result["components"][role])
        return result

    def _compare(
        self, arguments: ComparisonOptions, batches: dict[str, list[RoleStep]], task_vars: dict[str, Any] | None
    ) -> ComponentInfoResult:
        listed = {role: [step.as_question() for step in batch] for role, batch in batches.items()}
        components, read = {**arguments.get("components", {}), **listed}, make_reader(self, task_vars)
        for steps in components.values():
            for step in steps:
                complete_step(step, read)
                if "leftovers" in step and (given := (task_vars or {}).get(ACKNOWLEDGED)):
                    step["leftovers"]["acknowledged"] = [str(name) for name in self._templar.template(given)]
        result: ComponentInfoResult = self._execute_module(
            module_args={**arguments, "components": components}, task_vars=task_vars
        )
        for line in count_acknowledged(
            sum(item.get("acknowledged", 0) for item in result.get("components", {}).values())
        ):
            self._display.display(f"{(task_vars or {}).get('inventory_hostname')}: {line}")
        return result


def take_batch(steps: Iterator[RoleStep]) -> list[RoleStep]:
    """Return the next steps, up to the first that registers its result."""
    batch = []
    for step in steps:
        batch.append(step)
        if step.register:
            break
    return batch


def add_differences(total: ComparedComponent, more: ComparedComponent) -> None:
    """Add what a further call has found of a component."""
    total["changed"] = total["changed"] or more["changed"]
    total["lines"] = [*total["lines"], *more["lines"]]
    for kind, details in more["steps"].items():
        add_details(total["steps"].setdefault(kind, {}), details)


def complete_step(step: dict[str, Any], read: Read) -> None:
    """Add the plan of an artifact, certificates, and the parsed rules of the JMX exporter."""
    if "artifact_install" in step:
        step["artifact_install"]["plan"] = find_plan(DEFAULTS | step["artifact_install"])
    if "kafka_certificates" in step:
        step["kafka_certificates"].update(read_public(step["kafka_certificates"], read))
    if "jmx_rules" in step:
        step["jmx_rules"]["rules"] = load_yaml(step["jmx_rules"]["content"])


def find_plan(artifact: InstallOptions) -> dict[str, SourcePlan]:
    """Return the plan for all architectures; an artifact without a source is reported by the host's comparison."""
    try:
        return plan_artifact(artifact)[0]
    except ArtifactError as problem:
        return {architecture: {"error": str(problem)} for architecture in ("amd64", "arm64")}
