# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Derive from two scrapes how much work a node did in between, and where its requests spent their time."""

from __future__ import annotations

import math
from typing import Optional

from .._results.usage import Requests, RequestTimes
from .series import ScrapePair, list_series

PRODUCE, FOLLOW = "Produce", "FetchFollower"
REMOTE, SEND = "remote", "response send"
PHASES = ("request queue", "local", REMOTE, "response queue", SEND)
TIMES, TOPICS = "kafka_network_requestmetrics_", "kafka_server_brokertopicmetrics_"
HANDLERS_IDLE = "kafka_server_kafkarequesthandlerpool_requesthandleravgidle_nanoseconds_total"
MOST_TOPICS = 5


def describe_requests(pair: ScrapePair) -> Requests:
    """Return the work of a node between two scrapes."""
    written, read = _measure_topics(pair, "bytesin_total"), _measure_topics(pair, "bytesout_total")
    topics = [(topic, written.get(topic, 0), read.get(topic, 0)) for topic in {**written, **read} if topic]
    topics.sort(key=lambda topic: -topic[1] - topic[2])
    idle = pair.list_increases(HANDLERS_IDLE)
    return {
        "times": _measure_times(pair),
        "handlers_idle": min(idle[0][1] / 1e9 / pair.seconds, 1) if idle else None,
        "network_idle": _find_value(pair.after, "kafka_network_socketserver_networkprocessoravgidle_percent"),
        "follower_lag": _find_value(pair.after, "kafka_server_replicafetchermanager_maxlag"),
        "commit_ms": _find_value(pair.after, "kafka_server_raftmetrics_commit_latency_avg"),
        "bytes_in": written.get("", 0),
        "bytes_out": read.get("", 0),
        "topics": topics[:MOST_TOPICS],
    }


def _find_value(text: str, name: str) -> Optional[float]:
    return next((value for _labels, value in list_series(text, name) if math.isfinite(value)), None)


def _measure_topics(pair: ScrapePair, name: str) -> dict[str, float]:
    """Return the rate of each topic that has one. That of the whole broker has an empty name."""
    return {labels.get("topic", ""): more / pair.seconds for labels, more in pair.list_increases(TOPICS + name) if more}


def _read_by_request(text: str, name: str) -> dict[str, float]:
    return {labels.get("request", ""): value for labels, value in list_series(text, TIMES + name)}


def _measure_times(pair: ScrapePair) -> dict[str, RequestTimes]:
    """Kafka's percentiles reach minutes back. Its means cover all requests since the start, so with the counts they give sums."""
    old_counts, counts = (_read_by_request(text, "totaltimems_count") for text in (pair.before, pair.after))
    times: dict[str, RequestTimes] = {}
    for phase in PHASES:
        name = f"{phase.replace(' ', '')}timems_mean"
        old_means, means = _read_by_request(pair.before, name), _read_by_request(pair.after, name)
        for request in sorted(old_means.keys() & means.keys() & old_counts.keys() & counts.keys()):
            count = max(int(counts[request] - old_counts[request]), 0)
            spent = max(means[request] * counts[request] - old_means[request] * old_counts[request], 0)
            times.setdefault(request, {"count": count, "phases": {}})
            times[request]["phases"][phase] = round(spent / count, 2) if count else 0
    return times
