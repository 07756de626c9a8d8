# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compare a host's packages, users and kernel settings with the desired ones. Ansible's own modules change them."""

from __future__ import annotations

import grp
import os
import pwd
from collections.abc import Callable, Mapping
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from .._files.compare import read_text
from .._host.info import operating_system
from .._host.operating_systems import SYSTEMS, choose_system
from .._host.packages import find_missing
from .._results.components import StepAnswers
from .._results.host_report import DeclaredSystem
from .._results.task import TaskResult

# `mask` has, by package, a unit that it must not start when it is newly installed.
# `like` and `names` are the inventory's additions to the table of systems.
PACKAGES = {
    "name": {"type": "list", "elements": "str", "required": True},
    "mask": {"type": "dict"},
    "like": {"type": "str"},
    "names": {"type": "dict"},
}
GROUP = {"name": {"type": "str", "required": True}}
# Only the name is compared; the others are for a new account.
ACCOUNT = {**GROUP, "home": {"type": "str"}, "uid": {"type": "int"}, "gid": {"type": "int"}}
SETTINGS = {"settings": {"type": "dict", "required": True}, "file": {"type": "path"}}


class SystemResult(TaskResult, StepAnswers):
    """What a host lacks. Ansible's own modules create it."""


def compare_packages(module: AnsibleModule) -> SystemResult:
    """Return the packages that are not installed, by the names of this system, with its package manager and the units to mask."""
    declared: DeclaredSystem = {"like": module.params["like"], "packages": module.params["names"]}
    system = choose_system(operating_system(), declared) or SYSTEMS[0]
    missing = find_missing(system.manager, system.name_packages(module.params["name"]))
    units = (module.params["mask"] or {}).items()
    masked = [unit for name, unit in units if set(system.name_packages([name])) & set(missing)]
    return {"changed": bool(missing), "missing": missing, "manager": system.manager, "mask": masked}


def compare_account(module: AnsibleModule) -> SystemResult:
    """Return whether a system user and its group are missing."""
    return _find_missing(module, {"user": pwd.getpwnam, "group": grp.getgrnam})


def compare_group(module: AnsibleModule) -> SystemResult:
    """Return whether a group is missing."""
    return _find_missing(module, {"group": grp.getgrnam})


def _find_missing(module: AnsibleModule, kinds: Mapping[str, Callable[[str], Any]]) -> SystemResult:
    name, missing = module.params["name"], []
    for kind, look_up in kinds.items():
        try:
            look_up(name)
        except KeyError:
            missing.append(f"{kind} {name}")
    return {"changed": bool(missing), "missing": missing}


def compare_settings(module: AnsibleModule) -> SystemResult:
    """Return the kernel settings whose live value differs; one that this kernel does not have is not compared."""
    live = {name: read_text(f"/proc/sys/{name.replace('.', os.sep)}") for name in module.params["settings"]}
    differing = [
        f"{name}: {_words(live[name])} → {_words(wanted)}"
        for name, wanted in module.params["settings"].items()
        if live[name] is not None and _words(live[name]) != _words(wanted)
    ]
    return {"changed": bool(differing), "missing": differing}


def _words(value: Any) -> str:
    """Return a value with single blanks, because the kernel separates several numbers by tabs."""
    return " ".join(str(value).split())
