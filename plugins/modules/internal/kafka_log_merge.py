#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Merge the fetched logs of many hosts into one file, sorted by time."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_log_merge
short_description: Merge the logs of many hosts into one file, sorted by time
version_added: 0.1.0
description:
  - Merges the events that M(kraftops.kafka.kafka_log_fetch) wrote into one file, each line prefixed with its host.
  - Counts the events of each host, and groups the errors by logger and message, ignoring numbers and ids.
  - Runs on the control node.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  folder: {description: "Folder with one subfolder per host.", type: path, required: true}
  dest: {description: The file to write., type: path, required: true}
  since: {description: "Beginning of the range, in seconds since 1970.", type: float, required: true}
  fetched:
    description: The result of M(kraftops.kafka.kafka_log_fetch) by host.
    type: dict
    required: true
  missing:
    description: Hosts whose logs could not be fetched, with the reason.
    type: dict
    default: {}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Logs | Merge them
  kraftops.kafka.kafka_log_merge:
    folder: /tmp/logs
    dest: /home/me/kafka-logs.log
    since: 1795799700
    fetched: {broker-1: {cut: null, unreadable: []}}
"""

RETURN = r"""
dest: {description: Path of the file., returned: success, type: str}
lines: {description: A summary for people., returned: success, type: list, elements: str}
groups:
  description: The errors, with C(level), C(logger), C(example), C(count), C(first), C(last) and C(hosts), the most important first.
  returned: success
  type: list
  elements: dict
"""

import os

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._logs.groups import group_as_dict
from ...module_utils._logs.merge import MAX_SHOWN, merge_logs, summarize_logs


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "folder": {"type": "path", "required": True},
            "dest": {"type": "path", "required": True},
            "since": {"type": "float", "required": True},
            "fetched": {"type": "dict", "required": True},
            "missing": {"type": "dict", "default": {}},
        },
        supports_check_mode=True,
    )
    given = module.params
    dest = os.path.abspath(given["dest"])
    try:
        merged = merge_logs(given["folder"], dest, given["since"])
    except OSError as problem:
        module.fail_json(msg=f"Cannot write the merged logs to {dest} (kafka_logs_file): {problem}")
    module.exit_json(
        changed=False,
        dest=dest,
        lines=summarize_logs(merged, given["fetched"], given["missing"], dest),
        groups=[group_as_dict(group) for group in merged.groups.rank()[:MAX_SHOWN]],
    )


if __name__ == "__main__":
    main()
