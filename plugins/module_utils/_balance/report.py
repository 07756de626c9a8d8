# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Report on the balance of a cluster: the imbalance, leftovers of earlier moves, and the plan."""

from __future__ import annotations

from collections.abc import Iterable

from .._base.text import count_things
from .._results.balance import (
    BalancePlan,
    PlainBatch,
    PlainDiskMove,
    PlainMove,
)
from .cluster import Layout, Wishes
from .collect import ClusterState
from .execute import Batch
from .plan import DiskMove, Move, Plan
from .text import shorten_lines

# The controller accepts at most 10,000 records per request.
FREE_AT_ONCE = 1000


def describe_leftovers(state: ClusterState, cluster: str) -> list[str]:
    """Return the leftovers of earlier moves: running moves, and throttles."""
    lines = [
        f"{topic}-{number} is being moved to {', '.join(state.layout.name(node) for node in move.adding) or 'fewer brokers'}"
        for (topic, number), move in sorted(state.moving.items())
    ]
    lines = shorten_lines(lines, "partitions being moved")
    lines += shorten_lines(
        [
            f"{topic}-{number} is being moved to {paths[1]} on {state.layout.name(node)}"
            for (topic, number, node), paths in sorted(state.shifting.items())
        ],
        "replicas being moved",
    )
    throttles = []
    for node, rates in sorted(state.rates.items()):
        throttles += [f"{state.layout.name(node)} has {key}={value}" for key, value in sorted(rates.items())]
    for topic, keys in sorted(state.throttled.items()):
        throttles += [f"topic {topic} has {key}" for key in sorted(keys)]
    lines += shorten_lines(throttles, "throttles")
    execute, cancel = (f"-e kafka_balance_{action}={cluster or 'true'}" for action in ("execute", "cancel"))
    if state.leftover:
        lines.append(
            f"nothing is being moved, so these leftover throttles only slow replication; {cancel} removes them"
        )
    elif lines:
        lines.append(f"{execute} finishes these moves and continues with the plan; {cancel} reverts them")
    return lines


def describe_limits(state: ClusterState, layout: Layout, wishes: Wishes) -> list[str]:
    """Return the limitations of the report and the plan."""
    lines = [
        f"{layout.name(node)} did not report its disks and is skipped: {why}" for node, why in state.silent.items()
    ]
    lines += [
        f"{broker.name} is not serving; the plan counts its replicas where they are now. "
        f"If it will not return: -e kafka_balance_drain={broker.name}"
        for node, broker in sorted(layout.brokers.items())
        if not broker.serves and node not in state.silent and node not in wishes.drain
    ]
    racks = {broker.rack for broker in layout.brokers.values()}
    kept = {broker.rack for node, broker in layout.brokers.items() if node not in wishes.drain}
    if kept < racks:
        lines.append(
            f"without the drained brokers, replicas can use only {count_things(len(kept), 'rack')} of {len(racks)}"
        )
    return lines


def plain_move(move: Move) -> PlainMove:
    """Return a move for JSON."""
    return {
        "topic": move.topic,
        "number": move.number,
        "before": move.before,
        "after": move.after,
        "bytes": move.bytes,
        "directories": {str(node): path for node, path in move.directories.items()},
    }


def plain_disk_move(move: DiskMove) -> PlainDiskMove:
    """Return a move between directories for JSON."""
    return {
        "topic": move.topic,
        "number": move.number,
        "broker": move.broker,
        "source": move.source,
        "target": move.target,
        "bytes": move.bytes,
    }


def plain_plan(plan: Plan) -> BalancePlan:
    """Return a plan for JSON."""
    return {
        "elections": [[partition.topic, partition.number] for partition in plan.elections],
        "reorders": [plain_move(move) for move in plan.reorders],
        "moves": [plain_move(move) for move in plan.moves],
        "disk_moves": [plain_disk_move(disk_move) for disk_move in plan.disk_moves],
        "bytes": plan.copied,
        "disk_bytes": plan.shifted,
    }


def move_of(given: PlainMove) -> Move:
    """Return a move read from JSON."""
    return Move(
        str(given["topic"]),
        int(given["number"]),
        tuple(given["before"]),
        tuple(given["after"]),
        int(given.get("bytes", 0)),
        {int(node): str(path) for node, path in (given.get("directories") or {}).items()},
    )


def batch_of(given: PlainBatch) -> Batch:
    """Return a batch read from JSON."""
    return Batch(
        tuple((str(topic), int(number)) for topic, number in given.get("elections") or ()),
        tuple(move_of(move) for move in given.get("moves") or ()),
        tuple(DiskMove(**disk_move) for disk_move in given.get("disk_moves") or ()),
    )


def under_way(state: ClusterState) -> PlainBatch:
    """Return the running moves as a batch that a run can take over."""
    sizes = {(partition.topic, partition.number): partition.bytes for partition in state.layout.partitions}
    moves = [
        plain_move(Move(*name, move.before, move.after, sizes.get(name, 0)))
        for name, move in sorted(state.moving.items())
    ]
    shifted = [
        DiskMove(topic, number, node, *paths, sizes.get((topic, number), 0))
        for (topic, number, node), paths in sorted(state.shifting.items())
    ]
    return {"elections": [], "moves": moves, "disk_moves": [plain_disk_move(disk_move) for disk_move in shifted]}


def plan_batches(planned: BalancePlan, most: int) -> Iterable[PlainBatch]:
    """Divide a plan into batches: first everything that moves no data, then up to `most` partitions at a time."""
    elections, reorders = planned["elections"], planned["reorders"]
    for start in range(0, max(len(elections), len(reorders)), FREE_AT_ONCE):
        end = start + FREE_AT_ONCE
        yield {"elections": elections[start:end], "moves": reorders[start:end], "disk_moves": []}
    for start in range(0, len(planned["moves"]), most):
        yield {"elections": [], "moves": planned["moves"][start : start + most], "disk_moves": []}
    for start in range(0, len(planned["disk_moves"]), most):
        yield {"elections": [], "moves": [], "disk_moves": planned["disk_moves"][start : start + most]}
