# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""End temporary log levels on the node's own host, without a control node.

Setting a level also starts a timer for its end. The timer's service checks all of them: ended ones are replaced by the currently
declared level, active ones are set again if something (a reload of the file) has dropped them. Loggers without a temporary level
are left unchanged: their drift is reported, not corrected here.
"""

from __future__ import annotations

import math
from collections.abc import Collection
from dataclasses import dataclass, field

from .._admin.loggers import LoggersNode
from .._host.node_file import HostNode
from . import temporary as temporary_levels
from .apply import ROUNDS, send_changes
from .levels import Levels, plan_changes

# A template unit that the role writes; the part after the @ only distinguishes timers.
UNIT = "kafka-log-levels@{}.service"


def build_timer_command(until: float, now: float) -> list[str]:
    """Return the command that creates a systemd timer on this host for the end of temporary levels."""
    # Rounded up, because a service that starts too early finds nothing to end.
    seconds = max(math.ceil(until - now) + 1, 1)
    unit = UNIT.format(f"{now:.6f}".replace(".", "-"))
    return ["systemd-run", "--quiet", f"--unit={unit}", f"--on-active={seconds}s", "--timer-property=AccuracySec=1s"]


@dataclass
class Update:
    """The changed levels, and those that are still incorrect, as lines for people."""

    changed: list[str] = field(default_factory=list)
    wrong: list[str] = field(default_factory=list)


def refresh_temporary_levels(
    node: HostNode, declared: Levels, start: str, now: float, path: str = temporary_levels.STATE
) -> Update:
    """Set the loggers that have or had a temporary level to the level that applies now.

    `start` identifies the running process: a level that was set for another one ended with it.
    """
    update = Update()
    with temporary_levels.lock_state(path):
        entries = temporary_levels.read_state(path)
        touched = {name for name, entry in entries.items() if start and entry.invocation == start}
        active = temporary_levels.select_active(entries, now, start)
        if touched:
            _set_levels(node, touched, {**declared, **temporary_levels.get_levels(active)}, update)
        if not update.wrong and active != entries:
            temporary_levels.write_state(active, path)
    return update


def _set_levels(node: HostNode, touched: Collection[str], declared: Levels, update: Update) -> None:
    """Correct the touched loggers, parents first, until the node reports the right levels."""
    with LoggersNode(node.endpoint) as wire:
        for _round in range(ROUNDS):
            planned = plan_changes(wire.log_levels(node.node_id), declared)
            changes = [change for change in planned if change.logger in touched]
            update.wrong = [f"{change.logger} is {change.live}, not {change.declared}" for change in changes]
            if not changes:
                return
            if send_changes(wire, node.node_id, changes):
                update.changed += [f"{change.logger}: {change.live} -> {change.declared}" for change in changes]
