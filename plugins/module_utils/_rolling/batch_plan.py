# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Batches in the plan of a rolling restart: which nodes always go alone, and how the turns are shown."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Union

from .._base.text import count_things
from .._results.turns import BatchesResult, FormedBatch
from .batches import Batch
from .order import BROKER, UNHEALTHY

FIRST = "the first broker proves the change"
NO_PARTNER = "no other broker of the rack is left to join"


def explain_singles(hosts: Sequence[str], places: Mapping[str, str], reasons: Mapping[str, str]) -> dict[str, str]:
    """Return the restarting nodes of a cluster that go alone whatever the placement is, each with the reason.

    `places` are the reasons for their order in the plan, and `reasons` has the brokers whose turn is more than a restart.
    """
    singles = {}
    for host in hosts:
        if places[host] == UNHEALTHY:
            singles[host] = "an unhealthy node goes alone"
        elif not places[host].startswith(BROKER):
            singles[host] = "a controller goes alone"
        elif host in reasons:
            singles[host] = reasons[host]
        elif FIRST not in singles.values():
            singles[host] = FIRST
    return singles


def write_batch(batch: Batch) -> FormedBatch:
    """Return a batch as plain data."""
    return {
        "hosts": batch.hosts,
        "rack": batch.rack,
        "why": batch.why,
        "partitions": batch.partitions,
        "unavailable": batch.unavailable,
        "link_now": batch.link_now,
        "link_predicted": batch.link_predicted,
    }


def read_batches(answer: BatchesResult, candidates: Sequence[str]) -> list[Batch]:
    """Return the batches in a result of kafka_restart_batches. If the module has failed, each candidate goes alone."""
    if "batches" in answer:
        return [Batch(**batch) for batch in answer["batches"]]
    why = f"the placement could not be read: {' '.join(str(answer.get('msg') or 'no answer').split())}"
    return [Batch([host], "", why) for host in candidates]


def describe_batch(batch: Batch) -> str:
    """Return what the turn of several brokers means for the cluster."""
    parts = [f"together in rack {batch.rack}" if batch.rack else "together"]
    parts += [f"{count_things(batch.partitions, 'partition')} without one replica"]
    parts += [f"{batch.unavailable} of them unavailable, because they have no other"] if batch.unavailable else []
    parts += [f"busiest link {batch.link_now:.0%} now, {batch.link_predicted:.0%} predicted"]
    parts += [f"a separate turn, because {batch.why}"] if batch.why else []
    return "; ".join(parts)


def describe_turns(
    cluster: str, size: Union[int, str], singles: Mapping[str, str], batches: Sequence[Batch]
) -> list[str]:
    """Return the turns of a cluster as lines for people. Nodes that go alone for the same reason share a line."""
    by_reason: dict[str, list[str]] = {}
    for host, why in singles.items():
        by_reason.setdefault(why, []).append(host)
    nodes = count_things(len(singles) + sum(len(batch.hosts) for batch in batches), "node")
    return [
        f"{cluster}: {count_things(len(singles) + len(batches), 'turn')} for {nodes} (kafka_roll_batch_size: {size}):",
        *(
            f"  {', '.join(hosts)}: {'one at a time' if hosts[1:] else 'alone'}, because {why}"
            for why, hosts in by_reason.items()
        ),
        *(f"  {', '.join(batch.hosts)}: {describe_batch(batch)}" for batch in batches),
    ]
