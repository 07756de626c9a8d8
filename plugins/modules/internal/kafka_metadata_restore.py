#!/usr/bin/python
# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Give a stopped controller a copy of the metadata log and its previous identity."""

from __future__ import annotations

DOCUMENTATION = r"""
module: kafka_metadata_restore
short_description: Restore the metadata directory of a stopped controller
version_added: 0.1.0
description:
  - Only for the recovery of a quorum that has lost its majority (P(kraftops.kafka.recovery_plan#filter)). Kafka must be stopped on all
    controllers.
  - Call it twice. First for all controllers with O(epoch), so that each forgets the leader that it knew, and those that have lost their log
    get that of O(archive). Then for the latter with O(identity). Without it, Kafka does not start, so no controller can vote too early.
extends_documentation_fragment: [kraftops.kafka.audience.internal, kraftops.kafka.attributes]
options:
  directory: {description: The node's C(metadata.log.dir)., type: path, required: true}
  epoch: {description: The epoch to begin with. It must be higher than any before., type: int}
  archive:
    description: C(metadata_log.tar.gz) of M(kraftops.kafka.kafka_backup) on this host. Replaces what is in O(directory).
    type: path
  identity:
    description: C(cluster_id), C(node_id) and C(directory_id) of the controller. Also recorded in the node's manifest.
    type: dict
  manifest:
    description:
      - C(cluster_id), C(cluster_name) and C(initial_controllers) of the other nodes, for a new host without a manifest.
      - A directory of another cluster is refused.
    type: dict
    default: {}
author: The kraftops.kafka maintainers (@kraftops)
"""

EXAMPLES = r"""
- name: Recovery | Give the controller its identity
  kraftops.kafka.kafka_metadata_restore:
    directory: /var/lib/kafka/metadata
    identity: {cluster_id: MkU3OEVBNTcwNTJENDM2Qk, node_id: 2, directory_id: 1JXlk9LkRHudvzw0Wr-W3Q}
"""

RETURN = r""" # """

import contextlib
import json
import os
import shutil
import tarfile
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from ...module_utils._files.atomic import open_replacement, remove_durably, rename_durably, replace_file
from ...module_utils._guard.actions import Known, Restore
from ...module_utils._guard.verdict import require_safe
from ...module_utils._host.kafka_files import META
from ...module_utils._host.metadata_log import FOLDER, STATE
from ...module_utils._host.storage import describe_directory, meta_properties, read_manifest, read_mounts
from ...module_utils._results.directories import DirectoryRecord
from ...module_utils._results.task import TaskResult
from ...module_utils._steps.kafka_storage import USER, make_directories, write_manifest
from ...module_utils._steps.step import finish_step

NO_DIRECTORY = "AAAAAAAAAAAAAAAAAAAAAA"
MODE = 0o640


def forget_leader(folder: str, epoch: int) -> None:
    """Write that the node is in a new epoch without a leader, and has not voted; see QuorumStateData.json of Kafka."""
    state = {"leaderId": -1, "leaderEpoch": epoch, "votedId": -1, "votedDirectoryId": NO_DIRECTORY, "data_version": 1}
    replace_file(os.path.join(folder, STATE), json.dumps(state, separators=(",", ":")), MODE, USER, USER)


def unpack_log(archive: str, folder: str) -> None:
    """Unpack the files of a log, without the folders that they come from."""
    with tarfile.open(archive) as packed:
        for member in packed:
            source = packed.extractfile(member)
            if source:
                with open_replacement(os.path.join(folder, os.path.basename(member.name)), MODE, USER, USER) as stream:
                    shutil.copyfileobj(source, stream)


def replace_log(module: AnsibleModule, directory: str, epoch: int) -> None:
    """Replace the log. The identity goes first and the new log comes last, so that an interrupted run leaves nothing that could vote."""
    folder, new = os.path.join(directory, FOLDER), os.path.join(directory, f"{FOLDER}.new")
    with contextlib.suppress(FileNotFoundError):
        remove_durably(os.path.join(directory, META))
    for old in (new, folder):
        shutil.rmtree(old, ignore_errors=True)
    make_directories(module, [directory, new], USER)
    unpack_log(module.params["archive"], new)
    forget_leader(new, epoch)
    rename_durably(new, folder)


def write_identity(module: AnsibleModule, directory: str, identity: dict[str, Any]) -> None:
    """Record the identity in the manifest, and then write it to the directory."""
    disk = describe_directory(directory, read_mounts())
    record: DirectoryRecord = {
        "mountpoint": disk["mountpoint"],
        "uuid": disk["uuid"],
        "fstype": disk["fstype"],
        "formatted": True,
        "directory_id": identity["directory_id"],
    }
    new = {**module.params["manifest"], "node_id": identity["node_id"], "started": True, "directories": {}}
    manifest = read_manifest() or new
    write_manifest(module, {**manifest, "directories": {**manifest["directories"], directory: record}})
    values = {"version": 1, **{key.replace("_", "."): value for key, value in identity.items()}}
    text = "".join(f"{key}={value}\n" for key, value in values.items())
    replace_file(os.path.join(directory, META), text, MODE, USER, USER)


def restore_directory(module: AnsibleModule) -> TaskResult:
    """Do what the options ask for."""
    directory, epoch, identity = (module.params[name] for name in ("directory", "epoch", "identity"))
    meta = meta_properties(directory)
    if meta:
        expected = identity or module.params["manifest"] or read_manifest() or {}
        require_safe(Restore(expected.get("cluster_id", ""), {directory: meta["cluster_id"]}), Known())
    if module.check_mode:
        return {"changed": True}
    if epoch and module.params["archive"]:
        replace_log(module, directory, epoch)
    elif epoch:
        forget_leader(os.path.join(directory, FOLDER), epoch)
    if identity:
        write_identity(module, directory, identity)
    return {"changed": True}


def main() -> None:
    """Run the module."""
    module = AnsibleModule(
        argument_spec={
            "directory": {"type": "path", "required": True},
            "epoch": {"type": "int"},
            "archive": {"type": "path"},
            "identity": {"type": "dict"},
            "manifest": {"type": "dict", "default": {}},
        },
        required_one_of=[("epoch", "identity")],
        required_by={"archive": "epoch"},
        supports_check_mode=True,
    )
    finish_step(module, restore_directory)


if __name__ == "__main__":
    main()
