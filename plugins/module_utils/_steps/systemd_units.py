# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Keep systemd units enabled, running, and up to date with their files."""

from __future__ import annotations

import os
import time
from typing import Optional, TypedDict

from ansible.module_utils.basic import AnsibleModule

from .._base import local_http as _local_http
from .._base.programs import run_program
from .._base.waiting import Wait
from .._files.atomic import flush_file_system
from .._files.compare import read_text
from .._host.journal import read_messages
from .._host.systemd import show_unit
from .step import ActionsResult

UNIT = {
    "name": {"type": "str", "required": True},
    "files": {"type": "list", "elements": "path", "default": []},
    "ready_url": {"type": "str"},
}
ARGUMENTS = {
    "units": {"type": "list", "elements": "dict", "required": True, "options": UNIT},
    "gone": {"type": "str"},
    "gone_mark": {"type": "str"},
    "timeout": {"type": "int", "default": 60},
}
PROPERTIES = (
    "LoadState,ActiveState,SubState,NRestarts,UnitFileState,NeedDaemonReload,FragmentPath,"
    "ExecMainStartTimestampMonotonic,ExecMainExitTimestampMonotonic,ActiveEnterTimestampMonotonic"
)
FOLDER = "/etc/systemd/system"
ENABLED = ("enabled", "static", "indirect", "generated")
# How long a service without a URL is monitored after its start; one that cannot start ends within that time.
GRACE = 3.0
# Seconds. A process that ends sooner did not start; one that ends later has crashed, and systemd brings it back.
SHORT_LIFE = 10
ATTEMPTS = 3
RUNNING = ("active", "activating", "reloading")


class UnitEntry(TypedDict):
    """An entry of the option `units`."""

    name: str
    files: list[str]
    ready_url: Optional[str]


def read_state(name: str) -> dict[str, str]:
    """Return the properties of a unit."""
    return show_unit(name, PROPERTIES, check=True)


def newest_change(paths: list[str]) -> float:
    """Return when the newest of the files, including those in folders, was installed (not when it was built)."""
    times = [0.0]
    for path in paths:
        inside = [os.path.join(path, name) for name in os.listdir(path)] if os.path.isdir(path) else []
        times += [os.stat(file).st_ctime for file in [path, *inside] if os.path.exists(file)]
    return max(times)


def started_at(state: dict[str, str]) -> float:
    """Return the start time of the process by the clock of the files; for a timer, when it became active."""
    since = state.get("ExecMainStartTimestampMonotonic") or state.get("ActiveEnterTimestampMonotonic") or 0
    started = int(since) / 1e6
    return time.time() - (time.monotonic() - started)


def is_waiting(state: dict[str, str]) -> bool:
    """Return whether the process has ended and systemd will start it again. Its ActiveState is then `activating`."""
    return state.get("SubState", "").startswith("auto-restart")


def is_looping(state: dict[str, str], ready_url: Optional[str]) -> bool:
    """Return whether a unit exits every time it starts: at once, or after trying for a while without ever opening its port."""
    if is_waiting(state):
        lived = int(state["ExecMainExitTimestampMonotonic"]) - int(state["ExecMainStartTimestampMonotonic"])
        return lived / 1e6 < SHORT_LIFE
    starts = int(state.get("NRestarts") or 0) + 1
    if not ready_url or starts < ATTEMPTS or time.time() - started_at(state) < SHORT_LIFE:
        return False
    return _local_http.get_answer(ready_url, timeout=5) is None


def watch_unit(unit: UnitEntry) -> dict[str, str]:
    """Return the properties of a unit. A process that has only just started may be about to end again, so it is watched first."""
    longest = SHORT_LIFE if unit["ready_url"] else GRACE
    for _attempt in Wait(longest, pause=0.3):
        state = read_state(unit["name"])
        if state.get("SubState") != "running" or time.time() - started_at(state) >= longest:
            return state
        if unit["ready_url"] and _local_http.get_answer(unit["ready_url"], timeout=5) is not None:
            return state
    # The process may have ended while the last request waited for an answer.
    return read_state(unit["name"])


def find_verbs(state: dict[str, str], unit: UnitEntry, unread: bool) -> list[str]:
    """Return the systemctl verbs for a unit; `unread` means that systemd had not read the current file, so its process uses an old one."""
    verbs = [] if state.get("UnitFileState") in ENABLED else ["enable"]
    if state.get("ActiveState") not in RUNNING:
        return [*verbs, "start"]
    now = time.time()
    # A time in the future means that the clock was set back, not a change.
    outdated = unread or started_at(state) < newest_change([state.get("FragmentPath", ""), *unit["files"]]) <= now
    if outdated or is_looping(state, unit["ready_url"]):
        verbs.append("restart")
    return verbs


