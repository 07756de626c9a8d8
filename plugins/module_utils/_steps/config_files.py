# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Write all configuration files of a role in one call."""

from __future__ import annotations

import glob
import json
import os
import re
import shlex
import shutil
import stat
import tempfile
from dataclasses import replace
from typing import Optional, TypedDict

from ansible.module_utils.basic import AnsibleModule

from .._base.programs import run_program
from .._files import directories
from .._files.atomic import owner_ids, remove_durably, replace_file
from .._files.closed_folder import protect_entries
from .._files.compare import Difference, compare_file, read_bytes, read_text
from .._files.marked_yaml import has_secrets, hide_marked, hide_quoted
from .._host.access import has_access
from .._host.info import group_name, user_name
from .._host.live_lines import rewrite_live_lines
from .._host.old_files import CONFIG
from .._results.config_files import ConfigFilesResult, KeptFile, PathAccess

OCTAL = re.compile("[0-7]{3,5}")
# Beside the backups: for which process they are, and how to restore them.
KEPT = "kept.json"
COMMON = {
    "path": {"type": "path", "required": True},
    "owner": {"type": "str", "default": "root"},
    "group": {"type": "str", "default": "root"},
}
FILE = {
    **COMMON,
    "mode": {"type": "str", "default": "0644"},
    "content": {"type": "str"},
    "copy_of": {"type": "path"},
    "hold": {"type": "bool", "default": False},
    "sensitive": {"type": "bool", "default": False},
    "secrets": {"type": "list", "elements": "str", "default": [], "no_log": False},
    "validate": {"type": "str"},
    "needs": {"type": "list", "elements": "path", "default": []},
    "read_by": {"type": "str"},
}
DIRECTORY = {**COMMON, "mode": {"type": "str", "default": "0755"}}
ARGUMENTS = {
    "directories": {"type": "list", "elements": "dict", "default": [], "options": DIRECTORY},
    "files": {"type": "list", "elements": "dict", "default": [], "options": FILE},
    "absent_globs": {"type": "list", "elements": "str", "default": []},
    "absent_marked": {"type": "dict", "default": {}},
    "keep": {"type": "path"},
    "keep_for": {"type": "str", "default": ""},
    "digest_key": {"type": "str", "no_log": True},
}


class FileEntry(PathAccess):
    """An entry of the option `files`."""

    content: Optional[str]
    copy_of: Optional[str]
    hold: bool
    sensitive: bool
    secrets: list[str]
    validate: Optional[str]
    needs: list[str]
    read_by: Optional[str]


class FilesOptions(TypedDict):
    """The options of config_files."""

    directories: list[PathAccess]
    files: list[FileEntry]
    absent_globs: list[str]
    absent_marked: dict[str, str]
    keep: Optional[str]
    keep_for: str
    digest_key: Optional[str]


def set_attributes(module: AnsibleModule, entry: PathAccess) -> bool:
    """Correct owner, group and mode of an existing path; in check mode, only report whether that is needed."""
    if not os.path.exists(entry["path"]):
        return True
    try:
        owner_ids(entry["path"], entry["owner"], entry["group"])
    except OSError:  # only check mode gets this far, in which an earlier step has not created the user
        return True
    access = {"path": entry["path"], "mode": entry["mode"], "owner": entry["owner"], "group": entry["group"]}
    return bool(module.set_fs_attributes_if_different(module.load_file_common_arguments(access), False))


def make_directory(module: AnsibleModule, entry: PathAccess) -> bool:
    """Create a missing directory; return whether anything changed."""
    path = entry["path"]
    if os.path.exists(path) and not os.path.isdir(path):
        module.fail_json(msg=f"{path}: must be a directory but is a file. Move the file away.")
    missing = not os.path.isdir(path)
    # Until the node has a manifest, all files there but the JMX rules are those of another installation.
    if path == CONFIG and not missing and not module.check_mode and not os.path.exists(f"{path}/manifest.json"):
        protect_entries(path, own=["jmx_exporter.yml"])
    if missing and not module.check_mode:
        directories.make_directory(path, 0o700)
    return set_attributes(module, entry) or missing


def desired_content(entry: FileEntry) -> bytes:
    """Return the desired content of a file."""
    if entry["copy_of"] is None:
        return str(entry["content"] or "").encode()
    return read_bytes(entry["copy_of"]) or b""


def write_temporary(module: AnsibleModule, content: bytes) -> str:
    """Write content to a new file in Ansible's temporary folder; return its path."""
    descriptor, path = tempfile.mkstemp(dir=str(module.tmpdir))
    with os.fdopen(descriptor, "wb") as stream:
        stream.write(content)
    return path


