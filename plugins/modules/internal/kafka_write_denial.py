#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Deny writes to the source of a switch-over, or allow them again."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_write_denial
short_description: Deny writes to topics for a switch-over
version_added: 0.3.0
description:
  - Denies writes to everyone but super users. It removes only the denials that it has made for the same O(mirror).
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes, kraftops.kafka.connection.bootstrap]
options:
  mirror: {description: "The mirror, as C(<target>:<name>).", type: str, required: true}
  state: {description: Whether to add or remove denials., type: str, choices: [present, absent], default: present}
  topics: {description: The names or prefixes to add. Without any the module only reads., type: list, elements: str, default: []}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Deny writes to a topic
  kraftops.kafka.kafka_write_denial:
    bootstrap: ["SSL://broker-1:9096"]
    mirror: standby:old
    topics: [orders]
"""

RETURN = r"""
passed: {description: Always true., returned: success, type: bool}
acls: {description: The ACLs that allow something., returned: success, type: list, elements: list}
lines: {description: What was changed., returned: success, type: list, elements: str}
"""

from typing import Any

from ...module_utils._access.plan import SWITCH_OVER
from ...module_utils._admin.access import AccessNode
from ...module_utils._admin.module import BOOTSTRAP, KafkaModule
from ...module_utils._admin.node import first_current
from ...module_utils._admin.resources import split_batches
from ...module_utils._admin.topics import BATCH
from ...module_utils._base.text import shorten_names
from ...module_utils._results.switch_over import SwitchResult
from ...module_utils._switch_over.acls import plan_denial, plan_lifting

OPTIONS: dict[str, Any] = {
    **BOOTSTRAP,
    "mirror": {"type": "str", "required": True},
    "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
    "topics": {"type": "list", "elements": "str", "default": []},
}


def change_denial(module: KafkaModule) -> SwitchResult:
    """Create or delete the ACLs."""
    owner = SWITCH_OVER + module.params["mirror"].replace(":", ".")
    denies = module.params["state"] == "present"
    with first_current(AccessNode, module.read_bootstrap()) as node:
        acls = node.acls()
        changes = plan_denial(acls, module.params["topics"], owner) if denies else plan_lifting(acls, owner)
        for batch in split_batches([] if module.check_mode else changes, BATCH):
            (node.create_acls if denies else node.delete_acls)(batch)
    topics = shorten_names(sorted({acl.name for acl in changes}))
    line = f"Writes on the source {'would be' if module.check_mode else 'were'} {'denied' if denies else 'allowed again'}: {topics}."
    allowing = [list(acl) for acl in sorted(acls) if acl.permission == "allow"]
    return {"changed": bool(changes), "passed": True, "acls": allowing, "lines": [line] if changes else []}


def main() -> None:
    """Run the module."""
    KafkaModule(OPTIONS).run_action(change_denial)


if __name__ == "__main__":
    main()
