# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The three rounds of a load test, and how each stays within its time and its bytes."""

from __future__ import annotations

import math
from typing import NamedTuple

from .._results.load_test import LoadJob

# With acks=all, a slow follower slows every leader that it follows. Only a topic without followers shows which broker it is.
# At full speed, a message spends most of its time in the producer's buffer, so latency needs a round of its own.
REPLICATED, ALONE, LATENCY = "replicated", "alone", "latency"
# Kafka's tool prints its figures this often. Kafka 3.9 has no option for that, nor for a warm-up.
WINDOW_SECONDS = 5
# The most that Kafka stores beside a message, which is when it has a batch to itself.
OVERHEAD_BYTES = 80
SMALLEST_TEST = 64 << 20
# The latency round: its messages per second, and the most that it takes of another round's bytes and of the capacity.
LIGHT_PACE, LIGHT_SHARE = 200, 0.1


class Round(NamedTuple):
    """One round on one host. `messages` and `pace` (messages per second) are the bounds of each producer."""

    replicas: list[int]
    producers: int
    warm_windows: int
    windows: int
    messages: int
    pace: float

    @property
    def seconds(self) -> int:
        """How long the producers write at their full pace."""
        return round(self.messages / self.pace)


def divide_bytes(max_bytes: int, factor: int) -> int:
    """Return what a host may write in one round. The rounds add up, because Kafka frees a deleted topic's space a minute later."""
    return int(max_bytes / (factor + 1 + factor * LIGHT_SHARE))


def plan_round(job: LoadJob, name: str, capacity: float = math.inf) -> Round:
    """Spread the bytes over the whole time, so that a fast cluster does not use them up while the JVM is still cold."""
    windows = math.ceil(job["seconds"] / WINDOW_SECONDS)
    warm_windows = 2 if windows > 1 or name == LATENCY else 1
    seconds = (warm_windows + windows + 1) * WINDOW_SECONDS
    producers = 1 if name == LATENCY else job["producers"]
    pace = job["bytes"] / (job["message_bytes"] + OVERHEAD_BYTES) / seconds / producers
    if name == LATENCY:
        pace = min(LIGHT_PACE, LIGHT_SHARE * pace, max(LIGHT_SHARE * capacity / job["message_bytes"], 1))
    replicas = job["replicas"][:1] if name == ALONE else job["replicas"]
    return Round(replicas, producers, warm_windows, windows, int(pace * seconds), pace)


def name_topic(job: LoadJob, name: str, node_id: int) -> str:
    """Return the topic that a broker leads in a round."""
    return f"{job['topic']}-{name}-{node_id}"
