# Copyright: The kraftops.kafka maintainers
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
"""Read which writes and connections this host's node rejects, and the settings that apply. Runs on hosts; changes nothing."""

from __future__ import annotations

import re
import time
from collections import Counter
from collections.abc import Mapping
from contextlib import suppress
from typing import Optional

from .._admin.access import DEFAULT, AccessNode
from .._admin.configs import ConfigsNode
from .._admin.node import LIBRARY, AdminError
from .._admin.topics import BrokerNode
from .._base.endpoint import Endpoint
from .._config.listener import CONTROLLERS, Listener, read_listeners
from .._host import process_state
from .._host.info import ESTABLISHED, LISTEN, parse_kernel_address, read_sockets
from .._host.recorded_resources import read_connection_limits
from .._logs.range import Range
from .._logs.recent import read_events
from .._logs.rejections import APPEND, MOST, count_denied_writes, count_rejections, normalize_address
from .._results.doctor import NodeQuestions
from .._results.rejections import ListenerLoad, Rejections
from .._usage.series import ScrapePair, list_series
from .judge_write_errors import INVALID, LARGER_THAN_SEGMENT, NO_KEY, TOPIC_KEYS, has_small_segments

TIMEOUT_MS, LOG_SECONDS, ARRIVAL_SECONDS = 3000, 60, 2
CLOSE_WAIT = "08"
NODE_KEY = re.compile(r"(listener\.name\.[^.]+\.)?max\.connection.*|auto\.create\.topics\.enable")
RATE_QUOTA = "connection_creation_rate"
OF_TOPICS = "kafka_server_brokertopicmetrics_{}_total"
DELAY = "kafka_server_socketservermetrics_{}_accept_throttle_time"


class SettingsNode(ConfigsNode, BrokerNode, AccessNode):
    """One connection for all settings, since connections may be scarce."""


def read_rejections(node: NodeQuestions, pair: Optional[ScrapePair], since: float) -> Rejections:
    """Return what the node has rejected from `since` on. Without scrapes, only its logs and sockets are used."""
    pair = pair or ScrapePair("", "", 0)
    properties = process_state.read_files(process_state.FOLDER, reveal=False)["properties"]
    events, _cut = read_events(node["log_dir"], Range(since - LOG_SECONDS, float("inf")))
    rejections: Rejections = {
        **count_errors(pair),
        "seconds": max(round(time.time() - since), 1),
        "logged": count_rejections(events, since),
        "denials": count_denied_writes(events, since),
        "listeners": [read_load(listener, pair.after) for listener in read_listeners(properties)],
    }
    try:
        return {**rejections, **_ask_settings(node, rejections)}
    except AdminError:
        # A limit may lock the doctor out too. A replay of the metadata log takes seconds, so it needs a sign of that.
        if rejections["logged"] or any(load["waiting"] or load["arrivals"] for load in rejections["listeners"]):
            with suppress(OSError, ValueError):
                return {**rejections, **_read_stored_settings(node, properties)}
        return rejections


def count_errors(pair: ScrapePair) -> Rejections:
    """Return the errors of writes between two scrapes, by code and by topic."""
    errors: Counter[str] = Counter()
    for labels, increase in pair.list_increases("kafka_network_requestmetrics_errors_total"):
        if labels.get("request") == "Produce":
            errors[labels.get("error", "NONE")] += int(increase)
    keyless = sum(increase for _labels, increase in pair.list_increases(OF_TOPICS.format("nokeycompactedtopicrecords")))
    if keyless:
        errors[NO_KEY] = errors.pop(INVALID, 0)
    return {
        "errors": dict(+errors),
        "rejected_bytes": _count_by_topic(pair, "bytesrejected"),
        "failed_writes": _count_by_topic(pair, "failedproducerequests"),
    }


def _count_by_topic(pair: ScrapePair, name: str) -> dict[str, int]:
    increases = pair.list_increases(OF_TOPICS.format(name))
    counts = Counter({labels["topic"]: int(increase) for labels, increase in increases if labels.get("topic")})
    return dict((+counts).most_common(MOST))


