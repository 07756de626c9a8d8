# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The order in which nodes restart.

Unhealthy nodes come first: a broken node must neither wait for the healthy ones nor suffer from their restarts. In both
groups, controllers precede brokers, and the active controller is the last controller, so that it moves at most once;
brokers go rack by rack, so that only one rack is degraded at a time. A combined node counts as a controller.
"""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Optional

from .._results.health import ClusterSummary

UNHEALTHY, BROKER = "unhealthy: first", "broker"


@dataclass(frozen=True)
class RollNode:
    """The facts that determine the order."""

    name: str
    role: str
    node_id: int
    rack: Optional[str] = None
    healthy: bool = True


def find_ill(summary: ClusterSummary) -> frozenset[int]:
    """Return the ids of running but unhealthy nodes: fenced, out of an ISR, behind the quorum. `summary` is the probe's."""
    brokers, quorum = summary.get("brokers") or [], summary.get("quorum") or {}
    unhealthy = {broker["node_id"] for broker in brokers if broker["fenced"] or broker["out_of_isr"]}
    unhealthy |= {voter["node_id"] for voter in quorum.get("voters") or [] if not voter["caught_up"]}
    return frozenset(unhealthy)


def roll_order(nodes: Iterable[RollNode], active: Optional[str] = None) -> list[str]:
    """Return the names in the order of their turns; `active` is the current active controller, if any."""

    def turn(node: RollNode) -> tuple[bool, bool, bool, str, int]:
        is_broker = node.role == "broker"
        return node.healthy, is_broker, node.name == active and not is_broker, node.rack or "", node.node_id

    return [node.name for node in sorted(nodes, key=turn)]


def why_then(node: RollNode, active: Optional[str]) -> str:
    """Return the reason for a node's place in the order."""
    if not node.healthy:
        return UNHEALTHY
    if node.role != "broker":
        return "active controller: last of the controllers" if node.name == active else "controller: before the brokers"
    return f"{BROKER}, rack {node.rack}" if node.rack else BROKER
