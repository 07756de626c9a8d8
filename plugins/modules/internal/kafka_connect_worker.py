#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check a Connect worker before and after its restart."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_connect_worker
short_description: Check a Connect worker before and after its restart
version_added: 0.3.0
description:
  - Runs on the worker, and keeps a record of its turn there, with which the next run finishes a killed one.
  - A worker that is not healthy, or whose password has changed, passes the gate without waiting for the others.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  stage:
    description:
      - V(read) returns what the worker needs, and fails if a plug-in in use would be removed. Only this stage runs in check mode.
      - V(begin) waits until the other workers are healthy and no task is unassigned, and records what runs.
      - V(verify) waits until all that runs again, restarts failed tasks once, and ends the turn if it succeeds.
      - V(end) ends a turn that has failed.
    type: str
    required: true
    choices: [read, begin, verify, end]
  workers: {description: The URLs of the other workers., type: list, elements: str, default: []}
  connectors: {description: The declared connectors., type: list, elements: dict, default: []}
  changing: {description: Files that differ from the inventory and are not written yet., type: list, elements: str, default: []}
  folders: {description: The folders with the jars of Kafka and of the declared plug-ins., type: list, elements: str, default: []}
  timeout: {description: How many seconds to wait., type: int, default: 300}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Connect | Read what the worker needs
  kraftops.kafka.kafka_connect_worker:
    stage: read
"""

RETURN = r"""
need: {description: "C(start), C(resume), C(restart) or nothing.", returned: for V(read), type: str}
why: {description: The reason for RV(need)., returned: for V(read), type: str}
url: {description: Where the running process serves., returned: for V(read) if the worker is healthy, type: str}
strangers: {description: The addresses of unknown workers that run tasks., returned: for V(read), type: list, elements: str}
turn: {description: The id of the turn. It stays the same until the turn ends., returned: for V(begin), type: str}
"""

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._base.next_step import list_steps
from ...module_utils._connect.logins import hide_secrets
from ...module_utils._connect.rest import RestError
from ...module_utils._connect.turn import Turn, TurnError, end_turn
from ...module_utils._results.connect_worker import WorkerResult
from ...module_utils._steps.step import finish_step


def run_stage(module: AnsibleModule) -> WorkerResult:
    """Return the result of the stage."""
    params = module.params
    turn = Turn(params["workers"], params["connectors"], params["timeout"])
    if params["stage"] == "read":
        return turn.read_need(params["changing"], params["folders"])
    if module.check_mode:
        return {}
    if params["stage"] == "begin":
        return {"turn": turn.begin()}
    if params["stage"] == "verify":
        turn.verify()
    end_turn()
    return {}


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "stage": {"type": "str", "required": True, "choices": ["read", "begin", "verify", "end"]},
            "workers": {"type": "list", "elements": "str", "default": []},
            "connectors": {"type": "list", "elements": "dict", "default": []},
            "changing": {"type": "list", "elements": "str", "default": []},
            "folders": {"type": "list", "elements": "str", "default": []},
            "timeout": {"type": "int", "default": 300},
        },
        supports_check_mode=True,
    )
    try:
        finish_step(module, run_stage)
        return
    except (TurnError, RestError) as error:
        text, steps = str(error), error.steps if isinstance(error, TurnError) else ()
    # Outside the handler, where Ansible would add the exception with its secrets.
    module.fail_json(msg=hide_secrets(text), next_steps=list_steps(steps))


if __name__ == "__main__":
    main()
