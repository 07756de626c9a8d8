# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide which copy leads a partition whose last in-sync copy is lost.

The best copy is the one with the highest epoch, and of these the longest: it has all that any other has acknowledged.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass, field
from typing import NamedTuple, Optional

from .._base.text import count_things, shorten_names
from .._guard.actions import Copies, ElectUnclean, Known
from .._guard.verdict import judge_action
from .._host.metadata_log import Position

VARIABLE = "kafka_recover_without"
SHOWN = 20
# By broker whose disks were read, the end of each copy that it has.
Ends = Mapping[int, Mapping[str, Position]]


class Choice(NamedTuple):
    """The copies of a partition that were read, the best first, and the broker that is to lead it, if any."""

    partition: Copies
    ranked: list[int]
    leader: Optional[int]


@dataclass(frozen=True)
class Election:
    """What a recovery would do. With problems, nothing is elected."""

    lines: list[str]
    problems: list[str] = field(default_factory=list)
    leaders: dict[str, int] = field(default_factory=dict)


def choose_leader(partition: Copies, known: Known, ends: Ends) -> Choice:
    """Choose the best copy, unless its broker has only to be started: that loses nothing, and needs no unclean election."""
    serving = known.serving(partition)
    found = [node for node in partition.replicas if partition.name in ends.get(node, {})]
    ranked = sorted(found, key=lambda node: (ends[node][partition.name], node in serving), reverse=True)
    comes_back = partition.awaited & set(found) - serving
    return Choice(partition, ranked, ranked[0] if ranked and ranked[0] in serving and not comes_back else None)


def plan_election(known: Known, ends: Ends, given_up: Collection[int]) -> Election:
    """Plan the elections of one cluster. Without brokers that the operator has `given_up`, only describe them."""
    if known.partitions is None:
        return Election([], [f"no broker answered ({known.reason}). Start Kafka on the brokers that have their disks"])
    choices = [choose_leader(item, known, ends) for item in known.partitions if item.leader < 0]
    if not choices:
        return Election(["every partition has a leader. There is nothing to recover"])
    elected = [choice for choice in choices if choice.leader is not None]
    leaders = {choice.partition.name: choice.ranked[0] for choice in elected}
    lost = {node for choice in elected for node in set(choice.partition.replicas) - known.serving(choice.partition)}
    lines = [
        f"{count_things(len(choices), 'partition')} without a leader",
        *(_describe_choice(choice, known, ends) for choice in choices[:SHOWN]),
        *([f"and {len(choices) - SHOWN} more"] if len(choices) > SHOWN else []),
        *_describe_others(choices, known),
        *_describe_loss(elected, known),
    ]
    problems = [*_find_unread(elected, known, ends), *_find_moving(elected, known)]
    if not given_up:
        names = ",".join(known.name(node) for node in sorted(lost))
        advice = [f"if the copies on {names} are lost for good, recover with -e {VARIABLE}={names}"] if elected else []
        return Election([*lines, *problems, *advice])
    problems += map(str, judge_action(ElectUnclean(leaders, frozenset(given_up)), known))
    return Election(lines, problems, {} if problems else leaders)


def _describe_choice(choice: Choice, known: Known, ends: Ends) -> str:
    name = choice.partition.name
    copies = [
        f"{known.name(node)} epoch {ends[node][name].epoch}, offset {ends[node][name].offset}" for node in choice.ranked
    ]
    others = (node for node in choice.partition.replicas if node not in choice.ranked)
    missing = [f"{known.name(node)} {'has no copy' if node in ends else 'was not read'}" for node in others]
    best = f". The best is on {known.name(choice.ranked[0])}" if copies else ""
    return f"{name}: {'; '.join([*copies, *missing])}{best}"


def _describe_others(choices: list[Choice], known: Known) -> Iterator[str]:
    """Yield the way for the partitions that get no leader here."""
    waiting: dict[int, list[str]] = {}
    for choice in (choice for choice in choices if choice.leader is None and choice.ranked):
        stopped = [node for node in choice.ranked if node not in known.serving(choice.partition)]
        node = next((node for node in stopped if node in choice.partition.awaited), stopped[0])
        waiting.setdefault(node, []).append(choice.partition.name)
    for node, names in sorted(waiting.items()):
        yield (
            f"{known.name(node)} still has its copy of {shorten_names(names, 3)}, so no other is elected. Start Kafka there (with "
            "replace.yml if it has lost another disk), and run this again"
        )
    gone = [choice.partition.name for choice in choices if not choice.ranked]
    if gone:
        yield f"no copy of {shorten_names(gone, 3)} was found. Bring a disk back; replace.yml asks before it gives them up"


def _describe_loss(elected: list[Choice], known: Known) -> Iterator[str]:
    """Yield what may be lost. With acks=all, a message is on at least min.insync.replicas brokers."""
    exposed = [
        partition.name
        for partition, ranked, _leader in elected
        if len(set(partition.replicas) - set(ranked)) >= min(partition.min_isr, len(partition.replicas))
    ]
    if exposed:
        yield f"{shorten_names(exposed, 3)}: messages after the best copy's offset are lost, even those acknowledged with acks=all"
    if len(exposed) < len(elected):
        yield (
            f"{count_things(len(elected) - len(exposed), 'partition')}: the best copy has every message acknowledged with acks=all, "
            "unless its host lost power before it had written them. Later ones, sent with acks=1 or 0, are lost"
        )


def _find_unread(elected: list[Choice], known: Known, ends: Ends) -> Iterator[str]:
    unread = {node for choice in elected for node in known.serving(choice.partition)} - ends.keys()
    if unread:
        names = shorten_names(known.name(node) for node in sorted(unread))
        yield f"{names} may have a better copy, but its disks were not read. Make the host reachable, and run again without --limit"


def _find_moving(elected: list[Choice], known: Known) -> Iterator[str]:
    """Yield the partitions for which Kafka cannot be made to elect the best copy: a move in progress fixes the order of the replicas."""
    for partition, _ranked, leader in elected:
        before = [
            node for node in partition.replicas[: partition.replicas.index(leader)] if node in known.serving(partition)
        ]
        if partition.is_moving and before:
            names = ",".join(map(known.name, before))
            yield (
                f"{partition.name} is being moved, so Kafka would elect {known.name(before[0])} and not the best copy. "
                f"Stop Kafka on {names}, add it to {VARIABLE}, and run again"
            )
