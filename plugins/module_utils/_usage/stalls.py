# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Watch from outside whether a JVM keeps pausing. Runs on hosts; changes nothing."""

from __future__ import annotations

from .._base.heartbeat import SILENT_SECONDS
from .._base.local_http import is_alive
from .._base.waiting import Wait

# A health check takes a few milliseconds however many partitions there are, and some tens on busy cores.
STALL_SECONDS, CHECK_SECONDS = 0.25, 0.1


def watch_stalls(agent_url: str, seconds: float) -> float:
    """Return the share of the next seconds in which health checks of the JVM's agent stall."""
    stalled, watch = 0.0, Wait(seconds, pause=CHECK_SECONDS)
    for _check in watch:
        started = watch.elapsed
        is_alive(agent_url, SILENT_SECONDS)
        took = watch.elapsed - started
        if took >= STALL_SECONDS:
            stalled += took
    return stalled / watch.elapsed
