#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Remove the programs and certificates that this collection has installed on a host."""

from __future__ import annotations

DOCUMENTATION = r"""
module: installed_files
short_description: Remove installed programs and certificates, and nothing else
version_added: 0.1.0
description:
  - Deletes the versions of programs that M(kraftops.kafka.artifact_install) has installed, certificates with their keys, and then the
    directories that have become empty.
  - Never enters a mount, a directory that Kafka has formatted, or one of O(keep), and follows no link.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  directories:
    description: Directories with versions of a program, such as F(/opt/kafka), or others to delete if they are empty.
    type: list
    elements: path
    default: []
  certificates: {description: Directories with certificates., type: list, elements: path, default: []}
  keep: {description: Directories that must stay with all their content., type: list, elements: path, default: []}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Remove all versions of Kafka
  kraftops.kafka.installed_files:
    directories: [/opt/kafka]
    keep: [/opt/kafka/data]
"""

RETURN = r"""
kept: {description: What stays in these directories., returned: always, type: list, elements: str}
"""

import os
import re

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._artifact.install import MARKER
from ...module_utils._files.remove import remove_entry, walk_tree
from ...module_utils._host.kafka_files import META, list_names
from ...module_utils._host.storage import read_mounts
from ...module_utils._results.task import TaskResult
from ...module_utils._steps.step import finish_step

# A certificate, the key that waits for it, and either while it is written.
CERTIFICATE = re.compile(r"(node|admin|host|trust)\.pem(\.key|\.new)*")
BYTECODE = "__pycache__"


class RemovalResult(TaskResult, total=False):
    """The result of this module."""

    kept: list[str]


def list_entries(folders: list[str]) -> list[str]:
    """Return the paths of all that is directly in the folders."""
    paths = []
    for folder in folders:
        paths += [os.path.join(folder, name) for name in list_names(folder)]
    return paths


def find_own(module: AnsibleModule) -> list[str]:
    """Return the entries that this collection has created in the directories."""
    inside = list_entries(module.params["directories"])
    programs = [path for path in inside if os.path.isfile(os.path.join(path, MARKER)) or path.endswith(f"/{BYTECODE}")]
    stored = list_entries(module.params["certificates"])
    return programs + [path for path in stored if CERTIFICATE.fullmatch(os.path.basename(path))]


def plan_removal(module: AnsibleModule) -> tuple[list[str], list[str]]:
    """Return the paths to delete, in order, and those that stay. Ours go first, then the empty directories, the deepest first."""
    protected = {*map(os.path.realpath, module.params["keep"]), *read_mounts()}

    def stays(path: str) -> bool:
        return os.path.realpath(path) in protected or os.path.exists(os.path.join(path, META))

    gone = []
    for own in find_own(module):
        gone += [path for path, goes in walk_tree(own, stays) if goes]
    # The marker goes last, so that an interrupted call still recognizes the rest.
    markers = [path for path in gone if path.endswith(f"/{MARKER}")]
    last = {*markers, *map(os.path.dirname, markers)}
    gone.sort(key=last.__contains__)
    kept, going = [], set(gone)
    for folder in sorted({*module.params["directories"], *module.params["certificates"]}, reverse=True):
        left = [path for path in list_entries([folder]) if path not in going]
        kept += left if not stays(folder) else []
        if os.path.isdir(folder) and not left and not stays(folder) and not os.path.islink(folder):
            gone.append(folder)
            going.add(folder)
    return gone, kept


def remove_installed(module: AnsibleModule) -> RemovalResult:
    """Delete what is ours, and the directories that this leaves empty."""
    gone, kept = plan_removal(module)
    if not module.check_mode:
        for path in gone:
            remove_entry(path)
    return {"changed": bool(gone), "kept": sorted(kept)}


def main() -> None:
    """Run the module."""
    paths = {"type": "list", "elements": "path", "default": []}
    options = dict.fromkeys(("directories", "certificates", "keep"), paths)
    finish_step(AnsibleModule(argument_spec=options, supports_check_mode=True), remove_installed)


if __name__ == "__main__":
    main()
