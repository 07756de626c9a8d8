# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Watch the cluster from a broker's host during a round, and find the reason to stop."""

from __future__ import annotations

import shutil
import threading
from collections.abc import Iterable
from contextlib import ExitStack
from itertools import cycle

from .._admin.node import AdminError
from .._admin.snapshot import format_ids
from .._admin.topics import BrokerNode, Partition
from .._base.endpoint import Endpoint
from .._base.units import format_size
from .._results.load_test import LoadJob

PAUSE_SECONDS = 1.0


class StoppedError(Exception):
    """A round cannot go on."""


def find_lost_replica(partitions: Iterable[Partition], own: str) -> str:
    """Describe a lost replica, preferably of another topic. One of the test's `own` topics would falsify the figures."""
    weak = [item for item in partitions if item.leader < 0 or len(item.isr) < len(item.replicas)]
    if not weak:
        return ""
    first = min(weak, key=lambda item: (item.topic.startswith(own), item.topic.startswith("__"), item))
    lost = set(first.replicas) - set(first.isr) or first.replicas
    return f"partition {first.name} has lost its in-sync replica on broker {format_ids(lost)}"


class Watch(threading.Thread):
    """Asks some brokers in turn, because an overloaded one may answer late, or with old metadata."""

    def __init__(self, job: LoadJob, brokers: list[Endpoint]) -> None:
        """Prepare the thread."""
        super().__init__(daemon=True)
        self._job, self._brokers = job, brokers[:3]
        self._reason = ""
        self._ended = threading.Event()
        self.seen_topics: set[str] = set()

    def run(self) -> None:
        """Ask until there is a reason to stop."""
        with ExitStack() as stack:
            nodes = [stack.enter_context(BrokerNode(broker)) for broker in self._brokers]
            failures = 0
            for node in cycle(nodes):
                try:
                    partitions, failures = node.known_metadata().partitions, 0
                    self.seen_topics = self.seen_topics | {partition.topic for partition in partitions}
                    self._reason = find_lost_replica(partitions, self._job["topic"])
                except AdminError as problem:
                    failures += 1
                    if failures == len(nodes):
                        self._reason = f"the in-sync replicas cannot be watched: {problem}"
                if self._reason or self._ended.wait(PAUSE_SECONDS):
                    return

    def close(self) -> None:
        """Let the thread end."""
        self._ended.set()

    def check(self) -> None:
        """Raise StoppedError if the round must stop."""
        if self._reason or not self.is_alive():
            raise StoppedError(self._reason or "the watch of the in-sync replicas has failed")
        for directory in self._job["directories"]:
            free = shutil.disk_usage(directory).free
            if free < self._job["reserve_bytes"]:
                raise StoppedError(f"only {format_size(free)} are left in {directory}")
