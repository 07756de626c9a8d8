"""Numbers of Prometheus against Kafka's own while a broker is away, and three ways to take it away.

Kafka is asked over the wire, at the brokers that are left: any replica knows where its log ends, the group's coordinator what is committed.
"""

from __future__ import annotations

import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from typing import NamedTuple, Optional

from ansible_collections.kraftops.kafka.plugins.module_utils._admin.node import AdminError
from ansible_collections.kraftops.kafka.plugins.module_utils._admin.topics import BrokerNode
from ansible_collections.kraftops.kafka.plugins.module_utils._base.endpoint import Endpoint
from tests.lab.change import network
from tests.lab.live import Live
from tests.lab.metrics import Prometheus
from tests.lab.wire import library

TOPIC, GROUP = "orders", "reporting"  # of the demo's traffic: steady, and a group whose lag grows
WINDOW = 300.0  # seconds over which messages in are counted
FRESH = (
    60.0  # seconds that a number may be old: a round of the exporter, a scrape and an evaluation, and one of them lost
)
READ_SECONDS, STEP = 5.0, 15.0
GRAPHS = {
    "lag": f'kafka:group_topic:lag{{topic="{TOPIC}", consumergroup="{GROUP}"}}',
    "messages in": f'kafka:topic:messages_in:rate5m{{topic="{TOPIC}"}}',
    "partitions": f'kafka:topic:partitions{{topic="{TOPIC}"}}',
}


class OffsetsNode(BrokerNode):
    """A broker that may coordinate a group."""

    def read_committed(self, group: str, topic: str) -> Optional[dict[int, int]]:
        """Return the committed offsets of a group in a topic by partition; None when another broker coordinates it."""
        from kafka.protocol.consumer import OffsetFetchRequest

        groups = [OffsetFetchRequest.OffsetFetchRequestGroup(group_id=group, topics=None)]
        (answer,) = self._ask(OffsetFetchRequest(groups=groups, min_version=8, max_version=8)).groups
        if answer.error_code:
            return None
        parts = [part for item in answer.topics if item.name == topic for part in item.partitions]
        return {part.partition_index: part.committed_offset for part in parts if part.committed_offset >= 0}


class Sample(NamedTuple):
    """What Kafka said at one moment."""

    moment: float
    end: int
    lag: int
    partitions: int


class Truth(threading.Thread):
    """Asks Kafka every few seconds in the background, until `stop`; the broker named in `away` is not asked."""

    def __init__(self, live: Live) -> None:
        """Prepare."""
        super().__init__(daemon=True)
        self.live, self.away = live, ""
        self.samples: list[Sample] = []
        self.ends: dict[int, int] = {}
        self.committed: dict[int, int] = {}
        self.stopped = threading.Event()

    def run(self) -> None:
        """Read until `stop`. What no broker knows at the moment has not moved."""
        while not self.stopped.wait(READ_SECONDS):
            for broker in self.live.brokers:
                if broker.name != self.away:
                    self._read(broker.endpoint)
            lag = sum(end - self.committed.get(part, end) for part, end in self.ends.items())
            self.samples.append(Sample(time.time(), sum(self.ends.values()), lag, len(self.ends)))

    def _read(self, endpoint: Endpoint) -> None:
        try:
            with OffsetsNode(endpoint, library(), timeout_ms=2000) as node:
                partitions = [part for part in node.known_metadata().partitions if part.topic == TOPIC]
                for name, end in node.log_ends(partitions).items():
                    part = int(name.rsplit("-", 1)[1])
                    self.ends[part] = max(end, self.ends.get(part, 0))
                self.committed.update(node.read_committed(GROUP, TOPIC) or {})
        except AdminError:
            return

    def stop(self) -> None:
        """End it."""
        self.stopped.set()
        self.join(30)

    def list_values(self, graph: str, moment: float) -> list[float]:
        """Return what was true for a graph within the last seconds before a moment."""
        return [value for at, value in self.list_points(graph) if moment - FRESH <= at <= moment]

    def list_points(self, graph: str) -> list[tuple[float, float]]:
        """Return what was true for a graph at each reading."""
        if graph == "messages in":
            return [(sample.moment, rate) for sample in self.samples if (rate := self._find_rate(sample)) is not None]
        return [(sample.moment, float(sample.lag if graph == "lag" else sample.partitions)) for sample in self.samples]

    def _find_rate(self, last: Sample) -> Optional[float]:
        first = next((sample for sample in reversed(self.samples) if sample.moment <= last.moment - WINDOW), None)
        return None if first is None else (last.end - first.end) / (last.moment - first.moment)


class Outcome(NamedTuple):
    """How far a graph was from the truth at its worst (1 is 100 %), and for how many seconds it had no value."""

    error: float
    gap: float


def compare_graphs(prometheus: Prometheus, truth: Truth, begin: float, end: float) -> dict[str, Outcome]:
    """Compare every graph with the truth, from one moment to another."""
    return {graph: _compare(prometheus, truth, graph, begin, end) for graph in GRAPHS}


def _compare(prometheus: Prometheus, truth: Truth, graph: str, begin: float, end: float) -> Outcome:
    asked = {"query": GRAPHS[graph], "start": str(begin), "end": str(end), "step": str(STEP)}
    result = prometheus.api("query_range", **asked)["result"]
    points = [(float(moment), float(value)) for moment, value in result[0]["values"]] if result else []
    moments = [begin - STEP, *(moment for moment, _value in points), end]
    gap = max(after - before for before, after in zip(moments, moments[1:])) - STEP
    errors = [measure_error(value, truth.list_values(graph, moment)) for moment, value in points]
    return Outcome(max(errors, default=0.0), max(gap, 0.0))


def measure_error(value: float, true: list[float]) -> float:
    """Return how far a value is from the nearest true one, as a share of that; 0 between two of them."""
    assert true, "nothing is known to compare with"
    if min(true) <= value <= max(true):
        return 0.0
    nearest = min(true, key=lambda number: abs(number - value))
    return abs(value - nearest) / max(nearest, 1.0)


@contextmanager
def pause(live: Live, name: str) -> Iterator[None]:
    """Stop the process of a broker where it is; its connections stay."""
    live.run(name, "systemctl kill --signal=STOP kafka.service")
    try:
        yield
    finally:
        live.run(name, "systemctl kill --signal=CONT kafka.service")


@contextmanager
def kill(live: Live, name: str) -> Iterator[None]:
    """Kill the process of a broker, and keep systemd from starting it again."""
    live.run(name, "systemctl kill --signal=KILL kafka.service && systemctl stop kafka.service")
    try:
        yield
    finally:
        live.run(name, "systemctl start kafka.service")


@contextmanager
def disconnect(live: Live, name: str) -> Iterator[None]:
    """Let everything disappear that the host of a broker sends to the other hosts."""
    others = [other for other in live.names if other != name]
    network(live, name, "add", others)
    try:
        yield
    finally:
        network(live, name, "del", others)


OUTAGES = {"paused": pause, "killed": kill, "disconnected": disconnect}
