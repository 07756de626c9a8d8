# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Measure how many bytes per second each partition receives, from the growth of its leader's replica.

Kafka counts bytes only by topic, and offsets say nothing about the size of messages.
"""

from __future__ import annotations

import time
from collections import defaultdict
from collections.abc import Iterable, Mapping
from typing import NamedTuple

from .._admin.moves import MovesNode, Name, collect_sizes
from .._admin.node import ask_all
from .._base.endpoint import Endpoint
from .._base.waiting import Wait
from .collect import connect_cluster
from .traffic import IDLE

INTERVALS = 12
# The part of the time after which an idle cluster is not watched any longer.
FIRST_LOOK = 0.25


class Sample(NamedTuple):
    """The sizes of the replicas that a broker leads, at one moment."""

    moment: float
    sizes: Mapping[Name, int]


class Growth:
    """The growth of partitions over the intervals between samples."""

    def __init__(self) -> None:
        """Start without samples."""
        self.last: dict[int, Sample] = {}
        self.bytes: dict[Name, int] = defaultdict(int)
        self.seconds: dict[Name, float] = defaultdict(float)

    def add(self, broker: int, sample: Sample) -> None:
        """Count the interval since the broker's last sample, except for partitions that retention or compaction has shrunk."""
        last = self.last.get(broker, Sample(0.0, {}))
        for name, size in sample.sizes.items():
            if name in last.sizes and size >= last.sizes[name]:
                self.bytes[name] += size - last.sizes[name]
                self.seconds[name] += sample.moment - last.moment
        self.last[broker] = sample

    def list_rates(self) -> dict[str, int]:
        """Return the bytes per second of the partitions that have grown, by name."""
        return {f"{name[0]}-{name[1]}": round(size / self.seconds[name]) for name, size in self.bytes.items() if size}


def measure_rates(bootstrap: Iterable[Endpoint], seconds: float) -> dict[str, int]:
    """Watch the cluster, and return the bytes per second by partition. A broker that misses a sample gets a longer interval."""
    with connect_cluster(bootstrap) as node:
        metadata = node.metadata()
    led: dict[int, list[Name]] = defaultdict(list)
    for partition in metadata.partitions:
        led[partition.leader].append((partition.topic, partition.number))

    def ask(broker: int, endpoint: Endpoint) -> Sample:
        with MovesNode(endpoint) as leader:
            # The broker reads the sizes at once; decoding a long answer takes a time that varies.
            return Sample(time.monotonic(), collect_sizes(leader.stored(led[broker])))

    leaders = {broker: endpoint for broker, endpoint in metadata.endpoints.items() if broker in led}
    growth, wait = Growth(), Wait(seconds, pause=seconds / INTERVALS)
    for attempt in wait:
        samples, _silent = ask_all(leaders, ask)
        for broker, sample in samples.items():
            growth.add(broker, sample)
        if attempt and wait.elapsed >= FIRST_LOOK * seconds and sum(growth.list_rates().values()) < IDLE:
            break
    return growth.list_rates()
