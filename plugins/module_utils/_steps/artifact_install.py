# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keep one pinned artifact installed in its versioned folder."""

from __future__ import annotations

import os
import platform
from functools import partial
from typing import Any, Optional, TypedDict

from .._artifact.catalogue import SourcePlan
from .._artifact.fetch import fetch_file
from .._artifact.install import InstallError, Marker, Target, find_faults, install_artifact, read_marker
from .._results.task import TaskResult

ARGUMENTS: dict[str, dict[str, Any]] = {
    "component": {"type": "str", "required": True},
    "version": {"type": "str", "required": True},
    "source": {"type": "str", "default": "official"},
    "catalogue": {"type": "dict", "default": {}},
    "optional": {"type": "bool", "default": False},
    "root": {"type": "path", "default": "/opt"},
    "proxy": {"type": "str", "no_log": True},
    "work_dir": {"type": "path"},
    "listed_in": {"type": "str"},
    "no_proxy": {"type": "list", "elements": "str"},
    "username": {"type": "str"},
    "password": {"type": "str", "no_log": True},
    "plan": {"type": "dict"},
    "upload": {"type": "path"},
}
MACHINES = {"x86_64": "amd64", "amd64": "amd64", "aarch64": "arm64", "arm64": "arm64"}


class InstallOptions(TypedDict, total=False):
    """The options of artifact_install. The action adds those from `no_proxy` on; `plan` is by architecture."""

    component: str
    version: str
    source: str
    catalogue: dict[str, Any]
    optional: bool
    root: str
    proxy: Optional[str]
    work_dir: Optional[str]
    listed_in: Optional[str]
    no_proxy: Optional[list[str]]
    username: str
    password: str
    plan: dict[str, SourcePlan]
    upload: Optional[str]


class InstallResult(TaskResult, total=False):
    """The result of artifact_install."""

    path: str
    available: bool
    reason: str
    origin: str
    digest: dict[str, str]
    diff: dict[str, str]
    warnings: list[str]
    upload_for: str
    """The architecture whose file the action has to copy to the host."""


def find_architecture(machine: str) -> str:
    """Return the catalogue's name of this host's architecture."""
    if machine not in MACHINES:
        raise InstallError(f"unsupported architecture {machine}. Supported: amd64, arm64.")
    return MACHINES[machine]


def install_component(params: InstallOptions, check_mode: bool) -> InstallResult:
    """Check the installation and repair it."""
    arch = find_architecture(platform.machine())
    plan = params["plan"][arch]
    target = Target(params["root"], params["component"], params["version"], arch, plan, params.get("work_dir"))
    if plan.get("error"):
        raise InstallError(plan["error"])
    result: InstallResult = {"changed": False, "path": target.path, "available": True, "reason": ""}
    result |= {"origin": plan.get("origin", ""), "digest": {}}
    if plan.get("reason"):
        if not params["optional"]:
            raise InstallError(plan["reason"])
        return {**result, "available": False, "reason": plan["reason"]}
    marker = read_marker(target.path)
    reasons = find_faults(target, marker)
    if reasons:
        result |= {"changed": True, "reason": "; ".join(reasons[:5]), "diff": _diff(target, marker, reasons)}
        if not check_mode:
            if not plan.get("url") and not params["upload"]:
                return {**result, "changed": False, "upload_for": arch}
            login = (params["username"], params["password"]) if params.get("username") else None
            fetch = partial(fetch_file, faster=plan.get("faster", ""), login=login)
            marker = install_artifact(target, params["upload"], fetch)
    if marker and not (reasons and check_mode):
        result["digest"] = {name: file["sha256"] for name, file in marker["files"].items()}
    return result


def _diff(target: Target, marker: Optional[Marker], reasons: list[str]) -> dict[str, str]:
    algorithm = target.plan["digest"].partition(":")[0]
    before = "absent\n"
    if marker:
        before = f"{target.version} {algorithm}:{marker['archive'].get(algorithm)}\n"
    if os.path.isdir(target.path):
        before += "".join(f"{reason}\n" for reason in reasons)
    return {
        "before_header": target.path,
        "after_header": target.path,
        "before": before,
        "after": f"{target.version} {target.plan['digest']}\n",
    }
