# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""One change of a dynamic config: the planner decides it, the plan shows it, the module kafka_configs applies it."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Optional

from .._results.plan import PlannedOperation

CLUSTER, BROKER, CONTROLLER = "cluster", "broker", "controller"
SCOPES = (CLUSTER, BROKER, CONTROLLER)
SET, DELETE = "set", "delete"


@dataclass(frozen=True)
class Operation:
    """Set the dynamic value of a key at one scope, or delete it when `value` is None.

    `node_id` is None for the cluster-wide value. A combined node is a broker.
    """

    scope: str
    node_id: Optional[int]
    key: str
    value: Optional[str] = None

    @property
    def kind(self) -> str:
        """Return `set` or `delete`."""
        return DELETE if self.value is None else SET

    def as_dict(self) -> PlannedOperation:
        """Return it for the JSON plan and for kafka_configs."""
        return {
            "scope": self.scope,
            "id": self.node_id,
            "key": self.key,
            "operation": self.kind,
            "value": self.value,
        }
