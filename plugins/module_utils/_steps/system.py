# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Compare a host's packages, users and kernel settings with the desired ones. Ansible's own modules change them."""

from __future__ import annotations

import grp
import os
import pwd
from collections.abc import Callable, Mapping
from fnmatch import fnmatchcase
from typing import Any

from ansible.module_utils.basic import AnsibleModule

from .._files.compare import read_text

# `mask` has, by package, a unit that it must not start when it is newly installed.
PACKAGES = {"name": {"type": "list", "elements": "str", "required": True}, "mask": {"type": "dict"}}
GROUP = {"name": {"type": "str", "required": True}}
# Only the name is compared; the others are for a new account.
ACCOUNT = {**GROUP, "home": {"type": "str"}, "uid": {"type": "int"}, "gid": {"type": "int"}}
SETTINGS = {"settings": {"type": "dict", "required": True}, "file": {"type": "path"}}
# The second letter of dpkg-query(1) is the status. The first is only what was selected, such as h for a held package.
INSTALLED = ("i", "W", "t")
FORMAT = "${db:Status-Abbrev}\\t${Package}\\t${Version}\\n"


def compare_packages(module: AnsibleModule) -> dict[str, Any]:
    """Return the packages that are not installed; `name=version` may have wildcards, as for apt."""
    wanted = [name.partition("=")[::2] for name in module.params["name"]]
    installed = read_packages(module, [name for name, _version in wanted])
    missing = [
        f"{name}={version}" if version else name
        for name, version in wanted
        if name not in installed or not fnmatchcase(installed[name], version or "*")
    ]
    return {"changed": bool(missing), "missing": missing}


def read_packages(module: AnsibleModule, names: list[str]) -> dict[str, str]:
    """Return the versions of those packages that are installed."""
    if not names:
        return {}
    # It ends with an error if it does not know one of them, and lists the others.
    _code, out, _err = module.run_command(["dpkg-query", "--show", f"--showformat={FORMAT}", *names])
    found = (line.split("\t") for line in out.splitlines())
    return {name: version for status, name, version in found if status[1:2] in INSTALLED}


def compare_account(module: AnsibleModule) -> dict[str, Any]:
    """Return whether a system user and its group are missing."""
    return _find_missing(module, {"user": pwd.getpwnam, "group": grp.getgrnam})


def compare_group(module: AnsibleModule) -> dict[str, Any]:
    """Return whether a group is missing."""
    return _find_missing(module, {"group": grp.getgrnam})


def _find_missing(module: AnsibleModule, kinds: Mapping[str, Callable[[str], Any]]) -> dict[str, Any]:
    name, missing = module.params["name"], []
    for kind, look_up in kinds.items():
        try:
            look_up(name)
        except KeyError:
            missing.append(f"{kind} {name}")
    return {"changed": bool(missing), "missing": missing}


def compare_settings(module: AnsibleModule) -> dict[str, Any]:
    """Return the kernel settings whose live value differs; one that this kernel does not have is not compared."""
    found = {name: read_text(f"/proc/sys/{name.replace('.', os.sep)}") for name in module.params["settings"]}
    differing = [
        f"{name}: {_words(found[name])} → {_words(wanted)}"
        for name, wanted in module.params["settings"].items()
        if found[name] is not None and _words(found[name]) != _words(wanted)
    ]
    return {"changed": bool(differing), "missing": differing}


def _words(value: Any) -> str:
    """Return a value with single blanks, because the kernel separates several numbers by tabs."""
    return " ".join(str(value).split())
