# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Identify this run for a lock, and tell whether a run on this control node has ended. Control node only."""

from __future__ import annotations

import getpass
import multiprocessing
import os
import socket
from collections.abc import Iterable
from typing import Final

from .._results.lock import LockOwner

BOOT_ID = "/proc/sys/kernel/random/boot_id"
START_FIELD = (
    22 - 3
)  # proc_pid_stat(5): the 22nd field; the first two are cut off, because the second may contain spaces
# A process id is meaningful only if these are the same.
PLACE: Final = ("boot", "namespace")


def this_run(playbooks: Iterable[str]) -> LockOwner:
    """Return the owner of this run. Its process is ansible-playbook itself, not the worker that calls this."""
    parent = multiprocessing.parent_process()
    pid = parent.pid if parent and parent.pid else os.getpid()
    place: LockOwner = {"boot": _read(BOOT_ID).strip(), "namespace": _namespace()}
    start, host = read_start(pid), socket.gethostname()
    return {
        "run": ":".join((host, place["boot"], place["namespace"], str(pid), start)),
        "who": _user(),
        "host": host,
        # Never the command line: extra variables on it may be secrets.
        "what": ", ".join(os.path.basename(name) for name in playbooks) or "a playbook",
        "pid": pid,
        "start": start,
        **place,
    }


def is_over() -> bool:
    """Return whether the run of this worker has ended. Since ansible-core 2.19 a worker has its own session, so a signal that
    kills the run does not kill the worker, which would finish its task."""
    parent = multiprocessing.parent_process()
    if parent is None or not parent.pid or os.getppid() == parent.pid:
        return False
    return not read_start(parent.pid)  # a worker may not be a child of its run's process


def has_ended(owner: LockOwner, here: LockOwner) -> bool:
    """Return whether a run has provably ended: it ran on this machine, and its process is gone.

    Nothing can be proven about another machine, container or boot.
    """
    if any(not here.get(key) or owner.get(key) != here[key] for key in PLACE) or not owner.get("start"):
        return False
    return read_start(int(owner["pid"])) != str(owner["start"])


def is_gone(owner: LockOwner) -> bool:
    """Return whether the process of a run on this machine has ended, even without /proc."""
    if owner["start"]:
        return read_start(int(owner["pid"])) != str(owner["start"])
    try:
        os.kill(int(owner["pid"]), 0)
    except ProcessLookupError:
        return True
    except PermissionError:
        return False
    return False


def read_start(pid: int) -> str:
    """Return the start time of a process, in ticks since boot; empty if there is no such process, or no /proc.

    A process id may be reused, but not together with its start time. A zombie has ended.
    """
    fields = _read(f"/proc/{pid}/stat").rpartition(")")[2].split()
    return fields[START_FIELD] if len(fields) > START_FIELD and fields[0] != "Z" else ""


def _user() -> str:
    try:
        return getpass.getuser()
    except (KeyError, OSError):
        return str(os.getuid())


def _namespace() -> str:
    try:
        return os.readlink("/proc/self/ns/pid")
    except OSError:
        return ""


def _read(path: str) -> str:
    try:
        with open(path, encoding="utf-8", errors="replace") as stream:
            return stream.read()
    except OSError:
        return ""
