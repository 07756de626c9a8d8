# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The steps of an execution: start a batch with throttles, watch it, remove the throttles, or revert it.

Each step is short and reads its state from the cluster itself, so the next run sees everything that a killed run leaves
behind. Throttles are set before the first byte moves, and apply only to the moving replicas.
"""

from __future__ import annotations

import re
import time
from collections import defaultdict
from collections.abc import Iterable, Mapping
from typing import NamedTuple, Optional

from .._admin.moves import (
    DISK_RATE,
    FOLLOWER_RATE,
    FOLLOWER_REPLICAS,
    LEADER_RATE,
    LEADER_REPLICAS,
    MovesNode,
    Name,
    Stored,
)
from .._admin.node import AdminError, ask_all
from .._admin.topics import BROKER, TOPIC, Partition
from .._base.endpoint import Endpoint
from .._base.units import format_size
from .._base.versions import resumes_cleaning
from .._base.waiting import Wait
from .._guard.actions import Known, Reassign
from .._guard.verdict import require_safe
from .._results.balance import (
    BalanceResult,
)
from .plan import DiskMove, Move

RATE_SECONDS = 5.0
NAMED = 5
# Kafka's error for a partition whose move has just ended.
ENDED = re.compile(r"no.?reassignment|in.?progress", re.IGNORECASE)


class Batch(NamedTuple):
    """Moves that run at the same time."""

    elections: tuple[Name, ...] = ()
    moves: tuple[Move, ...] = ()
    disk_moves: tuple[DiskMove, ...] = ()

    @property
    def names(self) -> set[Name]:
        """Return the partitions of the batch."""
        shifted = {(disk_move.topic, disk_move.number) for disk_move in self.disk_moves}
        return {(move.topic, move.number) for move in self.moves} | shifted | set(self.elections)

    @property
    def brokers(self) -> set[int]:
        """Return the brokers that send or receive data."""
        moved: set[int] = set()
        for move in self.moves:
            moved.update(move.before, move.after)
        return moved | {disk_move.broker for disk_move in self.disk_moves}

    @property
    def copied(self) -> int:
        """Return how many bytes are copied, over the network and between disks."""
        return sum(move.copied for move in self.moves) + sum(move.bytes for move in self.disk_moves)


class Crew:
    """One broker for requests that any can answer, and each broker for those that only it can."""

    def __init__(self, node: MovesNode, endpoints: Mapping[int, Endpoint], names: Mapping[int, str]) -> None:
        """Store the addresses and names of the brokers."""
        self.node, self.endpoints, self.names = node, endpoints, names

    def name(self, node_id: int) -> str:
        """Return the display name of a broker."""
        return self.names.get(node_id, f"broker {node_id}")

    def stored(self, wanted: Iterable[Name], brokers: Iterable[int]) -> dict[tuple[str, int, int], int]:
        """Return the bytes of replicas, by topic, number and broker, without brokers that do not answer."""
        names = list(wanted)
        answers, _silent = self._stored({broker: names for broker in brokers if broker in self.endpoints})
        sizes = {}
        for broker, directories in answers.items():
            for directory in directories:
                for (topic, number), size in directory.replicas.items():
                    sizes[topic, number, broker] = size
        return sizes

    def coming(self, wanted: Iterable[DiskMove]) -> dict[tuple[str, int, int], int]:
        """Return the bytes already in the new directory, for replicas that are still moving between directories."""
        names: dict[int, list[Name]] = defaultdict(list)
        for disk_move in wanted:
            names[disk_move.broker].append((disk_move.topic, disk_move.number))
        answers, silent = self._stored(names)
        if silent:
            raise AdminError("; ".join(silent.values()))
        sizes = {}
        for broker, directories in answers.items():
            for directory in directories:
                for (topic, number), size in directory.coming.items():
                    sizes[topic, number, broker] = size
        return sizes

    def _stored(self, wanted: Mapping[int, Iterable[Name]]) -> tuple[dict[int, list[Stored]], dict[int, str]]:
        """Ask brokers in parallel for replicas on their disks; also return those that did not answer."""

        def ask(broker: int, endpoint: Endpoint) -> list[Stored]:
            with MovesNode(endpoint) as node:
                return node.stored(wanted[broker])

        return ask_all({broker: self.endpoints[broker] for broker in wanted}, ask)

    def set_rates(self, brokers: Mapping[int, Mapping[str, Optional[str]]]) -> list[str]:
        """Set or remove the throttle rates on each broker; return the errors."""

        def ask(broker: int, endpoint: Endpoint) -> list[str]:
            with MovesNode(endpoint) as node:
                return list(node.alter(BROKER, {str(broker): brokers[broker]}).values())

        away = {broker: ["not serving"] for broker in brokers if broker not in self.endpoints}
        answers, silent = ask_all({broker: self.endpoints[broker] for broker in brokers if broker not in away}, ask)
        refused = {**away, **answers, **{broker: [why] for broker, why in silent.items()}}
        errors = []
        for broker in sorted(refused):
            errors += [f"{self.name(broker)}: {why}" for why in refused[broker]]
        return errors


def rates_of(crew: Crew, batch: Batch, leaders: Mapping[Name, int]) -> dict[Name, float]:
    """Measure how many bytes per second producers write to the moving partitions."""
    wanted = {(move.topic, move.number) for move in batch.moves if move.adding}
    brokers = {leaders[name] for name in wanted if name in leaders}
    if not wanted:
        return {}
    before, started = crew.stored(wanted, brokers), time.monotonic()
    time.sleep(RATE_SECONDS)
    after, seconds = crew.stored(wanted, brokers), time.monotonic() - started
    return {
        name: max(after.get((*name, leaders[name]), 0) - before.get((*name, leaders[name]), 0), 0) / seconds
        for name in wanted
        if name in leaders
    }


def too_slow(
    batch: Batch, rates: Mapping[Name, float], leaders: Mapping[Name, int], throttle: int
) -> Optional[tuple[int, float]]:
    """Return a broker whose moves would never finish with this throttle, and its incoming bytes per second."""
    needs: dict[tuple[int, str], float] = defaultdict(float)
    for move in batch.moves:
        name = move.topic, move.number
        for broker in move.adding:
            needs[broker, FOLLOWER_RATE] += rates.get(name, 0.0)
        needs[leaders.get(name, -1), LEADER_RATE] += rates.get(name, 0.0) * len(move.adding)
    worst = max(needs.items(), key=lambda item: (item[1], item[0]), default=((-1, ""), 0.0))
    return (worst[0][0], worst[1]) if worst[1] >= throttle else None


def find_refusal(crew: Crew, batch: Batch, throttle: int) -> str:
    """Return why the moves would never finish with this throttle; empty if they will."""
    leaders = {(partition.topic, partition.number): partition.leader for partition in crew.node.metadata().partitions}
    bottleneck = too_slow(batch, rates_of(crew, batch, leaders), leaders, throttle)
    if bottleneck is None:
        return ""
    broker, needed = bottleneck
    return (
        f"the moves would never finish with a throttle of {format_size(throttle)}/s: the moving partitions of {crew.name(broker)} "
        f"receive {format_size(int(needed))}/s meanwhile. Raise kafka_balance_throttle to at least twice that, or exclude the topic"
    )


def throttled_replicas(batch: Batch) -> dict[str, dict[str, Optional[str]]]:
    """Return the source and target replicas of each topic in Kafka's format."""
    throttled: dict[str, dict[str, list[str]]] = {}
    for move in sorted(batch.moves):
        if move.adding:
            keys = throttled.setdefault(move.topic, {LEADER_REPLICAS: [], FOLLOWER_REPLICAS: []})
            keys[LEADER_REPLICAS] += [f"{move.number}:{broker}" for broker in move.before]
            keys[FOLLOWER_REPLICAS] += [f"{move.number}:{broker}" for broker in move.adding]
    return {topic: {key: ",".join(values) for key, values in keys.items()} for topic, keys in throttled.items()}