def read_kept(folder: str, process: str) -> list[KeptFile]:
    """Return the entries that restore what earlier calls have backed up for the same process."""
    try:
        record = json.loads(read_text(os.path.join(folder, KEPT)) or "")
    except ValueError:
        return []
    return list(record["previous"]) if record["process"] == process else []


def keep_all(folder: str, process: str, entries: list[FileEntry]) -> list[KeptFile]:
    """Back up files to a folder that only root can access; return the entries that restore them.

    The first backup for a process stays: a run that was killed before the restart has left files that no process has tried.
    """
    kept = read_kept(folder, process)
    new = [entry for entry in entries if entry["path"] not in {item["path"] for item in kept}]
    if new and not kept:
        shutil.rmtree(folder, ignore_errors=True)
    kept += [keep_file(folder, entry) for entry in new]
    if new and process:
        replace_file(os.path.join(folder, KEPT), json.dumps({"process": process, "previous": kept}), 0o600)
    return kept


def keep_file(folder: str, entry: FileEntry) -> KeptFile:
    """Back up one file to its full path below a folder on the host, because it may contain secrets."""
    path = entry["path"]
    copy, status = f"{folder}{path}", os.stat(path)
    directories.make_directory(folder, 0o700)
    directories.make_directory(os.path.dirname(copy))
    replace_file(copy, read_bytes(path) or b"", 0o600)
    return {
        "path": path,
        "copy_of": copy,
        "mode": f"{stat.S_IMODE(status.st_mode):04o}",
        "owner": user_name(status.st_uid),
        "group": group_name(status.st_gid),
        "sensitive": entry["sensitive"],
        "secrets": entry["secrets"],
    }


def validate_file(module: AnsibleModule, entry: FileEntry, command: str) -> None:
    """Run the product's own checker on the new text, and fail if it reports an error."""
    path = write_temporary(module, desired_content(entry))
    words = shlex.split(command.replace("%s", path))
    # As in the option `validate` of Ansible's own modules, ~ and environment variables are expanded.
    done = run_program(*(os.path.expanduser(os.path.expandvars(word)) for word in words))
    os.unlink(path)
    if done.code:
        message = hide_quoted(done.text.strip(), entry["content"] or "").replace(path, entry["path"])
        refused = f"`{command}` rejected the new text; nothing was written"
        module.fail_json(msg=f"{entry['path']}: {refused}. {message}")


def check_needs(module: AnsibleModule, entry: FileEntry) -> None:
    """Fail unless the program can read the files that the new text names: its checker may accept what it cannot start with."""
    missing = [path for path in entry["needs"] if not can_read(entry["read_by"], path)]
    if missing:
        module.fail_json(
            msg=f"{entry['path']} refers to {', '.join(missing)}, which {entry['read_by'] or 'the program'} cannot read; "
            "nothing was written. Put each file on this host and let that user read it, or correct its path."
        )


def can_read(user: str | None, path: str) -> bool:
    """Return whether a user can read a file; only whether it exists if the user does not, or if this process is not root's."""
    return os.path.isfile(path) and has_access(user, "r", path)


def checker_is_there(command: str) -> bool:
    """Return whether the checker is installed; in check mode on a new host it may not be yet."""
    return shutil.which(command.split()[0]) is not None


def has_mark(path: str, mark: str) -> bool:
    """Return whether a file contains our marker."""
    return os.path.isfile(path) and not os.path.islink(path) and mark in (read_text(path) or "")


def is_private(path: str) -> bool:
    """Return whether not everyone may read a file. No entry says any more whether an obsolete one has secrets."""
    return os.path.isfile(path) and not os.stat(path).st_mode & stat.S_IROTH


def find_strays(params: FilesOptions) -> list[Difference]:
    """Return the obsolete files with their text: those that match a pattern, contain its marker if any, and are not in `files`."""
    wanted = {entry["path"] for entry in params["files"]}
    globbed: set[str] = set()
    for pattern in params["absent_globs"]:
        globbed.update(glob.glob(pattern, recursive=True))
    matches = sorted(globbed - wanted)
    for pattern, mark in params["absent_marked"].items():
        matches += [path for path in sorted(set(glob.glob(pattern)) - wanted) if has_mark(path, str(mark))]
    files = [path for path in matches if os.path.islink(path) or os.path.isfile(path)]
    return [Difference(path, read_text(path), "", sensitive=is_private(path)) for path in files]


