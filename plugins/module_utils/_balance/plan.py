# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Plan how to restore the balance: first elections and reorders, which are free, then as few moved bytes as possible."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, NamedTuple

from .assignment import Assignment
from .cluster import Layout, Placed, Wishes
from .disks import Directories, Resident
from .distribution_goals import even_out
from .hard_goals import drain_brokers, set_replicas, spread_racks
from .traffic_goal import count_leaders, pursue_goals
from .weighed import CAUTIOUS, THOROUGH, WeighedAssignment

ROUNDS = 5


class Move(NamedTuple):
    """A partition that gets other replicas, or the same in another order; `bytes` is the size of one replica."""

    topic: str
    number: int
    before: tuple[int, ...]
    after: tuple[int, ...]
    bytes: int = 0
    directories: Mapping[int, str] = {}
    """The directory for new replicas on brokers that have several."""

    @property
    def name(self) -> str:
        """The name that Kafka gives the partition's directory."""
        return f"{self.topic}-{self.number}"

    @property
    def adding(self) -> tuple[int, ...]:
        """Return the brokers that have to copy the partition."""
        return tuple(broker for broker in self.after if broker not in self.before)

    @property
    def copied(self) -> int:
        """Return how many bytes go over the network."""
        return self.bytes * len(self.adding)


class DiskMove(NamedTuple):
    """A replica that moves to another directory of the same broker."""

    topic: str
    number: int
    broker: int
    source: str
    target: str
    bytes: int


@dataclass(frozen=True)
class Plan:
    """The actions, in this order, and what is impossible."""

    elections: tuple[Placed, ...] = ()
    """Partitions that only need an election of their preferred leader."""
    reorders: tuple[Move, ...] = ()
    moves: tuple[Move, ...] = ()
    disk_moves: tuple[DiskMove, ...] = ()
    undrained: tuple[str, ...] = ()
    unspread: tuple[str, ...] = ()
    factorless: tuple[str, ...] = ()

    @property
    def copied(self) -> int:
        """Return how many bytes go over the network."""
        return sum(move.copied for move in self.moves)

    @property
    def shifted(self) -> int:
        """Return how many bytes move between disks of the same broker."""
        return sum(move.bytes for move in self.disk_moves)

    @property
    def empty(self) -> bool:
        """Return whether nothing needs to be done."""
        return not (self.elections or self.reorders or self.moves or self.disk_moves)


def plan_moves(layout: Layout, wishes: Wishes) -> Plan:
    """Return the plan for a cluster. It does not depend on the order of the input."""
    if not any(placed.rate for placed in layout.partitions):
        return _make_plan(Assignment(layout, wishes))
    plan = _make_plan(WeighedAssignment(layout, wishes, CAUTIOUS), rounds=1)
    return _make_plan(WeighedAssignment(layout, wishes, THOROUGH)) if plan.reorders or plan.moves else plan


def _make_plan(assignment: Assignment, rounds: int = ROUNDS) -> Plan:
    undrained, factorless, unspread = drain_brokers(assignment), set_replicas(assignment), spread_racks(assignment)
    if isinstance(assignment, WeighedAssignment):
        pursue_goals(assignment, rounds)
    else:
        even_out(assignment)
        count_leaders(assignment)
    directories, disk_moves = _directories(assignment)
    reorders: list[Move] = []
    moves: list[Move] = []
    for number, placed in enumerate(assignment.partitions):
        after = tuple(assignment.ids[broker] for broker in assignment.replicas[number])
        if after == placed.replicas:
            continue
        move = Move(placed.topic, placed.number, placed.replicas, after, placed.bytes, directories.get(number, {}))
        (moves if set(after) != set(placed.replicas) else reorders).append(move)
    return Plan(
        _elections(assignment, {(move.topic, move.number) for move in [*reorders, *moves]}),
        tuple(sorted(reorders, key=lambda move: (move.topic, move.number))),
        tuple(_in_order(assignment.layout, assignment.wishes, moves)),
        tuple(disk_moves),
        tuple(sorted(undrained)),
        tuple(sorted(unspread)),
        tuple(sorted(factorless)),
    )


def _elections(assignment: Assignment, moved: set[tuple[str, int]]) -> tuple[Placed, ...]:
    return tuple(
        placed
        for placed in sorted(assignment.partitions)
        if placed.leader >= 0
        and placed.replicas[0] != placed.leader
        and (placed.topic, placed.number) not in moved
        and not assignment.wishes.leaves(placed.topic)
        and placed.replicas[0] in assignment.layout.brokers
        and assignment.layout.brokers[placed.replicas[0]].serves
    )


def _in_order(layout: Layout, wishes: Wishes, moves: list[Move]) -> list[Move]:
    """Return the moves in order: rack repairs and small ones first, so that most partitions are safe early."""
    assignment = Assignment(layout._replace(partitions=()), wishes)
    racks = {node: broker.rack for node, broker in layout.brokers.items()}

    def key(move: Move) -> tuple[bool, int, str, int]:
        crowded = assignment.rule.faults([racks.get(node, "") for node in move.before], len(move.before)) > 0
        return not crowded, move.bytes, move.topic, move.number

    return sorted(moves, key=key)


def _directories(assignment: Assignment) -> tuple[dict[int, dict[int, str]], list[DiskMove]]:
    """Return the directories for new replicas, by partition and broker, and the moves between directories."""
    chosen: dict[int, dict[int, str]] = {}
    shifted = []
    for broker, node in enumerate(assignment.ids):
        disks = assignment.layout.brokers[node].disks if assignment.takes[broker] else {}
        if len(disks) < 2:
            continue
        residents = [_resident(assignment, number, broker) for number in assignment.held[broker]]
        places = Directories(disks, [resident for resident in residents if resident.directory])
        places.settle([resident for resident in residents if not resident.directory])
        places.even_out(assignment.wishes.tolerance, assignment.wishes.ignored_bytes)
        for number, path in sorted(places.chosen.items()):
            placed = assignment.partitions[number]
            source = placed.directories.get(node, "")
            if broker not in assignment.original[number]:
                chosen.setdefault(number, {})[node] = path
            elif source and source != path:
                shifted.append(DiskMove(placed.topic, placed.number, node, source, path, placed.bytes))
    return chosen, shifted


def _resident(assignment: Assignment, number: int, broker: int) -> Resident:
    directory = assignment.partitions[number].directories.get(assignment.ids[broker], "")
    here = broker in assignment.original[number]
    return Resident(number, assignment.sizes[number], directory if here else "", assignment.stays[number])


def apply_plan(layout: Layout, plan: Plan) -> Layout:
    """Return the cluster after the plan, with every preferred leader elected."""
    changed = {(move.topic, move.number): move for move in [*plan.reorders, *plan.moves]}
    shifted = {(disk_move.topic, disk_move.number, disk_move.broker): disk_move.target for disk_move in plan.disk_moves}
    return layout._replace(partitions=tuple(_applied(partition, changed, shifted) for partition in layout.partitions))


def _applied(placed: Placed, changed: Mapping[tuple[str, int], Move], shifted: Mapping[Any, str]) -> Placed:
    move = changed.get((placed.topic, placed.number))
    replicas = move.after if move else placed.replicas
    fresh = dict(move.directories) if move else {}
    directories = {node: path for node, path in {**placed.directories, **fresh}.items() if node in replicas}
    directories = {node: shifted.get((placed.topic, placed.number, node), path) for node, path in directories.items()}
    leader = replicas[0] if placed.leader >= 0 else placed.leader
    return placed._replace(replicas=replicas, leader=leader, directories=directories)
