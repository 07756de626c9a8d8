# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Bring the storage of a node to its next stage."""

from __future__ import annotations

import contextlib
import fcntl
import os
from typing import Optional, TypedDict, Union

from ansible.module_utils.basic import AnsibleModule

from .._base.programs import run_program
from .._files.atomic import flush_file_system, replace_file
from .._files.compare import Difference, read_text
from .._files.directories import make_directory
from .._files.remove import remove_entry
from .._guard.actions import Erase, Known
from .._guard.verdict import require_safe
from .._host.kafka_files import CLEAN_SHUTDOWN, META, find_foreign, find_own, list_names
from .._host.mounts import mountpoint_of
from .._host.storage import MANIFEST, manifest_text, meta_properties, read_manifest, read_mounts
from .._results.directories import DirectoryRecord, Manifest
from .._results.preflight import NodeDecision
from .._results.task import TaskResult
from .._rolling.ask_guard import ask_guard
from .._run.tools import SERVER_CACHE, TOOL_OPTIONS, UMASK

# Kafka runs as this user, which owns the formatted directories.
USER = "kafka"
ARGUMENTS = {
    "stage": {"type": "str", "required": True, "choices": ["recorded", "formatted", "started", "removed", "erased"]},
    "decision": {"type": "dict", "required": True},
    "java": {"type": "path"},
    "class_path": {"type": "str"},
    "config": {"type": "path"},
    "user": {"type": "str", "default": USER},
}
MODE_FLAGS = {"observer": ["--no-initial-controllers"], "broker": []}


class StorageOptions(TypedDict):
    """The options of kafka_storage. Only the stage `formatted` has and reads `java`, `class_path` and `config`."""

    stage: str
    decision: NodeDecision
    java: str
    class_path: str
    config: str
    user: str


class StorageResult(TaskResult, total=False):
    """The result of kafka_storage."""

    formatted: list[str]
    manifest: Union[Manifest, dict[str, str]]
    """Empty after the stage `erased`."""
    erased: list[str]
    kept: list[str]
    diff: dict[str, str]


def write_manifest(module: AnsibleModule, manifest: Manifest) -> Optional[Difference]:
    """Write the manifest if it differs; return the difference, if any."""
    difference = Difference(MANIFEST, read_text(MANIFEST), manifest_text(manifest))
    if not difference.changed:
        return None
    if not module.check_mode:
        make_directory(os.path.dirname(MANIFEST))
        replace_file(MANIFEST, difference.after)
    return difference


def format_command(module: AnsibleModule, decision: NodeDecision) -> list[str]:
    """Return the command line of kafka-storage format, run as Kafka's user so that it owns the new files."""
    params: StorageOptions = module.params
    flags = MODE_FLAGS.get(decision["format"])
    if flags is None:
        flags = ["--initial-controllers", decision["manifest"]["initial_controllers"]]
    return [
        module.get_bin_path("setpriv", required=True),
        f"--reuid={params['user']}",
        f"--regid={params['user']}",
        "--init-groups",
        params["java"],
        *TOOL_OPTIONS,
        f"-Djava.io.tmpdir={SERVER_CACHE}",
        "-cp",
        params["class_path"],
        "kafka.tools.StorageTool",
        "format",
        "--ignore-formatted",
        "--cluster-id",
        decision["cluster_id"],
        "--config",
        params["config"],
        *flags,
    ]


def make_directories(module: AnsibleModule, paths: list[str], user: str) -> None:
    """Create missing directories, and make Kafka's user the owner of all, because a new disk belongs to root."""
    for path in paths:
        make_directory(path, 0o750)
        module.set_mode_if_different(path, "0750", False)
        module.set_owner_if_different(path, user, False)
        module.set_group_if_different(path, user, False)


