#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Bring the declared connectors of a group of Connect workers into their state."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_connectors
short_description: Create, change and delete connectors of Kafka Connect
version_added: 0.3.0
description:
  - Runs on a worker. Validates all new configs before it changes any connector, and leaves undeclared connectors unchanged.
  - Waits until the tasks of each changed connector have run for 15 seconds, and otherwise restores its previous config.
  - Changes nothing while a worker lacks a plug-in or secret of a new config. Check mode reports that config as not validated.
  - Does not fail for a refused or failed change, but returns RV(problems).
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes.diff]
options:
  connectors:
    description: The C(name), C(state) and complete C(config) of each connector, with references in place of secrets.
    type: list
    elements: dict
    required: true
  workers: {description: "The URL of each worker of the group, by host.", type: dict, required: true}
  files: {description: "The paths of the secret files, by host. A host that could not be read is left out.", type: dict, default: {}}
  marks: {description: "Keys to add to the configs without showing them as differences, by connector.", type: dict, default: {}}
  held: {description: "The connectors to skip, because their mirror has failed a check.", type: list, elements: str, default: []}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Connectors | Delete one
  kraftops.kafka.kafka_connectors:
    connectors: [{name: archive, state: absent, config: {}}]
    workers: {worker-1: "https://worker-1:8083"}
"""

RETURN = r"""
lines: {description: "The differences, and notes about connectors that are left unchanged.", returned: always, type: list, elements: str}
problems: {description: Why changes were refused or have failed., returned: always, type: list, elements: str}
next_steps: {description: The way out of RV(problems)., returned: always, type: list, elements: dict}
"""


from itertools import chain

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._base.next_step import AGAIN, CORRECT, DIAGNOSE, NO_LIMIT, NextStep, list_steps
from ...module_utils._base.text import shorten_changes
from ...module_utils._connect.connector_apply import apply_changes, find_lacks, validate_change
from ...module_utils._connect.connector_plan import describe_change, plan_connectors
from ...module_utils._connect.rest import Rest, RestError
from ...module_utils._model.connect import ABSENT
from ...module_utils._results.connectors import ConnectorsResult

MOST_LINES = 40
EQUIP = NextStep(
    "Add any missing plug-in to kafka_connect_plugins, take workers that are gone for good out of the inventory, "
    "and run on all workers",
    AGAIN,
    limit=NO_LIMIT,
)
REPAIR = NextStep("Remove the cause, or give the connector `state: stopped`, then run again", AGAIN)


def shorten_lines(lines: list[str]) -> list[str]:
    """Return the first lines, and how many more there are."""
    return lines if len(lines) <= MOST_LINES else [*lines[:MOST_LINES], f"and {len(lines) - MOST_LINES} more"]


def manage_connectors(module: AnsibleModule) -> ConnectorsResult:
    """Compare, validate and apply."""
    held = module.params["held"]
    declared = [connector for connector in module.params["connectors"] if connector["name"] not in held]
    try:
        rest = Rest.local()
        live = {name: connector for name, connector in rest.read_connectors().items() if name not in held}
    except RestError as error:
        if not module.check_mode:
            problems = [f"The connectors could not be read: {error}"]
            return {"changed": False, "lines": [], "problems": problems, "next_steps": list_steps([DIAGNOSE])}
        names = [connector["name"] for connector in declared if connector["state"] != ABSENT]
        lines = [f"{name}: not compared and not validated, because no worker of this run answers" for name in names]
        return {"changed": bool(names), "lines": shorten_lines(lines), "problems": [], "next_steps": []}

    changes, notes = plan_connectors(declared, live, module.params["marks"])
    differences = list(chain.from_iterable(map(describe_change, changes)))
    configured = [change for change in changes if change.configures]
    lacks = find_lacks(configured, module.params["workers"], module.params["files"])
    problems = []
    for change in configured:
        if change.name not in lacks:
            problems += validate_change(rest, change)
    steps = [CORRECT] if problems else []
    unvalidated = [f"{name}: not validated, because {shorten_changes(reasons, 4)}" for name, reasons in lacks.items()]
    if module.check_mode:
        notes += unvalidated
    elif lacks:
        problems += unvalidated
        steps = [EQUIP, *steps]
    changed = bool(changes) and not problems
    if problems:
        problems.insert(0, "No connector was changed.")
    elif not module.check_mode:
        problems = apply_changes(rest, changes)
        steps = [REPAIR] if problems else []
    return {
        "changed": changed,
        "lines": shorten_lines(differences) + shorten_lines(notes),
        "problems": shorten_lines(problems),
        "next_steps": list_steps(steps),
        "diff": {"prepared": "\n".join(differences)},
    }


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        {
            "connectors": {"type": "list", "elements": "dict", "required": True},
            "workers": {"type": "dict", "required": True},
            "files": {"type": "dict", "default": {}},
            "marks": {"type": "dict", "default": {}},
            "held": {"type": "list", "elements": "str", "default": []},
        },
        supports_check_mode=True,
    )
    module.exit_json(**manage_connectors(module))


if __name__ == "__main__":
    main()
