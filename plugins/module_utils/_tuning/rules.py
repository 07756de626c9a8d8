# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""The heap and the properties that fit a node's host. docs/tuning.md names the measurement or the source of each rule."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace

from .._base.text import count_things
from .._base.values import heap_bytes
from .._config.property_types import whole_number
from .._logging.sizes import MIB, has_room
from .._model.model import Model, Node
from .._model.settings import HEAP, ChosenValue
from .._preflight.nodes import BESIDE_HEAP, GIB, count_memory
from .._results.host_report import HostReport

# In GiB. The smallest is the default of kafka_heap.
SMALLEST_HEAP, LARGEST_HEAP = 1, 6
# The log files may shrink to this size to make room for the dump of a larger heap.
SMALLEST_LOG_FILE = 20 * MIB
BUFFERS = ("replica.socket.receive.buffer.bytes", "socket.receive.buffer.bytes", "socket.send.buffer.bytes")
MANY_CORES, MOST_FETCHERS = 16, 16
# A broker that catches up receives this much in every fetcher at once.
FETCH_LIMIT, DEFAULT_FETCH_BYTES = "replica.fetch.response.max.bytes", 10 * MIB
RACK_SELECTOR = "org.apache.kafka.common.replica.RackAwareReplicaSelector"


def choose_values(model: Model, node: Node, report: HostReport) -> list[ChosenValue]:
    """Return the values for everything that the inventory does not set. A property that can stay at Kafka's default is left out."""
    chosen = [] if node.heap_declared else [choose_heap(model, node, report)]
    if node.is_broker:
        heap = heap_bytes(chosen[0]["value"]) if chosen else node.heap_bytes
        sources = len(model.clusters[node.cluster].brokers) - 1
        # The cores of a container without limits are not its own.
        cores = 1 if report.get("is_shared") else report["cpus"]
        chosen += _choose_threads(cores, len(node.log_dirs))
        chosen += _choose_fetchers(node, cores, heap, sources)
        chosen += _choose_network(node)
    return [item for item in chosen if item["name"] not in node.properties]


def choose_heap(model: Model, node: Node, report: HostReport) -> ChosenValue:
    """Return a quarter of the memory in whole GiB. Such large steps keep a new kernel's few megabytes from causing a restart."""
    memory, others = count_memory(report), []
    if node.name in model.monitoring_nodes and model.monitoring_nodes[node.name].prometheus_install:
        # Its estimate would grow with the topics, and so restart the node for a new one.
        memory -= memory // 4
        others.append("Prometheus")
    if node.name in model.workers:
        memory -= heap_bytes(model.workers[node.name].heap) + BESIDE_HEAP
        others.append("the Connect worker")
    size = min(max(round(memory / 4 / GIB), SMALLEST_HEAP), LARGEST_HEAP)
    left = f" that are left beside {' and '.join(others)}" if others else ""
    reason = f"a quarter of the {max(round(memory / GIB), 0)} GiB of memory{left}, within {SMALLEST_HEAP} to {LARGEST_HEAP} GiB"
    if report.get("is_shared"):
        size, reason = SMALLEST_HEAP, "the container has no memory limit, so its share of the machine is unknown"
    while size > SMALLEST_HEAP and not _has_room_for_dump(node, report, size * GIB):
        size, reason = size - 1, f"the file system of {node.app_log_dir} has no room for the dump of a larger heap"
    gain = f"a heap of {size} GiB instead of {SMALLEST_HEAP}" if size > SMALLEST_HEAP else ""
    return ChosenValue(name=HEAP, value=f"{size}g", reason=reason, gain=gain)


def _has_room_for_dump(node: Node, report: HostReport, heap: int) -> bool:
    disk = report.get("log_filesystem")
    file_size = node.log_file_size if node.log_sizes_declared else min(node.log_file_size, SMALLEST_LOG_FILE)
    return not disk or has_room(replace(node, heap_bytes=heap, log_file_size=file_size), disk)


def _choose_threads(cores: int, disks: int) -> Iterator[ChosenValue]:
    of_host = f"the {cores} cores"
    if cores >= MANY_CORES:
        gain = f"threads for all {cores} cores"
        yield ChosenValue(name="num.io.threads", value=str(cores), reason=f"one for each of {of_host}", gain=gain)
        yield ChosenValue(name="num.network.threads", value=str(cores // 2), reason=f"half of {of_host}", gain=gain)
    # Kafka 4 has two by default.
    if disks and cores // disks > 2:
        yield ChosenValue(
            name="num.recovery.threads.per.data.dir",
            value=str(cores // disks),
            reason=f"{of_host}, divided among {count_things(disks, 'disk')}",
            gain="a faster start after a crash",
        )


def _choose_fetchers(node: Node, cores: int, heap: int, sources: int) -> Iterator[ChosenValue]:
    wanted = min(cores // 4, MOST_FETCHERS)
    fetch_bytes = whole_number(node.properties.get(FETCH_LIMIT)) or DEFAULT_FETCH_BYTES
    fitting = heap // 4 // (sources * fetch_bytes) if sources else 0
    reason = f"a quarter of the cores, up to {MOST_FETCHERS}"
    if fitting < wanted:
        reason = (
            f"with more, the fetches from {count_things(sources, 'other broker')} could take over a quarter of the heap"
        )
    if (fetchers := min(wanted, fitting)) > 1:
        yield ChosenValue(name="num.replica.fetchers", value=str(fetchers), reason=reason, gain="parallel replication")


def _choose_network(node: Node) -> Iterator[ChosenValue]:
    for name in BUFFERS:
        yield ChosenValue(
            name=name,
            value="-1",
            reason="the kernel fits the buffer of each connection to its distance",
            gain="socket buffers that carry several times the traffic between distant racks",
        )
    if node.rack:
        yield ChosenValue(
            name="replica.selector.class",
            value=RACK_SELECTOR,
            reason="a consumer that sets client.rack reads from a replica in that rack",
            gain="reads from the consumer's own rack",
        )
