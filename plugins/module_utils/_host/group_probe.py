# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""What the lag exporters do not see: the positions of share groups, and partitions that an open transaction holds."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from .._admin.groups import SHARE, Share
from .._admin.moves import Name
from .._admin.node import AdminError, ask_all
from .._admin.topics import LATEST, Metadata
from .._base.endpoint import Endpoint
from .._files.textfile import Gauge
from .._monitoring.lag_filters import Filters
from .probe_limit import LONGEST_MS, ProbedNode


class Offsets(NamedTuple):
    """What one broker reports about the groups that it coordinates, and the partitions that it leads."""

    shares: Mapping[str, Mapping[Name, Share]]
    stable: Mapping[Name, int]


def read_offsets(metadata: Metadata) -> list[Offsets]:
    """Ask all brokers; skip those that do not answer."""

    def ask(node_id: int, endpoint: Endpoint) -> Offsets:
        led = [(item.topic, item.number) for item in metadata.partitions if item.leader == node_id]
        with ProbedNode(endpoint, longest_ms=LONGEST_MS) as node:
            stable = node.find_held(node.find_offsets(dict.fromkeys(led, LATEST)))
            groups = [name for name, group in node.list_groups().items() if group.protocol == SHARE]
            try:
                return Offsets(node.read_shares(groups), stable)
            except AdminError:  # the state of share groups is on other brokers, which may be down
                return Offsets({}, stable)

    return list(ask_all(metadata.endpoints, ask)[0].values())


def group_metrics(answers: list[Offsets], filters: Filters) -> list[Gauge]:
    """Return the metrics. A group or partition that has just moved to another broker may be in two answers."""
    starts = Gauge("kafka_sharegroup_start_offset", "First offset that a share group has not finished.")
    lags = Gauge("kafka_sharegroup_lag", "Messages that a share group has not finished.")
    stable = Gauge("kafka_partition_last_stable_offset", "First offset of a partition's oldest open transaction.")
    shares: dict[str, Mapping[Name, Share]] = {}
    offsets: dict[Name, int] = {}
    for answer in answers:
        shares.update(answer.shares)
        offsets.update(answer.stable)
    for group, found in sorted(shares.items()):
        for (topic, number), share in sorted(item for item in found.items() if filters.covers(group, item[0][0])):
            starts.add(share.start, consumergroup=group, topic=topic, partition=str(number))
            if share.lag is not None:
                lags.add(share.lag, consumergroup=group, topic=topic, partition=str(number))
    for (topic, number), offset in sorted(offsets.items()):
        stable.add(offset, topic=topic, partition=str(number))
    return [starts, lags, stable]
