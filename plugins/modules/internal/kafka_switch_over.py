#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Carry out one step of a switch-over on a worker of the target."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_switch_over
short_description: Carry out one step of a switch-over to a mirror's target
version_added: 0.3.0
description:
  - Runs on a Connect worker of the target. A refusal is a result, and not a failure, so that the caller can allow writes again.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  step:
    description: V(read) checks the worker, and V(inspect) the clusters. In check mode, V(stop) and V(commit) only inspect too.
    type: str
    required: true
    choices: [read, inspect, stop, commit, cancel]
  mirror: {description: The name of the mirror., type: str, required: true}
  confirmed: {description: The confirmed names for the target by variable., type: dict, default: {}}
  secured: {description: Whether the collection secures the source., type: bool, default: false}
  source: {description: What M(kraftops.kafka.kafka_write_denial) has read on the source., type: dict, default: {}}
  target: {description: The same for the target., type: dict, default: {}}
  inspected: {description: The result of the step V(inspect)., type: dict, default: {}}
  lags: {description: The RV(lag) of each worker., type: list, elements: dict, default: []}
  compare_all: {description: Whether V(inspect) compares every message from the start., type: bool, default: false}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Find what is in the way of a switch-over
  kraftops.kafka.kafka_switch_over:
    step: inspect
    mirror: old
"""

RETURN = r"""
passed: {description: Whether the next step may follow. If not then C(msg) says why., returned: always, type: bool}
lag: {description: The last lag that this worker has measured., returned: from the step read, type: dict}
phase: {description: "V(copying), V(halted) once the mirror is marked as stopped, or V(done).", returned: if known, type: str}
is_lost: {description: Whether the source cannot be read., returned: with phase, type: bool}
topics: {description: The mirrored topics of the source., returned: with phase, type: list, elements: str}
fence: {description: The names and prefixes of the topics to deny writes to., returned: from the step inspect, type: list, elements: str}
located: {description: "Where the groups' messages were found, for the later steps.", returned: from the step inspect, type: str}
is_used: {description: Whether applications may have written to the target., returned: if a cancellation is refused for that, type: bool}
lines: {description: Lines for people., returned: with phase, type: list, elements: str}
next_steps: {description: The ways out of a refusal., returned: with phase, type: list, elements: dict}
"""

import fcntl
import json
from contextlib import suppress
from pathlib import Path
from typing import Any

from ...module_utils._admin.module import KafkaModule
from ...module_utils._base.next_step import NextStep, list_steps
from ...module_utils._connect import layout
from ...module_utils._connect.logins import hide_secrets
from ...module_utils._connect.rest import Rest, RestError
from ...module_utils._results.switch_over import SwitchResult
from ...module_utils._switch_over.steps import Request, SwitchOver

OPTIONS: dict[str, dict[str, Any]] = {
    "step": {"type": "str", "required": True, "choices": ["read", "inspect", "stop", "commit", "cancel"]},
    "mirror": {"type": "str", "required": True},
    **{name: {"type": "bool", "default": False} for name in ("secured", "compare_all")},
    "lags": {"type": "list", "elements": "dict", "default": []},
    **{name: {"type": "dict", "default": {}} for name in ("confirmed", "source", "target", "inspected")},
}
NOT_FOUND = 404


def read_worker(rest: Rest, mirror: str) -> SwitchResult:
    """Return whether this worker serves, and the lag that its probe has stored."""
    problem = rest.check_health()
    result: SwitchResult = {"changed": False, "passed": not problem, "msg": problem}
    with suppress(OSError, ValueError):
        result["lag"] = json.loads(Path(layout.STATE, f"lag-{mirror}.json").read_text("utf-8"))
    return result


def run_step(module: KafkaModule) -> SwitchResult:
    """Carry out the step."""
    step = module.params["step"]
    request = Request(**{name: module.params[name] for name in OPTIONS if name != "step"}, is_drill=module.check_mode)
    try:
        rest = Rest.local()
        if step == "read":
            return read_worker(rest, request.mirror)
        with open(layout.WORKER_FILE, encoding="utf-8") as stream:
            # The step of a killed run may still be at work. A drill takes no lock, so that it never delays a switch-over.
            if not module.check_mode:
                fcntl.flock(stream, fcntl.LOCK_EX)
            return SwitchOver(rest, request).run("inspect" if module.check_mode and step != "cancel" else step)
    except RestError as error:
        result: SwitchResult = {"changed": False, "passed": False, "msg": f"{hide_secrets(str(error))}."}
        if error.status == NOT_FOUND and step == "cancel":
            return {
                "changed": False,
                "passed": True,
                "lines": ["The mirror does not exist, so only its denial can be left."],
            }
        if error.status == NOT_FOUND:
            result["next_steps"] = list_steps([NextStep("Start the mirror", "connect")])
        return result


def main() -> None:
    """Run the module."""
    KafkaModule(OPTIONS).run_action(run_step)


if __name__ == "__main__":
    main()
