# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Describe the imbalance and the plan."""

from __future__ import annotations

from .._base.text import count_things, shorten_names
from .._base.units import format_duration, format_size
from .._results.balance import (
    Deviation,
    Measures,
    UnevenTopic,
)
from .cluster import Layout
from .plan import Move, Plan

LINES = 10
SMALL = 0.1
NUMBERS = ("no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine")


def spell_number(count: int) -> str:
    """Return a small number as a word."""
    return NUMBERS[count] if 0 <= count < len(NUMBERS) else str(count)


def format_percents(part: float, fair: float) -> tuple[str, str]:
    """Return two shares as percentages, small ones with a decimal to keep them distinguishable."""
    digits = 1 if 0 < fair < SMALL else 0
    return f"{part * 100:.{digits}f} %", f"{fair * 100:.{digits}f} %"


def shorten_lines(lines: list[str], what: str) -> list[str]:
    """Return the first lines, and how many more there are."""
    return lines if len(lines) <= LINES else [*lines[:LINES], f"... and {len(lines) - LINES} more {what}"]


def describe_imbalance(measured: Measures) -> list[str]:
    """Describe the imbalance, one finding per line; empty if the cluster is balanced."""
    partitions = measured["partitions"]
    racks = []
    for name, crowded in partitions["off_racks"].items():
        for rack, count in crowded.items():
            racks.append(f"{name} has {spell_number(count)} replicas in {rack_name(rack)}")
    lines = shorten_lines(racks, "such partitions")
    lines += shorten_lines([_describe_deviation(deviation) for deviation in measured["off"]], "such brokers")
    lines += shorten_lines([_describe_topic(topic) for topic in measured["topics"]], "such topics")
    if partitions["not_preferred"]:
        affected = count_things(len(partitions["not_preferred"]), "partition")
        verb = "is" if len(partitions["not_preferred"]) == 1 else "are"
        lines.append(
            f"{affected} {verb} not led by the preferred leader: {shorten_names(partitions['not_preferred'], 5)}"
        )
    if partitions["leaderless"]:
        lines.append(
            f"{count_things(len(partitions['leaderless']), 'partition')} without a leader: {shorten_names(partitions['leaderless'], 5)}"
        )
    return lines


def rack_name(rack: str) -> str:
    """Return the display name of a rack."""
    return f"rack {rack}" if rack else "no rack"


def _describe_deviation(deviation: Deviation) -> str:
    where = f"of its bytes in {deviation['path']}" if "path" in deviation else f"of {deviation['measure']}"
    part, fair = format_percents(deviation["part"], deviation["fair"])
    return f"{deviation['broker']} holds {part} {where} (fair share {fair})"


def _describe_topic(topic: UnevenTopic) -> str:
    led = f"{topic['leaders']} of {topic['partitions']} partitions of {topic['topic']}"
    return f"{topic['broker']} leads {led} (fair share {topic['fair']:g})"


def describe_remainder(then: Measures, has_traffic: bool = False) -> list[str]:
    """Describe the imbalance of leaders that remains after the plan; `then` is the result of `measure_layout` for that state."""
    if has_traffic:
        left = [*map(_describe_deviation, then["off"]), *map(_describe_topic, then["topics"])]
        return shorten_lines([f"{line}, even after the plan, which puts the traffic first" for line in left], "cases")
    brokers = [
        f"{_describe_deviation(deviation)}, even after the plan: no order of replicas spreads leaders better"
        for deviation in then["off"]
        if deviation["measure"] == "leaders"
    ]
    topics = [
        f"{_describe_topic(topic)}, even after the plan: no order of replicas spreads the leaders of all topics better"
        for topic in then["topics"]
    ]
    return shorten_lines(brokers, "such brokers") + shorten_lines(topics, "such topics")


def seconds_of(plan: Plan, throttle: int) -> float:
    """Return the minimum copy time: all brokers send and receive in parallel at the throttled rate."""
    return max([0, *_through(plan).values()]) / throttle


def _through(plan: Plan) -> dict[int, int]:
    """Return how many bytes each broker receives, and how many it sends if leaders send all copies."""
    through: dict[int, int] = {}
    for move in plan.moves:
        for node in move.adding:
            through[node] = through.get(node, 0) + move.bytes
        # A throttled leader serves all followers that are being added; negative keys are for sent bytes.
        given = -1 - move.before[0]
        through[given] = through.get(given, 0) + move.copied
    return through


def describe_plan(plan: Plan, layout: Layout, throttle: int) -> list[str]:
    """Describe the plan."""
    lines = []
    if plan.elections:
        lines.append(f"elect the preferred leader of {count_things(len(plan.elections), 'partition')}; moves no data")
    if plan.reorders:
        lines.append(f"change the preferred leader of {count_things(len(plan.reorders), 'partition')}; moves no data")
    if plan.moves:
        took = format_duration(seconds_of(plan, throttle))
        lines.append(
            f"move {count_things(len(plan.moves), 'partition')}, {format_size(plan.copied)} over the network, at least {took} "
            f"at {format_size(throttle)}/s"
        )
        lines += shorten_lines([f"  {describe_move(move, layout)}" for move in plan.moves], "partitions")
    if plan.disk_moves:
        lines.append(
            f"move {count_things(len(plan.disk_moves), 'replica')}, {format_size(plan.shifted)}, between disks of one broker"
        )
    if plan.unspread:
        why = "cannot be spread over the racks: no broker in another rack can take a replica"
        lines.append(f"{shorten_names(plan.unspread, 5)}: {why}")
    return lines + describe_refusals(plan)


def describe_refusals(plan: Plan) -> list[str]:
    """Return the requests that cannot be fulfilled."""
    remainders = (
        (
            plan.undrained,
            "cannot be moved off the drained brokers: no other broker can take a replica, or the topic is excluded",
        ),
        (plan.factorless, "cannot get the requested replication factor: too few brokers"),
    )
    return [f"{shorten_names(names, 5)}: {why}" for names, why in remainders if names]


def describe_move(move: Move, layout: Layout) -> str:
    """Describe a move: from which brokers to which."""
    gone = [layout.name(node) for node in move.before if node not in move.after]
    come = [layout.name(node) for node in move.adding]
    if not come:
        return f"{move.name}: off {', '.join(gone)}"
    source = f"{', '.join(gone)} -> " if gone else "also on "
    return f"{move.name}: {source}{', '.join(come)} ({format_size(move.copied)})"
