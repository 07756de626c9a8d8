# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read the progress of Kafka's log recovery after an unclean stop, as LogManager writes it to server.log.

A recovering broker serves no requests and looks dead from outside; recovery may take hours and must not be interrupted.
"""

from __future__ import annotations

import re
from typing import Optional

from .._results.stored_logs import LogRecovery

# Messages of LogManager in 3.9 and 4.x, at INFO. The first one marks the start of a process.
STARTING = "Transition from SHUTDOWN to STARTING"
LOADING = "Loading logs from log dirs"
UNCLEAN = re.compile(r"Recovering (\d+) logs from (\S+) since no clean shutdown file was found")
COMPLETED = re.compile(r"\((\d+)/(\d+) completed in (\S+)\)")
LOADED = re.compile(r"Loaded \d+ logs in (\d+)ms")
# Enough for one start: a longer log only repeats itself.
TAIL_BYTES = 16 * 1024 * 1024


def parse_recovery(text: str) -> Optional[LogRecovery]:
    """Return the progress of the last process's log recovery, or None after a clean stop or without messages.

    `seconds` is its duration, None while `recovering`.
    """
    text = text[max(text.rfind(STARTING), 0) :]
    begin = text.rfind(LOADING)
    if begin < 0:
        return None
    text = text[begin:]
    unclean = {path: int(count) for count, path in UNCLEAN.findall(text)}
    if not unclean:
        return None
    # Several threads write these lines, and not always in the order in which they counted.
    done = dict.fromkeys(unclean, 0)
    for number, _total, path in COMPLETED.findall(text):
        if path in unclean:
            done[path] = max(done[path], int(number))
    end = LOADED.search(text)
    return {
        "recovering": end is None,
        "logs": sum(unclean.values()),
        "recovered": sum(done.values()),
        "directories": sorted(unclean),
        "seconds": int(end.group(1)) / 1000 if end else None,
    }


def read_recovery(path: str) -> Optional[LogRecovery]:
    """Return the same from the end of a node's server.log, or None if it does not exist."""
    try:
        with open(path, "rb") as stream:
            size = stream.seek(0, 2)
            stream.seek(max(size - TAIL_BYTES, 0))
            return parse_recovery(stream.read().decode("utf-8", "replace"))
    except OSError:
        return None


def describe_recovery(recovery: Optional[LogRecovery]) -> str:
    """Describe the recovery; return an empty string if there was none."""
    if not recovery:
        return ""
    where = ", ".join(recovery["directories"])
    if recovery["recovering"]:
        return (
            f"recovering its logs after an unclean stop: {recovery['recovered']} of {recovery['logs']} done in {where}"
        )
    return f"recovered {recovery['logs']} logs in {where} after an unclean stop, in {recovery['seconds']:.1f} s"
