# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The lock on a cluster: a file on its controllers that names the run that is changing it, and until when.

It is a lease: the run that holds it renews it, and without renewal it expires. All times are from the clock of the host that
holds the file; clocks of different hosts are never compared.
"""

from __future__ import annotations

import fcntl
import json
import os
import time
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Optional

from .._base.units import format_duration
from .._files.atomic import replace_file
from .._files.directories import make_directory
from .._results.lock import Lock, LockOwner, LockResult, Renewal

# Survives a reboot, which may be part of a run. A host belongs to one cluster, so the path needs no cluster name.
PATH = "/var/lib/kraftops/lock.json"
# How long a lock lasts without renewal. A run renews it five times as often (_lease), and at each turn.
LEASE_SECONDS = 300
BOOT_ID = "/proc/sys/kernel/random/boot_id"


def read_lock(path: str = "") -> Optional[Lock]:
    """Return the lock, None if there is none. A corrupt file counts as a lock with an unknown owner.

    Adds `since` and `until` (seconds since 1970 by this host's clock), `age_seconds`, and `left_seconds`, 0 when it has expired.
    """
    path = path or PATH
    try:
        with open(path, encoding="utf-8") as stream:
            text = stream.read()
        written = os.path.getmtime(path)
    except FileNotFoundError:
        return None
    try:
        lock: Lock = json.loads(text)
    except ValueError:
        lock = {}
    if not isinstance(lock, dict):
        lock = {}
    now = time.time()
    since, left = float(lock.get("since") or written), max(0.0, LEASE_SECONDS - _unrenewed(lock, now - written))
    return {
        **lock,
        "since": since,
        "age_seconds": max(0, int(now - since)),
        "until": now + left,
        "left_seconds": int(left + 0.5),
    }


def _unrenewed(lock: Lock, written_ago: float) -> float:
    """Return the seconds since a lock was renewed, by the monotonic clock; after a reboot, by the file's time."""
    renewed = lock.get("renewed")
    if isinstance(renewed, dict) and renewed.get("boot") == _boot():
        return time.clock_gettime(time.CLOCK_BOOTTIME) - float(renewed["seconds"])
    # From the future: the clock was set back while the host was down. A run that still holds the lock renews it within a minute.
    return written_ago if written_ago >= 0 else LEASE_SECONDS


def _boot() -> str:
    with open(BOOT_ID, encoding="ascii") as stream:
        return stream.read().strip()


@contextmanager
def hold_file(path: str) -> Iterator[None]:
    """Let only one process at a time read and change the lock."""
    folder = os.path.dirname(path)
    make_directory(folder)
    descriptor = os.open(folder, os.O_RDONLY)
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX)
        yield
    finally:
        os.close(descriptor)


def take_lock(owner: LockOwner, replace: str, path: str = "") -> LockResult:
    """Take the lock, or renew it. `replace` names a run whose lock may be replaced, `*` any run; expired locks are always replaced.

    Return `refused`, the lock of another run that blocks this one, and `replaced`, the lock that was replaced.
    """
    path = path or PATH
    with hold_file(path):
        current = read_lock(path)
        other = current if current and current.get("run") != owner["run"] else None
        if other and other["left_seconds"] and replace != "*" and (not replace or replace != other.get("run")):
            return {"refused": other, "replaced": None}
        _write(owner, current["since"] if current and not other else time.time(), path)
        return {"refused": None, "replaced": other}


def renew_lock(run: str, path: str = "") -> bool:
    """Renew the lock if it belongs to this run; return whether it does."""
    path = path or PATH
    with hold_file(path):
        current = read_lock(path)
        if not current or current.get("run") != run:
            return False
        del current["age_seconds"], current["until"], current["left_seconds"]
        _write(current, current["since"], path)
        return True


def give_back(run: str, path: str = "") -> bool:
    """Remove the lock if it belongs to this run; return whether it did."""
    path = path or PATH
    if read_lock(path) is None:
        return False
    with hold_file(path):
        current = read_lock(path)
        mine = current is not None and current.get("run") == run
        if mine:
            os.unlink(path)
        return mine


def _write(owner: LockOwner, since: float, path: str) -> None:
    renewed: Renewal = {"boot": _boot(), "seconds": time.clock_gettime(time.CLOCK_BOOTTIME)}
    replace_file(path, json.dumps({**owner, "since": since, "renewed": renewed}))


def describe_lock(lock: Lock) -> str:
    """Describe a lock: its owner, since when, its age, and its expiry."""
    who = f"{lock.get('who') or 'unknown'}@{lock.get('host') or 'unknown'}"
    process = f", process {lock['pid']}" if lock.get("pid") else ""
    owner = f"{who} ({lock.get('what') or 'unknown'}{process}) since {_clock(lock['since'])}, {format_duration(lock['age_seconds'])} old"
    if "until" not in lock:
        return owner
    if not lock["left_seconds"]:
        return f"{owner}, expired because it was not renewed"
    return f"{owner}, until {_clock(lock['until'])} unless it is renewed"


def _clock(seconds: float) -> str:
    return time.strftime("%Y-%m-%d %H:%M:%S UTC", time.gmtime(seconds))