def format_directories(module: AnsibleModule, decision: NodeDecision) -> list[str]:
    """Format the directories that are not formatted yet; return their paths."""
    blank = [path for path in decision["directories"] if meta_properties(path) is None]
    if not blank or decision["format"] == "none" or module.check_mode:
        return blank if decision["format"] != "none" else []
    refusals = ask_guard(decision["guard"]) if decision.get("guard") else []
    if refusals:
        module.fail_json(msg=f"{'. '.join(map(str, refusals))}. Nothing was formatted.")
    make_directories(module, blank, module.params["user"])
    for path in blank:
        # `rm *` leaves it behind, and with it the controller would keep the empty broker among the eligible leader replicas.
        with contextlib.suppress(FileNotFoundError):
            os.unlink(os.path.join(path, CLEAN_SHUTDOWN))
    done = run_program(*format_command(module, decision), umask=UMASK)
    # The tool flushes meta.properties, but not bootstrap.checkpoint, and a controller cannot start with an empty one.
    for path in blank:
        flush_file_system(path)
    left = [path for path in blank if meta_properties(path) is None]
    if done.code or left:
        message = done.text.strip()
        module.fail_json(
            msg=f"kafka-storage format failed (exit {done.code}); not formatted: {', '.join(left) or 'none'}. Output: {message}",
            cmd=format_command(module, decision),
        )
    return blank


def as_formatted(manifest: Manifest) -> Manifest:
    """Return the manifest with the directory ids that are on the disks now."""
    directories: dict[str, DirectoryRecord] = {}
    for path, record in manifest["directories"].items():
        meta = meta_properties(path)
        directories[path] = {**record, "formatted": True, "directory_id": meta["directory_id"]} if meta else record
    return {**manifest, "directories": directories}


def erase_directories(module: AnsibleModule, manifest: Manifest, cluster_id: str) -> StorageResult:
    """Delete what Kafka has created in the node's directories, then the manifest. Skip directories of other nodes, and mounts inside."""
    is_running = not module.check_mode and any(is_locked(path) for path in manifest["directories"])
    require_safe(Erase(cluster_id, manifest["cluster_id"], is_running), Known())
    owner = {"cluster_id": manifest["cluster_id"], "node_id": manifest["node_id"]}
    erased = [path for path in manifest["directories"] if owner.items() <= (meta_properties(path) or {}).items()]
    mounts, kept = read_mounts(), []
    for path in erased:
        place = mountpoint_of(path, mounts)
        own = [entry for entry in find_own(path) if os.path.islink(entry) or mountpoint_of(entry, mounts) == place]
        kept += sorted({os.path.join(path, name) for name in find_foreign(path)} - {*own, *manifest["directories"]})
        # The mark of the owner goes last, so that an interrupted call can go on.
        for entry in [] if module.check_mode else sorted(own, key=lambda entry: entry == os.path.join(path, META)):
            remove_entry(entry)
    if not module.check_mode:
        os.unlink(MANIFEST)
    return {
        "erased": erased,
        "kept": kept + [path for path in manifest["directories"] if path not in erased and list_names(path)],
    }


def is_locked(path: str) -> bool:
    """Return whether a running Kafka has locked a directory."""
    try:
        with open(os.path.join(path, ".lock"), "rb") as stream:
            fcntl.lockf(stream, fcntl.LOCK_SH | fcntl.LOCK_NB)
    except FileNotFoundError:
        return False
    except (BlockingIOError, PermissionError):
        return True
    return False


def reach_stage(module: AnsibleModule) -> StorageResult:
    """Bring the node to the stage."""
    params: StorageOptions = module.params
    decision, stage = params["decision"], params["stage"]
    if stage == "erased":
        written = read_manifest()
        done: StorageResult = (
            erase_directories(module, written, decision["cluster_id"]) if written else {"erased": [], "kept": []}
        )
        return {"changed": bool(written), "formatted": [], "manifest": {}, **done}
    formatted: list[str] = []
    manifest = decision["manifest"] if stage == "recorded" else read_manifest() or decision["manifest"]
    if stage == "formatted":
        formatted = format_directories(module, decision)
        # A directory that is added at a node's turn is recorded when it is formatted, because a rolling restart has no earlier stage.
        planned = decision["manifest"]["directories"]
        gained = {path: planned[path] for path in decision["directories"]}
        manifest = as_formatted({**manifest, "directories": {**gained, **manifest["directories"]}})
    elif stage == "started":
        manifest = {**manifest, "started": True}
    elif stage == "removed":
        manifest = {**manifest, "removed": True}
    difference = write_manifest(module, manifest)
    return {
        "changed": bool(formatted or difference),
        "formatted": formatted,
        "manifest": manifest,
        "diff": difference.as_diff() if difference else {"before": "", "after": ""},
    }
