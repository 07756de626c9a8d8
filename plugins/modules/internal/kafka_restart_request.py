#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Note on a host that its restart or reboot was requested, or that the request is complete."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_restart_request
short_description: Note that a restart of a Kafka node was requested
version_added: 0.1.0
description:
  - With the note, M(kraftops.kafka.kafka_process_info) tells whether the node has restarted since. So a rolling restart that was
    interrupted continues with the other nodes.
  - Keeps an existing note, unless it is older than seven days.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes.diff]
options:
  kind: {description: Whether Kafka restarts or the host reboots., type: str, choices: [restart, reboot], required: true}
  state: {description: Whether the request is open., type: str, choices: [present, absent], default: present}
  named:
    description: Whether the run names this host in C(--limit). That is a new request, unless the existing note was made that way too.
    type: bool
    default: false
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Note the request
  kraftops.kafka.kafka_restart_request:
    kind: restart
"""

RETURN = r""" # """

import json
import os
import time
from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._files.atomic import replace_file
from ...module_utils._files.directories import make_directory
from ...module_utils._host.restart_requests import (
    FILE,
    REBOOT,
    RESTART,
    RequestNote,
    find_continued,
    read_marks,
    read_requests,
)
from ...module_utils._host.systemd import show_unit
from ...module_utils._steps.step import finish_step


class RequestResult(TypedDict):
    """The module's result."""

    changed: bool
    diff: dict[str, dict[str, list[str]]]


def note_request(module: AnsibleModule) -> RequestResult:
    """Add or delete the note."""
    kind, named, now = module.params["kind"], module.params["named"], time.time()
    before = read_requests(now)
    after = {other: note for other, note in before.items() if other != kind}
    if module.params["state"] == "present":
        invocation = show_unit("kafka.service", "InvocationID").get("InvocationID", "")
        note: RequestNote = {"mark": read_marks(invocation)[kind], "since": now, "named": named}
        after[kind] = find_continued(before, named).get(kind, note)
    if after != before and not module.check_mode:
        make_directory(os.path.dirname(FILE))
        replace_file(FILE, json.dumps(after, sort_keys=True) + "\n")
    diff = {"before": {"requests": sorted(before)}, "after": {"requests": sorted(after)}}
    return {"changed": after != before, "diff": diff}


def main() -> None:
    """Run the module."""
    options = {
        "kind": {"type": "str", "choices": [RESTART, REBOOT], "required": True},
        "state": {"type": "str", "choices": ["present", "absent"], "default": "present"},
        "named": {"type": "bool", "default": False},
    }
    finish_step(AnsibleModule(argument_spec=options, supports_check_mode=True), note_request)


if __name__ == "__main__":
    main()
