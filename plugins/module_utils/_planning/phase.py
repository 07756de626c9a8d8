# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The work of a change plan. The JSON plan has it as the only entry of `phases`."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from itertools import groupby

from .._base.text import count_things
from .._config.synonyms import Properties
from .._results.plan import PlannedPhase, PlannedRestart
from .difference import Difference, format_differences
from .operation import Operation

# The place of a node that the run starts before the first restart.
STOPPED = "not running"


@dataclass(frozen=True)
class Restart:
    """The restart of one node: the reason for its place in the order, and the reasons to restart."""

    host: str
    place: str
    reasons: tuple[str, ...]

    def as_dict(self) -> PlannedRestart:
        """Return it for the JSON plan."""
        return {"host": self.host, "place": self.place, "reasons": list(self.reasons)}


@dataclass(frozen=True)
class Phase:
    """One step from a working cluster to a working cluster.

    First the operations go to the admin API, in order. Then the nodes' files are written with `properties` (by host), except
    the `deferred` ones, which are written at the node's turn. Then the nodes of `restarts` take their turns.
    """

    properties: Mapping[str, Properties]
    differences: tuple[Difference, ...] = ()
    operations: tuple[Operation, ...] = ()
    restarts: tuple[Restart, ...] = ()
    deferred: Mapping[str, list[str]] = field(default_factory=dict)

    @property
    def refused(self) -> bool:
        """Whether any of its differences is refused."""
        return any(line.refused for line in self.differences)

    @property
    def changed(self) -> bool:
        """Whether it changes anything."""
        return bool(self.restarts) or any(line.acts for line in self.differences)

    def as_dict(self) -> PlannedPhase:
        """Return it for the JSON plan."""
        return {
            "differences": [line.as_dict() for line in self.differences],
            "operations": [operation.as_dict() for operation in self.operations],
            "restart": [restart.as_dict() for restart in self.restarts],
            "deferred": dict(self.deferred),
        }

    def format_lines(self) -> list[str]:
        """Return its differences as lines for people."""
        return format_differences(line.as_dict() for line in self.differences)

    def format_restarts(self, in_batches: bool = False) -> str:
        """Return which nodes start or restart, and the reasons for their order, to follow the name of the cluster."""
        starts = [restart.host for restart in self.restarts if restart.place == STOPPED]
        restarts = [restart for restart in self.restarts if restart.place != STOPPED]
        turns = []
        for place, group in groupby(restarts, key=lambda restart: restart.place):
            hosts = ", ".join(restart.host for restart in group)
            turns.append(f"{hosts} ({place})")
        parts = [f"{count_things(len(starts), 'node')} to start: {', '.join(starts)}"] if starts else []
        if restarts:
            how = "" if in_batches else ", one at a time"
            parts.append(f"{count_things(len(restarts), 'node')} to restart{how}: {', '.join(turns)}")
        return f"{'; '.join(parts) or 'no restarts'}."
