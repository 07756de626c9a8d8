# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""One line of a change plan, and how to show its values without revealing a secret."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any, Final, Optional

from .._base.next_step import NextStep
from .._base.problems import HIDDEN
from .._base.secrets import digest_secret
from .._results.plan import PlannedDifference
from .operation import Operation

NONE, DYNAMIC_CLUSTER, DYNAMIC_NODE = "none", "dynamic-cluster", "dynamic-broker"
RESTART, FORBIDDEN, DESTROYS_DATA = "restart", "forbidden", "destroys-data"
CLASSES = (NONE, DYNAMIC_CLUSTER, DYNAMIC_NODE, RESTART, FORBIDDEN, DESTROYS_DATA)
# Differences that agree in these fields are shown as one line for all their nodes.
SHARED: Final = ("what", "from", "to", "class", "apply", "refused", "unmanaged", "reason")
ABSENT = "(absent)"


@dataclass(frozen=True)
class Difference:
    """One difference. `apply` is how it is applied: its class, or the underlying class of `destroys-data`.

    `operation` is the call to the admin API for the two dynamic classes. `hosts` are all hosts that a line is about; a
    `wide` one affects the whole cluster, is listed once, and has the cluster's name as `host`. `beyond` is how many bytes a
    shorter retention would delete, None when unknown or for other changes. `unmanaged` marks a dynamic value that is neither
    in the inventory nor in a file.
    """

    host: str
    what: str
    old: str
    new: str
    kind: str
    reason: str
    apply: str = NONE
    refused: bool = False
    unmanaged: bool = False
    operation: Optional[Operation] = None
    thread_pool: bool = False
    wide: bool = False
    left_alone: bool = False
    hosts: tuple[str, ...] = ()
    beyond: Optional[int] = None
    step: Optional[NextStep] = None
    """The way out of a refusal; without one, it is to change the inventory as the reason says."""
    later: tuple[NextStep, ...] = ()
    """The steps after that one, if the way out takes several runs."""

    @property
    def acts(self) -> bool:
        """Whether it leads to an action: a value is applied, or a file is written."""
        return not self.refused and not self.left_alone and (self.apply != NONE or not self.unmanaged)

    def as_dict(self) -> PlannedDifference:
        """Return it for the JSON plan."""
        return {
            "host": self.host,
            "hosts": list(self.hosts or (self.host,)),
            "what": self.what,
            "from": self.old,
            "to": self.new,
            "class": self.kind,
            "apply": self.apply,
            "operation": self.operation.kind if self.operation else "",
            "refused": self.refused,
            "unmanaged": self.unmanaged,
            "reason": self.reason,
            "bytes_beyond": self.beyond,
        }


def show_value(key: str, value: Optional[str], secret: bool) -> str:
    """Return a value as the plan shows it."""
    if value is None:
        return ABSENT
    if secret and not value:
        return HIDDEN
    return digest_secret(key, value) if secret else value


def group_shared(differences: Iterable[PlannedDifference]) -> list[PlannedDifference]:
    """Return each difference once, in order; `host` names all nodes that share it."""
    groups: dict[tuple[Any, ...], list[PlannedDifference]] = {}
    for difference in differences:
        groups.setdefault(tuple(difference[key] for key in SHARED), []).append(difference)
    shared: list[PlannedDifference] = []
    for group in groups.values():
        hosts = ", ".join(difference["host"] for difference in group)
        shared.append({**group[0], "host": hosts})
    return shared


def format_differences(differences: Iterable[PlannedDifference]) -> list[str]:
    """Return differences as lines for people; nodes with the same difference share one."""
    return [_format_difference(difference) for difference in group_shared(differences)]


def _format_difference(difference: PlannedDifference) -> str:
    old, new = difference["from"], difference["to"]
    change = old if old == new else f"{old} → {new}"
    refused = ", refused" if difference["refused"] else ""
    return (
        f"{difference['host']}: {difference['what']}: {change} [{difference['class']}{refused}] {difference['reason']}."
    )
