# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Make Kafka elect chosen replicas for partitions without a leader.

No request names a leader. An unclean election takes the first replica that runs, with and without eligible leader replicas. So the chosen
one is put first, which moves no data and needs no leader, and the order is restored afterwards. A move in progress goes on: a
reassignment with the same replicas in another order leaves unchanged which of them are being added and removed.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping

from .._admin.moves import MovesNode, Name
from .._admin.node import AdminError
from .._admin.topics import BrokerNode, Partition
from .._base.text import shorten_changes
from .._base.waiting import Wait
from .._guard.actions import Copies, ElectUnclean, Known, find_holders
from .._guard.known import read_known
from .._guard.verdict import require_safe

LEADER_SECONDS = 30.0
# The controller allows 10,000 records in one request.
BATCH = 1000


def find_offline(action: ElectUnclean, known: Known) -> list[Copies]:
    """Return the partitions of the action that still have no leader."""
    return [item for item in known.partitions or () if item.name in action.leaders and item.leader < 0]


def elect_replicas(
    node: MovesNode, action: ElectUnclean, known: Known, renew: Callable[[], None] = lambda: None
) -> None:
    """Hold the elections if the guard permits them; raise AdminError if a partition does not get its chosen leader."""
    require_safe(action, known)
    offline = find_offline(action, known)
    moves = node.moving() if any(item.is_moving for item in offline) else {}
    for start in range(0, len(offline), BATCH):
        batch = offline[start : start + BATCH]
        # A move may end as soon as it has a leader. Asking for its target again is right either way; all replicas would undo it.
        orders = {item[:2]: moves[item[:2]].after if item[:2] in moves else item.replicas for item in batch}
        first = {item[:2]: sorted(item.replicas, key=action.leaders[item.name].__ne__) for item in batch}
        _reorder(node, first)
        renew()
        _require_none("Kafka refused the election", node.elect_unclean(Partition(*item[:5]) for item in batch))
        _reorder(node, orders)
    _wait_for_leaders(node, {item.name: action.leaders[item.name] for item in offline})


def elect_stopped(node: MovesNode, broker: int, names: list[str], renew: Callable[[], None]) -> None:
    """Elect a stopped broker while others serve. It is unfenced, and `renew` extends its session."""
    known = read_known(node, {})
    # Kafka passes over a broker that was killed during its controlled shutdown, and would elect a shorter copy instead.
    if not any(item.leader == broker for item in known.partitions or ()):
        raise AdminError(f"Kafka does not accept broker {broker} as a leader")
    replicas = find_holders(known.partitions or ())
    elect_replicas(node, ElectUnclean(dict.fromkeys(names, broker), replicas), known, renew)


def elect_alone(controller: BrokerNode, names: list[str], renew: Callable[[], None]) -> None:
    """Elect the broker whose session `renew` extends. No other replica serves, so their order does not matter."""
    partitions = [Partition(name.rpartition("-")[0], int(name.rpartition("-")[2]), -1, (), ()) for name in names]
    for start in range(0, len(partitions), BATCH):
        renew()
        _require_none("Kafka refused the election", controller.elect_unclean(partitions[start : start + BATCH]))


def _reorder(node: MovesNode, orders: Mapping[Name, list[int] | tuple[int, ...]]) -> None:
    refused = node.reassign(orders)
    _require_none(
        "Kafka refused another order of the replicas", {f"{name[0]}-{name[1]}": why for name, why in refused.items()}
    )


def _wait_for_leaders(node: MovesNode, chosen: Mapping[str, int]) -> None:
    """Wait until each chosen replica is in sync: it may have handed over to the preferred one already."""
    for _attempt in Wait(LEADER_SECONDS):
        partitions = [item for item in node.metadata().partitions if item.name in chosen]
        wrong = {
            item.name: f"leader {item.leader}"
            for item in partitions
            if item.leader < 0 or chosen[item.name] not in item.isr
        }
        if not wrong:
            return
    _require_none("the chosen replica does not lead", wrong)


def _require_none(what: str, errors: Mapping[str, str]) -> None:
    if errors:
        raise AdminError(f"{what}: {shorten_changes([f'{name}: {why}' for name, why in errors.items()], 5)}")
