# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read a node before the test: the cluster's health, free space, today's traffic, and the time of a flush."""

from __future__ import annotations

import os
import secrets
import statistics
import tempfile
import time
from collections.abc import Collection, Mapping
from typing import Optional

from .._admin.moves import MovesNode, collect_sizes
from .._admin.snapshot import Snapshot, format_ids, is_caught_up
from .._base.endpoint import Endpoint
from .._base.internal_topics import INTERNAL_TOPICS
from .._base.waiting import Wait
from .._results.load_test import FlushTime, Survey
from .._rolling.collect import Peers, Probe
from .._rolling.gates import Question, behind_voters, elsewhere_gate
from .._usage.series import list_series, scrape_agent

SAMPLE_SECONDS = 5
BYTES_OUT = "kafka_server_brokertopicmetrics_bytesout_total"
Sizes = Mapping[tuple[str, int], int]


def list_faults(snapshot: Snapshot, broker_ids: Collection[int]) -> list[str]:
    """Return what would close a strict gate, and what else a whole cluster lacks."""
    question = Question(strict=True)
    faults = [reason.text for reason in elsewhere_gate(snapshot, question).reasons]
    # Kafka 3.9 does not list fenced brokers.
    if absent := set(broker_ids) - snapshot.brokers.keys() - snapshot.unfenced:
        faults.append(f"brokers that do not serve: {format_ids(absent)}")
    if offline := [partition.name for partition in snapshot.partitions if partition.leader < 0]:
        faults.append(f"{len(offline)} partitions are offline, such as {offline[0]}")
    if quorum := snapshot.quorum:
        late = [node_id for node_id, voter in quorum.voters.items() if not is_caught_up(quorum, voter)]
        faults += [finding.text for finding in behind_voters(quorum, late, question)]
    return faults


def measure_growth(before: Sizes, after: Sizes) -> dict[str, int]:
    """Return the bytes that each application's topic has gained. The canary writes to its topic, and to that of the offsets."""
    growth: dict[str, int] = {}
    for (topic, number), size in after.items():
        gained = size - before.get((topic, number), size)
        if gained > 0 and topic not in INTERNAL_TOPICS:
            growth[topic] = growth.get(topic, 0) + gained
    return growth


def survey_broker(brokers: Mapping[int, Endpoint], node_id: int, jmx_port: int) -> Survey:
    """Watch this host's broker for some seconds."""
    own = brokers[node_id]
    with Probe(Peers({node_id: own}, {}), Question()) as probe:
        snapshot = probe.look()
    led = [(partition.topic, partition.number) for partition in snapshot.partitions if partition.leader == node_id]
    with MovesNode(own) as node:
        sent_before = _read_bytes_out(own, jmx_port)
        before, started = collect_sizes(node.stored(led)), time.monotonic()
        time.sleep(SAMPLE_SECONDS)
        growth, seconds = measure_growth(before, collect_sizes(node.stored(led))), time.monotonic() - started
        sent_after = _read_bytes_out(own, jmx_port)
        directories = node.log_dirs()
    failed = [f"{directory.path} of broker {node_id} has failed" for directory in directories if directory.error]
    return {
        "token": secrets.token_hex(8),
        "faults": list_faults(snapshot, brokers) + failed,
        "free_bytes": {directory.path: directory.usable_bytes for directory in directories if not directory.error},
        "write_rate": sum(growth.values()) / seconds,
        "read_rate": 0 if sent_before is None or sent_after is None else (sent_after - sent_before) / seconds,
        "busy_topics": sorted(growth),
    }


def _read_bytes_out(broker: Endpoint, jmx_port: int) -> Optional[float]:
    try:
        text = scrape_agent(jmx_port, ("127.0.0.1", "::1", broker.host), 30)
    except OSError:
        return None
    return sum(value for labels, value in list_series(text, BYTES_OUT) if not labels.get("topic"))


def time_flush(directory: str) -> FlushTime:
    """Append and flush as a controller does. The file has no name, so not even a killed process leaves it in Kafka's directory."""
    times = []
    with tempfile.TemporaryFile(dir=directory, buffering=0) as stream:
        for _attempt in Wait(1, pause=0.01):
            started = time.perf_counter()
            stream.write(os.urandom(512))
            os.fsync(stream.fileno())
            times.append((time.perf_counter() - started) * 1000)
    return {"median_ms": statistics.median(times), "worst_ms": max(times)}