def write_file(module: AnsibleModule, entry: FileEntry, difference: Difference) -> bool:
    """Write one file if its text or its attributes differ; return whether they did."""
    if difference.changed and not module.check_mode:
        replace_file(entry["path"], desired_content(entry), int(entry["mode"], 8), entry["owner"], entry["group"])
        return True
    return set_attributes(module, entry) or difference.changed


def check_all(module: AnsibleModule, entries: list[FileEntry], differences: dict[str, Difference]) -> None:
    """Validate every file that would change, before the first one is written."""
    for entry in entries:
        if (entry["content"] is None) == (entry["copy_of"] is None):
            module.fail_json(msg=f"{entry['path']}: set either content or copy_of.")
        if entry["copy_of"] is not None and not os.path.isfile(entry["copy_of"]):
            module.fail_json(msg=f"{entry['path']}: cannot copy {entry['copy_of']}: it does not exist.")
        for in_place, kind in ((os.path.islink, "symbolic link"), (os.path.isdir, "directory")):
            if in_place(entry["path"]):
                module.fail_json(msg=f"{entry['path']}: must be a file but is a {kind}. Move it away.")
        if not OCTAL.fullmatch(entry["mode"]):
            module.fail_json(
                msg=f"{entry['path']}: invalid mode {entry['mode']}; use a quoted octal number, such as '0640'."
            )
        if differences[entry["path"]].changed:
            check_text(module, entry)


def check_text(module: AnsibleModule, entry: FileEntry) -> None:
    """Fail if the program would not accept the new text of a file."""
    check_needs(module, entry)
    command = entry["validate"]
    if command and checker_is_there(command):
        validate_file(module, entry, command)
    elif command and not module.check_mode:
        fix = f"Install {command.split()[0]} on this host, where root can run it"
        module.fail_json(msg=f"{entry['path']}: `{command}` is not installed; nothing was written. {fix}.")


def hide_secrets(difference: Difference) -> Difference:
    """Return a difference with digests in place of the values that its texts mark as secret."""
    if not has_secrets(f"{difference.before}\n{difference.after}"):
        return difference
    before = None if difference.before is None else hide_marked(difference.before)
    return replace(difference, before=before, after=hide_marked(difference.after), other_bytes=difference.changed)


def is_replaced(difference: Difference) -> bool:
    """Return whether a file exists and its content would change."""
    return difference.changed and difference.exists


def release_live_lines(entry: FileEntry) -> FileEntry:
    """Return a held file as one to write now if none of its changes needs a restart."""
    if not entry["hold"] or not entry["content"]:
        return entry
    old = read_text(entry["path"])
    if old is None or old == entry["content"]:
        return entry
    text = rewrite_live_lines(entry["path"], old, entry["content"])
    return entry if text is None else {**entry, "content": text, "hold": False}


def write_files(module: AnsibleModule, params: FilesOptions) -> ConfigFilesResult:
    """Write the files and return the module's result."""
    entries = [release_live_lines(entry) for entry in params["files"]]
    differences = {
        item["path"]: hide_secrets(
            compare_file(item["path"], desired_content(item), item["sensitive"], frozenset(item["secrets"]))
        )
        for item in entries
    }
    strays = find_strays(params)
    free = [entry for entry in entries if not (entry["hold"] and differences[entry["path"]].exists)]
    held = [differences[entry["path"]] for entry in entries if entry not in free]
    check_all(module, free, differences)
    if not module.check_mode:  # in check mode, an earlier task may not have created the user
        for entry in [*params["directories"], *free]:
            owner_ids(entry["path"], entry["owner"], entry["group"])
    replaced = [entry for entry in free if is_replaced(differences[entry["path"]])]
    previous = []
    if params["keep"] and not module.check_mode:
        previous = keep_all(params["keep"], params["keep_for"], replaced)
    created = [entry["path"] for entry in params["directories"] if make_directory(module, entry)]
    changed = [entry["path"] for entry in free if write_file(module, entry, differences[entry["path"]])]
    if not module.check_mode:
        for stray in strays:
            remove_durably(stray.path)
    diffs = [differences[path].as_diff() for path in changed if differences[path].changed]
    return {
        "changed": bool(created or changed or strays),
        "created": created,
        "changed_files": changed,
        "removed_files": [stray.path for stray in strays],
        "held": [{"path": item.path, "lines": item.changed_lines()} for item in held if item.changed],
        "written": [
            {"path": path, "text": f"{path}: {'; '.join(differences[path].changed_lines())}"}
            for path in changed
            if differences[path].changed
        ],
        "previous": previous,
        "diff": diffs + [stray.as_diff() for stray in strays],
    }
