# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Draw the conclusions from the measurements: capacity, its limit, slow brokers, and headroom."""

from __future__ import annotations

from collections.abc import Mapping
from statistics import mean, median_low

from .._base.text import shorten_names
from .._model.model import Model, Node
from .._model.results import RunResults
from .._results.load_test import BrokerFigures, ClusterFigures, Headroom, Limit, Measurement
from .._usage.shortages import CPU, DISK
from .rounds import ALONE, LATENCY, REPLICATED

# The limits of the test itself, as opposed to a resource of the cluster.
BYTE_BOUND, GENERATOR, UNKNOWN = "byte bound", "load generator", "unknown"
OWN_LIMITS = (BYTE_BOUND, GENERATOR, UNKNOWN)
FULL, SLOW = 0.85, 0.5


def find_limit(measured: Measurement) -> Limit:
    """Return what held one broker back in a round."""
    if measured["shortages"]:
        resource, text = measured["shortages"][0]["resource"], measured["shortages"][0]["text"]
        own = f". The test's producers took {measured['producer_cores']:.2f} cores" if resource == CPU else ""
        return {"resource": resource, "text": text + own}
    if (ratio := measured.get("flush_ratio", 0)) >= 1:
        return {"resource": DISK, "text": f"flushing the page cache took {ratio:.1f} times as long as writing to it"}
    if measured["rate"] >= 0.95 * measured["allowed_rate"]:
        return {"resource": BYTE_BOUND, "text": "the test may write no faster. Raise kafka_load_test_max_bytes"}
    more = "Raise kafka_load_test_producers"
    if measured["producer_thread"] >= FULL:
        return {"resource": GENERATOR, "text": f"a thread of a producer used a whole core. {more}"}
    return {"resource": UNKNOWN, "text": f"no resource was used up, so the load may have been too light. {more}"}


def find_stored_rate(measured: Measurement) -> float:
    """Return the rate at which the messages of a round reached the disks."""
    return measured["rate"] / (1 + measured.get("flush_ratio", 0))


def find_peer_rate(brokers: Mapping[str, BrokerFigures], host: str) -> float:
    """Return the median rate of the other brokers without followers; 0 if there are none."""
    # With the mean of two, one faster broker would make both others seem slow.
    return median_low([broker["alone_bytes_per_second"] for name, broker in brokers.items() if name != host] or [0])


def _find_cluster_limit(brokers: Mapping[str, BrokerFigures], slow: list[str]) -> Limit:
    """Prefer a resource to a limit of the test, and a slow broker to the leaders that wait for it."""
    limits = {host: broker["limit"] for host, broker in brokers.items()}
    limited = [host for host in [*slow, *brokers] if limits[host]["resource"] not in OWN_LIMITS]
    first = limited[0] if limited else min(brokers, key=lambda host: brokers[host]["bytes_per_second"])
    resource = limits[first]["resource"]
    others = [host for host in brokers if host != first and first not in slow and limits[host]["resource"] == resource]
    likewise = f" (likewise {shorten_names(others, 3)})" if others else ""
    return {"resource": resource, "text": f"on {first}{likewise}, {limits[first]['text']}"}


def measure_headroom(nodes: list[Node], rates: Mapping[str, float], traffic: float) -> Headroom:
    """Compare the traffic with the capacity. Without two racks, the loss is that of one broker."""
    has_racks = len({node.rack for node in nodes}) > 1
    parts: dict[str, float] = {}
    for node in nodes:
        name = f"rack {node.rack}" if has_racks else node.name
        parts[name] = parts.get(name, 0) + rates[node.name]
    capacity, largest = sum(parts.values()), max(parts, key=lambda name: parts[name])
    after_loss = traffic / (capacity - parts[largest]) if len(parts) > 1 else None
    return {
        "bytes_per_second": traffic,
        "share": traffic / capacity,
        "worst_loss": largest,
        "share_after_loss": after_loss,
        "below_half": (after_loss or traffic / capacity) < 0.5,
    }


def describe_cluster(model: Model, name: str, results: RunResults) -> ClusterFigures:
    """Return the figures of a cluster whose brokers have finished all rounds."""
    cluster = model.clusters[name]
    traffic = {host: results[host].load_survey["survey"]["write_rate"] for host in cluster.brokers}
    brokers: dict[str, BrokerFigures] = {}
    for host in cluster.brokers:
        rounds = results[host].load_rounds["rounds"]
        brokers[host] = {
            "bytes_per_second": find_stored_rate(rounds[REPLICATED]),
            "alone_bytes_per_second": find_stored_rate(rounds[ALONE]),
            "mean_latency_ms": rounds[LATENCY]["mean_ms"],
            "worst_latency_ms": rounds[LATENCY]["worst_ms"],
            "limit": find_limit(rounds[REPLICATED]),
            "alone_limit": find_limit(rounds[ALONE]),
            "utilisation": rounds[REPLICATED]["utilisation"],
        }
    slow = [
        host for host, own in brokers.items() if own["alone_bytes_per_second"] < SLOW * find_peer_rate(brokers, host)
    ]
    limit = _find_cluster_limit(brokers, slow)
    # The applications have gone on writing during the test.
    capacities = {host: broker["bytes_per_second"] + traffic[host] for host, broker in brokers.items()}
    flushed = [host for host in cluster.controllers if host in results and "flush" in results[host].load_flush]
    return {
        "message_bytes": int(results[cluster.brokers[0]].load_options["message_bytes"]),
        "replicas": cluster.replication_factor,
        "bytes_per_second": sum(broker["bytes_per_second"] for broker in brokers.values()),
        "is_lower_bound": limit["resource"] in OWN_LIMITS,
        "mean_latency_ms": mean(broker["mean_latency_ms"] for broker in brokers.values()),
        "worst_latency_ms": max(broker["worst_latency_ms"] for broker in brokers.values()),
        "limit": limit,
        "slow_brokers": slow,
        "brokers": brokers,
        "flush": {host: results[host].load_flush["flush"] for host in flushed},
        "traffic": measure_headroom(model.brokers_of(name), capacities, sum(traffic.values())),
    }
