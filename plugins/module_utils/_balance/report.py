# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Report on the balance of a cluster: the imbalance, leftovers of earlier moves, and the plan."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any

from .._base.text import count_things
from .cluster import Layout, Wishes
from .collect import Found
from .execute import Batch
from .plan import DiskMove, Move, Plan
from .text import shorten_lines

# The controller accepts at most 10,000 records per request.
FREE_AT_ONCE = 1000


def describe_leftovers(found: Found, cluster: str) -> list[str]:
    """Return the leftovers of earlier moves: running moves, and throttles."""
    lines = [
        f"{topic}-{number} is being moved to {', '.join(found.layout.name(node) for node in move.adding) or 'fewer brokers'}"
        for (topic, number), move in sorted(found.moving.items())
    ]
    lines = shorten_lines(lines, "partitions being moved")
    lines += shorten_lines(
        [
            f"{topic}-{number} is being moved to {paths[1]} on {found.layout.name(node)}"
            for (topic, number, node), paths in sorted(found.shifting.items())
        ],
        "replicas being moved",
    )
    throttles = [
        f"{found.layout.name(node)} has {key}={value}"
        for node, values in sorted(found.rates.items())
        for key, value in sorted(values.items())
    ]
    throttles += [f"topic {topic} has {key}" for topic, keys in sorted(found.throttled.items()) for key in sorted(keys)]
    lines += shorten_lines(throttles, "throttles")
    execute, cancel = (f"-e kafka_balance_{action}={cluster or 'true'}" for action in ("execute", "cancel"))
    if found.leftover:
        lines.append(
            f"nothing is being moved, so these leftover throttles only slow replication; {cancel} removes them"
        )
    elif lines:
        lines.append(f"{execute} finishes these moves and continues with the plan; {cancel} reverts them")
    return lines


def describe_limits(found: Found, layout: Layout, wishes: Wishes) -> list[str]:
    """Return the limitations of the report and the plan."""
    lines = [
        f"{layout.name(node)} did not report its disks and is skipped: {why}" for node, why in found.silent.items()
    ]
    lines += [
        f"{broker.name} is not serving; the plan counts its replicas where they are now. "
        f"If it will not return: -e kafka_balance_drain={broker.name}"
        for node, broker in sorted(layout.brokers.items())
        if not broker.serves and node not in found.silent and node not in wishes.drain
    ]
    racks = {broker.rack for broker in layout.brokers.values()}
    kept = {broker.rack for node, broker in layout.brokers.items() if node not in wishes.drain}
    if kept < racks:
        lines.append(
            f"without the drained brokers, replicas can use only {count_things(len(kept), 'rack')} of {len(racks)}"
        )
    return lines


def plain_move(move: Move) -> dict[str, Any]:
    """Return a move for JSON."""
    return {**move._asdict(), "directories": {str(node): path for node, path in move.directories.items()}}


def plain_plan(plan: Plan) -> dict[str, Any]:
    """Return a plan for JSON."""
    return {
        "elections": [[partition.topic, partition.number] for partition in plan.elections],
        "reorders": [plain_move(move) for move in plan.reorders],
        "moves": [plain_move(move) for move in plan.moves],
        "disk_moves": [disk_move._asdict() for disk_move in plan.disk_moves],
        "bytes": plan.copied,
        "disk_bytes": plan.shifted,
    }


def move_of(given: Mapping[str, Any]) -> Move:
    """Return a move read from JSON."""
    return Move(
        str(given["topic"]),
        int(given["number"]),
        tuple(given["before"]),
        tuple(given["after"]),
        int(given.get("bytes", 0)),
        {int(node): str(path) for node, path in (given.get("directories") or {}).items()},
    )


def batch_of(given: Mapping[str, Any]) -> Batch:
    """Return a batch read from JSON."""
    return Batch(
        tuple((str(topic), int(number)) for topic, number in given.get("elections") or ()),
        tuple(move_of(move) for move in given.get("moves") or ()),
        tuple(DiskMove(**disk_move) for disk_move in given.get("disk_moves") or ()),
    )


def under_way(found: Found) -> dict[str, Any]:
    """Return the running moves as a batch that a run can take over."""
    sizes = {(partition.topic, partition.number): partition.bytes for partition in found.layout.partitions}
    moves = [
        plain_move(Move(*name, move.before, move.after, sizes.get(name, 0)))
        for name, move in sorted(found.moving.items())
    ]
    shifted = [
        DiskMove(topic, number, node, *paths, sizes.get((topic, number), 0))
        for (topic, number, node), paths in sorted(found.shifting.items())
    ]
    return {"elections": [], "moves": moves, "disk_moves": [disk_move._asdict() for disk_move in shifted]}


def plan_batches(planned: Mapping[str, Any], most: int) -> Iterable[dict[str, Any]]:
    """Divide a plan into batches: first everything that moves no data, then up to `most` partitions at a time."""
    elections, reorders = planned["elections"], planned["reorders"]
    for start in range(0, max(len(elections), len(reorders)), FREE_AT_ONCE):
        end = start + FREE_AT_ONCE
        yield {"elections": elections[start:end], "moves": reorders[start:end], "disk_moves": []}
    for kind in ("moves", "disk_moves"):
        rows = planned[kind]
        for start in range(0, len(rows), most):
            yield {"elections": [], "moves": [], "disk_moves": [], kind: rows[start : start + most]}
