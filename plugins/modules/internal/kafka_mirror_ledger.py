#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compare the copies of mirrors with their sources, and repair them on request."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_mirror_ledger
short_description: Compare the copies of mirrors with their sources, and repair them on request
version_added: 0.4.0
description:
  - Runs on a worker, and keeps the result in each mirror's ledger on the target. Only a confirmed step counts as a change.
  - Holds a mirror that was switched over, or that would resume in a topic that was created again.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes.diff]
options:
  connectors: {description: "The declared connectors, with C(name), C(state) and C(config).", type: list, elements: dict, required: true}
  login: {description: "The client properties of the workers, with references in place of secrets.", type: dict, required: true}
  held: {description: The connectors that an earlier check has held., type: list, elements: str, default: []}
  confirmed: {description: The confirmed names for the target by variable., type: dict, default: {}}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Connectors | Compare the mirrors' copies with their sources
  kraftops.kafka.kafka_mirror_ledger:
    connectors: "{{ __kafka_connect_declared.connectors }}"
    login: "{{ __kafka_connect_declared.login }}"
"""

RETURN = r"""
lines: {description: "The changes, and the findings that refuse nothing.", returned: success, type: list, elements: str}
held: {description: The connectors that must be left unchanged. It includes O(held)., returned: success, type: list, elements: str}
marks: {description: "The keys to set in the configs, by connector. An empty one is to be removed.", returned: success, type: dict}
problems: {description: "What the copies lack, and why mirrors are held.", returned: success, type: list, elements: str}
next_steps: {description: The ways out., returned: success, type: list, elements: dict}
"""

from typing import Any

from ...module_utils._admin.module import KafkaModule
from ...module_utils._base.next_step import CORRECT, NextStep, list_steps
from ...module_utils._connect import layout
from ...module_utils._connect.findings import COPY_AGAIN
from ...module_utils._connect.mirror_config import RunningMirror
from ...module_utils._connect.mirror_review import MirrorReview
from ...module_utils._results.mirror import LedgersReviewed

OPTIONS: dict[str, dict[str, Any]] = {
    "connectors": {"type": "list", "elements": "dict", "required": True},
    "login": {"type": "dict", "required": True},
    "held": {"type": "list", "elements": "str", "default": []},
    "confirmed": {"type": "dict", "default": {}},
}


def review_mirrors(module: KafkaModule) -> LedgersReviewed:
    """Serve all mirrors; one that fails holds up no other."""
    held, confirmed = list(module.params["held"]), module.params["confirmed"]
    changes, notes, problems, steps = list[str](), list[str](), list[str](), list[NextStep]()
    marks: dict[str, dict[str, str]] = {}
    unserved = set(confirmed.get(COPY_AGAIN, ()))
    for connector in module.params["connectors"]:
        mirror = RunningMirror.from_config(connector["config"])
        if not mirror or connector["name"] in held:
            continue
        review = MirrorReview(mirror, module.params["login"], confirmed, module.check_mode).run(connector["state"])
        for lines, own in ((changes, review.changes), (notes, review.notes), (problems, review.problems)):
            lines += [f"Mirror {mirror.name} into {mirror.target}: {line}." for line in own]
        names = layout.name_mirror_connectors(mirror.name)
        held += names if review.is_held else ()
        marks |= dict.fromkeys(names, review.marks)
        steps += review.steps
        unserved = {copy for copy in unserved if not mirror.find_original(copy)}
    for copy in sorted(unserved):
        problems.append(
            f"{COPY_AGAIN} = {copy}: no mirror that has passed its checks writes to this topic of the target."
        )
    return {
        "changed": bool(changes),
        "held": held,
        "marks": marks,
        "lines": changes + notes,
        "problems": problems,
        "next_steps": list_steps([*steps, CORRECT] if problems else []),
        "diff": {"prepared": "\n".join(changes)},
    }


def main() -> None:
    """Run the module."""
    KafkaModule(OPTIONS).run_action(review_mirrors)


if __name__ == "__main__":
    main()
