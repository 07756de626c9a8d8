#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Report the files that Kafka would miss at its next start."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_start_info
short_description: Report the files that Kafka would miss at its next start
version_added: 0.3.0
description:
  - Checks the paths that the unit with its drop-ins, the JVM options and the properties name, with the rights of Kafka's user.
  - Does not check the content of these files, and changes nothing.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  files:
    description: The texts that will be written before the start, by path. Other files are read from the host. This option is never logged.
    type: dict
    default: {}
  prepared:
    description: Directories that will be created, or given to O(user), before the start.
    type: list
    elements: path
    default: []
  unit: {description: The file of the unit., type: path, default: /etc/systemd/system/kafka.service}
  folder: {description: The folder with C(jvm.options) and C(server.properties)., type: path, default: /etc/kafka}
  user: {description: The user that runs Kafka., type: str, default: kafka}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Find out whether Kafka could start with the files that the host has now
  kraftops.kafka.kafka_start_info:
"""

RETURN = r"""
problems:
  description: Each path that cannot be used, with the reason and the setting that names it.
  returned: success
  type: list
  elements: str
"""

import glob
import os

from ...module_utils._base.unlogged import UnloggedOptionModule
from ...module_utils._config.start_needs import CACHE, JARS, PRESENT, PROGRAM, READABLE, WRITABLE, Need, list_needs
from ...module_utils._files.java_properties import parse_properties
from ...module_utils._host.access import has_access
from ...module_utils._host.hold import HOLD_FILE
from ...module_utils._host.info import read_text
from ...module_utils._host.partition_names import LOST_FOUND
from ...module_utils._host.process_state import list_drop_ins, parse_options
from ...module_utils._results.turns import StartInfoResult

OPTIONS = {
    "files": {"type": "dict", "default": {}},
    "prepared": {"type": "list", "elements": "path", "default": []},
    "unit": {"type": "path", "default": "/etc/systemd/system/kafka.service"},
    "folder": {"type": "path", "default": "/etc/kafka"},
    "user": {"type": "str", "default": "kafka"},
}


def find_fault(need: Need, user: str) -> str:
    """Return why a path does not meet a need, or an empty string."""
    path, kind = need.path, need.kind
    if not os.path.exists(path):
        return "does not exist"
    if kind == JARS and not glob.glob(f"{glob.escape(path)}/*.jar"):
        return "has no jars"
    if kind in (READABLE, JARS) and not has_access(user, "r", path):
        return f"is not readable for the user {user}"
    if kind == PROGRAM and not has_access(user, "x", path):
        return f"is not executable for the user {user}"
    if kind in (WRITABLE, CACHE) and not has_access(user, "w", path):
        return f"is not writable for the user {user}"
    lost = os.path.join(path, LOST_FOUND)
    is_stuck = kind == CACHE and os.path.isdir(lost) and not has_access(user, "w", lost)
    return f"cannot be emptied because of {LOST_FOUND}, so the cache needs a folder below it" if is_stuck else ""


def find_problems(module: UnloggedOptionModule) -> list[str]:
    """Check every need that the run does not meet by itself."""
    params, texts = module.params, module.unlogged
    unit, options, config = params["unit"], f"{params['folder']}/jvm.options", f"{params['folder']}/server.properties"

    def read(path: str) -> str:
        return str(texts[path]) if path in texts else read_text(path)

    drop_ins = sorted(set(list_drop_ins(unit)) - {HOLD_FILE}, key=os.path.basename)
    needs = [Need(unit, PRESENT, "systemd"), Need(options, READABLE, "the unit"), Need(config, READABLE, "the unit")]
    needs += list_needs(
        "\n".join(map(read, [unit, *drop_ins])), parse_options(read(options)), parse_properties(read(config))
    )
    problems: dict[str, str] = {}
    for need in needs:
        if (
            need.path not in texts
            and need.path not in params["prepared"]
            and (fault := find_fault(need, params["user"]))
        ):
            problems.setdefault(need.path, f"{need.path} {fault} (named by {need.named_by})")
    return list(problems.values())


def main() -> None:
    """Run the module."""
    module = UnloggedOptionModule(argument_spec=OPTIONS, unlogged="files", supports_check_mode=True)
    result: StartInfoResult = {"changed": False, "problems": find_problems(module)}
    module.exit_json(**result)


if __name__ == "__main__":
    main()