def throttled_brokers(crew: Crew, batch: Batch, throttle: int) -> dict[int, dict[str, Optional[str]]]:
    """Return the throttle rates for each broker of a batch."""
    rates_by_broker: dict[int, dict[str, Optional[str]]] = {}
    for move in batch.moves:
        for broker in {*move.before, *move.after} if move.adding else ():
            rates_by_broker.setdefault(broker, {}).update({LEADER_RATE: str(throttle), FOLLOWER_RATE: str(throttle)})
    for disk_move in batch.disk_moves:
        rates_by_broker.setdefault(disk_move.broker, {})[DISK_RATE] = str(throttle)
    return {broker: rates for broker, rates in rates_by_broker.items() if broker in crew.endpoints}


def describe_moves(moves: Iterable[Move]) -> Reassign:
    """Return moves as an action for the guard."""
    return Reassign({move.name: move.after for move in moves})


def start_moves(crew: Crew, batch: Batch, throttle: int, known: Known) -> list[str]:
    """Set the throttles, choose the directories, and start the moves if the guard permits them; return the errors."""
    require_safe(describe_moves(batch.moves), known)
    problems = crew.set_rates(throttled_brokers(crew, batch, throttle))
    refused = crew.node.alter(TOPIC, throttled_replicas(batch))
    problems += [f"{topic}: {why}" for topic, why in refused.items()]
    if problems:
        return [f"cannot set the throttle: {problem}" for problem in problems]
    problems = _choose_directories(crew, batch)
    if batch.moves:
        rejected = crew.node.reassign({(move.topic, move.number): move.after for move in batch.moves})
        problems += [f"{name[0]}-{name[1]}: {why}" for name, why in rejected.items()]
    return problems + _elect(crew, batch)


