# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Check a property change for data loss, and for its effect on eligible leader replicas."""

from __future__ import annotations

from dataclasses import replace
from typing import Optional

from .._base.next_step import AGAIN, NextStep
from .._config import synonyms as effective
from .._config.update_mode import CLEARS_ELR
from . import data_loss
from .difference import DESTROYS_DATA, DYNAMIC_NODE, FORBIDDEN, NONE, Difference
from .node_input import Cluster, NodeState
from .operation import SET

# The limits that a local limit may follow.
LIMITS = ("log.retention.ms", "log.retention.bytes")


def guard_change(
    node: NodeState, cluster: Cluster, line: Difference, change: tuple[Optional[str], Optional[str]]
) -> Difference:
    """Return the line unchanged, refused, or with a note about eligible leader replicas."""
    if line.what in CLEARS_ELR and cluster.elr:
        line = _under_elr(line)
    if line.refused:
        return line
    old, new = _values(node, line.what, change)
    lost = (cluster.beyond if line.wide else node.beyond).get(line.what)
    sentence = data_loss.describe_danger(line.what, old, new, lost)
    if not sentence:
        return line
    if data_loss.is_confirmed(line.what, cluster.confirmed):
        end = f"confirmed with {data_loss.CONFIRM}"
    else:
        end = f"refused unless {data_loss.CONFIRM}={line.what} is given"
    refused = not data_loss.is_confirmed(line.what, cluster.confirmed)
    # With the name of the cluster, because a run with several refuses a confirmation without one.
    confirmation = {data_loss.CONFIRM: f"{cluster.name}:{line.what}"}
    step = NextStep("Restore the old values. Only if you accept the loss that is described above", AGAIN, confirmation)
    return replace(
        line,
        step=step if refused else None,
        kind=DESTROYS_DATA,
        refused=refused,
        reason=f"{sentence}; {end}; {line.reason}",
        beyond=lost.bytes if lost else None,
    )


def _values(
    node: NodeState, key: str, change: tuple[Optional[str], Optional[str]]
) -> tuple[data_loss.Values, data_loss.Values]:
    """Return the old and the new effective values of a key and of the limits that it may follow."""
    old: dict[str, Optional[str]] = {}
    new: dict[str, Optional[str]] = {}
    for name in LIMITS:
        before = None if node.live is None else effective.current_value(name, node.live)
        fallback = effective.find_default(name, node.live)
        old[name] = before or effective.stated_value(name, node.before) or fallback
        new[name] = effective.stated_value(name, node.desired) or fallback
    return {**old, key: change[0]}, {**new, key: change[1]}


def _under_elr(line: Difference) -> Difference:
    if line.apply == DYNAMIC_NODE and line.operation and line.operation.kind == SET:
        reason = "nodes cannot have their own value while eligible leader replicas (ELR) are enabled"
        return replace(line, kind=FORBIDDEN, refused=True, apply=NONE, operation=None, reason=reason)
    if line.apply == NONE:
        return line
    return replace(
        line, reason=f"{line.reason}; the change clears the eligible leader replicas (ELR) of all partitions"
    )
