# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Decide which replication factors change: the declared ones, and those of the internal topics."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import replace

from .._base.internal_topics import INTERNAL_TOPICS
from .._base.text import count_things, shorten_names
from .._guard.actions import Known
from .cluster import Layout, Placed, Wishes
from .fair_shares import taking_part
from .plan import Move


def add_factors(wishes: Wishes, layout: Layout, declared: Mapping[str, int], least: int) -> tuple[Wishes, list[str]]:
    """Return the wishes with the factors, and a line for each internal topic that has fewer replicas than `least`.

    No one has asked for those by name, so one that cannot get them stays as it is, and holds up no other move.
    """
    # Any partition counts: an interrupted change leaves a topic with both factors.
    factors = {
        item.topic: declared[item.topic]
        for item in layout.partitions
        if declared.get(item.topic, len(item.replicas)) != len(item.replicas)
    }
    raised, lines = {}, []
    for topic in sorted(INTERNAL_TOPICS - declared.keys()):
        short = [item for item in layout.partitions if item.topic == topic and len(item.replicas) < least]
        if not short:
            continue
        why = _explain_staying(short, layout, wishes, least)
        if not why:
            raised[topic] = least
        has = count_things(min(len(item.replicas) for item in short), "replica")
        outcome = f"it is left unchanged, because {why}" if why else "the plan adds the missing ones"
        lines.append(f"{topic} has {has}, and kafka_replication_factor is {least}; {outcome}")
    return replace(wishes, factors=factors, least_factors=raised), lines


def _explain_staying(short: list[Placed], layout: Layout, wishes: Wishes, least: int) -> str:
    """Return why the partitions of a topic cannot all get `least` replicas; empty if they can."""
    if wishes.leaves(short[0].topic):
        return "it is in kafka_balance_exclude_topics"
    if any(item.leader < 0 for item in short):
        return "a partition has no leader to copy from"
    taking = set(taking_part(layout, wishes))
    if any(len(taking.union(item.replicas) - wishes.drain) < least for item in short):
        return "too few brokers are serving, apart from drained and excluded ones"
    return ""


def describe_pauses(moves: Iterable[Move], known: Known) -> list[str]:
    """Return a warning about partitions that get replicas while they have fewer than their minimum.

    Kafka caps min.insync.replicas at the number of replicas, and counts a new one before it is in sync.
    """
    growing = {move.name for move in moves if len(move.after) > len(move.before)}
    paused = {
        item.topic for item in known.partitions or () if item.name in growing and len(item.replicas) < item.min_isr
    }
    why = "fewer replicas than min.insync.replicas, so each partition rejects writes with acks=all until its new ones are in sync"
    return [f"{shorten_names(sorted(paused))}: {why}"] if paused else []
