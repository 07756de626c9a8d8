# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Report what the running Kafka process has loaded."""

from __future__ import annotations

import time
from collections.abc import Collection
from typing import Optional

from ansible.module_utils.basic import AnsibleModule

from .._results.process_info import ProcessState
from . import process_state as _loaded_state
from .hold import read_hold
from .info import read_text
from .installation import OWN_OPTIONS, describe_process, find_processes
from .java_update import find_java_update
from .process_state import LoadedStart
from .restart_loop import find_running_pid
from .restart_requests import find_served, read_marks, read_requests
from .systemd import show_unit

SHOWN = (
    "ActiveState,MainPID,NRestarts,InvocationID,ExecMainStartTimestampMonotonic,"
    "UnitFileState,NeedDaemonReload,FragmentPath,DropInPaths,Environment"
)
LOG4J = "log4j.properties"


def why_unknown(running: bool, loaded: LoadedStart, invocation: str) -> str:
    """Return why the copies do not belong to the running process; empty if they do."""
    if not running:
        return "no process is running"
    if not loaded["invocation"]:
        return "there are no copies from its start"
    return "" if loaded["invocation"] == invocation else "the copies are from another start"


def read_predecessor(pid: int) -> Optional[LoadedStart]:
    """Return what a process of another installation was started with, as far as it is known; None for one of this collection."""
    words = find_processes().get(pid)
    if words is None or OWN_OPTIONS in words:
        return None
    process = describe_process(pid, words)
    return {
        "properties": process["properties"],
        "jvm_options": process["jvm_options"],
        "files": {},
        "need_daemon_reload": "unknown",
    }


def report_process(
    module: AnsibleModule, copies: str, folder: str, secrets: Collection[str] = (), reveal: bool = False
) -> ProcessState:
    """Read the unit in the option `unit`, the `copies` from its start, and the files in `folder` that its next start would load."""
    state = show_unit(module.params["unit"], SHOWN, check=True) if module.get_bin_path("systemctl") else {}
    # A node that runs as a controller only has to be started like a stopped one.
    pid = 0 if read_hold() else find_running_pid(state)
    monotonic = int(state.get("ExecMainStartTimestampMonotonic") or 0)
    predecessor = read_predecessor(pid)
    loaded = predecessor or _loaded_state.read_loaded(copies, reveal, secrets)
    why = "" if predecessor else why_unknown(pid > 0, loaded, state.get("InvocationID", ""))
    environment = read_text(f"/proc/{pid}/environ").replace("\0", "\n") if pid else ""
    own = loaded if not why else None
    marks = read_marks(state.get("InvocationID", ""))
    report: ProcessState = {
        "running": pid > 0,
        "active_state": state.get("ActiveState", ""),
        "pid": pid,
        "started": round(time.time() - time.monotonic() + monotonic / 1e6, 3) if monotonic else 0.0,
        "started_monotonic": monotonic,
        "invocation": state.get("InvocationID", ""),
        "restarts": int(state.get("NRestarts") or 0),
        "known": not why,
        "why": why,
        "properties": own["properties"] if own else None,
        "jvm_options": own["jvm_options"] if own else None,
        "log_config": own.get("log_config") if own else None,
        "java": own.get("java") if own else None,
        "kafka": own.get("kafka") if own else None,
        "files": own["files"] if own else None,
        "changed_files": _loaded_state.changed_files(own, state.get("FragmentPath", "")) if own else None,
        "disk": {
            **_loaded_state.read_files(folder, reveal, secrets),
            "appenders": _loaded_state.appenders_digest(LOG4J, read_text(f"{folder}/{LOG4J}")),
            "dynamic_keys": _loaded_state.read_dynamic_keys(folder),
            "served": find_served(read_requests(time.time()), marks, module.params.get("named", False)),
        },
        "unit": _loaded_state.unit_state(own, state, environment or None),
    }
    if update := find_java_update(report["java"]):
        report["java_update"] = update
    return report
