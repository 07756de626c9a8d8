#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Set the log levels of a running Connect worker."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_connect_log_levels
short_description: Set the log levels of a running Connect worker
version_added: 0.3.0
description:
  - Sets the levels through the REST API, and reads them back. Any other logger gets the level of its nearest declared parent.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes.diff]
options:
  levels: {description: "The levels by logger, including C(root).", type: dict, required: true}
  files: {description: The log configurations by file name. Only those that the worker has are replaced., type: dict, default: {}}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Set the log levels of a running Connect worker
  kraftops.kafka.kafka_connect_log_levels:
    levels: {root: INFO, io.debezium: DEBUG}
"""

RETURN = r"""
lines: {description: "The changes.", returned: success, type: list, elements: str}
"""

from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._base.text import shorten_names
from ...module_utils._connect import layout
from ...module_utils._connect.log_levels import find_drift, read_levels, set_levels
from ...module_utils._connect.rest import Rest, RestError
from ...module_utils._files.atomic import replace_file


def keep_levels(module: AnsibleModule) -> list[str]:
    """Write the file first, so that a worker that is down starts with its levels; return the changes."""
    lines = []
    for name, content in module.params["files"].items():
        path = Path(layout.FOLDER, name)
        if path.exists() and path.read_text("utf-8") != content:
            lines.append(f"write {path}")
            if not module.check_mode:
                replace_file(str(path), content)
    rest, declared = Rest.local(), module.params["levels"]
    drift = find_drift(read_levels(rest, declared), declared)
    for level in sorted(set(drift.values())):
        lines.append(f"set {level} for {shorten_names(name for name, wanted in drift.items() if wanted == level)}")
    if drift and not module.check_mode:
        set_levels(rest, declared)
    return lines


def main() -> None:
    """Run the module."""
    options = {"levels": {"type": "dict", "required": True}, "files": {"type": "dict", "default": {}}}
    module = AnsibleModule(argument_spec=options, supports_check_mode=True)
    try:
        lines = keep_levels(module)
    except (OSError, RestError) as error:
        module.fail_json(msg=str(error))
    else:
        diff = {"before": "", "after": "".join(f"{line}\n" for line in lines)}
        module.exit_json(changed=bool(lines), lines=lines, diff=diff)


if __name__ == "__main__":
    main()
