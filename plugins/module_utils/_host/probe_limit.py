# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""End a probe that hangs, but let one that gets answers go on."""

from __future__ import annotations

import faulthandler
import signal
from typing import Any

from .._admin.groups import GroupsNode

# How long a broker may take for one answer while it shows signs of life, and how long the probe may go without finishing a request.
LONGEST_MS, STALL_SECONDS = 60_000, 90


def watch_progress() -> None:
    """Have the kernel end this process once it stalls, whichever thread hangs. The journal then shows where."""
    faulthandler.register(signal.SIGALRM, chain=True)
    signal.alarm(STALL_SECONDS)


class ProbedNode(GroupsNode):
    """A broker whose every finished request gives the probe more time."""

    def _ask(self, request: Any) -> Any:
        try:
            return super()._ask(request)
        finally:
            # A process that has not called watch_progress gets no alarm.
            if signal.getitimer(signal.ITIMER_REAL)[0]:
                signal.alarm(STALL_SECONDS)
