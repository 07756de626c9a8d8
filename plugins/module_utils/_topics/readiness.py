# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Wait until new partitions accept writes.

A new partition has a leader and a full ISR in the metadata before any broker has created its log. With thousands of partitions, the
logs can take longer than replica.lag.time.max.ms. The leaders then shrink the ISRs, and reject writes until the followers are back.
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterator
from typing import NamedTuple

from .._admin.node import POLL_SECONDS, AdminError, BehindError, ask_all
from .._admin.topics import BrokerNode, Metadata, Partition
from .._base.endpoint import Endpoint
from .._base.text import shorten_names
from .._base.waiting import Wait
from .plan import TopicPlan

# Each attempt reads all partitions from brokers that are busy.
PAUSE_SECONDS, NAMED = 1.0, 5


class Replica(NamedTuple):
    """A partition on one broker."""

    broker: int
    partition: Partition


def wait_for_leaders(node: BrokerNode, plan: TopicPlan, timeout: float) -> list[str]:
    """Wait until every new partition has a leader; return the topics without, after `timeout` seconds without progress."""
    wanted = {topic.name: topic.partitions or 1 for topic in plan.create}
    wanted.update({name: after for name, (_before, after) in plan.grow.items()})
    wait = Wait(stall=timeout, pause=POLL_SECONDS)
    for _attempt in wait:
        led: dict[str, int] = defaultdict(int)
        try:
            for partition in node.metadata().partitions if wanted else ():
                led[partition.topic] += partition.leader >= 0
        except BehindError as problem:
            return [f"the changes are stored, but it is unknown whether all partitions have leaders: {problem}"]
        missing = [name for name, count in sorted(wanted.items()) if led[name] < count]
        if not missing:
            break
        wait.note_remaining(len(missing))
    return [f"{name} has partitions without a leader after {timeout:.0f} s" for name in missing]


def wait_for_replicas(node: BrokerNode, plan: TopicPlan, timeout: float) -> list[str]:
    """Wait until the new replicas exist and are in sync; return a warning after `timeout` seconds without progress."""
    first_new = {topic.name: 0 for topic in plan.create}
    first_new.update({name: before for name, (before, _after) in plan.grow.items()})
    if not first_new:
        return []
    try:
        late = _wait_for(_find_absent, node, first_new, timeout)
        late = late or _wait_for(_find_out_of_sync, node, first_new, timeout)
    except AdminError as problem:
        return [f"it is unknown whether the new partitions accept writes yet: {problem}. Run kraftops.kafka.status"]
    if not late:
        return []
    topics = shorten_names(sorted({replica.partition.topic for replica in late}), NAMED)
    brokers = ", ".join(map(str, sorted({replica.broker for replica in late})))
    return [
        f"the new partitions of {topics} may reject writes, because their replicas on broker {brokers} are not ready after "
        f"{timeout:.0f} s without progress. Run kraftops.kafka.doctor"
    ]


def _wait_for(
    find_late: Callable[[Metadata, list[Replica]], list[Replica]],
    node: BrokerNode,
    first_new: dict[str, int],
    timeout: float,
) -> list[Replica]:
    wait = Wait(stall=timeout, pause=PAUSE_SECONDS)
    for _attempt in wait:
        metadata = node.metadata()
        late = find_late(metadata, list(_list_new_replicas(metadata, first_new)))
        if not late:
            break
        wait.note_remaining(len(late))
    return late


def _list_new_replicas(metadata: Metadata, first_new: dict[str, int]) -> Iterator[Replica]:
    """Kafka also places replicas on fenced brokers, which create them only when they return."""
    for partition in metadata.partitions:
        if partition.topic in first_new and partition.number >= first_new[partition.topic]:
            yield from (Replica(broker, partition) for broker in partition.replicas if broker in metadata.brokers)


def _find_absent(metadata: Metadata, replicas: list[Replica]) -> list[Replica]:
    """Return the replicas without a log, and those of brokers that do not answer."""

    def read_logs(node_id: int, endpoint: Endpoint) -> dict[str, int]:
        with BrokerNode(endpoint) as broker:
            return broker.log_ends(replica.partition for replica in replicas if replica.broker == node_id)

    endpoints = {replica.broker: metadata.brokers[replica.broker].endpoint for replica in replicas}
    logs, _silent = ask_all(endpoints, read_logs)
    return [replica for replica in replicas if replica.partition.name not in logs.get(replica.broker, {})]


def _find_out_of_sync(_metadata: Metadata, replicas: list[Replica]) -> list[Replica]:
    return [replica for replica in replicas if replica.broker not in replica.partition.isr]
