#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Fetch the events of a time range from a host's Kafka logs."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_log_fetch
short_description: Fetch the events of a time range from a host's Kafka logs
version_added: 0.1.0
description:
  - Reads Kafka's own logs and their rolled parts, including compressed ones (C(.gz)), and returns the events with their stack traces.
  - Finds the range by bisection, so large logs are not read in full. Changes nothing on the host.
  - Runs through an action plugin of the same name, which writes the text to a folder on the control node.
  - Lines without a readable time are kept with the event before them.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  directory: {description: Directory of the logs on the host., type: path, required: true}
  logs: {description: "Names of the logs, such as C(server.log).", type: list, elements: str, required: true}
  since: {description: "Beginning of the range, in seconds since 1970.", type: float, required: true}
  until: {description: "End of the range, in seconds since 1970; by default up to the newest event.", type: float}
  max_bytes:
    description: Maximum bytes of text to fetch from this host. If there is more, the newest events are fetched, and RV(cut) is their start.
    type: int
    default: 10000000
  dest:
    description: Folder on the control node; the text of each file is written to C(<host>/<file>) in it.
    type: path
    required: true
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Logs | Fetch them
  kraftops.kafka.kafka_log_fetch:
    directory: /var/log/kafka
    logs: [server.log, controller.log]
    since: 1795799700
    dest: /tmp/logs
"""

RETURN = r"""
bytes: {description: Fetched bytes of text., returned: success, type: int}
files: {description: "Files with events in the range, oldest of each log first.", returned: success, type: list, elements: str}
cut:
  description: If the range had more than O(max_bytes), the time from which the text is complete, in seconds since 1970; else null.
  returned: success
  type: float
unreadable:
  description: Files in which no line begins with a readable time; only their end is fetched.
  returned: success
  type: list
  elements: str
"""

import base64
import json
import os
import zlib

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._logs.range import Range, read_range
from ...module_utils._results.logs import LogFetchResult


def main() -> None:
    """Run the module; it returns the compressed text in `data`, which the action plugin removes."""
    module = AnsibleModule(
        argument_spec={
            "directory": {"type": "path", "required": True},
            "logs": {"type": "list", "elements": "str", "required": True},
            "since": {"type": "float", "required": True},
            "until": {"type": "float"},
            "max_bytes": {"type": "int", "default": 10_000_000},
            "dest": {"type": "path", "required": True},
        },
        supports_check_mode=True,
    )
    until = module.params["until"]
    span = Range(module.params["since"], float("inf") if until is None else until)
    directory = module.params["directory"]
    try:
        if not any(".log" in name for name in os.listdir(directory)):
            module.fail_json(msg=f"{directory} has no log files. Check that its disk is mounted and that Kafka has run")
        excerpt = read_range(directory, module.params["logs"], span, module.params["max_bytes"])
    except OSError as problem:
        module.fail_json(msg=f"Cannot read Kafka's logs: {problem}")
    packed = zlib.compress(json.dumps(excerpt.texts).encode(), 6)
    result = LogFetchResult(
        changed=False,
        data=base64.b64encode(packed).decode(),
        bytes=sum(len(text.encode()) for _name, text in excerpt.texts),
        files=[name for name, _text in excerpt.texts],
        cut=excerpt.cut,
        unreadable=excerpt.unreadable,
    )
    module.exit_json(**result)


if __name__ == "__main__":
    main()
