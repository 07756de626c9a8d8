# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Tell a node that runs from one that systemd starts again and again, because it has a fault or no quorum.

Such a node has a process at one moment and none at the next. It counts as stopped throughout, so that all readings of a run agree.
"""

from __future__ import annotations

import os
import re
import time
from collections.abc import Mapping

from .._files.java_properties import parse_properties
from . import process_state
from .info import listening_sockets, read_text

PROPERTIES = "MainPID,NRestarts,ExecMainStartTimestampMonotonic"
# A broker waits 60 s for its quorum. A process that lives much longer is at work, such as on the recovery of its logs.
ATTEMPT_SECONDS = 180


def find_running_pid(unit: Mapping[str, str]) -> int:
    """Return the process of Kafka's unit, given its PROPERTIES; 0 if it has none, or only a further attempt to start."""
    pid = int(unit.get("MainPID") or 0)
    age = time.monotonic() - int(unit.get("ExecMainStartTimestampMonotonic") or 0) / 1e6
    if not pid or not int(unit.get("NRestarts") or 0) or age > ATTEMPT_SECONDS:
        return pid
    # A broker opens its ports at the end of its start.
    loaded = parse_properties(read_text(os.path.join(process_state.FOLDER, process_state.PROPERTIES)))
    ports = {int(port) for port in re.findall(r":(\d+)\s*(?:,|$)", loaded.get("listeners", ""))}
    return pid if ports <= {port for port, _user in listening_sockets(list(ports)).values()} else 0