def find_obstacle(module: AnsibleModule, unit: UnitEntry) -> str:
    """Wait until a started unit is ready; return the reason if it does not become ready."""
    url, grace = unit["ready_url"], 0 if unit["name"].endswith(".timer") else GRACE
    # systemd's own count of restarts is of no use here: it is reset when something else restarts the unit.
    ends: set[str] = set()
    for _attempt in Wait(module.params["timeout"] if url else grace, pause=0.3):
        answer = _local_http.get_answer(url, timeout=5) if url else None
        if answer is not None and answer.status == 200:
            return ""
        properties = read_state(unit["name"])
        state = properties["ActiveState"]
        # With a URL there is time for further starts: the first may have met a broker that was just restarting.
        ends |= {properties["ExecMainExitTimestampMonotonic"]} if is_waiting(properties) else set()
        if len(ends) >= (ATTEMPTS if url else 1):
            return "it exits every time it starts"
        if state == "failed":
            break
    if url:
        return f"its state is {state}, and {url} returns {f'status {answer.status}' if answer else 'no answer'}"
    return "its state is failed" if state == "failed" else ""


def settle_unit(module: AnsibleModule, unit: UnitEntry, unread: bool) -> list[str]:
    """Bring one unit to its desired state; return the actions."""
    name = unit["name"]
    state = watch_unit(unit)
    if module.check_mode and state["LoadState"] == "not-found":
        return [f"enable {name}", f"start {name}"]
    verbs = find_verbs(state, unit, unread)
    if module.check_mode:
        return [f"{verb} {name}" for verb in verbs]
    for verb in verbs:
        run_program("systemctl", verb, name, check=True)
    reason = find_obstacle(module, unit) if {"start", "restart"} & set(verbs) else ""
    if reason:
        module.fail_json(msg=f"{name} did not become ready: {reason}. End of its journal:\n{read_messages(name)}")
    return [f"{verb} {name}" for verb in verbs]


def files_of(name: str) -> list[str]:
    """Return the files of a unit: its own, and for a timer also that of its service."""
    stem, _dot, kind = name.rpartition(".")
    return [os.path.join(FOLDER, file) for file in ([name, f"{stem}.service"] if kind == "timer" else [name])]


def has_mark(name: str, mark: Optional[str]) -> bool:
    """Return whether a unit's file contains the mark; without a mark, its name is enough."""
    try:
        return not mark or mark in (read_text(files_of(name)[-1]) or "")
    except OSError:
        return False


def remove_units(module: AnsibleModule, wanted: set[str]) -> list[str]:
    """Stop and remove obsolete units that match the pattern and have the mark."""
    pattern, mark = module.params["gone"], module.params["gone_mark"]
    if not pattern:
        return []
    out = run_program("systemctl", "list-units", "--all", "--plain", "--no-legend", pattern, check=True).out
    strays = sorted({line.split()[0] for line in out.splitlines() if line.strip()} - wanted)
    strays = [name for name in strays if has_mark(name, mark)]
    for name in strays if not module.check_mode else []:
        run_program("systemctl", "stop", name, check=True)
        run_program("systemctl", "disable", name)  # its file may already be gone
        for written in files_of(name):
            if os.path.exists(written):
                os.unlink(written)
        run_program("systemctl", "reset-failed", name)
    return [f"remove {name}" for name in strays]


def settle_units(module: AnsibleModule) -> ActionsResult:
    """Bring all units to their desired state, and return the module's result."""
    units: list[UnitEntry] = module.params["units"]
    known = {unit["name"]: read_state(unit["name"]) for unit in units}
    unread = {name for name, state in known.items() if state["NeedDaemonReload"] == "yes"}
    absent = any(state["LoadState"] == "not-found" for state in known.values())
    if (unread or absent) and not module.check_mode:
        run_program("systemctl", "daemon-reload", check=True)
    actions = []
    for unit in units:
        actions += settle_unit(module, unit, unit["name"] in unread)
    actions += remove_units(module, {unit["name"] for unit in units})
    if actions and not module.check_mode:
        flush_file_system(FOLDER)  # systemctl does not flush the links that start units at boot
    return {"changed": bool(actions), "actions": actions}
