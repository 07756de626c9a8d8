#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Save a node's identity, configuration and copy of the metadata log on its host."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_backup
short_description: Save what a Kafka node consists of, except its messages
version_added: 0.1.0
description:
  - Writes to a new folder in O(path) that only root can read, and then deletes the oldest backups.
  - C(files.tar.gz) has F(/etc/kafka) with the manifest, the unit, and the C(meta.properties) of every directory. Files with private
    keys, and binary files such as key stores, are left out.
  - C(metadata_log.tar.gz) has the newest snapshot of the metadata log and what follows it. Kafka can run meanwhile.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  path: {description: Folder for all backups of this host., type: path, required: true}
  time: {description: "The time in UTC, such as C(20261224T103000Z). The name of the backup begins with it.", type: str, required: true}
  reason: {description: Why the backup is made. The name of the backup ends with it., type: str, required: true}
  keep:
    description:
      - How many backups to keep. Those that a playbook takes before a risky step count separately for each reason, and the first of them
        within 30 days stays too.
    type: int
    default: 5
  directories: {description: "The node's directories, that of the metadata log first.", type: list, elements: path, required: true}
  metadata_log: {description: Whether to save the metadata log., type: bool, default: true}
  texts: {description: "Further files by name, such as the description of the cluster.", type: dict, default: {}}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Backup | Save this node
  kraftops.kafka.kafka_backup:
    path: /var/lib/kraftops/backup
    time: 20261224T103000Z
    reason: upgrade
    directories: [/var/lib/kafka/metadata, /var/lib/kafka/data]
"""

RETURN = r"""
folder: {description: The new backup., returned: always, type: str}
files: {description: Its files., returned: always, type: list, elements: str}
bytes: {description: Its size; 0 in check mode., returned: always, type: int}
deleted: {description: The names of the backups that were deleted., returned: always, type: list, elements: str}
"""

import glob
import os
import re
import shutil
from typing import TypedDict

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._base.identity import FOLDER as TLS_FOLDER
from ...module_utils._base.identity import FOUND_FOLDER
from ...module_utils._files.archive import write_archive
from ...module_utils._files.atomic import replace_file
from ...module_utils._host.metadata_log import list_saved_files
from ...module_utils._host.old_files import is_old_secret
from ...module_utils._recovery.backups import find_expired, name_backup
from ...module_utils._steps.step import finish_step

CONFIG = "/etc/kafka"
UNITS = ("/etc/systemd/system/kafka.service", "/etc/systemd/system/kafka.service.d/*")
# With the private keys, which never leave their host. site.yml makes new ones, except for a found cluster.
KEYS = (TLS_FOLDER, FOUND_FOLDER)
# Another installation may have left keys anywhere: as PEM, or in a binary store of any format.
KEY_CONTENT = re.compile(rb"PRIVATE KEY-----|[\x00-\x08]")


def is_saved(path: str) -> bool:
    """Return whether a file belongs in the backup. The node's own always do, with whatever the inventory has put into them."""
    if not os.path.isfile(path) or path.startswith(tuple(f"{folder}/" for folder in KEYS)):
        return False
    if is_old_secret(path, CONFIG):
        return False
    with open(path, "rb") as file:
        return path.endswith(".properties") or not KEY_CONTENT.search(file.read())


def find_config_files(directories: list[str]) -> list[str]:
    """Return the files with the node's identity and configuration."""
    found = []
    for folder, _folders, names in os.walk(CONFIG):
        found += [os.path.join(folder, name) for name in names]
    files = sorted(filter(is_saved, found))
    for pattern in UNITS:
        files += sorted(glob.glob(pattern))
    return files + [os.path.join(directory, "meta.properties") for directory in directories]


def write_backup(module: AnsibleModule, folder: str) -> None:
    """Write all files of the backup."""
    directories, texts = module.params["directories"], module.params["texts"]
    os.makedirs(module.params["path"], mode=0o700, exist_ok=True)
    os.makedirs(folder, mode=0o700, exist_ok=True)
    for name, text in texts.items():
        replace_file(os.path.join(folder, name), text, mode=0o600)
    write_archive(os.path.join(folder, "files.tar.gz"), find_config_files(directories))
    if module.params["metadata_log"]:
        write_archive(os.path.join(folder, "metadata_log.tar.gz"), list_saved_files(directories[0]))


class BackupResult(TypedDict):
    """The module's result."""

    changed: bool
    folder: str
    files: list[str]
    bytes: int
    deleted: list[str]


def save_node(module: AnsibleModule) -> BackupResult:
    """Write the backup, and then delete the oldest ones."""
    path, name = module.params["path"], name_backup(module.params["time"], module.params["reason"])
    folder = os.path.join(path, name)
    present = os.listdir(path) if os.path.isdir(path) else []
    expired = find_expired({*present, name}, module.params["keep"])
    if not module.check_mode:
        write_backup(module, folder)
        for old in expired:
            shutil.rmtree(os.path.join(path, old))
    files = sorted(os.listdir(folder)) if os.path.isdir(folder) else []
    size = sum(os.path.getsize(os.path.join(folder, file)) for file in files)
    return {"changed": True, "folder": folder, "files": files, "bytes": size, "deleted": expired}


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "path": {"type": "path", "required": True},
            "time": {"type": "str", "required": True},
            "reason": {"type": "str", "required": True},
            "keep": {"type": "int", "default": 5},
            "directories": {"type": "list", "elements": "path", "required": True},
            "metadata_log": {"type": "bool", "default": True},
            "texts": {"type": "dict", "default": {}},
        },
        supports_check_mode=True,
    )
    finish_step(module, save_node)


if __name__ == "__main__":
    main()
