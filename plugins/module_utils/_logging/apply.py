# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Bring the live log levels of one node to the declared ones."""

from __future__ import annotations

from collections.abc import Sequence

from .._admin.configs import RefusedError
from .._admin.loggers import LoggersNode
from .levels import LevelChange, Levels, plan_changes

# A logger with its own incorrect level shows only after its parent is corrected; three rounds have been enough for any tree.
ROUNDS = 5


def apply_levels(node: LoggersNode, node_id: int, declared: Levels) -> dict[str, str]:
    """Give every logger of the node its declared level; return the live levels afterwards.

    `find_drift(answer, declared)` and `find_missing_loggers(answer, declared)` report what still differs.
    """
    live = node.log_levels(node_id)
    for _round in range(ROUNDS):
        planned = plan_changes(live, declared)
        if not planned:
            break
        send_changes(node, node_id, planned)
        live = node.log_levels(node_id)
    return live


def send_changes(node: LoggersNode, node_id: int, changes: Sequence[LevelChange]) -> bool:
    """Make all changes, or none; return False if they must be planned again because a logger has gone.

    Kafka 4 can reload its file at any moment. That drops the loggers which only the old file named, and one unknown logger
    makes the node refuse the whole request.
    """
    try:
        node.set_log_levels(node_id, [(change.logger, change.value) for change in changes])
    except RefusedError:
        live = node.log_levels(node_id)
        if all(change.logger in live for change in changes):
            raise
        return False
    return True
