# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The migration from combined nodes to dedicated controllers.

Step 1 adds the dedicated controllers to the quorum. Step 2 takes the combined nodes out of it, and restarts them as brokers.
"""

from __future__ import annotations

from collections.abc import Iterable

from .._base.next_step import NextStep
from .._model.model import Cluster


def is_quorum_size(cluster: Cluster, voters: int) -> bool:
    """Return whether a cluster may permanently have this number of controllers."""
    return voters % 2 == 1 and voters in cluster.quorum_sizes


def find_combined(cluster: Cluster) -> list[str]:
    """Return the hosts that have both roles in the inventory."""
    return [host for host in cluster.controllers if host in cluster.brokers]


def find_successors(cluster: Cluster) -> list[str]:
    """Return the dedicated controllers of a cluster that also has combined nodes, if they alone are a valid quorum."""
    dedicated = [host for host in cluster.controllers if host not in cluster.brokers]
    return dedicated if find_combined(cluster) and is_quorum_size(cluster, len(dedicated)) else []


def is_between_steps(cluster: Cluster) -> bool:
    """Return whether the number of controllers is valid only because the combined nodes are about to give up their votes."""
    return bool(find_successors(cluster)) and not is_quorum_size(cluster, len(cluster.controllers))


def advise_first_step(hosts: Iterable[str]) -> NextStep:
    """Return the way out for hosts that were taken out of kafka_controllers too early."""
    back = f"Put {', '.join(hosts)} back into kafka_controllers, alongside the other controllers"
    return NextStep(f"{back}, and take them out again only after this run", "site")
