# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Run the module component_info with what only the control node knows: the source of each artifact, and parsed YAML."""

from __future__ import annotations

import json
from typing import Any

from ansible.plugins.action import ActionBase

from ..module_utils._artifact.catalogue import ArtifactError
from ..module_utils._steps.artifact_install import ARGUMENTS
from ..plugin_utils._artifact_plan import plan_artifact
from ..plugin_utils._supplied import Read, read_public
from ..plugin_utils._vault import make_reader
from ..plugin_utils._yaml import load_yaml

DEFAULTS = {name: option["default"] for name, option in ARGUMENTS.items() if "default" in option}


class ActionModule(ActionBase):
    """Complete the steps; the module does the rest."""

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        """Return the module's result."""
        super().run(tmp, task_vars)
        # Plain copies, because templated values may be lazy or tagged.
        arguments: dict[str, Any] = json.loads(json.dumps(self._task.args, default=str))
        for steps in arguments["components"].values():
            for step in steps:
                complete_step(step, make_reader(self, task_vars))
        result: dict[str, Any] = self._execute_module(module_args=arguments, task_vars=task_vars)
        return result


def complete_step(step: dict[str, dict[str, Any]], read: Read) -> None:
    """Add the plan of an artifact, certificates, and the parsed rules of the JMX exporter."""
    if "artifact_install" in step:
        step["artifact_install"]["plan"] = find_plan({**DEFAULTS, **step["artifact_install"]})
    if "kafka_certificates" in step:
        step["kafka_certificates"].update(read_public(step["kafka_certificates"], read))
    if "jmx_rules" in step:
        step["jmx_rules"]["rules"] = load_yaml(step["jmx_rules"]["content"])


def find_plan(artifact: dict[str, Any]) -> dict[str, Any]:
    """Return the plan for all architectures; an artifact without a source is reported by the host's comparison."""
    try:
        return plan_artifact(artifact)[0]
    except ArtifactError as problem:
        return {architecture: {"error": str(problem)} for architecture in ("amd64", "arm64")}