def _elect(crew: Crew, batch: Batch) -> list[str]:
    """Elect the preferred leaders, including those that have just changed."""
    reordered = {(move.topic, move.number) for move in batch.moves if not move.adding}
    wanted = [Partition(*name, -1, (), ()) for name in sorted({*batch.elections, *reordered})]
    return [f"{name}: {why}" for name, why in crew.node.elect_preferred(wanted).items()]


def _choose_directories(crew: Crew, batch: Batch) -> list[str]:
    wanted: dict[int, dict[str, list[Name]]] = {}
    for move in batch.moves:
        for broker, path in move.directories.items():
            wanted.setdefault(broker, {}).setdefault(path, []).append((move.topic, move.number))
    for disk_move in batch.disk_moves:
        wanted.setdefault(disk_move.broker, {}).setdefault(disk_move.target, []).append(
            (disk_move.topic, disk_move.number)
        )
    problems = []
    for broker, paths in sorted(wanted.items()):
        with MovesNode(crew.endpoints[broker]) as node:
            refused = node.choose_directories(paths)
        problems += [f"{name[0]}-{name[1]} on {crew.name(broker)}: {why}" for name, why in refused.items()]
    return problems


def watch_moves(crew: Crew, batch: Batch, seconds: float) -> BalanceResult:
    """Wait for the given time or until the batch is done; return its progress."""
    for _attempt in Wait(seconds):
        moving = crew.node.moving()
        coming = crew.coming(batch.disk_moves)
        left = [move for move in batch.moves if (move.topic, move.number) in moving]
        shifting = [
            disk_move
            for disk_move in batch.disk_moves
            if (disk_move.topic, disk_move.number, disk_move.broker) in coming
        ]
        if not (left or shifting):
            break
    wanted = {(move.topic, move.number) for move in left}
    receivers: set[int] = set()
    for move in left:
        receivers.update(move.adding)
    received = crew.stored(wanted, receivers) if left else {}
    # For each unfinished replica, its size and the bytes that have arrived.
    parts = []
    for move in left:
        for broker in move.adding:
            parts.append((move.bytes, received.get((move.topic, move.number, broker), 0)))
    for disk_move in shifting:
        parts.append((disk_move.bytes, coming[disk_move.topic, disk_move.number, disk_move.broker]))
    return {
        "left": len(left) + len(shifting),
        "copied": batch.copied - sum(max(whole - part, 0) for whole, part in parts),
        "came": sum(part for _whole, part in parts),
    }


def clear_throttles(crew: Crew, topics: Mapping[str, Iterable[str]], brokers: Mapping[int, Iterable[str]]) -> list[str]:
    """Remove the given throttle keys of topics and brokers; return the errors. Deleted topics are skipped."""
    there = {partition.topic for partition in crew.node.metadata().partitions}
    gone: dict[str, dict[str, Optional[str]]] = {
        topic: dict.fromkeys(keys) for topic, keys in topics.items() if topic in there
    }
    refused = crew.node.alter(TOPIC, gone)
    problems = [f"{topic}: {why}" for topic, why in refused.items()]
    return problems + crew.set_rates({broker: dict.fromkeys(keys) for broker, keys in brokers.items()})


def cancel_moves(crew: Crew, names: Iterable[Name]) -> list[str]:
    """Cancel running moves; return the errors. A move that has just ended is not an error."""
    wanted: dict[Name, Optional[Iterable[int]]] = dict.fromkeys(names)
    refused = crew.node.reassign(wanted) if wanted else {}
    return [f"{name[0]}-{name[1]}: {why}" for name, why in refused.items() if not ENDED.search(why)]


def shift_back(crew: Crew, shifting: Mapping[tuple[str, int, int], tuple[str, str]]) -> list[str]:
    """Keep replicas in the directories that they were about to leave."""
    moves = (DiskMove(*name, target, source, 0) for name, (source, target) in sorted(shifting.items()))
    return _choose_directories(crew, Batch(disk_moves=tuple(moves)))


def find_paused(crew: Crew, brokers: Iterable[int]) -> list[str]:
    """Return the names of the brokers that need a restart after `shift_back`. One that does not answer may need it too."""

    def ask(_broker: int, endpoint: Endpoint) -> bool:
        with MovesNode(endpoint) as node:
            return resumes_cleaning(node.supported_features())

    endpoints = {broker: crew.endpoints[broker] for broker in sorted(brokers)}
    resumes, _silent = ask_all(endpoints, ask)
    return [crew.name(broker) for broker in endpoints if not resumes.get(broker)]
