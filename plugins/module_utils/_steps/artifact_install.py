# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keep one pinned artifact installed in its versioned folder."""

from __future__ import annotations

import os
import platform
from functools import partial
from typing import Any

from .._artifact.fetch import fetch_file
from .._artifact.install import InstallError, Target, find_faults, install_artifact, read_marker

ARGUMENTS: dict[str, dict[str, Any]] = {
    "component": {"type": "str", "required": True},
    "version": {"type": "str", "required": True},
    "source": {"type": "str", "default": "official"},
    "catalogue": {"type": "dict", "default": {}},
    "optional": {"type": "bool", "default": False},
    "root": {"type": "path", "default": "/opt"},
    "proxy": {"type": "str", "no_log": True},
    "plan": {"type": "dict"},
    "upload": {"type": "path"},
}
MACHINES = {"x86_64": "amd64", "amd64": "amd64", "aarch64": "arm64", "arm64": "arm64"}


def find_architecture(machine: str) -> str:
    """Return the catalogue's name of this host's architecture."""
    if machine not in MACHINES:
        raise InstallError(f"unsupported architecture {machine}. Supported: amd64, arm64.")
    return MACHINES[machine]


def install_component(params: dict[str, Any], check_mode: bool) -> dict[str, Any]:
    """Check the installation and repair it."""
    arch = find_architecture(platform.machine())
    step = params["plan"][arch]
    target = Target(params["root"], params["component"], params["version"], arch, step)
    if step.get("error"):
        raise InstallError(step["error"])
    result: dict[str, Any] = {"changed": False, "path": target.path, "available": True, "reason": ""}
    result.update(origin=step.get("origin", ""), digest={})
    if step.get("reason"):
        if not params["optional"]:
            raise InstallError(step["reason"])
        return {**result, "available": False, "reason": step["reason"]}
    marker = read_marker(target.path)
    reasons = find_faults(target, marker)
    if reasons:
        result.update(changed=True, reason="; ".join(reasons[:5]), diff=_diff(target, marker, reasons))
        if not check_mode:
            if not step.get("url") and not params["upload"]:
                return {**result, "changed": False, "upload_for": arch}
            marker = install_artifact(target, params["upload"], partial(fetch_file, faster=step.get("faster", "")))
    if marker and not (reasons and check_mode):
        result["digest"] = {name: file["sha256"] for name, file in marker["files"].items()}
    return result


def _diff(target: Target, marker: Any, reasons: list[str]) -> dict[str, str]:
    algorithm = target.step["digest"].partition(":")[0]
    before = "absent\n"
    if marker:
        before = f"{target.version} {algorithm}:{marker['archive'].get(algorithm)}\n"
    if os.path.isdir(target.path):
        before += "".join(f"{reason}\n" for reason in reasons)
    return {
        "before_header": target.path,
        "after_header": target.path,
        "before": before,
        "after": f"{target.version} {target.step['digest']}\n",
    }
