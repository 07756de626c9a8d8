# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Give directories the SELinux types that a confined service needs, in the policy and on the disk."""

from __future__ import annotations

import re

from ansible.module_utils.basic import AnsibleModule

from .._base.programs import run_program
from .step import ActionsResult

ARGUMENTS = {"types": {"type": "dict", "required": True}, "former_types": {"type": "dict", "default": {}}}
# A line of semanage-fcontext(8): the pattern, the kind of file, and the context.
CONTEXT = re.compile(r"^(\S+)\s+all files\s+[^:\s]+:[^:\s]+:([^:\s]+)", re.MULTILINE)


def make_pattern(directory: str) -> str:
    """Return the pattern of a directory with all that is in it."""
    return re.sub(r"[^\w/@-]", lambda found: f"\\{found.group()}", directory) + "(/.*)?"


def run_tool(module: AnsibleModule, *command: str) -> str:
    """Return what an SELinux tool prints. The tools are in /usr/sbin, which may not be on the PATH."""
    return run_program(module.get_bin_path(command[0], required=True), *command[1:], check=True).out


def set_contexts(module: AnsibleModule) -> ActionsResult:
    """Add or correct our rules, and relabel what has another type. A rule of the administrator for the same directory stays."""
    types: dict[str, str] = module.params["types"]
    # In check mode, the step that installs semanage has not run.
    is_ready = not module.check_mode or module.get_bin_path("semanage")
    listed = run_tool(module, "semanage", "fcontext", "--list", "--locallist") if is_ready else ""
    known = dict(CONTEXT.findall(listed))
    current = {directory: known.get(make_pattern(directory)) for directory in types}
    new = [
        directory for directory in types if current[directory] in (None, module.params["former_types"].get(directory))
    ]
    for directory in [] if module.check_mode else new:
        action = "--modify" if current[directory] else "--add"
        run_tool(module, "semanage", "fcontext", action, "--type", types[directory], make_pattern(directory))
    # -i: a directory that is created later gets its type then.
    options = ("-R", "-i", "-v", *(["-n"] if module.check_mode else []))
    relabeled = [directory for directory in types if run_tool(module, "restorecon", *options, directory).strip()]
    actions = [f"label {directory} as {types[directory]}" for directory in new]
    actions += [f"restore the labels in {directory}" for directory in relabeled if directory not in new]
    return {
        "changed": bool(actions),
        "actions": actions,
        "diff": {"prepared": "".join(f"{line}\n" for line in actions)},
    }