def read_load(listener: Listener, scrape: str) -> ListenerLoad:
    """Return the connections of a listener, and by how much the rate limits have recently delayed new ones."""
    port, address_delay = listener.bound.port, _find_delay(scrape, "ip_connection", listener)
    peers = _list_peers(port)
    # Kafka logs the address that exceeds its quota only at level DEBUG, so watch who connects.
    arrivals: set[str] = set()
    deadline = time.monotonic() + ARRIVAL_SECONDS
    while address_delay and time.monotonic() < deadline:
        time.sleep(0.05)
        arrivals |= _list_peers(port) - peers
    # For a listening socket, the receive queue counts the connections that have not been accepted.
    queues = [int(fields[4].partition(":")[2], 16) for local, fields in read_sockets(LISTEN) if local == port]
    return {
        "name": listener.name,
        "port": port,
        "security": listener.protocol
        + (f", sasl.enabled.mechanisms={','.join(listener.mechanisms)}" if listener.mechanisms else ""),
        "is_for_controllers": listener.audience == CONTROLLERS,
        "open": len(peers),
        "waiting": sum(queues),
        "clients": _count_addresses(peers),
        "arrivals": _count_addresses(arrivals),
        "delay_ms": _find_delay(scrape, "connection", listener),
        "address_delay_ms": address_delay,
    }


def _find_delay(scrape: str, kind: str, listener: Listener) -> float:
    """Return the mean delay in ms. Without any delay, Kafka reports NaN."""
    series = list_series(scrape, DELAY.format(kind))
    return max(
        (delay for labels, delay in series if labels.get("listener") == listener.name.upper() and delay > 0), default=0
    )


def _list_peers(port: int) -> set[str]:
    """Return the remote end of each accepted connection. One that still waits has no inode."""
    sockets = [*read_sockets(ESTABLISHED), *read_sockets(CLOSE_WAIT)]
    return {fields[2] for local, fields in sockets if local == port and fields[9] != "0"}


def _count_addresses(peers: set[str]) -> dict[str, int]:
    return dict(Counter(parse_kernel_address(peer.partition(":")[0]) for peer in peers).most_common(MOST))


def _ask_settings(node: NodeQuestions, rejections: Rejections) -> Rejections:
    with SettingsNode(Endpoint.parse(node["broker"] or node["controller"]), LIBRARY, TIMEOUT_MS) as wire:
        configs = wire.configs(str(node["node_id"]))
        is_delaying = node["broker"] and any(load["address_delay_ms"] for load in rejections["listeners"])
        quotas = wire.quotas() if is_delaying else {}
        return {
            "settings": {key: entry["value"] or "" for key, entry in configs.items() if NODE_KEY.fullmatch(key)},
            "topics": _ask_topics(wire, node["node_id"], rejections),
            "address_rates": {
                normalize_address(entity.ip): limits[RATE_QUOTA]
                for entity, limits in quotas.items()
                if RATE_QUOTA in limits
            },
        }


def _ask_topics(wire: BrokerNode, node_id: int, rejections: Rejections) -> dict[str, dict[str, str]]:
    names = {*rejections["rejected_bytes"], *rejections["failed_writes"]}
    names.update(logged["subject"] for logged in rejections["logged"] if logged["kind"] == APPEND)
    led: set[str] = set()
    if LARGER_THAN_SEGMENT in rejections["errors"]:
        led = {partition.topic for partition in wire.known_metadata().partitions if partition.leader == node_id}
    topics = {}
    for topic, entries in wire.topic_configs(names | led, TOPIC_KEYS).items():
        configs = {key: entry.value or "" for key, entry in entries.items()}
        if topic in names or has_small_segments(configs):
            topics[topic] = configs
    return topics


def _read_stored_settings(node: NodeQuestions, properties: Mapping[str, str]) -> Rejections:
    dynamic, rates = read_connection_limits(node.get("metadata_log_dir", ""), node["node_id"])
    return {
        "settings": {key: value for key, value in {**properties, **dynamic}.items() if NODE_KEY.fullmatch(key)},
        "address_rates": {normalize_address(address or DEFAULT): rate for address, rate in rates.items()},
    }
